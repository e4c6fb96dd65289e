package io.slipway.jobs.decision;

import io.slipway.jobs.state.Attempt;
import io.slipway.jobs.state.JobEntry;
import io.slipway.jobs.state.JobsRecord;
import io.slipway.jobs.state.Run;
import io.slipway.jobs.state.Timetable;
import io.slipway.runtime.codes.FixedWording;
import io.slipway.runtime.skew.StoredTimes;
import java.time.Instant;

/** Brings schedules and active runs back to the present after a clock was far ahead. */
final class ClockRecovery {
    private ClockRecovery() {}

    static boolean isDue(JobEntry entry, Instant now) {
        return entry.schedules().values().stream()
                        .anyMatch(timetable -> StoredTimes.isAhead(timetable.lastNominal(), now))
                || entry.runs().values().stream().anyMatch(run -> isAhead(run, now));
    }

    /** A run that waits for its next attempt is rightly ready in the future, so the end of its task counts. */
    private static boolean isAhead(Run run, Instant now) {
        if (run.attempts().isEmpty()) {
            return run.readyAt() != null && StoredTimes.isAhead(run.readyAt(), now);
        }
        return StoredTimes.isAhead(last(run).launchedAt(), now)
                || StoredTimes.isAhead(last(run).stateSince(), now);
    }

    private static Attempt last(Run run) {
        return run.attempts().get(run.attempts().size() - 1);
    }

    static void rewind(Changes changes, JobEntry entry) {
        Instant now = changes.now();
        for (Timetable timetable : entry.schedules().values()) {
            if (StoredTimes.isAhead(timetable.lastNominal(), now)) {
                changes.record(new JobsRecord.SchedulePut(entry.job().id(), timetable.schedule(), now));
            }
        }
        for (Run run : entry.runs().values()) {
            if (isAhead(run, now)) {
                changes.put(
                        (run.attempts().isEmpty() ? run : run.withTask(last(run).notAfter(now))).readyAt(now));
            }
        }
    }

    /** Whether a time was only skipped by a clock that was ahead, so that it still gets its run. */
    static boolean wasSkippedEarly(Run run, Instant now) {
        Run.End end = run.end();
        return end != null
                && end.outcome() == Run.Outcome.SKIPPED
                && end.at().isAfter(now)
                && !FixedWording.RESTORED.begins(end.reason());
    }
}
