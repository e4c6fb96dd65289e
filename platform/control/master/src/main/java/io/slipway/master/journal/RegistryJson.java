package io.slipway.master.journal;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.allocator.Quota;
import io.slipway.json.Json;
import io.slipway.json.JsonCodec;
import io.slipway.json.JsonForms;
import io.slipway.json.StoredCodec;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.FrameworkInfo;
import io.slipway.mesosapi.agent.AgentInfo;
import io.slipway.mesosapi.json.MesosJson;
import io.slipway.resources.Resources;
import io.slipway.resources.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Encodes records and snapshots of the registry as JSON objects with a type and a version. */
final class RegistryJson {
    private static final JsonCodec JSON = new JsonCodec(
            JsonForms.text(AgentId.class, AgentId::new),
            JsonForms.text(FrameworkId.class, FrameworkId::new),
            JsonForms.tree(AgentInfo.class, MesosJson::agent, MesosJson::agent),
            JsonForms.tree(FrameworkInfo.class, MesosJson::framework, MesosJson::framework),
            JsonForms.tree(Resources.class, MesosJson::resources, MesosJson::resources),
            JsonForms.tree(Maintenance.class, ScheduleJson::stored, ScheduleJson::readStored),
            JsonForms.as(Value.Scalar.class, Double.class, Value.Scalar::amount, Value.Scalar::of),
            JsonForms.tree(Deactivation.Drain.class, RegistryJson::drain, RegistryJson::drain),
            JsonForms.listed(Deactivation.class, "agentId"));

    static final StoredCodec CODEC = new StoredCodec(JSON, "the master", "version")
            .with("agent-admitted", RegistryRecord.AgentAdmitted.class)
            .with("agent-unreachable", RegistryRecord.AgentUnreachable.class)
            .with("agent-standing", RegistryRecord.AgentDeactivation.class)
            .with("agent-removed", RegistryRecord.AgentRemoved.class)
            .with("framework-admitted", RegistryRecord.FrameworkAdmitted.class)
            .with("framework-removed", RegistryRecord.FrameworkRemoved.class)
            .with("quotas-changed", RegistryRecord.QuotasChanged.class)
            .with("weights-changed", RegistryRecord.WeightsChanged.class)
            .with("resources-converted", RegistryRecord.ResourcesConverted.class)
            .with("maintenance-changed", RegistryRecord.MaintenanceChanged.class)
            .with("sealing-began", RegistryRecord.SealingBegan.class)
            .with("agent-sealed", RegistryRecord.AgentSealed.class)
            .with("registry", Contents.class);

    /** The contents of a snapshot. */
    record Contents(
            @JsonProperty("agents") List<AgentInfo> admitted,
            List<Registry.Unreachable> unreachable,
            @JsonProperty("standings") Map<AgentId, Deactivation> deactivations,
            List<AgentId> gone,
            List<FrameworkInfo> frameworks,
            List<FrameworkId> ended,
            Map<String, Quota> quotas,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, Double> weights,
            Optional<Maintenance> maintenance,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<AgentId, Resources> converted,
            Optional<RegistryRecord.SealingBegan> sealing) {}

    private RegistryJson() {}

    private static JsonNode drain(Deactivation.Drain drain) {
        ObjectNode json = JsonCodec.PLAIN.tree(drain);
        return drain.deadline() == null && drain.finishLimit() == null ? json.without("spent") : json;
    }

    private static Deactivation.Drain drain(JsonNode json) {
        ObjectNode defaults = Json.object()
                .put("maxParallel", Deactivation.Drain.DEFAULT_MAX_PARALLEL)
                .put("spent", "PT0S");
        return JsonCodec.PLAIN.read(defaults.<JsonNode>setAll((ObjectNode) json), Deactivation.Drain.class);
    }
}
