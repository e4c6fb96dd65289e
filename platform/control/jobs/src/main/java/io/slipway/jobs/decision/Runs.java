package io.slipway.jobs.decision;

import io.slipway.jobs.schedule.Dependencies;
import io.slipway.jobs.schedule.Schedule.Overlap;
import io.slipway.jobs.state.Attempt;
import io.slipway.jobs.state.JobEntry;
import io.slipway.jobs.state.Run;
import io.slipway.mesosapi.Call;
import io.slipway.mesosapi.TaskOwner;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Starts, stops and ends runs, with what follows from that for other runs. */
final class Runs {
    /** The most runs of a job that wait for each other. */
    static final int QUEUE_MAX = 1_000;

    private Runs() {}

    /** A run that is not due by a schedule, for {@link #start}. */
    static Run unscheduled(Changes changes, String job, String id) {
        Run run = Run.created(job, id, null, changes.now(), null);
        if (!TaskOwner.ofTask(TaskIds.next(run).value()).equals(Optional.of(TaskOwner.ofJob(job)))) {
            // Policies, isolation and the permission to read output all find the job by the id of its task.
            throw new IllegalArgumentException("tasks of a run '" + id + "' would not count as those of " + job);
        }
        return run;
    }

    /** Starts a new run, as far as the concurrency policy of its job allows. */
    static Run start(Changes changes, Run run) {
        Overlap policy = changes.job(run.job()).orElseThrow().job().overlap();
        return start(changes, run, Objects.requireNonNullElse(policy, Overlap.ALLOW));
    }

    /** @param run new, and not ready */
    static Run start(Changes changes, Run run, Overlap policy) {
        Collection<Run> others = changes.job(run.job()).orElseThrow().runs().values();
        if (others.isEmpty() || policy == Overlap.ALLOW) {
            Run ready = run.readyAt(changes.now());
            changes.put(ready);
            return ready;
        }
        changes.put(run); // also if it is skipped: this uses up the successes of its dependencies
        if (policy == Overlap.REPLACE) {
            String reason = "it was replaced by run " + run.id() + " (concurrencyPolicy: REPLACE)";
            others.stream().filter(Run::isWaiting).forEach(other -> end(changes, other, Run.Outcome.SKIPPED, reason));
            others.stream().filter(other -> !other.isWaiting()).forEach(other -> stop(changes, other, reason));
        } else if (policy == Overlap.FORBID || others.size() >= QUEUE_MAX) {
            String active = others.size() == 1 ? "another run of the job was" : others.size() + " runs of the job were";
            return end(changes, run, Run.Outcome.SKIPPED, active + " still active (concurrencyPolicy: " + policy + ")");
        }
        return run;
    }

    /** Ends a run. Jobs that waited for its success start, and so does a run that waited for its end. */
    static Run end(Changes changes, Run run, Run.Outcome outcome, String reason) {
        Run ended = run.ended(outcome, changes.now(), reason);
        changes.put(ended);
        changes.effect(new Effect.Ended(ended));
        if (outcome == Run.Outcome.SUCCESS) {
            Run.Interval interval = run.interval().orElse(null);
            for (JobEntry child : changes.state().dependents(run.job())) {
                if (Dependencies.areMet(child.job().dependencies(), child.succeeded())) {
                    Run _ = start(
                            changes,
                            unscheduled(changes, child.job().id(), changes.newRunId())
                                    .about(interval == null ? null : Intervals.inherited(child, interval), Map.of()));
                }
            }
        }
        releaseNext(changes, run.job());
        return ended;
    }

    /** The oldest waiting run may be launched when no other run of the job is active. */
    private static void releaseNext(Changes changes, String job) {
        List<Run> runs = changes.job(job)
                .map(entry -> List.copyOf(entry.runs().values()))
                .orElse(List.of());
        if (runs.stream().allMatch(Run::isWaiting)) {
            runs.stream()
                    .min(Comparator.comparing(Run::createdAt).thenComparing(Run::id))
                    .ifPresent(next -> changes.put(next.readyAt(changes.now())));
        }
    }

    /** Stops a run: kills its task, or ends it immediately if it has none. */
    static Run stop(Changes changes, Run run, String reason) {
        Optional<Attempt> task = run.task();
        if (task.isEmpty()) {
            return end(changes, run, Run.Outcome.FAILED, reason);
        }
        Run stopping = run.stopping() == null ? run.stopping(reason) : run;
        if (run.stopping() == null) {
            changes.put(stopping);
        }
        kill(changes, task.get());
        return stopping;
    }

    /** Kills a task in the way that its job defines. */
    static void kill(Changes changes, Attempt task) {
        changes.send(new Call.Kill(task.taskId(), task.agentId(), null));
    }
}
