package io.slipway.universe.framework;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.marathonapi.JdkRange;
import io.slipway.mesosapi.TaskInfo;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * An agent of the cluster.
 *
 * @param total its resources, in use or not
 * @param used the part that tasks use
 */
public record Machine(String id, String host, Size total, Size used, Map<String, String> attributes) {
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
                    one.path("id").asText(),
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

    /** Whether it has one of these Java versions, or fetches one. */
    public boolean hasJava(String versions) {
        JdkRange range = JdkRange.parse(versions);
        return Stream.of(TaskInfo.JDK_ATTRIBUTE, TaskInfo.JDK_FETCH_ATTRIBUTE)
                .flatMap(name -> Stream.of(attributes.getOrDefault(name, "").split("[{}, ]+")))
                .filter(version -> version.matches("[0-9]{1,4}"))
                .mapToInt(Integer::parseInt)
                .anyMatch(range::contains);
    }

    boolean suits(PendingTask task) {
        return has(task.attributes()) && (task.jdk() == null || hasJava(task.jdk()));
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
