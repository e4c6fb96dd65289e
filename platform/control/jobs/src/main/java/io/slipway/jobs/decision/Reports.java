package io.slipway.jobs.decision;

import io.slipway.jobs.definition.RunTemplate;
import io.slipway.jobs.state.Attempt;
import io.slipway.jobs.state.JobEntry;
import io.slipway.jobs.state.Run;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.Call;
import io.slipway.mesosapi.PreemptionNotice;
import io.slipway.mesosapi.TaskState;
import io.slipway.mesosapi.TaskStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;

/**
 * What follows from a report about a task.
 *
 * <p>A task that never started, or was preempted, is launched again at once in any case. A task that has failed is
 * launched again if the policy says so, with growing pauses, until the run's deadline.
 */
public final class Reports {
    private static final Duration PAUSE_MIN = Duration.ofSeconds(5);
    private static final Duration PAUSE_MAX = Duration.ofMinutes(5);

    private Reports() {}

    /** Applies a report, and acknowledges it. Tasks of no active run are killed. */
    public static void process(Changes changes, TaskStatus status) {
        Optional<Run> known = TaskIds.run(changes.state(), status.taskId());
        boolean ended = status.state().terminal() || status.state() == TaskState.TASK_UNKNOWN;
        if (known.isPresent()) {
            apply(changes, known.get(), status, ended);
        } else if (!ended && status.state() != TaskState.TASK_UNREACHABLE && status.state() != TaskState.TASK_KILLING) {
            changes.send(new Call.Kill(status.taskId(), status.agentId(), null));
        }
        UUID uuid = status.uuid();
        AgentId agent = status.agentId() != null
                ? status.agentId()
                : known.flatMap(Run::task).map(Attempt::agentId).orElse(null);
        if (uuid != null && agent != null) {
            changes.send(new Call.Acknowledge(agent, status.taskId(), uuid));
        }
    }

    static void apply(Changes changes, Run run, TaskStatus status, boolean ended) {
        Attempt before = run.task().orElseThrow();
        Attempt task = status.reason() == TaskStatus.Reason.REASON_CONTAINER_PREEMPTED
                ? before.preemptedBecause(message(status))
                : before;
        if (task.preempted() && !before.preempted()) {
            changes.effect(new Effect.Preempted(run, task.message()));
        }
        if (PreemptionNotice.of(status).isPresent()) {
            changes.put(run.withTask(task));
            Runs.kill(changes, task);
        } else if (ended) {
            ended(changes, run, task.ended(status.state(), changes.now(), message(status)), neverStarted(task, status));
        } else if (status.state() != task.state()) {
            changes.put(run.withTask(task.in(status.state(), changes.now(), status.message())));
        }
    }

    /**
     * Whether the task certainly did not run: the master did not launch it, or its agent is connected and does not know
     * it. The agent keeps a task that has ended until its end is in the log.
     */
    private static boolean neverStarted(Attempt task, TaskStatus status) {
        return task.startedAt() == null
                && (status.state() == TaskState.TASK_DROPPED
                        || (status.state() == TaskState.TASK_GONE
                                && status.reason() == TaskStatus.Reason.REASON_RECONCILIATION));
    }

    private static String message(TaskStatus status) {
        return status.message().isEmpty()
                ? "its task ended with " + status.state()
                        + (status.exitCode() == null ? "" : ", exit code " + status.exitCode())
                : status.message();
    }

    /** A task of a run counts as lost. */
    static void lost(Changes changes, Run run, String reason) {
        run.task()
                .ifPresent(task -> ended(changes, run, task.ended(TaskState.TASK_LOST, changes.now(), reason), false));
    }

    private static void ended(Changes changes, Run before, Attempt task, boolean neverStarted) {
        Run run = before.withTask(task);
        Optional<RunTemplate> template =
                changes.job(run.job()).map(JobEntry::job).map(job -> job.run());
        String stopping = run.stopping();
        if (task.state() == TaskState.TASK_FINISHED) {
            Run _ = Runs.end(changes, run, Run.Outcome.SUCCESS, "");
        } else if (stopping != null) {
            Run _ = Runs.end(changes, run, Run.Outcome.FAILED, stopping);
        } else if (neverStarted || task.preempted()) {
            changes.put(run.readyAt(changes.now()));
        } else if (template.filter(RunTemplate::restartsOnFailure).isPresent()) {
            restart(changes, run, template.get(), task.message());
        } else {
            Run _ = Runs.end(changes, run, Run.Outcome.FAILED, task.message());
        }
    }

    private static void restart(Changes changes, Run run, RunTemplate template, String failure) {
        Instant next = changes.now().plus(pause((int)
                run.attempts().stream().filter(task -> !task.preempted()).count()));
        Optional<Duration> deadline = template.activeDeadline();
        if (deadline.isPresent() && next.isAfter(run.createdAt().plus(deadline.get()))) {
            Run _ = Runs.end(
                    changes,
                    run,
                    Run.Outcome.FAILED,
                    failure + "; not restarted, because its activeDeadlineSeconds of "
                            + deadline.get().toSeconds() + " are over");
        } else {
            changes.put(run.readyAt(next));
        }
    }

    /** 5 s, 10 s, 20 s and so on, at most 5 minutes. */
    static Duration pause(int attempts) {
        Duration pause = PAUSE_MIN.multipliedBy(1L << Math.min(10, Math.max(0, attempts - 1)));
        return pause.compareTo(PAUSE_MAX) > 0 ? PAUSE_MAX : pause;
    }
}
