package io.slipway.universe.postgresql;

import java.time.Duration;
import java.util.function.LongSupplier;

/** How long a service has been without a primary. Thread-safe. */
final class Vacancy {
    private final LongSupplier nanos;
    private boolean vacant;
    private long since;

    Vacancy(LongSupplier nanos) {
        this.nanos = nanos;
    }

    synchronized void note(boolean hasPrimary) {
        if (!hasPrimary && !vacant) {
            since = nanos.getAsLong();
        }
        vacant = !hasPrimary;
    }

    synchronized boolean hasLasted(Duration time) {
        return vacant && nanos.getAsLong() - since >= time.toNanos();
    }
}
