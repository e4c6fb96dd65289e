package io.slipway.scheduler.instance;

import io.slipway.mesosapi.HealthReport;
import io.slipway.mesosapi.TaskStatus;
import io.slipway.scheduler.instance.InstanceMachine.Outcome;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The state machine of a pod's instance. Its condition follows from the states of its tasks:
 *
 * <ul>
 *   <li>Running when all unfinished tasks run; before that, the condition of the least advanced task.
 *   <li>Killing when a task has failed or is being killed: the agent kills the others.
 *   <li>Unreachable when one task is unreachable, because all are on the same agent.
 *   <li>ended when all tasks have ended. If tasks failed, the first failure counts.
 * </ul>
 */
final class PodMachine {
    private PodMachine() {}

    /** Applies a status update of one of the instance's tasks. */
    static Outcome reported(Instance instance, Run run, String name, TaskStatus status, Instant now) {
        Condition reported = Condition.of(status.state());
        boolean ofAgent = reported.isUnreachable() || reported == Condition.GONE;
        List<PodTask> tasks = new ArrayList<>();
        for (PodTask task : run.tasks()) {
            boolean concerned = task.name().equals(name) || ofAgent;
            tasks.add(concerned && !task.condition().isTerminal() ? task.reported(status, now) : task);
        }
        if (tasks.stream().allMatch(task -> task.condition().isTerminal())) {
            return ended(instance, run, tasks);
        }
        Condition condition = condition(instance, tasks);
        Run next = run.reported(
                        run.startedAt() == null && condition == Condition.RUNNING ? now : run.startedAt(),
                        healthy(tasks),
                        lastFailure(run, status, tasks),
                        message(run, status, name),
                        run.containerId())
                .with(tasks)
                .withAddress(status.containerAddress());
        boolean drained = status.reason() == TaskStatus.Reason.REASON_AGENT_DRAINING;
        if (drained && instance.goal().stays() && !instance.isMoving()) {
            return new Outcome.Changed(
                    instance.of(instance.version(), Instance.MOVING).as(condition, now, next));
        }
        return condition == instance.condition() && next.equals(run)
                ? new Outcome.Unchanged()
                : new Outcome.Changed(instance.as(condition, now, next));
    }

    private static String message(Run run, TaskStatus status, String name) {
        return status.message().isEmpty() || status.reason() == TaskStatus.Reason.REASON_RECONCILIATION
                ? run.message()
                : name + ": " + status.message();
    }

    private static Condition condition(Instance instance, List<PodTask> tasks) {
        List<Condition> active = tasks.stream()
                .map(PodTask::condition)
                .filter(condition -> !condition.isTerminal())
                .sorted()
                .toList();
        if (active.stream().anyMatch(Condition::isUnreachable)) {
            return instance.condition() == Condition.UNREACHABLE_INACTIVE
                    ? Condition.UNREACHABLE_INACTIVE
                    : Condition.UNREACHABLE;
        }
        return active.contains(Condition.KILLING) || tasks.stream().anyMatch(PodTask::hasFailed)
                ? Condition.KILLING
                : active.get(0);
    }

    /** While a check of the pod fails, the last report of a failure. */
    private static @Nullable HealthReport lastFailure(Run run, TaskStatus status, List<PodTask> tasks) {
        HealthReport report = status.check();
        if (!Boolean.FALSE.equals(healthy(tasks))) {
            return null;
        }
        return report == null || report.alive() ? run.health() : report;
    }

    /** A pod is healthy when all its unfinished tasks with a health check are healthy. */
    private static @Nullable Boolean healthy(List<PodTask> tasks) {
        Boolean healthy = null;
        for (PodTask task : tasks) {
            if (!task.checked() || task.condition().isTerminal()) {
                continue;
            }
            if (task.healthy() == null) {
                return null;
            }
            healthy = task.healthy() && !Boolean.FALSE.equals(healthy);
        }
        return healthy;
    }

    private static Outcome ended(Instance instance, Run run, List<PodTask> tasks) {
        PodTask cause = tasks.stream()
                .min(Comparator.comparingInt(PodMachine::rank).thenComparing(PodTask::since))
                .orElseThrow();
        Failure failure = failure(instance, run, cause).unlessWanted(instance);
        Instance next = instance.goal().stays() ? instance.again(cause.since()) : null;
        return new Outcome.Ended(cause.condition(), next, failure);
    }

    /** Ranks the causes of an instance's end: most killed tasks were killed because another one failed. */
    private static int rank(PodTask task) {
        if (task.reason() == TaskStatus.Reason.REASON_CONTAINER_PREEMPTED) {
            return -1;
        }
        return switch (task.condition()) {
            case FINISHED -> 2;
            case KILLED -> 1;
            default -> 0;
        };
    }

    private static Failure failure(Instance instance, Run run, PodTask cause) {
        TaskStatus status = new TaskStatus(
                instance.id().task(cause.name(), instance.incarnation()),
                cause.state(),
                TaskStatus.Source.SOURCE_AGENT,
                cause.reason(),
                cause.message(),
                run.agentId(),
                cause.since(),
                null,
                null,
                null,
                cause.exitCode(),
                null);
        return new Failure(
                instance.app(),
                status.taskId(),
                status.state(),
                status.source(),
                status.reason(),
                cause.name() + ": " + Failure.describe(status),
                status.exitCode(),
                run.agentId(),
                run.hostname(),
                instance.version(),
                status.timestamp());
    }

    /** The first task that may still run, or the first one if none does. */
    static PodTask present(List<PodTask> tasks) {
        return tasks.stream()
                .filter(task -> !task.condition().isTerminal())
                .findFirst()
                .orElse(tasks.get(0));
    }
}
