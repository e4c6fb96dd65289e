package io.slipway.pipeline.timeseries.storage.cassandra;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The machine's time, but at most a minute after Cassandra's. Versions never fall below a sealed one, so one write with
 * a clock that is years ahead would keep them from following the time for good. Thread-safe.
 */
final class BoundedClock implements InstantSource {
    private static final Duration TOLERANCE = Duration.ofMinutes(1);

    private final InstantSource machine;
    private final LongSupplier nanos;

    /** The limit when {@link #nanos} was 0. */
    private volatile @Nullable Instant limitAtZero;

    /** @param nanos a clock that is never set */
    BoundedClock(InstantSource machine, LongSupplier nanos) {
        this.machine = machine;
        this.nanos = nanos;
    }

    /** Reports Cassandra's present time. */
    void observe(Instant cassandra) {
        limitAtZero = cassandra.plus(TOLERANCE).minusNanos(nanos.getAsLong());
    }

    @Override
    public Instant instant() {
        Instant now = machine.instant();
        Instant base = limitAtZero;
        Instant limit = base == null ? now : base.plusNanos(nanos.getAsLong());
        return now.isBefore(limit) ? now : limit;
    }
}
