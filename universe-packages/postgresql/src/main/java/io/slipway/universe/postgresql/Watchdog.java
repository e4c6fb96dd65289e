package io.slipway.universe.postgresql;

import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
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

    /**
     * Takes note of the state in etcd. A node without the lease may get it any time, and be cut off before it learns
     * of that, so its deadline is the earliest end of such a lease. The leader's deadline comes from {@link #renew}.
     *
     * @param alone whether etcd has no other member, not even a learner
     * @param writable which data accepts writes now; its deadline stays
     */
    synchronized void observe(
            RoleRules.Reading reading, String name, boolean alone, Duration lease, Predicate<History> writable) {
        History present = reading.state().history();
        if (alone) {
            disarm();
        } else if (!reading.state().leader().equals(name) && (guarded == null || !writable.test(guarded))) {
            // A node that was alone may have gone on writing without a lease.
            boolean overdue = guarded == null && writable.test(present);
            renew(present, reading.askedAt(), overdue ? Duration.ZERO : lease.minusSeconds(PatroniConfig.LOOP_SECONDS));
        }
    }

    synchronized boolean isArmed() {
        return guarded != null;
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
