package io.slipway.backups;

import io.slipway.backups.file.BackupException;
import io.slipway.backups.file.SealingKey;
import io.slipway.backups.store.BackupLocation;
import io.slipway.backups.store.Retention;
import io.slipway.client.Backups;
import io.slipway.jobs.schedule.CronExpression;
import java.time.Instant;
import java.util.Optional;

/** Checks and applies a request that sets the schedule. */
record ScheduleUpdate(Backups.ScheduleChange body) {
    private static final Retention DEFAULT_RETENTION = new Retention(24, 14);
    private static final BackupLocation NOWHERE = new BackupLocation("", "", "", "", "");

    /** @throws BackupException if the result is incomplete or wrong */
    BackupSchedule applyTo(Optional<BackupSchedule> old, Instant now) {
        if (old.isEmpty() && (body.to().isEmpty() || body.key().isEmpty())) {
            throw new BackupException("there is no schedule yet; the first one needs --to and --key-file");
        }
        body.cron()
                .filter(text -> !text.equals(old.map(BackupSchedule::cron).orElse("")))
                .flatMap(CronExpression::withSeconds)
                .ifPresent(readings -> {
                    throw new BackupException("--cron " + readings);
                });
        Retention retention = old.map(BackupSchedule::retention).orElse(DEFAULT_RETENTION);
        BackupSchedule schedule = new BackupSchedule(
                location(old.map(BackupSchedule::location).orElse(NOWHERE)),
                body.key()
                        .map(SealingKey::new)
                        .or(() -> old.map(BackupSchedule::key))
                        .orElseThrow(),
                body.cron().or(() -> old.map(BackupSchedule::cron)).orElse("0 * * * *"),
                body.zone().or(() -> old.map(BackupSchedule::zone)).orElse("UTC"),
                new Retention(
                        body.keep().orElse(retention.newest()), body.keepDays().orElse(retention.days())),
                body.readBack()
                        .map(ScheduleUpdate::period)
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
        String address = body.to().orElse(old.address());
        // Key and trust belong to one service.
        boolean sameService = !address.startsWith("/")
                && body.s3Endpoint().orElse(old.endpoint()).equals(old.endpoint());
        BackupLocation kept = sameService ? old : NOWHERE;
        return BackupLocation.of(
                address,
                body.s3Endpoint().orElse(kept.endpoint()),
                body.s3Region().orElse(kept.region()),
                body.s3Credentials().orElse(kept.credentials()),
                body.s3Ca().orElse(kept.authorities()));
    }
}
