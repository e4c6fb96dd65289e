package io.slipway.mesosapi;

import java.util.List;

/**
 * Tasks that start together on one agent, share folders, and end together: when one fails or is killed, the agent kills
 * the others.
 *
 * @param id unique in the framework; Mesos: the id of the group's executor
 * @param tasks the ids of all its tasks
 * @see <a href="https://mesos.apache.org/documentation/latest/nested-container-and-task-group/">Mesos: task groups</a>
 */
public record TaskGroup(String id, List<TaskId> tasks) {
    /** @throws IllegalArgumentException if {@code tasks} is empty */
    public TaskGroup {
        tasks = List.copyOf(tasks);
        if (tasks.isEmpty()) {
            throw new IllegalArgumentException("task group " + id + " has no tasks");
        }
    }
}
