package io.slipway.backups;

import io.slipway.runtime.health.Problem;
import io.slipway.runtime.time.Periodic;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/** What the log has about scheduled backups, and what follows from it. Pure. */
record BackupState(
        BackupRecord.Settings settings,
        Optional<BackupRecord.Installer> installer,
        BackupRecord.Results results,
        Optional<BackupRecord.ReadBack> readBack) {
    static final BackupState EMPTY = new BackupState(
            new BackupRecord.Settings(Optional.empty(), "", ""),
            Optional.empty(),
            new BackupRecord.Results(0, Instant.EPOCH, Optional.empty(), Optional.empty(), Optional.empty(), List.of()),
            Optional.empty());
    static final String PAUSED = "scheduled backups are paused, because this cluster was restored under another name or"
            + " in another folder and must not delete the backups of the original";

    private static final Duration OVERDUE_MAX = Duration.ofMinutes(30);
    private static final Duration RETRY_MIN = Duration.ofMinutes(1);
    private static final Duration RETRY_MAX = Duration.ofMinutes(10);
    private static final Duration CLOCK_DIFFERENCE_MAX = Duration.ofMinutes(5);
    private static final String SUBJECT = "backups";
    private static final String RUN = "slipway backup run";

    Optional<BackupSchedule> schedule() {
        return settings.schedule();
    }

    boolean isPausedFor(String owner) {
        return schedule().isPresent() && !settings.owner().equals(owner);
    }

    /** The installer's files, if they are encrypted for the present key. */
    Optional<byte[]> installerFiles() {
        return schedule()
                .flatMap(schedule -> installer.filter(
                        sent -> sent.key().equals(schedule.key().id())))
                .map(sent -> Base64.getDecoder().decode(sent.files()));
    }

    boolean lacksInstallerFiles() {
        return schedule().isPresent()
                && installer.isPresent()
                && installerFiles().isEmpty();
    }

    /** When the next run starts. Any number of missed times lead to one run. */
    Optional<Instant> nextRun(Instant now) {
        if (schedule().isEmpty()) {
            return Optional.empty();
        }
        Optional<BackupRecord.Failure> failure = results.failure().filter(BackupRecord.Failure::retry);
        if (failure.map(BackupRecord.Failure::time).orElse(results.covered()).isAfter(now.plus(CLOCK_DIFFERENCE_MAX))) {
            return Optional.of(now); // a clock that was ahead must not stop backups until its time has come
        }
        return failure.map(BackupState::retryTime).or(this::due);
    }

    private static Instant retryTime(BackupRecord.Failure failure) {
        long lasting = Duration.between(failure.since(), failure.time()).toSeconds();
        return failure.time().plusSeconds(Math.max(RETRY_MIN.toSeconds(), Math.min(RETRY_MAX.toSeconds(), lasting)));
    }

    Optional<Instant> due() {
        return schedule().flatMap(schedule -> results.missed().or(() -> schedule.next(results.covered())));
    }

    BackupRecord.ReadBack reading() {
        return readBack.orElse(BackupRecord.ReadBack.NONE);
    }

    boolean isReadBackDue(Instant now) {
        BackupRecord.ReadBack last = reading();
        return schedule().isPresent()
                && (last.requested() > last.served()
                        || schedule()
                                .flatMap(BackupSchedule::readBackPeriod)
                                .filter(period -> results.last().isPresent()
                                        && Periodic.isDue(
                                                period,
                                                last.tried(),
                                                !last.failure().isEmpty(),
                                                now))
                                .isPresent());
    }

    private List<Problem> readBackProblems() {
        List<Problem> problems = new ArrayList<>();
        if (!reading().damage().isEmpty()) {
            String cause = reading().damage() + "; check that storage, and take a new backup";
            problems.add(Problem.critical("backup-damaged", SUBJECT, cause, RUN));
        }
        if (!reading().failure().isEmpty()) {
            String cause = "the backups cannot be read back: " + reading().failure();
            problems.add(Problem.warning("backup-unread", SUBJECT, cause, "slipway backup read-back"));
        }
        return problems;
    }

    Duration overdue(Instant now) {
        return due().filter(now::isAfter).map(due -> Duration.between(due, now)).orElse(Duration.ZERO);
    }

    List<Problem> problems(String owner, Instant now) {
        if (schedule().isEmpty()) {
            return List.of();
        }
        if (isPausedFor(owner)) {
            return List.of(Problem.warning("backup-paused", SUBJECT, PAUSED, "slipway backup schedule"));
        }
        List<Problem> problems = new ArrayList<>();
        results.failure()
                .ifPresent(failure -> problems.add(Problem.warning("backup-failed", SUBJECT, failure.message(), RUN)
                        .withSince(failure.since())));
        String last = results.last()
                .map(backup -> "the last good backup is from " + backup.time().truncatedTo(ChronoUnit.SECONDS))
                .orElse("there is no good backup");
        Optional<Instant> due = due();
        if (due.isEmpty()) {
            problems.add(Problem.critical(
                    "backup-old",
                    SUBJECT,
                    last + ", and the schedule has no further time",
                    "slipway backup schedule --cron '0 * * * *'"));
        } else if (now.isAfter(due.get().plus(OVERDUE_MAX))) {
            problems.add(Problem.critical(
                            "backup-old",
                            SUBJECT,
                            last + ", and one was due at " + due.get()
                                    + results.failure()
                                            .map(failure -> "; " + failure.message())
                                            .orElse(""),
                            RUN)
                    .withSince(due.get().plus(OVERDUE_MAX)));
        }
        problems.addAll(readBackProblems());
        if (lacksInstallerFiles()) {
            problems.add(Problem.warning(
                    "backup-incomplete",
                    SUBJECT,
                    "backups lack the installer's files, because it has not sent them for the key "
                            + schedule().orElseThrow().key(),
                    "slipway install backup --key-file FILE"));
        }
        return List.copyOf(problems);
    }
}
