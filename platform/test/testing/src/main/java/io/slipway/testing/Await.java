package io.slipway.testing;

import java.lang.management.ManagementFactory;
import java.lang.management.OperatingSystemMXBean;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;

/**
 * Waits for what real threads and processes bring about. When the time is up, the test fails and says for what. A limit
 * only ends a test that hangs: it is at least a minute, and grows with the load of the machine.
 */
public final class Await {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final double MAX_STRETCH = 8;
    private static final long MIN_PAUSE_NANOS = Duration.ofMillis(5).toNanos();
    private static final long MAX_IDLE_PAUSE_NANOS = Duration.ofMillis(250).toNanos();
    private static final long MAX_PAUSE_NANOS = Duration.ofSeconds(1).toNanos();

    private Await() {}

    /** Returns a time limit for this machine: {@code -Dslipway.slowdown=15} is for an emulated one. */
    public static Duration scaled(Duration limit) {
        return limit.multipliedBy(Integer.getInteger("slipway.slowdown", 1));
    }

    /** Returns how long to wait now for what may take this long on an idle machine. */
    public static Duration limit(Duration idle) {
        OperatingSystemMXBean machine = ManagementFactory.getOperatingSystemMXBean();
        return stretched(scaled(idle), machine.getSystemLoadAverage() / machine.getAvailableProcessors());
    }

    /** Returns the seconds for a blocking call that takes a limit, such as {@code poll} of a queue. */
    public static long seconds() {
        return limit(LIMIT).toSeconds();
    }

    /** @param load the number of threads that want each processor */
    static Duration stretched(Duration idle, double load) {
        long millis = Math.max(idle.toMillis(), LIMIT.toMillis());
        return Duration.ofMillis((long) (millis * Math.min(MAX_STRETCH, Math.max(1, load))));
    }

    /** Waits for the end of a process, and returns whether it has ended. */
    public static boolean end(Process process, Duration idle) throws InterruptedException {
        long begin = System.nanoTime();
        while (!process.waitFor(1, TimeUnit.SECONDS)) {
            if (isOver(begin, System.nanoTime(), idle)) {
                return false;
            }
        }
        return true;
    }

    private static boolean isOver(long begin, long now, Duration idle) {
        return now - begin > LIMIT.toNanos() && now - begin > limit(idle).toNanos();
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
            if (isOver(begin, start, limit)) {
                throw new AssertionError("waited " + TimeUnit.NANOSECONDS.toSeconds(start - begin) + " s for " + what);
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

    /** Waits for a condition. */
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

    /** Waits for the value of a future. */
    public static <T> T get(CompletableFuture<T> future) throws Exception {
        return future.get(seconds(), TimeUnit.SECONDS);
    }
}
