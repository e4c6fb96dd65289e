package io.slipway.universe.postgresql;

import io.slipway.universe.discovery.TaskSettings;
import java.time.Instant;
import java.util.concurrent.TimeUnit;

/** When backups are made: at an hour of the day in UTC, and at each interval from there. */
record Schedule(int hour, int intervalHours) {
    static Schedule read(TaskSettings task) {
        return new Schedule(
                task.number("POSTGRESQL_BACKUP_HOUR", 2, 0, 23),
                task.number("POSTGRESQL_BACKUP_INTERVAL_HOURS", 24, 1, 168));
    }

    /** Also if the time has passed while there was no primary. */
    boolean isDue(Instant last, Instant now) {
        return turn(now) > turn(last);
    }

    private long turn(Instant time) {
        return Math.floorDiv(TimeUnit.SECONDS.toHours(time.getEpochSecond()) - hour, intervalHours);
    }
}
