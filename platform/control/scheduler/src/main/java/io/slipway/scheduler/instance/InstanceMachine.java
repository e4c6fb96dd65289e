package io.slipway.scheduler.instance;

import io.slipway.mesosapi.TaskStatus;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The state machine of an instance. All transitions:
 *
 * <ul>
 *   <li>(new) to Scheduled: the app needs another instance.
 *   <li>Scheduled to Provisioned: an offer fits. The launch is recorded before it is sent to the master.
 *   <li>Scheduled to (removed): the goal is no longer to run; there is no task to kill.
 *   <li>between Provisioned, Staging, Starting and Running, in any order: the last status update of the agent applies.
 *   <li>any of these to Killing: the agent has started to kill the task.
 *   <li>any active one to Unreachable: the agent is unreachable, or the master does not know it yet.
 *   <li>Unreachable to UnreachableInactive: after {@code inactiveAfterSeconds}. The instance is replaced.
 *   <li>Unreachable or UnreachableInactive to (removed): after {@code expungeAfterSeconds}. If its task reappears, it
 *       belongs to an unknown instance and is killed.
 *   <li>Unreachable or UnreachableInactive back to what the agent reports: the agent is reachable again.
 *   <li>any active one to Finished, Failed, Killed, Error, Gone or Dropped: the task has ended. The instance leaves
 *       these conditions at once: with the goal to run, it becomes Scheduled as the next incarnation; otherwise it is
 *       removed.
 *   <li>Finished to Scheduled with the goal Ended, in which it waits for no offer: see {@link Endings}.
 * </ul>
 *
 * <p>Status updates of earlier incarnations and repeated updates are ignored.
 */
public final class InstanceMachine {
    private InstanceMachine() {}

    /** The effect of a status update on an instance. */
    public sealed interface Outcome {
        /** Nothing changed. */
        record Unchanged() implements Outcome {}

        /** The instance changed. */
        record Changed(Instance instance) implements Outcome {}

        /**
         * Its task has ended.
         *
         * @param ended the final condition
         * @param next the instance with its next incarnation; null if the instance is removed
         * @param failure set if nobody killed the task, or it was preempted
         */
        record Ended(
                Condition ended,
                @Nullable Instance next,
                @Nullable Failure failure) implements Outcome {}
    }

    /** Launches a Scheduled instance with the current definition of the app. */
    public static Instance launched(Instance instance, Run run, Instant version, Instant configVersion, Instant now) {
        if (!instance.isWaiting()) {
            throw new IllegalStateException(
                    "instance " + instance.id() + " is " + instance.condition().text() + " with goal "
                            + instance.goal().text()
                            + "; only waiting instances with the goal to run can be launched");
        }
        return instance.of(version, configVersion).as(Condition.PROVISIONED, now, run);
    }

    /** Applies a status update of the instance's current task. */
    public static Outcome reported(Instance instance, TaskStatus status, Instant now) {
        Run run = instance.run();
        if (run != null && !run.tasks().isEmpty()) {
            return InstanceId.ofTask(status.taskId())
                    .filter(ref -> ref.incarnation() == instance.incarnation())
                    .map(ref -> PodMachine.reported(instance, run, ref.container(), status, now))
                    .orElse(new Outcome.Unchanged());
        }
        if (run == null || !status.taskId().equals(instance.taskId())) {
            return new Outcome.Unchanged();
        }
        Condition condition = Condition.of(status.state());
        if (condition.isTerminal()) {
            return ended(instance, run, status, condition, now);
        }
        if (condition == Condition.UNREACHABLE && instance.condition() == Condition.UNREACHABLE_INACTIVE) {
            condition = Condition.UNREACHABLE_INACTIVE;
        }
        Run updated = updatedRun(instance, run, status, condition);
        boolean drained = status.reason() == TaskStatus.Reason.REASON_AGENT_DRAINING;
        if (drained && instance.goal().stays() && !instance.isMoving()) {
            return new Outcome.Changed(
                    instance.of(instance.version(), Instance.MOVING).as(condition, now, updated));
        }
        if (condition == instance.condition() && updated.equals(run)) {
            return new Outcome.Unchanged();
        }
        return new Outcome.Changed(instance.as(condition, now, updated));
    }

    /** Whether the agent reports that it has restarted the task. A master's repetition has another time and message. */
    public static boolean isRestart(TaskStatus status) {
        return status.restarts() > 0 && status.uuid() != null;
    }

    /** Drops the current task; if it reappears, it counts as an earlier incarnation. */
    public static Instance withoutTask(Instance instance, Instant now) {
        return instance.again(now);
    }

    /** The instance has been Unreachable for too long and is replaced. */
    public static Instance givenUp(Instance instance, Instant now) {
        return instance.as(Condition.UNREACHABLE_INACTIVE, now, instance.placed());
    }

    /**
     * Answers to task reconciliation have no message of their own. A task that starts to run drops the messages of its
     * preparation.
     */
    private static String message(Instance instance, TaskStatus status, Condition condition) {
        boolean asked = status.reason() == TaskStatus.Reason.REASON_RECONCILIATION;
        boolean same = condition == instance.condition();
        boolean silent = status.message().isEmpty() && condition != Condition.RUNNING;
        return silent || (asked && same) ? instance.placed().message() : status.message();
    }

    private static Run updatedRun(Instance instance, Run run, TaskStatus status, Condition condition) {
        boolean unreachable = condition == Condition.UNREACHABLE || condition == Condition.UNREACHABLE_INACTIVE;
        Instant started = run.startedAt();
        if (condition == Condition.RUNNING && (started == null || isRestart(status))) {
            started = status.timestamp();
        }
        // A master that cannot reach an agent, or that answers task reconciliation, does not know the health.
        boolean keepsHealth = status.healthy() == null && (unreachable || condition == Condition.RUNNING);
        return run.reported(
                        started,
                        keepsHealth ? run.healthy() : status.healthy(),
                        status.check() == null ? run.health() : status.check(),
                        message(instance, status, condition),
                        status.containerId() == null ? run.containerId() : status.containerId())
                .with(status.checks().isEmpty() ? run.checks() : status.checks())
                .withAddress(status.containerAddress());
    }

    private static Outcome ended(Instance instance, Run run, TaskStatus status, Condition condition, Instant now) {
        Failure failure = failure(instance, run, status).unlessWanted(instance);
        Instance next = instance.goal().stays() ? instance.again(now) : null;
        return new Outcome.Ended(condition, next, failure);
    }

    /** The failure that an update reports. */
    public static Failure failure(Instance instance, Run run, TaskStatus status) {
        return new Failure(
                instance.app(),
                status.taskId(),
                status.state(),
                status.source(),
                status.reason(),
                Failure.describe(status),
                status.exitCode(),
                run.agentId(),
                run.hostname(),
                instance.version(),
                status.timestamp());
    }
}
