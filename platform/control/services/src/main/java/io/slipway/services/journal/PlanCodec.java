package io.slipway.services.journal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.json.Json;
import io.slipway.services.plan.PhaseRun;
import io.slipway.services.plan.PlanRun;
import io.slipway.services.plan.StepRun;
import io.slipway.services.plan.Strategy;
import io.slipway.services.plan.Work;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The JSON of a plan run in the log. */
final class PlanCodec {
    private PlanCodec() {}

    static ObjectNode write(PlanRun run) {
        ObjectNode json = Json.object()
                .put("id", run.id())
                .put("app", run.app())
                .put("plan", run.plan())
                .put("startedAt", run.startedAt().toString());
        putTime(json, "finishedAt", run.finishedAt());
        ObjectNode parameters = json.putObject("parameters");
        run.parameters().forEach(parameters::put);
        ArrayNode phases = json.putArray("phases");
        for (PhaseRun phase : run.phases()) {
            ObjectNode each = phases.addObject()
                    .put("id", phase.id())
                    .put("name", phase.name())
                    .put("strategy", phase.strategy().text())
                    .put("permits", phase.permits())
                    .put("interrupted", phase.interrupted());
            ArrayNode steps = each.putArray("steps");
            phase.steps().forEach(step -> write(step, steps.addObject()));
        }
        return json;
    }

    private static void write(StepRun step, ObjectNode json) {
        json.put("id", step.id())
                .put("name", step.name())
                .put("kind", step.work().kind().name())
                .put("operation", step.work().operation())
                .put("on", step.work().on().name())
                .put("unless", step.work().unless())
                .put("instance", step.instance())
                .put("state", step.state().name())
                .put("attempt", step.attempt())
                .put("task", step.task())
                .put("result", step.result());
        putTime(json, "startedAt", step.startedAt());
        putTime(json, "finishedAt", step.finishedAt());
    }

    private static void putTime(ObjectNode json, String field, @Nullable Instant time) {
        if (time != null) {
            json.put(field, time.toString());
        }
    }

    static PlanRun read(JsonNode json) {
        Map<String, String> parameters = new LinkedHashMap<>();
        json.path("parameters")
                .properties()
                .forEach(
                        field -> parameters.put(field.getKey(), field.getValue().asText()));
        List<PhaseRun> phases = new ArrayList<>();
        for (JsonNode phase : json.path("phases")) {
            List<StepRun> steps = new ArrayList<>();
            phase.path("steps").forEach(step -> steps.add(step(step)));
            phases.add(new PhaseRun(
                    phase.path("id").asText(),
                    phase.path("name").asText(),
                    Strategy.of(phase.path("strategy").asText()).orElse(Strategy.SERIAL),
                    phase.path("permits").asInt(),
                    phase.path("interrupted").asBoolean(),
                    steps));
        }
        return new PlanRun(
                json.path("id").asText(),
                json.path("app").asText(),
                json.path("plan").asText(),
                parameters,
                Instant.parse(json.path("startedAt").asText()),
                time(json, "finishedAt"),
                phases);
    }

    private static StepRun step(JsonNode json) {
        return new StepRun(
                json.path("id").asText(),
                json.path("name").asText(),
                new Work(
                        Work.Kind.valueOf(json.path("kind").asText()),
                        json.path("operation").asText(),
                        Work.On.valueOf(json.path("on").asText()),
                        json.path("unless").asText()),
                json.path("instance").asInt(),
                StepRun.State.valueOf(json.path("state").asText()),
                json.path("attempt").asInt(),
                json.path("task").asText(),
                json.path("result").asText(),
                time(json, "startedAt"),
                time(json, "finishedAt"));
    }

    private static @Nullable Instant time(JsonNode json, String field) {
        return json.hasNonNull(field) ? Instant.parse(json.path(field).asText()) : null;
    }
}
