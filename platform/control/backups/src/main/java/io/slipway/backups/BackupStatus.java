package io.slipway.backups;

import io.slipway.backups.store.StoredBackup;
import java.time.Instant;
import java.util.Optional;

/**
 * What the API shows of the schedule and its runs. It has no secrets.
 *
 * @param installer {@code included} or {@code missing}; empty if no installer manages the cluster
 */
record BackupStatus(
        Optional<Shown> schedule,
        boolean paused,
        boolean running,
        long runs,
        Optional<Instant> next,
        Optional<StoredBackup> last,
        Optional<BackupRecord.Failure> failure,
        Optional<String> installer,
        BackupRecord.ReadBack readBack) {
    record Shown(
            String to,
            String s3Endpoint,
            String s3Region,
            String key,
            String series,
            String cron,
            String zone,
            int keep,
            int keepDays,
            String readBack) {}

    static BackupStatus of(BackupState state, boolean paused, boolean running, Instant now) {
        return new BackupStatus(
                state.schedule()
                        .map(it -> new Shown(
                                it.location().address(),
                                it.location().endpoint(),
                                it.location().region(),
                                it.key().id(),
                                state.settings().series(),
                                it.cron(),
                                it.zone(),
                                it.retention().newest(),
                                it.retention().days(),
                                it.readBack().orElse(BackupSchedule.NEVER))),
                paused,
                running,
                state.results().runs(),
                paused ? Optional.empty() : state.nextRun(now),
                state.results().last(),
                state.results().failure(),
                state.installer().map(any -> state.installerFiles().isPresent() ? "included" : "missing"),
                state.reading());
    }
}
