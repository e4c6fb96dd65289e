package io.slipway.mesosapi.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.json.Json;
import io.slipway.json.JsonPart;
import io.slipway.mesosapi.ExecutorId;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.TaskId;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.mesosapi.TaskState;
import io.slipway.mesosapi.TaskStatus;
import io.slipway.mesosapi.executor.ExecutorCall;
import io.slipway.mesosapi.executor.ExecutorEvent;
import java.util.List;
import java.util.Objects;

/** The calls and events of the executor API. */
public final class ExecutorApiJson {
    private ExecutorApiJson() {}

    /** A call with its sender. */
    public record Sent(FrameworkId framework, ExecutorId executor, ExecutorCall call) {}

    /** @throws io.slipway.json.JsonException if it is no valid call */
    public static Sent call(JsonNode json) {
        JsonPart part = JsonPart.root(json);
        String type = part.get("type").text();
        ExecutorCall call = switch (type) {
            case "SUBSCRIBE" ->
                part.get("subscribe", ExecutorApiJson::subscribe, new ExecutorCall.Subscribe(List.of(), List.of()));
            case "UPDATE" -> new ExecutorCall.Update(status(part.get("update")));
            case "MESSAGE" -> new ExecutorCall.Message(CommonJson.data(part.get("message")));
            case "HEARTBEAT" -> new ExecutorCall.Heartbeat();
            default ->
                throw part.get("type").wrong("'" + type + "' is not one of SUBSCRIBE, UPDATE, MESSAGE, HEARTBEAT");
        };
        return new Sent(part.get("framework_id").as(CommonJson.id(FrameworkId::new)), ExecutorJson.id(part), call);
    }

    private static ExecutorCall.Subscribe subscribe(JsonPart part) {
        return new ExecutorCall.Subscribe(
                part.list("unacknowledged_tasks", task -> task.get("task_id").as(CommonJson.id(TaskId::new))),
                part.list("unacknowledged_updates", ExecutorApiJson::status));
    }

    private static TaskStatus status(JsonPart update) {
        JsonPart part = update.get("status");
        TaskStatus status = StatusJson.read(part);
        if (status.uuid() == null) {
            throw part.wrong("needs a 'uuid', by which the update is acknowledged");
        }
        if (status.state() == TaskState.TASK_STAGING) {
            throw part.get("state").wrong("an executor must not report TASK_STAGING");
        }
        return status;
    }

    /** An {@code Event}. */
    public static ObjectNode event(ExecutorEvent event) {
        if (event instanceof ExecutorEvent.Subscribed subscribed) {
            return OperatorJson.typed("SUBSCRIBED", body -> subscribed(subscribed, body));
        }
        if (event instanceof ExecutorEvent.Launch launch) {
            return OperatorJson.typed("LAUNCH", body -> body.set("task", task(launch.framework(), launch.task())));
        }
        if (event instanceof ExecutorEvent.LaunchGroup group) {
            return OperatorJson.typed(
                    "LAUNCH_GROUP",
                    body -> body.putObject("task_group")
                            .set("tasks", Json.array(group.tasks(), task -> task(group.framework(), task))));
        }
        if (event instanceof ExecutorEvent.Kill kill) {
            return OperatorJson.typed(
                    "KILL",
                    body -> body.<ObjectNode>set("task_id", CommonJson.id(kill.task()))
                            .set("kill_policy", TaskJson.killPolicy(kill.policy())));
        }
        if (event instanceof ExecutorEvent.Acknowledged saved) {
            return OperatorJson.typed(
                    "ACKNOWLEDGED",
                    body -> body.put("uuid", StatusJson.uuid(saved.uuid()))
                            .set("task_id", CommonJson.id(saved.task())));
        }
        if (event instanceof ExecutorEvent.Message message) {
            return OperatorJson.typed(
                    "MESSAGE", body -> body.put("data", message.data().base64()));
        }
        return CommonJson.object().put("type", event instanceof ExecutorEvent.Shutdown ? "SHUTDOWN" : "HEARTBEAT");
    }

    private static ObjectNode task(FrameworkId framework, TaskInfo task) {
        ObjectNode json = TaskJson.write(task.of(null));
        json.withObject("/executor").set("framework_id", CommonJson.id(framework));
        return json;
    }

    private static void subscribed(ExecutorEvent.Subscribed event, ObjectNode body) {
        body.set(
                "executor_info",
                OperatorJson.executor(Objects.requireNonNull(event.framework().id()), event.own()));
        body.set("framework_info", FrameworkJson.write(event.framework()));
        body.set("agent_info", AgentJson.write(event.agent()));
        body.set("container_id", CommonJson.id(event.container()));
    }
}
