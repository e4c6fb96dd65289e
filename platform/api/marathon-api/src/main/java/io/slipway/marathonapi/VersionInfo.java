package io.slipway.marathonapi;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The times of the last changes of an app or pod.
 *
 * @param lastScalingAt last change of the number of instances
 * @param lastConfigChangeAt last change of anything else, or last restart
 * @param serviceNameSince since when it has its service name ({@link ServiceLabels}). If several apps have the same
 *     name, the first one gets it. Null if it has no name, or has it since before this time was recorded. An extension
 *     of Slipway that is in the log, but not in the API
 */
public record VersionInfo(
        Instant lastScalingAt,
        Instant lastConfigChangeAt,
        @Nullable Instant serviceNameSince) {
    /** Without {@link #serviceNameSince}. */
    public VersionInfo(Instant lastScalingAt, Instant lastConfigChangeAt) {
        this(lastScalingAt, lastConfigChangeAt, null);
    }

    /** All changes at the same time. */
    public static VersionInfo at(Instant now) {
        return new VersionInfo(now, now);
    }

    /** Returns a copy with this {@link #serviceNameSince}. */
    public VersionInfo withServiceNameSince(@Nullable Instant since) {
        return new VersionInfo(lastScalingAt, lastConfigChangeAt, since);
    }
}
