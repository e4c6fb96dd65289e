package io.slipway.universe.postgresql;

import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Names a full file system as the reason why the server does not run. Such a server accepts connections for moments
 * between its crashes, which do not count as health. One that keeps running stays healthy, so that clients can delete
 * data. Pure; for one thread.
 */
final class FullDisk {
    /** A few segments of the WAL. */
    private static final long NEEDED_BYTES = 64L << 20;

    private static final Duration STABLE = Duration.ofSeconds(60);

    private OptionalLong downNanos = OptionalLong.empty();

    Optional<String> check(long freeBytes, boolean serves, long nanos) {
        if (freeBytes >= NEEDED_BYTES) {
            downNanos = OptionalLong.empty();
        } else if (!serves) {
            downNanos = OptionalLong.of(nanos);
        }
        return downNanos.isPresent() && nanos - downNanos.getAsLong() < STABLE.toNanos()
                ? Optional.of("no space is left for PostgreSQL: the file system of its volume has " + (freeBytes >> 20)
                        + " MiB free; enlarge it, or delete other files on it")
                : Optional.empty();
    }
}
