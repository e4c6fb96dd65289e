package io.slipway.volumes.backups;

import io.slipway.mesosapi.agent.BackupCalls;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The schedule and the state of the masters' own backups, which those of volumes follow.
 *
 * @param runs how many have ended
 * @param good whether the last run has written a backup
 * @param paused whether this is a copy of a cluster, which must not write to the location
 * @param last the time of the last good one
 */
public record ClusterBackups(
        BackupCalls.Location location,
        BackupCalls.Keep keep,
        long runs,
        boolean good,
        boolean paused,
        Optional<Instant> last,
        ReadBacks readBacks) {
    /**
     * @param period empty if backups are only read back on request
     * @param requested how often a user has asked for it
     * @param last when those of the masters were last found intact
     */
    public record ReadBacks(Optional<Duration> period, long requested, Optional<Instant> last) {}
}
