package io.slipway.jobs.decision;

import io.slipway.jobs.schedule.DueRuns;
import io.slipway.jobs.schedule.Schedule;
import io.slipway.jobs.state.Attempt;
import io.slipway.jobs.state.JobEntry;
import io.slipway.jobs.state.JobsRecord;
import io.slipway.jobs.state.Run;
import io.slipway.jobs.state.Timetable;
import io.slipway.mesosapi.Survivors;
import io.slipway.mesosapi.TaskId;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.mesosapi.TaskState;
import io.slipway.mesosapi.agent.FromAgent;
import io.slipway.runtime.codes.FixedWording;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Keeps jobs from running twice after a restore. Nobody knows what ran since the backup, except for the tasks that
 * agents still have. So these are adopted, and all other runs and times before the restore count as over. On the
 * owner's loop.
 */
public final class RestoredRuns {

    private final Instant restoredAt;
    private final boolean repeat;
    private final List<Run> passed = new ArrayList<>();

    /** @param repeat whether runs and times without a task are treated as after any outage, and may run again */
    public RestoredRuns(Instant restoredAt, boolean repeat) {
        this.restoredAt = restoredAt;
        this.repeat = repeat;
    }

    /** Moves all schedules to the time of the restore. Done first, because another leader would not know of it. */
    public void skipTimes(Changes changes) {
        for (JobEntry entry : changes.state().jobs().values()) {
            String job = entry.job().id();
            for (Timetable timetable : entry.schedules().values()) {
                Schedule schedule = timetable.schedule();
                if (!repeat && timetable.isDue(restoredAt)) {
                    Instant until = restoredAt.minus(schedule.delay(job));
                    for (Instant time : schedule.times().last(timetable.lastNominal(), until, DueRuns.MISSED_MAX)) {
                        passed.add(Run.created(
                                job,
                                Timekeeping.runId(schedule, time),
                                Intervals.nominal(schedule, time),
                                changes.now(),
                                null));
                    }
                    changes.record(new JobsRecord.SchedulePut(job, schedule, until));
                }
            }
        }
    }

    /** Returns what was done, in sentences for the operator. */
    public List<String> adopt(Changes changes, Survivors survivors) {
        Set<String> notes = new TreeSet<>();
        List<FromAgent.RunningTask> tasks = survivors.of(changes.state().frameworkId());
        tasks.stream()
                .sorted(Comparator.comparing(task -> task.latest().timestamp()))
                .forEach(task -> adopt(
                                changes, task, survivors.agentOf(task.task()).hostname())
                        .ifPresent(notes::add));
        if (!repeat) {
            endOthers(changes, tasks.stream().map(task -> task.task().taskId()).collect(Collectors.toSet()), notes);
        }
        tasks.stream()
                .map(FromAgent.RunningTask::latest)
                .forEach(status -> TaskIds.run(changes.state(), status.taskId())
                        .ifPresent(run -> Reports.apply(
                                changes, run, status, status.state().terminal())));
        Map<String, String> lastSkipped = new TreeMap<>();
        for (Run run : passed) {
            if (changes.job(run.job())
                    .filter(entry -> entry.run(run.id()).isEmpty())
                    .isPresent()) {
                changes.put(run.ended(
                        Run.Outcome.SKIPPED,
                        changes.now(),
                        FixedWording.RESTORED.with("and this time may have had its run")));
                lastSkipped.put(run.job(), run.id());
            }
        }
        lastSkipped.forEach((job, run) -> notes.add("Job " + job + ": the times since the backup are skipped, up to "
                + run + ". If one was missed: slipway job run " + job));
        return List.copyOf(notes);
    }

    private static Optional<String> adopt(Changes changes, FromAgent.RunningTask found, String host) {
        TaskInfo task = found.task();
        Matcher id = TaskIds.FORM.matcher(task.taskId().value());
        if (!id.matches()) {
            return Optional.empty();
        }
        String job = id.group(1);
        JobEntry entry = changes.job(job).orElse(null);
        if (entry == null) {
            return Optional.of("Job " + job + " is not in the backup: its tasks are stopped. Add it again.");
        }
        Instant now = changes.now();
        Run run = entry.run(id.group(2))
                .filter(known -> !ClockRecovery.wasSkippedEarly(known, now))
                .orElseGet(() -> Run.created(job, id.group(2), nominal(entry, id.group(2), task), now, now));
        if (run.end() != null
                || run.attempts().stream().anyMatch(known -> known.taskId().equals(task.taskId()))) {
            return Optional.empty();
        }
        Run idle = run.task().map(earlier -> run.withTask(lost(earlier, now))).orElse(run);
        changes.put(idle.readyAt(now).with(Attempt.launched(task.taskId(), task.agentId(), host, now)));
        return Optional.of("Job " + job + ": run " + run.id() + " was adopted.");
    }

    private static Run.@Nullable Nominal nominal(JobEntry entry, String run, TaskInfo task) {
        Timetable timetable = entry.schedules().get(run.substring(0, Math.max(0, run.lastIndexOf('-'))));
        String time = task.command().environment().getOrDefault("SLIPWAY_JOB_NOMINAL", "");
        try {
            return timetable == null ? null : Intervals.nominal(timetable.schedule(), Instant.parse(time));
        } catch (DateTimeParseException e) {
            return null; // the job has overwritten the variable
        }
    }

    private static Attempt lost(Attempt task, Instant now) {
        return task.ended(TaskState.TASK_GONE, now, FixedWording.RESTORED.with("which lacks the end of this task"));
    }

    private void endOthers(Changes changes, Set<TaskId> found, Set<String> notes) {
        for (JobEntry entry : changes.state().jobs().values()) {
            for (Run run : entry.runs().values()) {
                if (run.createdAt().isBefore(restoredAt)
                        && run.task()
                                .filter(task -> found.contains(task.taskId()))
                                .isEmpty()) {
                    Run ended = run.task()
                            .map(task -> run.withTask(lost(task, changes.now())))
                            .orElse(run)
                            .ended(
                                    run.attempts().isEmpty() ? Run.Outcome.SKIPPED : Run.Outcome.FAILED,
                                    changes.now(),
                                    FixedWording.RESTORED.with("so the result of this run is not known"));
                    changes.put(ended);
                    changes.effect(new Effect.Ended(ended));
                    notes.add("Job " + run.job() + ": the result of run " + run.id()
                            + " is not known; it is not repeated.");
                }
            }
        }
    }
}
