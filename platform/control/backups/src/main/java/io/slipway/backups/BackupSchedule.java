package io.slipway.backups;

import io.slipway.backups.file.SealingKey;
import io.slipway.backups.store.BackupLocation;
import io.slipway.backups.store.Retention;
import io.slipway.jobs.schedule.Schedule;
import io.slipway.jobs.schedule.Zones;
import io.slipway.runtime.text.Durations;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * When backups are taken, where they go, and for which key.
 *
 * @param readBack how often they are read back, such as {@code 7d}; empty for never
 */
record BackupSchedule(
        BackupLocation location,
        SealingKey key,
        String cron,
        String zone,
        Retention retention,
        Optional<String> readBack) {
    static final String NEVER = "never";

    /** The first scheduled time after this one; empty if the expression has years, and they are over. */
    Optional<Instant> next(Instant after) {
        return Schedule.of("backup", cron, Zones.parse(zone)).times().next(after);
    }

    Optional<Duration> readBackPeriod() {
        return readBack.map(Durations::parse);
    }
}
