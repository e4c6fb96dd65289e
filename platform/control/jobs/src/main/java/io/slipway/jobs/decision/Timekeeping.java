package io.slipway.jobs.decision;

import io.slipway.jobs.schedule.DueRun;
import io.slipway.jobs.schedule.DueRuns;
import io.slipway.jobs.schedule.Schedule;
import io.slipway.jobs.state.Attempt;
import io.slipway.jobs.state.JobEntry;
import io.slipway.jobs.state.JobsRecord;
import io.slipway.jobs.state.JobsState;
import io.slipway.jobs.state.Run;
import io.slipway.jobs.state.Timetable;
import io.slipway.mesosapi.TaskState;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/** What happens because time passes: runs become due, and limits are reached. */
public final class Timekeeping {
    /** After this time without its agent, a task counts as lost. */
    public static final Duration UNREACHABLE_MAX = Duration.ofMinutes(15);

    private static final DateTimeFormatter MINUTES =
            DateTimeFormatter.ofPattern("yyyyMMddHHmm", Locale.ROOT).withZone(ZoneOffset.UTC);

    private Timekeeping() {}

    /** Whether {@link #advance} would change something. */
    public static boolean isDue(JobsState state, Instant now) {
        return state.jobs().values().stream()
                .anyMatch(entry -> entry.schedules().values().stream().anyMatch(timetable -> timetable.isDue(now))
                        || ClockRecovery.isDue(entry, now)
                        || entry.runs().values().stream().anyMatch(run -> isOver(entry, run, now)));
    }

    private static boolean isOver(JobEntry entry, Run run, Instant now) {
        return isUnreachableTooLong(run, now) || hasWaitedTooLong(entry, run, now) || hasRunTooLong(entry, run, now);
    }

    private static boolean hasRunTooLong(JobEntry entry, Run run, Instant now) {
        int limit = entry.job().run().timeoutSeconds();
        return limit > 0
                && run.stopping() == null
                && run.task()
                        .filter(task -> !task.launchedAt().plusSeconds(limit).isAfter(now))
                        .isPresent();
    }

    private static boolean isUnreachableTooLong(Run run, Instant now) {
        return run.task()
                .filter(task -> task.state() == TaskState.TASK_UNREACHABLE
                        && !task.stateSince().plus(UNREACHABLE_MAX).isAfter(now))
                .isPresent();
    }

    private static boolean hasWaitedTooLong(JobEntry entry, Run run, Instant now) {
        Instant ready = run.readyAt();
        return run.needsTask()
                && ready != null
                && ready.plus(entry.job().run().maxLaunchDelay()).isBefore(now);
    }

    /**
     * Creates the runs that are due, and ends those that have reached a limit.
     *
     * @param waitReason why a run has not been launched yet; empty if unknown
     */
    public static void advance(Changes changes, Function<Run, String> waitReason) {
        changes.state().jobs().values().forEach(entry -> ClockRecovery.rewind(changes, entry));
        for (JobEntry entry : changes.state().jobs().values()) {
            for (Timetable timetable : entry.schedules().values()) {
                if (timetable.isDue(changes.now())) {
                    decide(changes, entry.job().id(), timetable);
                }
            }
        }
        for (JobEntry entry : changes.state().active().values()) {
            for (Run run : entry.runs().values()) {
                // The end of one run can change others.
                Run present = changes.job(entry.job().id())
                        .map(now -> now.runs().get(run.id()))
                        .orElse(null);
                if (present != null) {
                    enforceLimits(changes, entry, present, waitReason);
                }
            }
        }
    }

    private static void enforceLimits(Changes changes, JobEntry entry, Run run, Function<Run, String> waitReason) {
        if (isUnreachableTooLong(run, changes.now())) {
            Reports.lost(
                    changes, run, "its agent has been unreachable for " + UNREACHABLE_MAX.toMinutes() + " minutes");
        } else if (hasRunTooLong(entry, run, changes.now())) {
            Run _ = Runs.stop(
                    changes,
                    run,
                    "it took longer than its timeoutSeconds of "
                            + entry.job().run().timeoutSeconds());
        } else if (hasWaitedTooLong(entry, run, changes.now())) {
            String reason = waitReason.apply(run);
            Run _ = Runs.end(
                    changes,
                    run,
                    Run.Outcome.FAILED,
                    "it was not launched within its maxLaunchDelay of "
                            + entry.job().run().maxLaunchDelay().toSeconds() + " s"
                            + (reason.isEmpty() ? "" : ": " + reason));
        }
    }

    private static void decide(Changes changes, String job, Timetable timetable) {
        Schedule schedule = timetable.schedule();
        List<Run> others = runs(changes, job);
        List<DueRun> due = DueRuns.decide(
                schedule,
                job,
                timetable.lastNominal(),
                changes.now(),
                new DueRuns.Others(
                        others.stream().anyMatch(run -> !run.isWaiting()),
                        others.stream().anyMatch(Run::isWaiting)));
        for (DueRun one : due) {
            String id = runId(schedule, one.nominal());
            if (changes.job(job)
                    .flatMap(entry -> entry.run(id))
                    .filter(run -> !ClockRecovery.wasSkippedEarly(run, changes.now()))
                    .isPresent()) {
                // The clock was set back: this time had its run already.
                changes.record(new JobsRecord.SchedulePut(job, schedule, one.nominal()));
            } else {
                create(changes, job, id, timetable, one);
            }
        }
    }

    private static List<Run> runs(Changes changes, String job) {
        return changes.job(job).map(entry -> List.copyOf(entry.runs().values())).orElse(List.of());
    }

    static String runId(Schedule schedule, Instant time) {
        return schedule.id() + "-" + MINUTES.format(time);
    }

    /** Unique, and sorted by the nominal time. */
    static String backfillId(Instant time, String request) {
        return "backfill-" + request.toLowerCase(Locale.ROOT) + "-" + MINUTES.format(time);
    }

    private static void create(Changes changes, String job, String id, Timetable timetable, DueRun due) {
        Instant start = Intervals.start(changes.job(job).orElseThrow(), timetable, due);
        Run run = Run.created(
                job, id, new Run.Nominal(timetable.schedule().id(), due.nominal(), start), changes.now(), null);
        switch (due.action()) {
            case START -> Runs.start(changes, run);
            case WAIT -> Runs.start(changes, run, Schedule.Overlap.QUEUE);
            case REPLACE -> Runs.start(changes, run, Schedule.Overlap.REPLACE);
            case SKIP -> {
                Run skipped = run.ended(Run.Outcome.SKIPPED, changes.now(), due.reason());
                changes.put(skipped);
                changes.effect(new Effect.Ended(skipped));
            }
        }
    }

    /** Repeats the kills of runs that are being stopped, because a call to the master can get lost. */
    public static void repeatKills(Changes changes) {
        for (JobEntry entry : changes.state().active().values()) {
            for (Run run : entry.runs().values()) {
                if (run.stopping() != null
                        || run.task().filter(Attempt::preempted).isPresent()) {
                    run.task().ifPresent(task -> Runs.kill(changes, task));
                }
            }
        }
    }
}
