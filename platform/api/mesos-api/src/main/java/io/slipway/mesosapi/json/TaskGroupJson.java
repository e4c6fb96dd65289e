package io.slipway.mesosapi.json;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.json.Json;
import io.slipway.json.JsonPart;
import io.slipway.mesosapi.ContainerInfo;
import io.slipway.mesosapi.ExecutorInfo;
import io.slipway.mesosapi.TaskGroup;
import io.slipway.mesosapi.TaskInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** The operation {@code LAUNCH_GROUP}: an executor with its tasks. */
final class TaskGroupJson {
    private TaskGroupJson() {}

    static void write(List<TaskInfo> tasks, ObjectNode body) {
        TaskInfo first = tasks.isEmpty() ? null : tasks.get(0);
        if (first != null && first.executor() != null) {
            body.set("executor", ExecutorJson.write(first.executor(), first.role()));
        } else {
            String id =
                    first == null || first.group() == null ? "" : first.group().id();
            body.putObject("executor").put("type", "DEFAULT").set("executor_id", CommonJson.id(id));
        }
        body.putObject("task_group").set("tasks", Json.array(tasks, TaskJson::write));
    }

    static List<TaskInfo> read(JsonPart part) {
        JsonPart executor = part.get("executor");
        boolean custom = executor.find("command") != null
                || !executor.get("type", JsonPart::text, "DEFAULT").equals("DEFAULT");
        ExecutorInfo own = custom ? ExecutorJson.read(executor) : null;
        List<TaskInfo> tasks = new ArrayList<>(part.get("task_group").list("tasks", task -> TaskJson.read(task, own)));
        if (tasks.isEmpty()) {
            throw part.get("task_group").wrong("has no tasks");
        }
        if (tasks.stream().anyMatch(task -> !Objects.equals(task.executor(), own))) {
            throw part.get("task_group").wrong("has a task whose 'executor' is not that of the group; leave it out");
        }
        if (!custom) {
            tasks.set(0, withDefault(tasks.get(0), executor));
        }
        TaskGroup group = new TaskGroup(
                executor.get("executor_id").as(CommonJson.id(id -> id)),
                tasks.stream().map(TaskInfo::taskId).toList());
        return tasks.stream().map(task -> task.of(group)).toList();
    }

    /** The agent itself is the DEFAULT executor; resources that a framework adds for it go to the first task. */
    private static TaskInfo withDefault(TaskInfo first, JsonPart executor) {
        ContainerInfo container = executor.maybe("container", ContainerJson::read);
        if (container != null && !isPlain(container)) {
            throw executor.get("container")
                    .wrong("the DEFAULT executor has no image, network, hostname or volumes; give them to its tasks");
        }
        return executor.get(
                "resources", more -> first.withResources(first.resources().plus(ResourceJson.read(more))), first);
    }

    private static boolean isPlain(ContainerInfo container) {
        return container.image() == null
                && container.hostname() == null
                && container.mounts().isEmpty()
                && (container.network() == null || container.network().mode() == ContainerInfo.Network.Mode.HOST);
    }
}
