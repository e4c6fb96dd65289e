package io.slipway.jobs.state;

import io.slipway.jobs.schedule.Schedule;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A schedule of a job with the latest nominal time for which was decided whether it runs. Later times are computed from
 * this one and never from the clock, so none is lost or repeated when the leader or the clock changes.
 *
 * @param lastNominal the latest nominal time that was decided, or when the schedule was created or enabled
 * @param nextStart when the next run starts; null for never
 */
public record Timetable(
        Schedule schedule, Instant lastNominal, @Nullable Instant nextStart) {
    /** The timetable of a schedule of {@code job}. */
    public static Timetable of(String job, Schedule schedule, Instant lastNominal) {
        return new Timetable(
                schedule, lastNominal, schedule.nextStart(job, lastNominal).orElse(null));
    }

    /** Whether a run is due. */
    public boolean isDue(Instant now) {
        return nextStart != null && !nextStart.isAfter(now);
    }
}
