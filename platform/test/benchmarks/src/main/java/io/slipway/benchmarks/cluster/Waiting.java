package io.slipway.benchmarks.cluster;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Waits for conditions that other threads fulfil. */
final class Waiting {
    private static final long LIMIT_NANOS = TimeUnit.MINUTES.toNanos(30);

    private Waiting() {}

    /**
     * Waits and checks every 2 ms.
     *
     * @return the time in milliseconds
     * @throws IllegalStateException after half an hour
     */
    static double until(String what, BooleanSupplier condition) {
        return until(what, TimeUnit.MILLISECONDS.toNanos(2), condition);
    }

    /** As {@link #until(String, BooleanSupplier)}, for conditions that are expensive to check. */
    static double untilSeen(String what, BooleanSupplier condition) {
        return until(what, TimeUnit.SECONDS.toNanos(1), condition);
    }

    private static double until(String what, long pauseNanos, BooleanSupplier condition) {
        long begin = System.nanoTime();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - begin > LIMIT_NANOS) {
                throw new IllegalStateException("not within half an hour: " + what);
            }
            LockSupport.parkNanos(pauseNanos);
        }
        return (System.nanoTime() - begin) / 1e6;
    }
}
