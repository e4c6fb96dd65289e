package io.slipway.jobs.decision;

import io.slipway.jobs.schedule.DueRun;
import io.slipway.jobs.schedule.Schedule;
import io.slipway.jobs.state.JobEntry;
import io.slipway.jobs.state.Run;
import io.slipway.jobs.state.Timetable;
import io.slipway.runtime.codes.FixedWording;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Where the intervals of runs begin. A run takes over the interval of a skipped run before it, which has done the same,
 * so only the latest run is needed, however short the history is. Pure.
 */
final class Intervals {
    private Intervals() {}

    /** A time with only its own interval. */
    static Run.Nominal nominal(Schedule schedule, Instant time) {
        return new Run.Nominal(schedule.id(), time, timeBefore(schedule, time));
    }

    /** The time of a schedule before this one; itself if it is the first. */
    private static Instant timeBefore(Schedule schedule, Instant time) {
        return schedule.times().last(Instant.EPOCH, time.minusMillis(1), 1).stream()
                .findFirst()
                .orElse(time);
    }

    /** @param timetable as it was before the times that are due now */
    static Instant start(JobEntry entry, Timetable timetable, DueRun due) {
        Schedule schedule = timetable.schedule();
        Instant decided = timetable.lastNominal();
        Instant floor = timeBefore(schedule, decided.plusMillis(1));
        boolean replaces = due.action() == DueRun.Action.REPLACE
                || (due.action() == DueRun.Action.START && entry.job().overlap() == Schedule.Overlap.REPLACE);
        return runs(entry)
                .filter(run -> run.nominal() != null && run.nominal().schedule().equals(schedule.id()))
                .filter(run -> end(run).isBefore(due.nominal()))
                .max(Comparator.comparing(Intervals::end).thenComparing(run -> !isSkipped(run, replaces)))
                // Otherwise the history has lost the latest run, and this is an earlier one.
                .filter(run -> !floor.equals(decided) || !end(run).isBefore(decided))
                .map(run -> isSkipped(run, replaces) ? interval(run).start() : end(run))
                .orElse(floor.isAfter(decided) ? due.nominal() : floor);
    }

    /** The interval of a run after another job, which has worked on {@code ofParent}. */
    static Run.Interval inherited(JobEntry child, Run.Interval ofParent) {
        Optional<Run> latest = runs(child)
                .filter(run -> run.interval().isPresent())
                .max(Comparator.comparing(Run::createdAt).thenComparing(Intervals::end));
        return latest.filter(run -> isSkipped(run, child.job().overlap() == Schedule.Overlap.REPLACE))
                .filter(run -> end(run).equals(ofParent.start()))
                .map(run -> new Run.Interval(interval(run).start(), ofParent.end()))
                .orElse(ofParent);
    }

    /**
     * What a restore has skipped may have had its run after the backup, and is not repeated.
     *
     * @param replaces whether the new run makes those that wait skip
     */
    private static boolean isSkipped(Run run, boolean replaces) {
        Run.End end = run.end();
        return end == null
                ? replaces && run.isWaiting()
                : end.outcome() == Run.Outcome.SKIPPED && !FixedWording.RESTORED.begins(end.reason());
    }

    private static Stream<Run> runs(JobEntry entry) {
        return Stream.concat(entry.runs().values().stream(), entry.history().all().stream());
    }

    private static Run.Interval interval(Run run) {
        return run.interval().orElseThrow();
    }

    private static Instant end(Run run) {
        return interval(run).end();
    }
}
