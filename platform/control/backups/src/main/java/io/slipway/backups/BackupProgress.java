package io.slipway.backups;

import io.slipway.backups.store.BackupLocation;
import io.slipway.backups.store.Retention;
import io.slipway.backups.store.StoredBackup;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The schedule and how far it has got, for backups that follow those of the cluster.
 *
 * @param runs how many have ended
 * @param good whether the last run has written a backup
 * @param paused whether this is a copy of a cluster, which must not write to the location
 */
public record BackupProgress(
        BackupLocation location,
        Retention retention,
        String series,
        long runs,
        boolean good,
        boolean paused,
        Optional<Instant> last,
        Optional<Duration> readBackPeriod,
        long readBacksRequested,
        Optional<Instant> lastReadBack) {
    /** Returns empty while there is no schedule. */
    static Optional<BackupProgress> of(BackupState state, String cluster) {
        BackupRecord.Results results = state.results();
        return state.schedule()
                .map(schedule -> new BackupProgress(
                        schedule.location(),
                        schedule.retention(),
                        state.settings().series(),
                        results.runs(),
                        results.last().isPresent()
                                && results.failure()
                                        .filter(BackupRecord.Failure::retry)
                                        .isEmpty(),
                        state.isPausedFor(cluster),
                        results.last().map(StoredBackup::time),
                        schedule.readBackPeriod(),
                        state.reading().requested(),
                        state.reading().time()));
    }
}
