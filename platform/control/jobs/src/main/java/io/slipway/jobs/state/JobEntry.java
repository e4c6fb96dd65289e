package io.slipway.jobs.state;

import io.slipway.jobs.definition.Job;
import io.slipway.jobs.definition.JobJson;
import io.slipway.jobs.schedule.Schedule;
import io.slipway.marathonapi.AppSize;
import io.slipway.runtime.collections.PersistentMap;
import java.time.Instant;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * A job with everything that belongs to it. Immutable.
 *
 * @param job its definition
 * @param schedules its schedules by id
 * @param runs its active runs by id
 * @param history its runs that have ended
 * @param succeeded the dependencies that have succeeded since it last started
 */
public record JobEntry(
        Job job,
        PersistentMap<String, Timetable> schedules,
        PersistentMap<String, Run> runs,
        History history,
        Set<String> succeeded) {
    /** Copies the set. */
    public JobEntry {
        succeeded = Set.copyOf(succeeded);
    }

    static JobEntry of(Job job) {
        return new JobEntry(job, PersistentMap.of(), PersistentMap.of(), History.NONE, Set.of());
    }

    JobEntry with(Job changed) {
        Set<String> still = new HashSet<>(succeeded);
        still.retainAll(changed.dependencies());
        return new JobEntry(changed, schedules, runs, history, still);
    }

    JobEntry with(Schedule schedule, Instant lastNominal) {
        return new JobEntry(
                job,
                schedules.with(schedule.id(), Timetable.of(job.id(), schedule, lastNominal)),
                runs,
                history,
                succeeded);
    }

    JobEntry with(History shorter) {
        return new JobEntry(job, schedules, runs, shorter, succeeded);
    }

    JobEntry withoutSchedule(String id) {
        return new JobEntry(job, schedules.without(id), runs, history, succeeded);
    }

    /** Adds a run, replaces it, or moves it to the history. The nominal time of a new run is decided from now on. */
    JobEntry with(Run run) {
        PersistentMap<String, Timetable> times = schedules;
        Run.Nominal nominal = run.nominal();
        Timetable timetable = nominal == null || runs.containsKey(run.id()) ? null : schedules.get(nominal.schedule());
        if (nominal != null && timetable != null && nominal.time().isAfter(timetable.lastNominal())) {
            times = times.with(nominal.schedule(), Timetable.of(job.id(), timetable.schedule(), nominal.time()));
        }
        return run.end() == null
                ? new JobEntry(job, times, runs.with(run.id(), run), history, succeeded)
                : new JobEntry(
                        job,
                        times,
                        runs.without(run.id()),
                        history.withoutSkipped(run.id()).with(run),
                        succeeded);
    }

    JobEntry withSucceeded(Set<String> parents) {
        return new JobEntry(job, schedules, runs, history, parents);
    }

    /** The active or listed run with this id. */
    public Optional<Run> run(String id) {
        Run active = runs.get(id);
        return active != null
                ? Optional.of(active)
                : history.all().stream().filter(run -> run.id().equals(id)).findFirst();
    }

    /** The number of characters of its definition and schedules. */
    public long size() {
        return AppSize.of(JobJson.write(job))
                + schedules.values().stream()
                        .mapToLong(one -> AppSize.of(JobJson.write(one.schedule())))
                        .sum();
    }
}
