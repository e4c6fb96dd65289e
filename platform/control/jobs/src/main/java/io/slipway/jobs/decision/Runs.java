package io.slipway.jobs.decision;

import io.slipway.jobs.schedule.Dependencies;
import io.slipway.jobs.state.Attempt;
import io.slipway.jobs.state.JobEntry;
import io.slipway.jobs.state.Run;
import io.slipway.mesosapi.Call;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Starts, stops and ends runs, with what follows from that for other runs. */
final class Runs {
    private Runs() {}

    /** Starts a run that is not due by a schedule. */
    static Run start(Changes changes, String job) {
        Run run = Run.created(job, changes.newRunId(), null, changes.now(), changes.now());
        changes.put(run);
        return run;
    }

    /** Ends a run. Jobs that waited for its success start, and so does a run that waited for its end. */
    static Run end(Changes changes, Run run, Run.Outcome outcome, String reason) {
        Run ended = run.ended(outcome, changes.now(), reason);
        changes.put(ended);
        changes.effect(new Effect.Ended(ended));
        if (outcome == Run.Outcome.SUCCESS) {
            for (JobEntry child : changes.state().dependents(run.job())) {
                if (Dependencies.areMet(child.job().dependencies(), child.succeeded())) {
                    Run unused = start(changes, child.job().id());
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
