package io.slipway.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;

/**
 * Seeds for randomized tests. A fresh seed with which a parameterized test fails is added to the module's
 * {@code src/test/failed-seeds.txt} as {@code SEED Class#method}, so that test fails in every later run until the fault
 * is fixed. Long runs give such a seed to all tests of the module. JUnit finds this extension by itself.
 */
public final class RandomSeeds implements ExecutionCondition, InvocationInterceptor {
    private static final Path FAILED = Path.of("src/test/failed-seeds.txt");
    private static final String REQUESTED = System.getProperty("slipway.simulation.seed", "");
    private static final Set<Long> DRAWN = ConcurrentHashMap.newKeySet();

    /** The test that runs, or whose arguments JUnit collects. */
    private static final ThreadLocal<String> SCENARIO = ThreadLocal.withInitial(() -> "");

    /** A line of the file. A seed without a scenario is for all of them. */
    private record Failure(long seed, String scenario) {
        static Failure parse(String line) {
            String[] words = line.strip().split("\\s+", 2);
            return new Failure(Long.parseLong(words[0]), words.length > 1 ? words[1] : "");
        }

        boolean isReplayed() {
            return isLong() || scenario.isEmpty() || scenario.equals(SCENARIO.get());
        }
    }

    /**
     * Returns the fixed seeds, those with which this test has failed, and so many fresh ones; or only that of
     * {@code --seed}.
     */
    public static LongStream of(LongStream fixed, int fresh) {
        if (isOneRequested()) {
            return LongStream.of(next());
        }
        LongStream failed = failures().stream().filter(Failure::isReplayed).mapToLong(Failure::seed);
        return LongStream.concat(
                LongStream.concat(fixed, failed).distinct(),
                LongStream.range(0, fresh).map(any -> next()));
    }

    /** Returns consecutive seeds: a few in ordinary runs, and more in long ones. */
    public static LongStream fixed(long first, int count, int countIfLong) {
        return LongStream.range(first, first + (isLong() ? countIfLong : count));
    }

    /** Whether this is a run with {@code -Dslipway.long=true}. */
    public static boolean isLong() {
        return Boolean.getBoolean("slipway.long");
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

    /** Makes a seed a fixed one of the test that runs, and returns the failure to throw. */
    public static AssertionError keep(long seed, Throwable cause) {
        Failure failure = new Failure(seed, SCENARIO.get());
        AssertionError error = new AssertionError(
                "seed " + seed + " failed. Repeat it with ./slipway test --test " + failure.scenario() + " --seed "
                        + seed + ", and commit it in " + FAILED.toAbsolutePath() + " with the fix",
                cause);
        try {
            if (!failures().contains(failure)) {
                String line = seed + " " + failure.scenario() + "\n";
                Files.writeString(FAILED, line, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            }
        } catch (IOException e) {
            error.addSuppressed(e);
        }
        return error;
    }

    private static List<Failure> failures() {
        try {
            return (Files.exists(FAILED) ? Files.readString(FAILED) : "")
                    .lines()
                    .filter(line -> !line.isBlank())
                    .map(Failure::parse)
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Notes the scenario. No other callback comes before JUnit asks a method for the arguments of a test. */
    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        SCENARIO.set(context.getTestMethod()
                .map(method -> context.getRequiredTestClass().getSimpleName() + "#" + method.getName())
                .orElse(""));
        return ConditionEvaluationResult.enabled("seeds skip no test");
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
                    throw keep(seed, failure);
                }
            }
            throw failure;
        }
    }
}
