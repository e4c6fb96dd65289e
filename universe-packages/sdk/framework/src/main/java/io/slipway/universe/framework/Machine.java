package io.slipway.universe.framework;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * An agent of the cluster.
 *
 * @param total its resources, in use or not
 * @param used the part that tasks use
 */
public record Machine(String host, Size total, Size used, Map<String, String> attributes) {
    /** Copies the map. */
    public Machine {
        attributes = Map.copyOf(attributes);
    }

    /** Reads the answer of {@code /mesos/slaves}. */
    static List<Machine> all(JsonNode json) {
        List<Machine> machines = new ArrayList<>();
        for (JsonNode one : json.path("slaves")) {
            Map<String, String> attributes = new HashMap<>();
            one.path("attributes")
                    .properties()
                    .forEach(entry ->
                            attributes.put(entry.getKey(), entry.getValue().asText()));
            machines.add(new Machine(
                    one.path("hostname").asText(),
                    size(one.path("resources")),
                    size(one.path("used_resources")),
                    attributes));
        }
        return machines;
    }

    private static Size size(JsonNode json) {
        return new Size(
                json.path("cpus").asDouble(),
                json.path("mem").asLong(),
                json.path("disk").asLong());
    }

    boolean has(Map<String, String> wanted) {
        return wanted.entrySet().stream()
                .allMatch(one -> attributes.containsKey(one.getKey())
                        && attributes.get(one.getKey()).matches(Placement.pattern(one.getValue())));
    }

    boolean canHold(Size size) {
        return total.cpus() >= size.cpus() && total.memoryMb() >= size.memoryMb() && total.diskMb() >= size.diskMb();
    }

    boolean hasRoomFor(Size size) {
        return total.cpus() - used.cpus() >= size.cpus()
                && total.memoryMb() - used.memoryMb() >= size.memoryMb()
                && total.diskMb() - used.diskMb() >= size.diskMb();
    }
}
