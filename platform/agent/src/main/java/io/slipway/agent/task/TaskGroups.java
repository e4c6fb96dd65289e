package io.slipway.agent.task;

import io.slipway.mesosapi.TaskGroup;
import io.slipway.mesosapi.TaskState;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Starts the tasks of a {@link TaskGroup} together, and ends them together. Owner: the agent's loop. */
final class TaskGroups {
    private final Collection<TaskRun> tasks;
    private final TaskExecutors executors;

    /** @param tasks all tasks of the agent; read, never changed */
    TaskGroups(Collection<TaskRun> tasks, TaskExecutors executors) {
        this.executors = executors;
        this.tasks = tasks;
    }

    /** Starts the group of {@code run} if this was the last of its tasks that the others waited for. */
    void startIfReady(TaskRun run) {
        @Nullable TaskGroup group = run.record().task().group();
        List<TaskRun> ready = members(run).stream().filter(TaskRun::awaitsGroup).toList();
        if (group != null && ready.size() == group.tasks().size()) {
            ready.forEach(TaskRun::groupReady);
        }
    }

    /** Kills the other tasks of a group, unless the one that ended has done its work. */
    void ended(TaskRun run) {
        if (run.latest().state() != TaskState.TASK_FINISHED) {
            for (TaskRun other : members(run)) {
                if (other.active() && !isUpToExecutor(other)) {
                    other.kill(null);
                }
            }
        }
    }

    /** A framework's executor has its own rules for the groups that it has got. If it has ended, they fail with it. */
    private boolean isUpToExecutor(TaskRun run) {
        return run.record().task().isDelegated()
                && executors.of(run).map(link -> link.has(run)).orElse(true);
    }

    /** All tasks that the agent has of the group of {@code run}; none if it is not one of a group. */
    private List<TaskRun> members(TaskRun run) {
        @Nullable TaskGroup group = run.record().task().group();
        if (group == null) {
            return List.of();
        }
        return tasks.stream()
                .filter(other -> group.equals(other.record().task().group())
                        && other.record().frameworkId().equals(run.record().frameworkId()))
                .toList();
    }
}
