package io.slipway.jobs.decision;

import io.slipway.jobs.definition.Job;
import io.slipway.jobs.schedule.Dependencies;
import io.slipway.jobs.schedule.Schedule;
import io.slipway.jobs.schedule.ScheduleException;
import io.slipway.jobs.state.JobEntry;
import io.slipway.jobs.state.JobsRecord;
import io.slipway.jobs.state.JobsState;
import io.slipway.jobs.state.Run;
import io.slipway.jobs.state.Timetable;
import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.ValidationFailure;
import io.slipway.runtime.files.Sha256;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The changes that users request. What is refused changes nothing.
 *
 * @see <a href="https://github.com/dcos/metronome">Metronome</a>, whose status codes and messages these are
 */
public final class Operations {
    private static final Duration REPEATED_WITHIN = Duration.ofHours(1);

    private final Changes changes;

    /** Adds the changes to {@code changes}. */
    public Operations(Changes changes) {
        this.changes = changes;
    }

    /** The job with this id. @throws ApiError 404 if there is none */
    public JobEntry job(String id) {
        return changes.job(id).orElseThrow(() -> new ApiError(404, "Job '" + id + "' does not exist"));
    }

    /** All jobs, with the changes so far. */
    public JobsState state() {
        return changes.state();
    }

    /** Creates a job. */
    public JobEntry create(Job job, List<Schedule> schedules) {
        if (changes.job(job.id()).isPresent()) {
            throw new ApiError(409, "Job with this id already exists: '" + job.id() + "'");
        }
        return put(job, schedules, true);
    }

    /**
     * Changes a job. Active runs continue; new tasks of them use the new definition.
     *
     * @param replaceSchedules whether {@code schedules} replace those of the job; otherwise they are kept
     */
    public JobEntry update(Job job, List<Schedule> schedules, boolean replaceSchedules) {
        JobEntry before = job(job.id());
        if (replaceSchedules) {
            before.schedules().keySet().stream()
                    .filter(id -> schedules.stream()
                            .noneMatch(schedule -> schedule.id().equals(id)))
                    .forEach(id -> changes.record(new JobsRecord.ScheduleRemoved(job.id(), id)));
        }
        return put(
                job,
                replaceSchedules ? schedules : List.of(),
                replaceSchedules || before.schedules().isEmpty());
    }

    private JobEntry put(Job job, List<Schedule> schedules, boolean mayDepend) {
        Map<String, List<String>> known = new HashMap<>(
                job.dependencies().isEmpty() ? Map.of() : changes.state().dependencies());
        // It may keep a dependency that another team has removed.
        known.getOrDefault(job.id(), List.of()).forEach(parent -> known.putIfAbsent(parent, List.of()));
        Dependencies.problem(job.id(), job.dependencies(), known).ifPresent(problem -> {
            throw ValidationFailure.notValid("/dependencies", problem);
        });
        if (!job.dependencies().isEmpty() && !(mayDepend && schedules.isEmpty())) {
            throw ValidationFailure.notValid(
                    "/dependencies",
                    "a job runs either after other jobs or by a schedule; remove its dependencies or its schedules");
        }
        changes.record(new JobsRecord.JobPut(job));
        for (int i = 0; i < schedules.size(); i++) {
            Timetable _ = putSchedule(job.id(), schedules.get(i), "/schedules(" + i + ")");
        }
        return job(job.id());
    }

    /**
     * Removes a job with its schedules and history.
     *
     * @param binding whether a job that depends on it prevents that; the others wait until it exists again
     */
    public JobEntry remove(String id, boolean stopRuns, Predicate<Job> binding) {
        JobEntry entry = job(id);
        if (!entry.runs().isEmpty() && !stopRuns) {
            throw new ApiError(
                    409,
                    "There are active job runs. Override with stopCurrentJobRuns=true, or wait for them: "
                            + String.join(", ", entry.runs().keySet()));
        }
        List<String> dependents = changes.state().dependents(id).stream()
                .map(JobEntry::job)
                .filter(binding)
                .map(Job::id)
                .toList();
        if (!dependents.isEmpty()) {
            throw new ApiError(
                    409,
                    "Other jobs depend on '" + id + "': " + String.join(", ", dependents)
                            + "; remove them or their dependencies first");
        }
        entry.runs().values().forEach(run -> run.task().ifPresent(task -> Runs.kill(changes, task)));
        changes.record(new JobsRecord.JobRemoved(id));
        return entry;
    }

    /** The schedule with this id. @throws ApiError 404 if there is none */
    public Timetable schedule(String job, String id) {
        Timetable timetable = job(job).schedules().get(id);
        if (timetable == null) {
            throw new ApiError(404, "Schedule not found: job '" + job + "' has no schedule '" + id + "'");
        }
        return timetable;
    }

    /** Adds a schedule to a job. */
    public Timetable addSchedule(String job, Schedule schedule) {
        JobEntry entry = job(job);
        if (entry.schedules().containsKey(schedule.id())) {
            throw new ApiError(409, "A schedule with id " + schedule.id() + " already exists");
        }
        if (!entry.job().dependencies().isEmpty()) {
            throw ValidationFailure.notValid(
                    "/", "the job runs after other jobs; remove its dependencies before you add a schedule");
        }
        return putSchedule(job, schedule, "");
    }

    /** Changes a schedule. */
    public Timetable updateSchedule(String job, Schedule schedule) {
        Timetable _ = schedule(job, schedule.id());
        return putSchedule(job, schedule, "");
    }

    /**
     * Times that were due before a schedule was created, changed or enabled do not count as missed.
     *
     * @param path where the schedule is in the request
     */
    private Timetable putSchedule(String job, Schedule schedule, String path) {
        Timetable before = job(job).schedules().get(schedule.id());
        Instant last = before != null
                        && before.schedule().enabled()
                        && before.schedule().hasTimesOf(schedule)
                ? before.lastNominal()
                : changes.now();
        try {
            Instant _ = schedule.requireNext(last);
        } catch (ScheduleException e) {
            throw ValidationFailure.notValid(path + "/" + e.field(), String.valueOf(e.getMessage()));
        }
        changes.record(new JobsRecord.SchedulePut(job, schedule, last));
        return schedule(job, schedule.id());
    }

    /** Removes a schedule. Its active runs continue. */
    public Timetable removeSchedule(String job, String id) {
        Timetable timetable = schedule(job, id);
        changes.record(new JobsRecord.ScheduleRemoved(job, id));
        return timetable;
    }

    /** Starts a run now. */
    public Run start(String job) {
        return start(job, null, Map.of());
    }

    /**
     * Starts a run now, for an interval or with variables of its own.
     *
     * @throws ApiError 409 if the job's concurrency policy does not allow that
     */
    public Run start(String job, Run.@Nullable Interval interval, Map<String, String> env) {
        return start(job(job).job().id(), changes.newRunId(), interval, env);
    }

    /**
     * As {@link #start}, but returns the run that the same request has started in the last hour, if the job still lists
     * it. The letters of its id come from the request, so every later leader recognizes it too.
     */
    public Run startOnce(String job, Run.@Nullable Interval interval, Map<String, String> env, String request) {
        byte[] hash = Sha256.bytes(request);
        String letters = Changes.letters(i -> Byte.toUnsignedInt(hash[i]));
        return Stream.concat(job(job).runs().values().stream(), job(job).history().all().stream())
                .filter(run -> run.id().endsWith(letters)
                        && run.createdAt().isAfter(changes.now().minus(REPEATED_WITHIN)))
                .findFirst()
                .orElseGet(() -> start(job, changes.runId(letters), interval, env));
    }

    private Run start(String job, String id, Run.@Nullable Interval interval, Map<String, String> env) {
        Run run = Runs.start(changes, Runs.unscheduled(changes, job, id).about(interval, env));
        if (run.end() != null) {
            throw new ApiError(
                    409, "Job '" + job + "' was not started: " + run.end().reason() + "; wait, or stop it");
        }
        return run;
    }

    /** Creates or replaces a job without dependencies, and starts a run with this id, which must be new. */
    public Run putAndStart(Job job, String run) {
        changes.record(new JobsRecord.JobPut(job));
        return Runs.start(changes, Runs.unscheduled(changes, job.id(), run));
    }

    /**
     * Queues a run for each nominal time after {@code from}, up to {@code to}. They run one at a time, oldest first.
     *
     * @param schedule empty for the job's only one
     * @param to null for now
     */
    public List<Run> backfill(String job, String schedule, Instant from, @Nullable Instant to) {
        Schedule chosen = schedule(job, schedule.isEmpty() ? onlySchedule(job(job)) : schedule)
                .schedule();
        Instant until = to == null || to.isAfter(changes.now()) ? changes.now() : to;
        int room = Math.max(0, Runs.QUEUE_MAX - job(job).runs().size());
        List<Instant> times = from.isBefore(until) ? chosen.times().last(from, until, room + 1) : List.of();
        if (times.isEmpty() || times.size() > room) {
            throw ApiError.unprocessable("'" + chosen.cron() + "' has " + (times.isEmpty() ? "no" : "more than " + room)
                    + " times after " + from + " and up to " + until + "; expected a period in the past, and at most "
                    + Runs.QUEUE_MAX + " active runs");
        }
        String request = changes.newRunId();
        List<Run> runs = new ArrayList<>();
        for (Instant time : times) {
            Run run = Runs.unscheduled(changes, job, Timekeeping.backfillId(time, request))
                    .about(new Run.Interval(Intervals.nominal(chosen, time).before(), time), Map.of());
            runs.add(Runs.start(changes, run, Schedule.Overlap.QUEUE));
        }
        return runs;
    }

    private static String onlySchedule(JobEntry entry) {
        Set<String> all = entry.schedules().keySet();
        if (all.size() != 1) {
            throw ApiError.unprocessable("Job '" + entry.job().id() + "' has "
                    + (all.isEmpty()
                            ? "no schedule; backfill a job that it depends on, or start one run with an interval"
                            : "the schedules " + String.join(", ", all) + "; name one"));
        }
        return all.iterator().next();
    }

    /** Stops an active run. */
    public Run stop(String job, String id) {
        Run run = job(job).runs().get(id);
        if (run == null) {
            throw new ApiError(404, "Job Run not found: job '" + job + "' has no active run '" + id + "'");
        }
        return Runs.stop(changes, run, Run.STOPPED_ON_REQUEST);
    }
}
