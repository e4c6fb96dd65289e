package io.slipway.jobs.state;

import io.slipway.jobs.definition.Job;
import io.slipway.jobs.schedule.Schedule;
import io.slipway.runtime.collections.PersistentMap;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A job in a snapshot, without what is computed from it. */
record StoredJob(Job job, List<Timed> schedules, Collection<Run> runs, Ended history, Set<String> succeeded) {
    record Timed(Schedule schedule, Instant lastNominal) {}

    record Ended(
            long successes,
            long failures,
            @Nullable Instant lastSuccess,
            @Nullable Instant lastFailure,
            List<Run> runs) {
        History history() {
            return new History(
                    successes,
                    failures,
                    lastSuccess,
                    lastFailure,
                    with(Run.Outcome.SUCCESS),
                    with(Run.Outcome.FAILED),
                    with(Run.Outcome.SKIPPED));
        }

        private List<Run> with(Run.Outcome outcome) {
            return runs.stream()
                    .filter(run -> run.end() != null && run.end().outcome() == outcome)
                    .toList();
        }
    }

    static StoredJob of(JobEntry entry) {
        History past = entry.history();
        return new StoredJob(
                entry.job(),
                entry.schedules().values().stream()
                        .map(one -> new Timed(one.schedule(), one.lastNominal()))
                        .toList(),
                entry.runs().values(),
                new Ended(
                        past.successCount(),
                        past.failureCount(),
                        past.lastSuccessAt(),
                        past.lastFailureAt(),
                        past.all()),
                entry.succeeded());
    }

    JobEntry entry() {
        PersistentMap<String, Timetable> timetables = PersistentMap.of();
        for (Timed one : schedules) {
            timetables =
                    timetables.with(one.schedule().id(), Timetable.of(job.id(), one.schedule(), one.lastNominal()));
        }
        PersistentMap<String, Run> active = PersistentMap.of();
        for (Run run : runs) {
            active = active.with(run.id(), run);
        }
        return new JobEntry(job, timetables, active, history.history(), succeeded);
    }
}
