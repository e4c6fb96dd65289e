package io.slipway.universe.postgresql;

import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Stands in for {@code /dev/watchdog}, which Patroni relies on for its own failure and which tasks do not have. It
 * expires shortly before the primary's lease, so before any replica can be promoted. Thread-safe.
 */
final class Watchdog {
    private static final Duration MARGIN = Duration.ofSeconds(1);

    private final LongSupplier nanos;
    private @Nullable History guarded;
    private long deadline;

    Watchdog(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** @param askedAt a time before etcd said how much of the lease is left */
    synchronized void renew(History history, long askedAt, Duration left) {
        guarded = history;
        deadline = askedAt + left.minus(MARGIN).toNanos();
    }

    synchronized void disarm() {
        guarded = null;
    }

    /** The data that must not be written any longer. */
    synchronized Optional<History> expired() {
        return nanos.getAsLong() - deadline < 0 ? Optional.empty() : Optional.ofNullable(guarded);
    }
}
