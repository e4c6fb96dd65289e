package io.slipway.agent.container.docker;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.json.Json;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Gives each container GPUs of its own, by their numbers. The engine's labels say which are taken, so nothing has to be
 * recovered. Thread-safe.
 */
final class Gpus {
    private static final String LABEL = "slipway.gpus";

    private final Engine engine;

    Gpus(Engine engine) {
        this.engine = engine;
    }

    /** Creates a container with {@code count} GPUs. Blocks. */
    JsonNode create(String path, ObjectNode request, int count) throws EngineException {
        if (count == 0) {
            return engine.send(Engine.Call.post(path, request));
        }
        synchronized (this) {
            String filter = Engine.encode("{\"label\":[\"" + LABEL + "\"]}");
            assign(request, count, engine.get("/containers/json?all=true&filters=" + filter));
            return engine.send(Engine.Call.post(path, request));
        }
    }

    /** Adds the lowest numbers that none of {@code containers} has, unless it has ended. */
    static void assign(ObjectNode request, int count, JsonNode containers) {
        Set<String> taken = new HashSet<>();
        for (JsonNode container : containers) {
            if (!container.path("State").asText().matches("exited|dead|removing|stopped")) {
                taken.addAll(
                        List.of(container.path("Labels").path(LABEL).asText().split(",")));
            }
        }
        List<String> free = IntStream.iterate(0, number -> number + 1)
                .mapToObj(String::valueOf)
                .filter(number -> !taken.contains(number))
                .limit(count)
                .toList();
        request.withObject("/Labels").put(LABEL, String.join(",", free));
        ObjectNode devices = request.withObject("/HostConfig")
                .withArrayProperty("DeviceRequests")
                .addObject();
        devices.set("DeviceIDs", Json.texts(free));
        devices.putArray("Capabilities").addArray().add("gpu");
    }
}
