package io.slipway.backups;

import io.slipway.backups.store.StoredBackup;
import io.slipway.client.Backups;
import java.time.Instant;
import java.util.Optional;

/** Describes the schedule and its runs for the API. */
final class BackupStatus {
    private BackupStatus() {}

    static Backups.Status of(BackupState state, boolean paused, boolean running, Instant now) {
        BackupRecord.ReadBack read = state.reading();
        return new Backups.Status(
                state.schedule()
                        .map(it -> new Backups.Schedule(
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
                state.results().last().map(StoredBackup::file),
                state.results()
                        .failure()
                        .map(it -> new Backups.Failure(it.since(), it.time(), it.message(), it.retry())),
                state.installer().map(_ -> state.installerFiles().isPresent() ? "included" : "missing"),
                new Backups.ReadBack(
                        read.requested(),
                        read.served(),
                        read.tried(),
                        read.time(),
                        read.damaged(),
                        read.damage(),
                        read.failure()));
    }
}
