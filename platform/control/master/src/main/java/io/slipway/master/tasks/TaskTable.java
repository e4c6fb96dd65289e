package io.slipway.master.tasks;

import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.ExecutorId;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.TaskId;
import io.slipway.mesosapi.TaskState;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The tasks of all frameworks: the current ones, those on unreachable agents, and the last ones that ended. Owned by
 * the master's loop.
 */
public final class TaskTable {
    private static final int HISTORY_MAX = 1000;

    private final Map<FrameworkId, Tasks> byFramework = new HashMap<>();
    private final Map<AgentId, Set<Key>> byAgent = new HashMap<>();
    /** The number of current tasks in each state that is not terminal. */
    private final Map<TaskState, Long> counts = new EnumMap<>(TaskState.class);

    private BiConsumer<@Nullable Task, Task> listener = (before, after) -> {};

    private record Key(FrameworkId framework, TaskId task) {}

    /** The current task with this id. */
    public @Nullable Task find(FrameworkId framework, TaskId id) {
        Tasks tasks = byFramework.get(framework);
        return tasks == null ? null : tasks.present.get(id);
    }

    /** The task with this id, if its agent is unreachable. */
    public @Nullable Task findUnreachable(FrameworkId framework, TaskId id) {
        Tasks tasks = byFramework.get(framework);
        return tasks == null ? null : tasks.unreachable.get(id);
    }

    /** Adds or replaces a task, which is then no longer unreachable. */
    public void put(Task task) {
        Tasks tasks = of(task.frameworkId());
        tasks.unreachable.remove(task.id());
        Task before = tasks.present.put(task.id(), task);
        count(before, -1);
        count(task, 1);
        listener.accept(before, task);
        byAgent.computeIfAbsent(task.agentId(), unused -> new LinkedHashSet<>())
                .add(new Key(task.frameworkId(), task.id()));
    }

    /** Moves an ended task to the history. */
    public void complete(Task task) {
        leaves(task);
        Tasks tasks = of(task.frameworkId());
        if (!task.info().runsExecutor()) {
            bounded(tasks.completed, task);
        }
    }

    /** Marks a task as unreachable. */
    public void moveToUnreachable(Task task) {
        leaves(task);
        bounded(of(task.frameworkId()).unreachable, task);
    }

    /** The current tasks of an agent. */
    public List<Task> on(AgentId agent) {
        return byAgent.getOrDefault(agent, Set.of()).stream()
                .map(key -> Objects.requireNonNull(find(key.framework, key.task)))
                .toList();
    }

    /** The tasks of an unreachable agent. */
    public List<Task> unreachableOn(AgentId agent) {
        return byFramework.values().stream()
                .flatMap(tasks -> tasks.unreachable.values().stream())
                .filter(task -> task.agentId().equals(agent))
                .toList();
    }

    /** The current tasks of a framework, in the order in which they became known. */
    public List<Task> present(FrameworkId framework) {
        return List.copyOf(of(framework).present.values());
    }

    /** The number of tasks in each state, without ended ones; tasks on unreachable agents are unreachable. */
    public Map<TaskState, Long> countByState() {
        Map<TaskState, Long> present = new EnumMap<>(TaskState.class);
        counts.forEach((state, count) -> {
            if (count > 0) {
                present.put(state, count);
            }
        });
        for (Tasks tasks : byFramework.values()) {
            if (!tasks.unreachable.isEmpty()) {
                present.merge(TaskState.TASK_UNREACHABLE, (long) tasks.unreachable.size(), Long::sum);
            }
        }
        return present;
    }

    private void count(@Nullable Task task, long more) {
        if (task == null || task.state().terminal()) {
            return;
        }
        if (!task.info().runsExecutor()) {
            counts.merge(task.state(), more, Long::sum);
            return;
        }
        Map<AgentId, Set<ExecutorId>> executors = of(task.frameworkId()).executors;
        Set<ExecutorId> there = executors.computeIfAbsent(task.agentId(), unused -> new LinkedHashSet<>());
        ExecutorId id = Objects.requireNonNull(task.info().executor()).id();
        if (more > 0) {
            there.add(id);
        } else if (there.remove(id) && there.isEmpty()) {
            executors.remove(task.agentId());
        }
    }

    /** The executors of a framework that run on an agent. */
    public List<ExecutorId> executors(FrameworkId framework, AgentId agent) {
        return List.copyOf(of(framework).executors.getOrDefault(agent, Set.of()));
    }

    /** Calls {@code changed} for each task that is added, replaced or moved, with the one before or null. */
    public void onChange(BiConsumer<@Nullable Task, Task> changed) {
        listener = listener.andThen(changed);
    }

    /** The tasks of a framework on unreachable agents. */
    public List<Task> unreachable(FrameworkId framework) {
        return List.copyOf(of(framework).unreachable.values());
    }

    /** Drops some of a framework's ended tasks from the history. */
    public void forgetCompleted(FrameworkId framework, Predicate<Task> some) {
        of(framework).completed.values().removeIf(some);
    }

    /** The last tasks that ended, oldest first. */
    public List<Task> completed(FrameworkId framework) {
        return List.copyOf(of(framework).completed.values());
    }

    /** Removes a framework with its history. */
    public void removeFramework(FrameworkId framework) {
        present(framework).forEach(this::forget);
        byFramework.remove(framework);
    }

    private void leaves(Task task) {
        Task present = find(task.frameworkId(), task.id());
        Task before = present == null ? findUnreachable(task.frameworkId(), task.id()) : present;
        forget(task);
        if (before != null) {
            listener.accept(before, task);
        }
    }

    private void forget(Task task) {
        Tasks tasks = of(task.frameworkId());
        count(tasks.present.remove(task.id()), -1);
        tasks.unreachable.remove(task.id());
        byAgent.computeIfPresent(task.agentId(), (agent, keys) -> {
            keys.remove(new Key(task.frameworkId(), task.id()));
            return keys.isEmpty() ? null : keys;
        });
    }

    private static void bounded(Map<TaskId, Task> history, Task task) {
        history.remove(task.id());
        history.put(task.id(), task);
        if (history.size() > HISTORY_MAX) {
            history.remove(history.keySet().iterator().next());
        }
    }

    private Tasks of(FrameworkId framework) {
        return byFramework.computeIfAbsent(framework, unused -> new Tasks());
    }

    private static final class Tasks {
        private final Map<TaskId, Task> present = new LinkedHashMap<>();
        private final Map<TaskId, Task> unreachable = new LinkedHashMap<>();
        private final Map<TaskId, Task> completed = new LinkedHashMap<>();
        private final Map<AgentId, Set<ExecutorId>> executors = new HashMap<>();
    }
}
