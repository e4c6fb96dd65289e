package io.slipway.scheduler.journal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.json.Json;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.ContainerId;
import io.slipway.mesosapi.HealthReport;
import io.slipway.mesosapi.PersistentVolume;
import io.slipway.mesosapi.TaskId;
import io.slipway.mesosapi.TaskState;
import io.slipway.mesosapi.TaskStatus;
import io.slipway.mesosapi.json.MesosJson;
import io.slipway.scheduler.instance.Condition;
import io.slipway.scheduler.instance.Failure;
import io.slipway.scheduler.instance.Goal;
import io.slipway.scheduler.instance.Instance;
import io.slipway.scheduler.instance.InstanceId;
import io.slipway.scheduler.instance.PodTask;
import io.slipway.scheduler.instance.Run;
import io.slipway.scheduler.instance.VolumeLocation;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Instances, failures and volumes as JSON. */
final class InstanceJson {
    private InstanceJson() {}

    /** Reads the old format, which stored each instance separately. */
    static Instance instance(JsonNode json) {
        return new Instance(
                new InstanceId(Fields.text(json, "id")),
                Fields.path(json, "app"),
                Fields.time(json, "version"),
                Fields.time(json, "configVersion"),
                json.path("index").asInt(),
                Goal.valueOf(Fields.text(json, "goal")),
                Condition.valueOf(Fields.text(json, "condition")),
                Fields.time(json, "since"),
                Fields.time(json, "createdAt"),
                json.path("incarnation").asInt(1),
                Fields.optionalText(json, "killReason"),
                json.has("run") ? run(json.get("run")) : null);
    }

    private static Run run(JsonNode json) {
        String container = Fields.optionalText(json, "container");
        return new Run(
                new AgentId(Fields.text(json, "agent")),
                Fields.text(json, "hostname"),
                Fields.text(json, "role"),
                MesosJson.resources(json.path("resources")),
                Fields.list(json.path("ports"), JsonNode::asInt),
                Fields.list(json.path("volumes"), InstanceJson::persistent),
                MesosJson.attributes(json.path("attributes")),
                Fields.time(json, "stagedAt"),
                Fields.optionalTime(json, "startedAt"),
                json.has("healthy") ? Boolean.valueOf(json.get("healthy").asBoolean()) : null,
                json.has("health") ? health(json.get("health")) : null,
                json.path("message").asText(""),
                container == null ? null : new ContainerId(container));
    }

    private static ArrayNode ports(List<Integer> ports) {
        ArrayNode array = JsonNodeFactory.instance.arrayNode();
        ports.forEach(array::add);
        return array;
    }

    static ObjectNode persistent(PersistentVolume volume) {
        return Json.object()
                .put("id", volume.persistenceId())
                .put("path", volume.containerPath())
                .put("sizeMb", volume.sizeMb());
    }

    static PersistentVolume persistent(JsonNode json) {
        return new PersistentVolume(
                Fields.text(json, "id"),
                Fields.text(json, "path"),
                json.path("sizeMb").asLong());
    }

    static ObjectNode podTask(PodTask task) {
        ObjectNode json = Json.object()
                .put("name", task.name())
                .put("checked", task.checked())
                .put("state", task.state().name());
        Fields.putTime(json, "since", task.since());
        Fields.putTime(json, "startedAt", task.startedAt());
        if (task.healthy() != null) {
            json.put("healthy", task.healthy());
        }
        json.put("message", task.message());
        if (task.reason() != null) {
            json.put("reason", task.reason().name());
        }
        if (task.exitCode() != null) {
            json.put("exitCode", task.exitCode());
        }
        if (task.containerId() != null) {
            json.put("container", task.containerId().value());
        }
        return json;
    }

    static PodTask podTask(JsonNode json) {
        String container = Fields.optionalText(json, "container");
        return new PodTask(
                Fields.text(json, "name"),
                json.path("checked").asBoolean(),
                TaskState.valueOf(Fields.text(json, "state")),
                Fields.time(json, "since"),
                Fields.optionalTime(json, "startedAt"),
                json.has("healthy") ? Boolean.valueOf(json.get("healthy").asBoolean()) : null,
                Fields.text(json, "message"),
                reason(json),
                json.has("exitCode") ? Integer.valueOf(json.get("exitCode").asInt()) : null,
                container == null ? null : new ContainerId(container));
    }

    static ObjectNode health(HealthReport health) {
        ObjectNode json = Json.object();
        json.put("alive", health.alive());
        json.put("failures", health.consecutiveFailures());
        Fields.putTime(json, "firstSuccess", health.firstSuccess());
        Fields.putTime(json, "lastSuccess", health.lastSuccess());
        Fields.putTime(json, "lastFailure", health.lastFailure());
        if (health.lastFailureCause() != null) {
            json.put("cause", health.lastFailureCause());
        }
        if (health.check() > 0) {
            json.put("check", health.check());
        }
        health.others().forEach(other -> json.withArray("others").add(health(other)));
        return json;
    }

    static HealthReport health(JsonNode json) {
        return new HealthReport(
                json.path("alive").asBoolean(),
                json.path("failures").asInt(),
                Fields.optionalTime(json, "firstSuccess"),
                Fields.optionalTime(json, "lastSuccess"),
                Fields.optionalTime(json, "lastFailure"),
                Fields.optionalText(json, "cause"),
                json.path("check").asInt(),
                Fields.list(json.path("others"), InstanceJson::health));
    }

    static ObjectNode failure(Failure failure) {
        ObjectNode json = Json.object();
        json.put("app", failure.app().toString());
        json.put("task", failure.taskId().value());
        json.put("state", failure.state().name());
        json.put("source", failure.source().name());
        if (failure.reason() != null) {
            json.put("reason", failure.reason().name());
        }
        json.put("message", failure.message());
        if (failure.exitCode() != null) {
            json.put("exitCode", failure.exitCode());
        }
        if (failure.agentId() != null) {
            json.put("agent", failure.agentId().value());
        }
        json.put("host", failure.host());
        Fields.putTime(json, "version", failure.version());
        Fields.putTime(json, "timestamp", failure.timestamp());
        return json;
    }

    static Failure failure(JsonNode json) {
        return new Failure(
                Fields.path(json, "app"),
                new TaskId(Fields.text(json, "task")),
                TaskState.valueOf(Fields.text(json, "state")),
                TaskStatus.Source.valueOf(Fields.text(json, "source")),
                reason(json),
                Fields.text(json, "message"),
                json.has("exitCode") ? Integer.valueOf(json.get("exitCode").asInt()) : null,
                json.has("agent") ? new AgentId(json.get("agent").asText()) : null,
                Fields.text(json, "host"),
                Fields.time(json, "version"),
                Fields.time(json, "timestamp"));
    }

    private static TaskStatus.@Nullable Reason reason(JsonNode json) {
        String reason = Fields.optionalText(json, "reason");
        return reason == null ? null : TaskStatus.Reason.valueOf(reason);
    }

    static ObjectNode volume(VolumeLocation volume) {
        ObjectNode json = Json.object();
        json.put("id", volume.persistenceId());
        json.put("app", volume.app().toString());
        json.put("index", volume.index());
        json.put("path", volume.containerPath());
        json.put("agent", volume.agentId().value());
        json.put("hostname", volume.hostname());
        json.set("ports", ports(volume.ports()));
        json.put("doomed", volume.doomed());
        if (volume.disk() != null) {
            json.put("disk", volume.disk());
        }
        return json;
    }

    static VolumeLocation volume(JsonNode json) {
        return new VolumeLocation(
                Fields.text(json, "id"),
                Fields.path(json, "app"),
                json.path("index").asInt(),
                Fields.text(json, "path"),
                new AgentId(Fields.text(json, "agent")),
                Fields.text(json, "hostname"),
                Fields.list(json.path("ports"), JsonNode::asInt),
                json.path("doomed").asBoolean(),
                json.path("disk").textValue());
    }
}
