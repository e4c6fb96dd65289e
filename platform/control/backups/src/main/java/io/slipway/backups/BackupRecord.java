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
            return new BackupState(this, state.installer(), state.results(), state.readBack());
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
            return new BackupState(state.settings(), Optional.of(this), state.results(), state.readBack());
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
            return new BackupState(state.settings(), state.installer(), this, state.readBack());
        }

        Results withLast(Optional<StoredBackup> good) {
            return new Results(runs, covered, good, failure, missed, gaps);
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

    /**
     * The checks of the stored files.
     *
     * @param requested how many a user has asked for
     * @param served the value of that when the last one began
     * @param time when one has last found an intact backup
     * @param damaged the names of the files that it has found damaged
     * @param damage what it has found that no later backup has made up for; may be empty
     * @param failure why the last one could not read the files; may be empty
     */
    record ReadBack(
            long requested,
            long served,
            Optional<Instant> tried,
            Optional<Instant> time,
            List<String> damaged,
            String damage,
            String failure)
            implements BackupRecord {
        static final ReadBack NONE = new ReadBack(0, 0, Optional.empty(), Optional.empty(), List.of(), "", "");

        @Override
        public BackupState applyTo(BackupState state) {
            return new BackupState(state.settings(), state.installer(), state.results(), Optional.of(this));
        }

        ReadBack asked() {
            return new ReadBack(requested + 1, served, tried, time, damaged, damage, failure);
        }

        /** Returns the record for another location or series. */
        ReadBack anew() {
            return new ReadBack(requested, served, Optional.empty(), Optional.empty(), List.of(), "", "");
        }

        /** Returns the record after a good backup, which is read back at once. */
        ReadBack madeUpFor() {
            return new ReadBack(requested, served, Optional.empty(), time, damaged, "", failure);
        }

        ReadBack failed(long request, String why, Instant now) {
            return new ReadBack(requested, request, Optional.of(now), time, damaged, damage, why);
        }

        ReadBack after(long request, StoredFiles found, Instant now) {
            List<String> fresh = found.damaged().stream()
                    .filter(name -> !damaged.contains(name))
                    .toList();
            String news = found.newest().isEmpty()
                    ? "the location has no intact backup of the cluster"
                    : fresh.isEmpty() ? "" : "the checksum of " + String.join(", ", fresh) + " is wrong";
            return new ReadBack(
                    requested,
                    request,
                    Optional.of(now),
                    found.newest().map(any -> now),
                    found.damaged(),
                    news.isEmpty() && !found.damaged().isEmpty() ? damage : news,
                    "");
        }
    }
}
