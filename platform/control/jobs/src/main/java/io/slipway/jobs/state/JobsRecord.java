package io.slipway.jobs.state;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.slipway.jobs.definition.Job;
import io.slipway.jobs.schedule.Schedule;
import io.slipway.mesosapi.FrameworkId;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** A change of the jobs, as written to the log. */
public sealed interface JobsRecord {
    /** The id at the master; null if the master removed the framework. */
    record FrameworkIdChanged(@JsonInclude @Nullable FrameworkId id) implements JobsRecord {}

    /** A job was created or changed. */
    record JobPut(Job job) implements JobsRecord {}

    /** A job was removed with its schedules and runs. */
    record JobRemoved(String job) implements JobsRecord {}

    /**
     * A schedule was created or changed.
     *
     * @param lastNominal runs for later times only
     */
    record SchedulePut(String job, Schedule schedule, Instant lastNominal) implements JobsRecord {}

    /** A schedule was removed. */
    record ScheduleRemoved(String job, String schedule) implements JobsRecord {}

    /**
     * A run was created or changed. A new run after other jobs uses up their successes; a successful run counts for the
     * jobs that depend on its job.
     */
    record RunPut(Run run) implements JobsRecord {}

    /** The history of a job keeps only so many of its latest runs of each outcome. */
    record HistoryCut(String job, int successful, int failed, int skipped) implements JobsRecord {}
}
