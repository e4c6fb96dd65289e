package io.slipway.master.journal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.allocator.Quota;
import io.slipway.json.Json;
import io.slipway.json.JsonException;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.FrameworkInfo;
import io.slipway.mesosapi.agent.AgentInfo;
import io.slipway.mesosapi.json.MesosJson;
import io.slipway.resources.Resources;
import io.slipway.resources.Value;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Encodes records and snapshots of the registry as JSON objects with a type and a version. */
final class RegistryJson {
    private static final int VERSION = 1;

    /** The contents of a snapshot. */
    record Contents(
            List<AgentInfo> admitted,
            List<Registry.Unreachable> unreachable,
            Map<AgentId, Deactivation> deactivations,
            List<AgentId> gone,
            List<FrameworkInfo> frameworks,
            List<FrameworkId> ended,
            Map<String, Quota> quotas,
            Map<String, Double> weights,
            Maintenance maintenance,
            Map<AgentId, Resources> converted) {}

    byte[] encode(RegistryRecord record) {
        ObjectNode json;
        if (record instanceof RegistryRecord.AgentAdmitted agent) {
            json = open("agent-admitted");
            json.set("agent", MesosJson.agent(agent.info()));
        } else if (record instanceof RegistryRecord.AgentUnreachable agent) {
            json = open("agent-unreachable")
                    .put("agentId", agent.agentId().value())
                    .put("since", agent.since().toString());
        } else if (record instanceof RegistryRecord.AgentDeactivation agent) {
            json = open("agent-standing").put("agentId", agent.agentId().value());
            if (agent.deactivation() != null) {
                json.set("standing", deactivation(agent.deactivation()));
            }
        } else if (record instanceof RegistryRecord.AgentRemoved agent) {
            json = open("agent-removed").put("agentId", agent.agentId().value());
        } else if (record instanceof RegistryRecord.FrameworkAdmitted framework) {
            json = open("framework-admitted");
            json.set("framework", MesosJson.framework(framework.info()));
        } else if (record instanceof RegistryRecord.FrameworkRemoved framework) {
            json = open("framework-removed")
                    .put("frameworkId", framework.frameworkId().value());
        } else if (record instanceof RegistryRecord.QuotasChanged changed) {
            json = open("quotas-changed");
            json.set("quotas", quotas(changed.quotas()));
        } else if (record instanceof RegistryRecord.WeightsChanged changed) {
            json = open("weights-changed");
            new TreeMap<>(changed.weights()).forEach(json.putObject("weights")::put);
        } else if (record instanceof RegistryRecord.ResourcesConverted changed) {
            json = open("resources-converted").put("agentId", changed.agentId().value());
            json.set("resources", MesosJson.resources(changed.converted()));
        } else if (record instanceof RegistryRecord.MaintenanceChanged changed) {
            json = open("maintenance-changed");
            json.set("maintenance", ScheduleJson.stored(changed.maintenance()));
        } else {
            throw new IllegalStateException("unknown record " + record);
        }
        return Json.bytes(json);
    }

    RegistryRecord decode(byte[] bytes) {
        JsonNode json = tree(bytes);
        String type = json.path("type").asText();
        switch (type) {
            case "agent-admitted":
                return new RegistryRecord.AgentAdmitted(MesosJson.agent(json.path("agent")));
            case "agent-unreachable":
                return new RegistryRecord.AgentUnreachable(
                        new AgentId(json.path("agentId").asText()),
                        Instant.parse(json.path("since").asText()));
            case "agent-standing":
                return new RegistryRecord.AgentDeactivation(
                        new AgentId(json.path("agentId").asText()),
                        json.has("standing") ? deactivation(json.path("standing")) : null);
            case "agent-removed":
                return new RegistryRecord.AgentRemoved(
                        new AgentId(json.path("agentId").asText()));
            case "framework-admitted":
                return new RegistryRecord.FrameworkAdmitted(MesosJson.framework(json.path("framework")));
            case "framework-removed":
                return new RegistryRecord.FrameworkRemoved(
                        new FrameworkId(json.path("frameworkId").asText()));
            case "quotas-changed":
                return new RegistryRecord.QuotasChanged(quotas(json.path("quotas")));
            case "weights-changed":
                return new RegistryRecord.WeightsChanged(weights(json.path("weights")));
            case "resources-converted":
                return new RegistryRecord.ResourcesConverted(
                        new AgentId(json.path("agentId").asText()), MesosJson.resources(json.path("resources")));
            case "maintenance-changed":
                return new RegistryRecord.MaintenanceChanged(ScheduleJson.readStored(json.path("maintenance")));
            default:
                throw new IllegalStateException("the log has a master record of the unknown type '" + type
                        + "'; start the version that wrote it");
        }
    }

    byte[] snapshot(Contents contents) {
        ObjectNode json = open("registry");
        ArrayNode agents = json.putArray("agents");
        contents.admitted().forEach(info -> agents.add(MesosJson.agent(info)));
        ArrayNode away = json.putArray("unreachable");
        contents.unreachable()
                .forEach(agent -> away.addObject()
                        .put("since", agent.since().toString())
                        .set("agent", MesosJson.agent(agent.info())));
        ArrayNode outOfUse = json.putArray("standings");
        contents.deactivations()
                .forEach((id, deactivation) ->
                        outOfUse.add(deactivation(deactivation).put("agentId", id.value())));
        ArrayNode barred = json.putArray("gone");
        contents.gone().forEach(id -> barred.add(id.value()));
        ArrayNode infos = json.putArray("frameworks");
        contents.frameworks().forEach(info -> infos.add(MesosJson.framework(info)));
        ArrayNode ids = json.putArray("ended");
        contents.ended().forEach(id -> ids.add(id.value()));
        json.set("quotas", quotas(contents.quotas()));
        if (!contents.weights().isEmpty()) {
            contents.weights().forEach(json.putObject("weights")::put);
        }
        contents.converted()
                .forEach((id, resources) ->
                        json.withObject("/converted").set(id.value(), MesosJson.resources(resources)));
        if (!contents.maintenance().equals(Maintenance.NONE)) {
            json.set("maintenance", ScheduleJson.stored(contents.maintenance()));
        }
        return Json.bytes(json);
    }

    Contents contents(byte[] snapshot) {
        JsonNode json = tree(snapshot);
        if (!json.path("type").asText().equals("registry")) {
            throw new IllegalStateException("the master's snapshot has the unknown type '"
                    + json.path("type").asText() + "'; start the version that wrote it");
        }
        return new Contents(
                list(json.path("agents"), MesosJson::agent),
                list(
                        json.path("unreachable"),
                        agent -> new Registry.Unreachable(
                                MesosJson.agent(agent.path("agent")),
                                Instant.parse(agent.path("since").asText()))),
                deactivations(json.path("standings")),
                list(json.path("gone"), id -> new AgentId(id.asText())),
                list(json.path("frameworks"), MesosJson::framework),
                list(json.path("ended"), id -> new FrameworkId(id.asText())),
                quotas(json.path("quotas")),
                weights(json.path("weights")),
                ScheduleJson.readStored(json.path("maintenance")),
                converted(json.path("converted")));
    }

    private static Map<AgentId, Resources> converted(JsonNode json) {
        Map<AgentId, Resources> converted = new TreeMap<>();
        json.properties()
                .forEach(entry -> converted.put(new AgentId(entry.getKey()), MesosJson.resources(entry.getValue())));
        return converted;
    }

    private static Map<String, Double> weights(JsonNode json) {
        Map<String, Double> weights = new TreeMap<>();
        json.properties()
                .forEach(entry -> weights.put(entry.getKey(), entry.getValue().asDouble()));
        return weights;
    }

    private ObjectNode deactivation(Deactivation deactivation) {
        ObjectNode json = Json.object().put("drained", deactivation.drained());
        Deactivation.Drain drain = deactivation.drain();
        if (drain != null) {
            ObjectNode order = json.putObject("drain")
                    .put("since", drain.since().toString())
                    .put("markGone", drain.markGone())
                    .put("maxParallel", drain.maxParallel());
            if (drain.maxGrace() != null) {
                order.put("maxGrace", drain.maxGrace().toString());
            }
            if (drain.deadline() != null) {
                order.put("deadline", drain.deadline().toString());
                order.put("spent", drain.spent().toString());
            }
        }
        return json;
    }

    private static Deactivation deactivation(JsonNode json) {
        JsonNode order = json.path("drain");
        if (order.isMissingNode()) {
            return new Deactivation(null, json.path("drained").asBoolean());
        }
        Deactivation.Drain drain = new Deactivation.Drain(
                Instant.parse(order.path("since").asText()),
                duration(order.path("maxGrace")),
                order.path("markGone").asBoolean(),
                duration(order.path("deadline")),
                order.path("maxParallel").asInt(Deactivation.Drain.DEFAULT_MAX_PARALLEL),
                order.has("spent") ? Duration.parse(order.path("spent").asText()) : Duration.ZERO);
        return new Deactivation(drain, json.path("drained").asBoolean());
    }

    private static @Nullable Duration duration(JsonNode json) {
        return json.isMissingNode() ? null : Duration.parse(json.asText());
    }

    private static Map<AgentId, Deactivation> deactivations(JsonNode array) {
        Map<AgentId, Deactivation> deactivations = new TreeMap<>();
        array.forEach(
                entry -> deactivations.put(new AgentId(entry.path("agentId").asText()), deactivation(entry)));
        return deactivations;
    }

    private ObjectNode quotas(Map<String, Quota> quotas) {
        ObjectNode json = Json.object();
        new TreeMap<>(quotas).forEach((role, quota) -> {
            ObjectNode entry = json.putObject(role);
            put(entry.putObject("guarantees"), quota.guarantees());
            put(entry.putObject("limits"), quota.limits());
        });
        return json;
    }

    private static void put(ObjectNode json, Map<String, Value.Scalar> amounts) {
        amounts.forEach((name, amount) -> json.put(name, amount.amount()));
    }

    private static Map<String, Quota> quotas(JsonNode json) {
        Map<String, Quota> quotas = new TreeMap<>();
        json.properties()
                .forEach(entry -> quotas.put(
                        entry.getKey(),
                        new Quota(
                                amounts(entry.getValue().path("guarantees")),
                                amounts(entry.getValue().path("limits")))));
        return quotas;
    }

    private static Map<String, Value.Scalar> amounts(JsonNode json) {
        Map<String, Value.Scalar> amounts = new TreeMap<>();
        json.properties()
                .forEach(entry -> amounts.put(
                        entry.getKey(), Value.Scalar.of(entry.getValue().asDouble())));
        return amounts;
    }

    private static <T> List<T> list(JsonNode array, Function<JsonNode, T> reader) {
        List<T> list = new ArrayList<>(array.size());
        array.forEach(element -> list.add(reader.apply(element)));
        return list;
    }

    private ObjectNode open(String type) {
        return Json.object().put("type", type).put("version", VERSION);
    }

    private JsonNode tree(byte[] bytes) {
        try {
            JsonNode json = Json.parse(bytes);
            if (json.path("version").asInt() > VERSION) {
                throw new IllegalStateException("the log was written by a later version of the master ("
                        + json.path("version") + ", this one reads up to " + VERSION + "); start that version");
            }
            return json;
        } catch (JsonException e) {
            throw new IllegalStateException("a record of the master in the log is not JSON: " + e.getMessage(), e);
        }
    }
}
