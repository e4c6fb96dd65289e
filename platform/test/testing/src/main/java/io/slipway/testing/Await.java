package io.slipway.testing;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;

/** Waits for what real threads and processes bring about. When the time is up, the test fails and says for what. */
public final class Await {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final long MIN_PAUSE_NANOS = Duration.ofMillis(5).toNanos();
    private static final long MAX_IDLE_PAUSE_NANOS = Duration.ofMillis(250).toNanos();
    private static final long MAX_PAUSE_NANOS = Duration.ofSeconds(1).toNanos();

    private Await() {}

    /** Returns a time limit for this machine: {@code -Dslipway.slowdown=15} is for an emulated one. */
    public static Duration scaled(Duration limit) {
        return limit.multipliedBy(Integer.getInteger("slipway.slowdown", 1));
    }

    /**
     * Waits for a value that is not null. Probes take processor time from the programs that they wait for, so the pause
     * grows with the time waited, and with the time that a probe takes.
     */
    public static <T> T value(String what, Duration limit, Callable<T> probe) {
        long begin = System.nanoTime();
        while (true) {
            long start = System.nanoTime();
            T value = call(what, probe);
            if (value != null) {
                return value;
            }
            if (start - begin > scaled(limit).toNanos()) {
                throw new AssertionError("waited " + scaled(limit) + " for " + what);
            }
            long idle = Math.min(MAX_IDLE_PAUSE_NANOS, MIN_PAUSE_NANOS + (start - begin) / 20);
            LockSupport.parkNanos(Math.max(idle, Math.min(MAX_PAUSE_NANOS, System.nanoTime() - start)));
            if (Thread.interrupted()) {
                throw new AssertionError("interrupted while waiting for " + what);
            }
        }
    }

    private static <T> T call(String what, Callable<T> probe) {
        try {
            return probe.call();
        } catch (RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw new AssertionError("failed while waiting for " + what, e);
        }
    }

    /** Waits up to a minute for a condition. */
    public static void until(String what, Callable<Boolean> condition) {
        value(what, LIMIT, () -> condition.call() ? true : null);
    }

    /** Waits for a condition that throws while a server starts. The last exception is the cause of a timeout. */
    public static void despiteErrors(String what, Duration limit, Callable<Boolean> condition) {
        AtomicReference<Exception> last = new AtomicReference<>();
        try {
            value(what, limit, () -> {
                try {
                    last.set(null);
                    return condition.call() ? true : null;
                } catch (Exception e) {
                    last.set(e);
                    return null;
                }
            });
        } catch (AssertionError e) {
            throw last.get() == null ? e : new AssertionError(e.getMessage(), last.get());
        }
    }

    /** Waits up to a minute for the value of a future. */
    public static <T> T get(CompletableFuture<T> future) throws Exception {
        return future.get(scaled(LIMIT).toSeconds(), TimeUnit.SECONDS);
    }
}
