package io.slipway.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;

/**
 * Seeds for randomized tests. A fresh seed with which a parameterized test fails is added to the module's
 * {@code src/test/failed-seeds.txt}, so the test fails in every later run until the fault is fixed. JUnit finds this
 * extension by itself.
 */
public final class RandomSeeds implements InvocationInterceptor {
    private static final Path FAILED = Path.of("src/test/failed-seeds.txt");
    private static final String REQUESTED = System.getProperty("slipway.simulation.seed", "");
    private static final Set<Long> DRAWN = ConcurrentHashMap.newKeySet();

    /** Returns the fixed seeds, those that have failed, and so many fresh ones; or only that of {@code --seed}. */
    public static LongStream of(LongStream fixed, int fresh) {
        if (isOneRequested()) {
            return LongStream.of(next());
        }
        return LongStream.concat(
                LongStream.concat(fixed, failed()), LongStream.range(0, fresh).map(any -> next()));
    }

    public static boolean isOneRequested() {
        return !REQUESTED.isEmpty();
    }

    /** Returns a fresh seed, or that of {@code --seed}. */
    public static long next() {
        if (isOneRequested()) {
            return Long.parseLong(REQUESTED);
        }
        long seed = ThreadLocalRandom.current().nextLong(1_000, Long.MAX_VALUE / 2);
        DRAWN.add(seed);
        return seed;
    }

    /** Makes a seed a fixed one, and returns the failure to throw. */
    public static AssertionError keep(long seed, Class<?> test, Throwable cause) {
        AssertionError failure = new AssertionError(
                "seed " + seed + " failed. Repeat it with ./slipway test --test " + test.getSimpleName() + " --seed "
                        + seed + ", and commit it in " + FAILED.toAbsolutePath() + " with the fix",
                cause);
        try {
            if (failed().noneMatch(known -> known == seed)) {
                Files.writeString(FAILED, seed + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            }
        } catch (IOException e) {
            failure.addSuppressed(e);
        }
        return failure;
    }

    private static LongStream failed() {
        try {
            return (Files.exists(FAILED) ? Files.readString(FAILED) : "")
                    .lines()
                    .filter(line -> !line.isBlank())
                    .mapToLong(line -> Long.parseLong(line.strip()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void interceptTestTemplateMethod(
            Invocation<Void> invocation, ReflectiveInvocationContext<Method> call, ExtensionContext context)
            throws Throwable {
        try {
            invocation.proceed();
        } catch (AssertionError | Exception failure) {
            for (Object argument : call.getArguments()) {
                if (argument instanceof Long seed && DRAWN.contains(seed)) {
                    throw keep(seed, call.getTargetClass(), failure);
                }
            }
            throw failure;
        }
    }
}
