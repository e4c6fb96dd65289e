package io.slipway.backups;

import io.slipway.backups.store.StoredBackup;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The records of scheduled backups in the log. Each replaces one part of the {@link BackupState}. */
sealed interface BackupRecord {
    BackupState applyTo(BackupState state);

    /**
     * @param schedule empty while backups are off
     * @param owner the cluster that set it; a copy of that cluster must not write or delete its backups
     * @param series in the names of the owner's files
     */
    record Settings(Optional<BackupSchedule> schedule, String owner, String series) implements BackupRecord {
        @Override
        public BackupState applyTo(BackupState state) {
            return new BackupState(this, state.installer(), state.results());
        }
    }

    /**
     * The installer manages this cluster.
     *
     * @param key the id of the key of its files; empty until it sends them
     * @param files encrypted, in Base64
     */
    record Installer(String key, String files) implements BackupRecord {
        @Override
        public BackupState applyTo(BackupState state) {
            return new BackupState(state.settings(), Optional.of(this), state.results());
        }
    }

    /**
     * @param runs how many have ended
     * @param covered scheduled times up to here need no backup any more
     * @param last the newest verified backup
     * @param failure of the last run
     * @param missed a time of an earlier schedule that still has no backup
     * @param gaps those that may have files
     */
    record Results(
            long runs,
            Instant covered,
            Optional<StoredBackup> last,
            Optional<Failure> failure,
            Optional<Instant> missed,
            List<Gap> gaps)
            implements BackupRecord {
        @Override
        public BackupState applyTo(BackupState state) {
            return new BackupState(state.settings(), state.installer(), this);
        }

        Results after(BackupRun.Outcome outcome, Instant now) {
            Instant since = failure.map(Failure::since).orElse(now);
            return new Results(
                    runs + 1,
                    outcome.backup().map(StoredBackup::time).orElse(covered),
                    outcome.backup().or(() -> last),
                    outcome.failure()
                            .map(message -> new Failure(
                                    since, now, message, outcome.backup().isEmpty())),
                    missed.filter(any -> outcome.backup().isEmpty()),
                    outcome.backup().isPresent() ? outcome.gaps() : gaps);
        }
    }

    /**
     * @param since the first failure in a row
     * @param retry false if the backup is good, and only old ones could not be deleted
     */
    record Failure(Instant since, Instant time, String message, boolean retry) {}

    /**
     * A time from which the log knows of no backup. Files from within it have a state that a restore
     * has undone, which no later backup replaces.
     */
    record Gap(Instant after, Instant before) {
        boolean has(String name, String series) {
            return StoredBackup.parse(name, 0)
                    .filter(file -> file.series().equals(series)
                            && file.time().isAfter(after)
                            && file.time().isBefore(before))
                    .isPresent();
        }
    }
}
