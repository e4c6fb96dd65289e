package io.slipway.jobs.schedule;

import io.slipway.marathonapi.catalogue.Catalogue;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * When a job runs. Immutable.
 *
 * @param id unique in its job
 * @param cron the cron expression
 * @param dayFields how its two day fields are combined
 * @param zone the time zone of the expression
 * @param startingDeadline a run that could not start for this time is skipped
 * @param overlap what happens when the run before is still active
 * @param missed what happens with runs that were due while no master led
 * @param jitter the latest start after the nominal time; the schedule's delay is fixed, so that jobs are spread
 * @param enabled whether it starts runs
 */
public record Schedule(
        String id,
        String cron,
        CronExpression.DayFields dayFields,
        ZoneId zone,
        Duration startingDeadline,
        Overlap overlap,
        Missed missed,
        Duration jitter,
        boolean enabled) {
    /** The default of {@code startingDeadline}. */
    public static final Duration STARTING_DEADLINE = Duration.ofSeconds(
            (long) Catalogue.field("Schedule", "startingDeadlineSeconds").number());

    /** The smallest {@code startingDeadline}. */
    public static final Duration STARTING_DEADLINE_MIN = Duration.ofMinutes(1);

    /** The largest {@code jitter}. */
    public static final Duration JITTER_MAX = Duration.ofDays(1);

    private static final Pattern ID = Pattern.compile("[a-z0-9][a-z0-9\\-]*[a-z0-9]+");
    private static final int ID_LENGTH_MAX = 100;

    /** What happens when a run is due while another run of the job is active. */
    public enum Overlap {
        /** Both run. */
        ALLOW,
        /** The new one is skipped. */
        FORBID,
        /** The new one waits for the other to end. Only one waits; further ones are skipped. */
        QUEUE,
        /** The other one is stopped; then the new one starts. */
        REPLACE
    }

    /** What happens with runs that were due while no master led. */
    public enum Missed {
        /** The latest one starts, the others are skipped. */
        LATEST,
        /** All start, the oldest first. */
        ALL,
        /** All are skipped. */
        SKIP
    }

    /**
     * Checks the values.
     *
     * @throws ScheduleException if one is invalid
     */
    public Schedule {
        if (!ID.matcher(id).matches() || id.length() > ID_LENGTH_MAX) {
            throw new ScheduleException(
                    "id",
                    "'" + id + "' is not valid; expected 2 to " + ID_LENGTH_MAX
                            + " lower-case letters, digits and dashes, with a letter or digit at both ends");
        }
        if (startingDeadline.compareTo(STARTING_DEADLINE_MIN) < 0) {
            throw new ScheduleException(
                    "startingDeadlineSeconds",
                    startingDeadline.toSeconds() + " is too short; expected " + STARTING_DEADLINE_MIN.toSeconds()
                            + " or more");
        }
        if (jitter.isNegative() || jitter.compareTo(JITTER_MAX) > 0) {
            throw new ScheduleException(
                    "jitterSeconds",
                    jitter.toSeconds() + " is not between 0 and " + JITTER_MAX.toSeconds() + ", which is a day");
        }
        CronExpression.parse(cron, dayFields);
    }

    /**
     * A schedule with the defaults.
     *
     * @throws ScheduleException if a value is invalid
     */
    public static Schedule of(String id, String cron, ZoneId zone) {
        return new Schedule(
                id,
                cron,
                CronExpression.DayFields.EITHER,
                zone,
                STARTING_DEADLINE,
                Overlap.ALLOW,
                Missed.LATEST,
                Duration.ZERO,
                true);
    }

    /** Its nominal times. */
    public FireTimes times() {
        return new FireTimes(CronExpression.parse(cron, dayFields), zone);
    }

    /**
     * The first nominal time after {@code after}.
     *
     * @throws ScheduleException if there is none
     */
    public Instant requireNext(Instant after) {
        return times().next(after)
                .orElseThrow(() -> new ScheduleException(
                        "cron",
                        "'" + cron + "' never fires: no day from now on matches its day, month and year fields; check"
                                + " them, for instance against the length of the month"));
    }

    /**
     * How long after its nominal time a run starts: between zero and {@code jitter}, always the same for a schedule.
     *
     * @param job the id of its job
     */
    public Duration delay(String job) {
        int hash = (job + "/" + id).hashCode();
        // Similar ids have similar hashes; the multiplication spreads them (Knuth, TAOCP 6.4).
        long spread = (hash * 2_654_435_769L) & 0x7FFF_FFFFL;
        return Duration.ofSeconds(spread % (jitter.toSeconds() + 1));
    }

    /** When the next runs of {@code job} start, after the nominal time {@code after}; none if it is disabled. */
    public List<Instant> nextStarts(String job, Instant after, int count) {
        Duration delay = delay(job);
        return enabled
                ? times().next(after, count).stream()
                        .map(time -> time.plus(delay))
                        .toList()
                : List.of();
    }

    /** When the next run of {@code job} starts, after the nominal time {@code after}; empty if it is disabled. */
    public Optional<Instant> nextStart(String job, Instant after) {
        return nextStarts(job, after, 1).stream().findFirst();
    }

    /** Whether the other schedule has the same nominal times. */
    public boolean hasTimesOf(Schedule other) {
        return cron.equals(other.cron) && dayFields == other.dayFields && zone.equals(other.zone);
    }
}
