package io.slipway.agent.http;

import io.slipway.agent.checkpoint.TaskRecord;
import io.slipway.agent.container.Container;
import io.slipway.agent.exec.TaskPorts;
import io.slipway.agent.jdk.Jdks;
import io.slipway.mesosapi.TaskId;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.mesosapi.TaskStatus;
import io.slipway.mesosapi.agent.AgentInfo;
import io.slipway.runtime.health.UnitHealth;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The state of an agent at one moment.
 *
 * @param info how it registers
 * @param started when this agent process started
 * @param registered whether it is registered with a master
 * @param master the state of its connection to the master, for people
 * @param isolation what limits and isolates its containers, for people
 * @param jdks its JDKs
 * @param units the health of its components
 * @param tasks its tasks, until their last report is acknowledged
 */
public record AgentSnapshot(
        AgentInfo info,
        Instant started,
        boolean registered,
        String master,
        String isolation,
        Jdks jdks,
        List<UnitHealth> units,
        List<Task> tasks) {
    /** Copies the lists. */
    public AgentSnapshot {
        units = List.copyOf(units);
        tasks = List.copyOf(tasks);
    }

    /**
     * One task.
     *
     * @param container null before it was started
     * @param active whether something of it may still run
     */
    public record Task(
            TaskRecord record, TaskStatus latest, @Nullable Container container, boolean active) {}

    /** The tasks that have a container of their own, or will get one: all but those that an executor runs. */
    List<Task> withContainers() {
        return tasks.stream()
                .filter(task -> !task.record().task().isDelegated())
                .toList();
    }

    /** The tasks of frameworks in the container of {@code holder}: itself, or those of its executor. */
    List<Task> inside(Task holder) {
        return !holder.record().task().runsExecutor()
                ? List.of(holder)
                : tasks.stream()
                        .filter(task -> task.record().task().isDelegated()
                                && task.record()
                                        .sandbox()
                                        .equals(holder.record().sandbox()))
                        .toList();
    }

    /** The container in which a task runs now. */
    Optional<Container> containerOf(TaskId id) {
        return withContainers().stream()
                .filter(holder -> holder.active()
                        && inside(holder).stream()
                                .anyMatch(task -> task.record().task().taskId().equals(id)))
                .findFirst()
                .map(Task::container);
    }

    /** The ports of a task that runs, and of the others of its group. */
    Optional<TaskPorts> portsOf(TaskId id) {
        List<TaskInfo> group = tasks.stream()
                .map(Task::record)
                .filter(record -> record.task().taskId().equals(id))
                .limit(1)
                .flatMap(own -> Stream.concat(
                        Stream.of(own), tasks.stream().map(Task::record).filter(other -> isSameGroup(own, other))))
                .map(TaskRecord::task)
                .distinct()
                .toList();
        return containerOf(id)
                .map(running -> new TaskPorts(
                        group,
                        group.stream()
                                .flatMap(task -> containerOf(task.taskId()).stream())
                                .toList(),
                        info.hostname()));
    }

    private static boolean isSameGroup(TaskRecord one, TaskRecord other) {
        return one.task().group() != null
                && one.task().group().equals(other.task().group())
                && one.frameworkId().equals(other.frameworkId());
    }
}
