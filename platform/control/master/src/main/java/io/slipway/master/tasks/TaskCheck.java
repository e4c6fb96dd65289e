package io.slipway.master.tasks;

import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.CommandInfo;
import io.slipway.mesosapi.ContainerInfo;
import io.slipway.mesosapi.ExecutorInfo;
import io.slipway.mesosapi.PersistentVolume;
import io.slipway.mesosapi.TaskFile;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.mesosapi.TaskPriority;
import io.slipway.resources.Resources;
import io.slipway.resources.Revocable;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Checks whether a task can be launched on the accepted offers. */
public final class TaskCheck {
    private static final int ID_MAX = 255;

    private TaskCheck() {}

    /**
     * Returns the problem of a task as a sentence; null if it is valid.
     *
     * @param agent the agent of the accepted offers
     * @param left the unused resources of the offers for the task's role; null if no offer is for that role
     * @param idTaken whether the framework already has a task with this id
     * @param present returns the current tasks on the agent; called only if the task has volumes
     */
    public static @Nullable String problem(
            TaskInfo task, AgentId agent, @Nullable Resources left, boolean idTaken, Supplier<List<Task>> present) {
        String id = task.taskId().value();
        if (!isValid(id)) {
            return invalid("Task", id);
        }
        if (idTaken) {
            return "Task has duplicate ID: " + id + " is in use by another task of this framework";
        }
        if (!task.agentId().equals(agent)) {
            return "Task uses invalid agent " + task.agentId() + " while agent " + agent + " is expected";
        }
        if (task.resources().isEmpty()) {
            return "Task uses no resources; it needs at least cpus or mem";
        }
        if (left == null) {
            return "Task is for role '" + task.role() + "', but no accepted offer is for that role";
        }
        if (!left.contains(task.resources())) {
            return "Task uses more resources [" + task.resources() + "] than available [" + left + "]";
        }
        String priority = TaskPriority.problem(task.labels());
        if (priority != null) {
            return priority;
        }
        String borrowing = borrowingProblem(task);
        if (borrowing != null) {
            return borrowing;
        }
        String volumes = TaskVolumes.problem(task, left);
        if (volumes != null) {
            return volumes;
        }
        if (task.executor() != null) {
            return executorProblem(task, task.executor());
        }
        if (!hasImage(task.container()) && task.options().files().stream().anyMatch(TaskFile::isMounted)) {
            return "A file with an absolute path needs an image; use a path in the sandbox";
        }
        String command = hasImage(task.container()) ? null : commandProblem(task.command());
        return command != null ? command : volumesProblem(task, present);
    }

    private static @Nullable String borrowingProblem(TaskInfo task) {
        boolean borrows = Revocable.isIn(task.resources());
        if (task.executor() != null && Revocable.isIn(task.executor().resources()) != borrows) {
            return "A task and its executor share a container, so both or neither must use revocable resources";
        }
        if (!borrows) {
            return null;
        }
        for (String name : List.of(Resources.CPUS, Resources.MEM)) {
            if (task.resources().milli(name) > 0 && task.resources().milli(Revocable.name(name)) > 0) {
                return "Cannot use both revocable and non-revocable '" + name + "' at the same time";
            }
        }
        return task.volumes().isEmpty() ? null : "A task with persistent volumes cannot use revocable resources";
    }

    private static boolean isValid(String id) {
        return id.length() <= ID_MAX
                && !id.equals(".")
                && !id.equals("..")
                && id.chars().noneMatch(TaskCheck::isForbidden);
    }

    private static String invalid(String what, String id) {
        return what + " id '" + id + "' is invalid: at most " + ID_MAX
                + " characters, no slash, backslash or control character, and neither '.' nor '..'";
    }

    private static boolean hasImage(@Nullable ContainerInfo container) {
        return container != null && container.image() != null;
    }

    private static @Nullable String executorProblem(TaskInfo task, ExecutorInfo executor) {
        if (!isValid(executor.id().value())) {
            return invalid("Executor", executor.id().value());
        }
        if (task.group() == null && !task.command().equals(CommandInfo.NONE)) {
            return "Task should have at least one (but not both) of CommandInfo or ExecutorInfo present";
        }
        if (!task.volumes().isEmpty()) {
            return "A task with an executor cannot have persistent volumes; give it a command";
        }
        if (!task.options().files().isEmpty()) {
            return "A task with an executor cannot have files; let the executor fetch them";
        }
        if (!task.command().secrets().isEmpty()) {
            return "A task with an executor cannot have secrets; give them to the executor";
        }
        ContainerInfo container = executor.container();
        if (container != null
                && container.network() != null
                && container.network().mode() != ContainerInfo.Network.Mode.HOST) {
            return "An executor reaches its agent on loopback, so its container needs the network HOST";
        }
        String command = hasImage(container) ? null : commandProblem(executor.command());
        return command == null ? null : command.replace("Task's", "Executor's");
    }

    private static @Nullable String commandProblem(CommandInfo command) {
        if (command.value() == null && command.shell()) {
            return "Task's command has no 'value', which a shell command needs";
        }
        return command.value() == null && command.arguments().isEmpty()
                ? "Task's command has no program; set 'value' or 'arguments'"
                : null;
    }

    private static @Nullable String volumesProblem(TaskInfo task, Supplier<List<Task>> present) {
        if (task.volumes().isEmpty()) {
            return null;
        }
        long neededMb = 0;
        Set<String> ids = new HashSet<>();
        for (PersistentVolume volume : task.volumes()) {
            String path = volume.containerPath();
            if (path.isEmpty() || path.contains("/") || path.equals("..") || path.equals(".")) {
                return "Persistent volume '" + volume.persistenceId() + "': container path '" + path
                        + "' must be a name without slashes";
            }
            if (volume.sizeMb() <= 0 || !ids.add(volume.persistenceId())) {
                return "Persistent volume '" + volume.persistenceId() + "' is listed twice or has no size";
            }
            neededMb += volume.sizeMb();
        }
        if (neededMb * 1000 > task.resources().milli(Resources.DISK)) {
            return "Task's persistent volumes need disk:" + neededMb + ", but its resources have disk:"
                    + task.resources().amount(Resources.DISK);
        }
        // Created volumes are resources, so the offers show that they are free.
        task.volumes().stream()
                .filter(volume -> Optional.ofNullable(volume.in(task.resources()))
                        .filter(created -> created.traits().claim() == null)
                        .isPresent())
                .forEach(volume -> ids.remove(volume.persistenceId()));
        Predicate<Task> holdsOne = other -> !other.state().terminal()
                && other.info().volumes().stream().anyMatch(volume -> ids.contains(volume.persistenceId()));
        return present.get().stream()
                .filter(holdsOne)
                .findFirst()
                .map(other -> "A persistent volume of the task is in use by task " + other.id())
                .orElse(null);
    }

    private static boolean isForbidden(int c) {
        return c == '/' || c == '\\' || Character.isISOControl(c);
    }
}
