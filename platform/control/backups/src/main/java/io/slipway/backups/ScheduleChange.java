package io.slipway.backups;

import io.slipway.backups.file.BackupException;
import io.slipway.backups.file.SealingKey;
import io.slipway.backups.store.BackupLocation;
import io.slipway.backups.store.Retention;
import io.slipway.jobs.schedule.CronExpression;
import java.time.Instant;
import java.util.Optional;

/**
 * The body of a request that sets the schedule. What it leaves out stays as it is.
 *
 * @param key the public half, in hexadecimal
 * @param readBack a duration such as {@code 7d}, or {@code never}
 */
record ScheduleChange(
        Optional<String> to,
        Optional<String> key,
        Optional<String> cron,
        Optional<String> zone,
        Optional<Integer> keep,
        Optional<Integer> keepDays,
        Optional<String> s3Endpoint,
        Optional<String> s3Region,
        Optional<String> s3Credentials,
        Optional<String> s3Ca,
        Optional<String> readBack) {
    private static final Retention DEFAULT_RETENTION = new Retention(24, 14);
    private static final BackupLocation NOWHERE = new BackupLocation("", "", "", "", "");

    /** @throws BackupException if the result is incomplete or wrong */
    BackupSchedule applyTo(Optional<BackupSchedule> old, Instant now) {
        if (old.isEmpty() && (to.isEmpty() || key.isEmpty())) {
            throw new BackupException("there is no schedule yet; the first one needs --to and --key-file");
        }
        cron.filter(text -> !text.equals(old.map(BackupSchedule::cron).orElse("")))
                .flatMap(CronExpression::withSeconds)
                .ifPresent(readings -> {
                    throw new BackupException("--cron " + readings);
                });
        Retention retention = old.map(BackupSchedule::retention).orElse(DEFAULT_RETENTION);
        BackupSchedule schedule = new BackupSchedule(
                location(old.map(BackupSchedule::location).orElse(NOWHERE)),
                key.map(SealingKey::new).or(() -> old.map(BackupSchedule::key)).orElseThrow(),
                cron.or(() -> old.map(BackupSchedule::cron)).orElse("0 * * * *"),
                zone.or(() -> old.map(BackupSchedule::zone)).orElse("UTC"),
                new Retention(keep.orElse(retention.newest()), keepDays.orElse(retention.days())),
                readBack.map(ScheduleChange::period)
                        .or(() -> old.isEmpty() ? Optional.of("7d") : old.flatMap(BackupSchedule::readBack))
                        .filter(text -> !text.equals(BackupSchedule.NEVER)));
        if (schedule.next(now).isEmpty()) {
            throw new BackupException(
                    "--cron '" + schedule.cron() + "' has no time in the future; expected such as '0 * * * *'");
        }
        return schedule;
    }

    private static String period(String text) {
        if (!text.matches("[1-9]\\d{0,5}[smhd]|" + BackupSchedule.NEVER)) {
            throw new BackupException("--read-back is '" + text + "', expected such as 7d, 12h or 30s, or never");
        }
        return text;
    }

    private BackupLocation location(BackupLocation old) {
        String address = to.orElse(old.address());
        // Key and trust belong to one service.
        boolean sameService =
                !address.startsWith("/") && s3Endpoint.orElse(old.endpoint()).equals(old.endpoint());
        BackupLocation kept = sameService ? old : NOWHERE;
        return BackupLocation.of(
                address,
                s3Endpoint.orElse(kept.endpoint()),
                s3Region.orElse(kept.region()),
                s3Credentials.orElse(kept.credentials()),
                s3Ca.orElse(kept.authorities()));
    }

    @Override
    public String toString() {
        return "a change of the backup schedule";
    }
}
