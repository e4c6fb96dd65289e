package io.slipway.scheduler.instance;

import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.RunSpec;
import io.slipway.mesosapi.TaskId;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One instance of an app. It outlives its tasks: when a task ends, the next incarnation runs under the same id and
 * index.
 *
 * @param id its identity
 * @param app the app
 * @param version the version of the app that it runs
 * @param configVersion when the configuration of that version last changed. Differs from the app's when the instance is
 *     out of date, and is {@link #MOVING} when the instance must be replaced because its agent is drained
 * @param index the lowest number that was free in the app when the instance was created
 * @param goal the wanted state
 * @param condition the known state
 * @param since when the condition started
 * @param createdAt when the instance was created
 * @param incarnation the number of its current or next task, from 1
 * @param killReason why its current task is killed; null if it is not
 * @param run the current task; null exactly when the condition is {@link Condition#SCHEDULED}
 */
public record Instance(
        InstanceId id,
        PathId app,
        Instant version,
        Instant configVersion,
        int index,
        Goal goal,
        Condition condition,
        Instant since,
        Instant createdAt,
        int incarnation,
        @Nullable String killReason,
        @Nullable Run run) {

    /** Earlier than every configuration, so that the instance counts as out of date. */
    static final Instant MOVING = Instant.EPOCH;

    /** The {@link #configVersion} of an {@linkplain #isOrphan() orphan}. It counts as out of date, too. */
    public static final Instant ORPHANED = MOVING.plusSeconds(1);

    /** @throws IllegalArgumentException if {@code run} does not match the condition */
    public Instance {
        if ((run == null) != (condition == Condition.SCHEDULED)) {
            throw new IllegalArgumentException(
                    "instance " + id + " is " + condition.text() + (run == null ? " without" : " with") + " a task");
        }
    }

    /** Creates an instance that waits for an offer. */
    public static Instance scheduled(
            InstanceId id, PathId app, Instant version, Instant configVersion, int index, Instant now) {
        return new Instance(
                id, app, version, configVersion, index, Goal.RUNNING, Condition.SCHEDULED, now, now, 1, null, null);
    }

    /** Its current or next task; for a pod the first that may still run. */
    public TaskId taskId() {
        return run == null || run.tasks().isEmpty()
                ? id.task(incarnation)
                : id.task(PodMachine.present(run.tasks()).name(), incarnation);
    }

    /** Its current tasks that may still run. Only valid if it has a task. */
    public List<TaskId> taskIds() {
        List<PodTask> tasks = placed().tasks();
        return tasks.isEmpty()
                ? List.of(id.task(incarnation))
                : tasks.stream()
                        .filter(task -> !task.condition().isTerminal())
                        .map(task -> id.task(task.name(), incarnation))
                        .toList();
    }

    /** Its current run. Only valid if it has a task. */
    public Run placed() {
        return Objects.requireNonNull(run, "the instance has no task");
    }

    /** Whether its task may use resources. */
    public boolean isActive() {
        return condition.isActive();
    }

    /** Whether it waits for an offer. */
    public boolean isWaiting() {
        return condition == Condition.SCHEDULED && goal.stays() && !hasEnded();
    }

    /** Whether it is done, and gets no further task of its version; see {@link Endings}. */
    public boolean hasEnded() {
        return goal == Goal.ENDED;
    }

    /** Whether it counts towards the app's number of instances: not being removed, and not replaced as unreachable. */
    public boolean counts() {
        return goal.stays() && condition != Condition.UNREACHABLE_INACTIVE;
    }

    /** Whether a restore found it running for an app that the backup lacks. That ends with its next launch. */
    public boolean isOrphan() {
        return configVersion.equals(ORPHANED);
    }

    /** Whether it must be replaced because its agent is drained. */
    public boolean isMoving() {
        return goal.stays() && run != null && configVersion.equals(MOVING);
    }

    /**
     * The definition that it was started with, or one that differs from that only by scaling.
     *
     * @param history the stored versions of its app, newest first
     */
    public Optional<RunSpec> definitionIn(List<RunSpec> history) {
        // Of versions that differ only by scaling, the history drops the earlier ones first.
        return configVersion.equals(MOVING)
                ? history.stream()
                        .filter(one -> !one.version().isBefore(version))
                        .reduce((later, earlier) -> earlier)
                : history.stream()
                        .filter(one -> one.versionInfo().lastConfigChangeAt().equals(configVersion))
                        .findFirst();
    }

    /** Whether its current task is being killed or will be. */
    public boolean isToBeKilled() {
        return isActive() && (!goal.stays() || killReason != null);
    }

    /** Whether it has an idle task, or will get one. */
    public boolean isPaused() {
        return goal == Goal.PAUSED;
    }

    /** Returns a copy with another condition. */
    Instance as(Condition other, Instant now, @Nullable Run news) {
        return new Instance(
                id,
                app,
                version,
                configVersion,
                index,
                goal,
                other,
                other == condition ? since : now,
                createdAt,
                incarnation,
                killReason,
                news);
    }

    /** Returns a copy whose agent has another host name. Only valid if it has a task. */
    public Instance at(String host) {
        return as(condition, since, placed().at(host));
    }

    /** Returns a copy with a status change applied. Only valid if it has a task. */
    public Instance with(StatusChange change) {
        Run changed = placed().reported(
                        change.startedAt(), change.healthy(), change.health(), change.message(), change.containerId())
                .with(change.checks())
                .withAddress(change.address());
        return new Instance(
                id,
                app,
                version,
                configVersion,
                index,
                goal,
                change.condition(),
                change.since(),
                createdAt,
                incarnation,
                killReason,
                changed);
    }

    /** Whether it differs from {@code before} only in what {@link #with} changes. Both must have a task. */
    public boolean differsByReports(Instance before) {
        return index == before.index
                && incarnation == before.incarnation
                && goal == before.goal
                && id.equals(before.id)
                && app.equals(before.app)
                && version.equals(before.version)
                && configVersion.equals(before.configVersion)
                && createdAt.equals(before.createdAt)
                && Objects.equals(killReason, before.killReason)
                && placed().isSamePlace(before.placed());
    }

    /** Returns a copy with another goal, and the reason for killing its task. */
    public Instance wanted(Goal other, String reason) {
        return new Instance(
                id, app, version, configVersion, index, other, condition, since, createdAt, incarnation, reason, run);
    }

    /**
     * Pauses the instance or ends that. Its task, if any, is to be killed, because the next one is another kind.
     *
     * @param reason why its task is killed
     */
    public Instance paused(boolean pause, String reason) {
        Goal other = pause ? Goal.PAUSED : Goal.RUNNING;
        return new Instance(
                id,
                app,
                version,
                configVersion,
                index,
                other,
                condition,
                since,
                createdAt,
                incarnation,
                run == null ? null : reason,
                run);
    }

    /** Marks the current task to be killed; another is launched if the goal is to run. */
    public Instance killed(String reason) {
        return wanted(goal, reason);
    }

    /** Returns a copy with another version of the app. */
    Instance of(Instant otherVersion, Instant otherConfig) {
        return new Instance(
                id,
                app,
                otherVersion,
                otherConfig,
                index,
                goal,
                condition,
                since,
                createdAt,
                incarnation,
                killReason,
                run);
    }

    /**
     * Cancels the {@link #isMoving() replacement}: the instance stays on its agent.
     *
     * @param config when the configuration that it runs last changed
     */
    public Instance staying(Instant config) {
        return of(version, config).saying("");
    }

    /** Returns a copy whose task has this message. Only valid if it has a task. */
    public Instance saying(String message) {
        Run run = placed();
        return as(
                condition,
                since,
                run.reported(run.startedAt(), run.healthy(), run.health(), message, run.containerId()));
    }

    /** Returns a copy that waits for an offer for its next task. */
    Instance again(Instant now) {
        return new Instance(
                id,
                app,
                version,
                configVersion,
                index,
                goal,
                Condition.SCHEDULED,
                now,
                createdAt,
                incarnation + 1,
                null,
                null);
    }
}
