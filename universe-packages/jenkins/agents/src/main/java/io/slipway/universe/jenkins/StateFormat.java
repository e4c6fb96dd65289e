package io.slipway.universe.jenkins;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.json.Json;
import io.slipway.universe.framework.StateFile;
import io.slipway.universe.jenkins.pool.SavedState;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The pool's state as JSON. It contains no secrets. */
final class StateFormat implements StateFile.Format<StateFormat.State> {
    private static final int VERSION = 1;

    /**
     * The stored state.
     *
     * @param framework the pool's framework id; null before the first subscription
     * @param mark the mark in the names of its nodes; null if it has none, or if an earlier version wrote the state
     */
    record State(@Nullable String framework, @Nullable String mark, SavedState pool) {}

    /** The file of the state in a folder. */
    static StateFile<State> file(Path folder) {
        return new StateFile<>(folder, "pool.json", new StateFormat());
    }

    @Override
    public State empty() {
        return new State(null, null, SavedState.EMPTY);
    }

    @Override
    public String withoutFile() {
        return "the pool then finds its nodes by their names and deletes them";
    }

    @Override
    public State read(byte[] bytes) {
        return state(Json.parse(bytes));
    }

    @Override
    public byte[] bytes(State state) {
        return Json.bytes(json(state));
    }

    private static ObjectNode json(State state) {
        ObjectNode json = Json.object();
        json.put("version", VERSION);
        json.put("framework", state.framework());
        json.put("mark", state.mark());
        ArrayNode agents = json.putArray("agents");
        for (SavedState.SavedAgent agent : state.pool().agents()) {
            agents.addObject()
                    .put("name", agent.name())
                    .put("controller", agent.controller())
                    .put("template", agent.template())
                    .put("made", agent.created().toString())
                    .put("agentId", agent.agentId())
                    .put("host", agent.host())
                    .put("slot", agent.slot())
                    .put("wasOnline", agent.wasOnline())
                    .put("leaving", agent.removalReason());
        }
        ObjectNode bounds = json.putObject("bounds");
        state.pool()
                .limits()
                .forEach((name, kept) ->
                        bounds.putObject(name).put("minimum", kept.minimum()).put("maximum", kept.maximum()));
        ObjectNode jobs = json.putObject("jobs");
        state.pool()
                .jobs()
                .forEach((name, usage) ->
                        jobs.putObject(name).put("builds", usage.builds()).put("cpuSeconds", usage.cpuSeconds()));
        return json;
    }

    private static State state(JsonNode json) {
        if (json.path("version").asInt() != VERSION) {
            throw new IllegalArgumentException("unknown version " + json.path("version") + ", expected " + VERSION);
        }
        List<SavedState.SavedAgent> agents = new ArrayList<>();
        for (JsonNode agent : json.path("agents")) {
            agents.add(new SavedState.SavedAgent(
                    agent.path("name").asText(),
                    agent.path("controller").asText(),
                    agent.path("template").asText(),
                    Instant.parse(agent.path("made").asText()),
                    text(agent, "agentId"),
                    text(agent, "host"),
                    agent.path("slot").asInt(),
                    agent.path("wasOnline").asBoolean(),
                    text(agent, "leaving")));
        }
        Map<String, SavedState.Limits> bounds = new HashMap<>();
        json.path("bounds")
                .properties()
                .forEach(entry -> bounds.put(
                        entry.getKey(),
                        new SavedState.Limits(
                                entry.getValue().path("minimum").asInt(),
                                entry.getValue().path("maximum").asInt())));
        Map<String, SavedState.Usage> jobs = new HashMap<>();
        json.path("jobs")
                .properties()
                .forEach(entry -> jobs.put(
                        entry.getKey(),
                        new SavedState.Usage(
                                entry.getValue().path("builds").asLong(),
                                entry.getValue().path("cpuSeconds").asDouble())));
        return new State(text(json, "framework"), text(json, "mark"), new SavedState(agents, bounds, jobs));
    }

    private static @Nullable String text(JsonNode json, String name) {
        return json.path(name).isTextual() ? json.path(name).asText() : null;
    }
}
