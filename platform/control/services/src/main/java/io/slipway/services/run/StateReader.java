package io.slipway.services.run;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.services.plan.Blocker;
import io.slipway.services.plan.ServiceState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Reads the state of a service from the JSON of the Marathon API. */
final class StateReader {
    private StateReader() {}

    /**
     * The state of an app.
     *
     * @param app the field {@code app} of {@code GET /v2/apps/ID}
     * @param waiting why instances wait to be placed
     * @param blockers why agents cannot run them
     */
    static ServiceState read(JsonNode app, List<String> waiting, List<Blocker> blockers) {
        Map<String, String> labels = new LinkedHashMap<>();
        app.path("labels")
                .properties()
                .forEach(label -> labels.put(label.getKey(), label.getValue().asText()));
        String configured = app.path("versionInfo").path("lastConfigChangeAt").asText();
        boolean checked = !app.path("healthChecks").isEmpty();
        List<ServiceState.Node> nodes = new ArrayList<>();
        for (JsonNode task : app.path("tasks")) {
            nodes.add(node(task, portNames(app), checked, configured));
        }
        nodes.sort(Comparator.comparingInt(ServiceState.Node::index));
        return new ServiceState(
                app.path("id").asText(),
                app.path("instances").asInt(),
                app.path("deployments").path(0).path("id").asText(),
                waiting,
                nodes,
                labels,
                blockers,
                !app.path("container").path("volumes").findPath("persistent").isMissingNode());
    }

    private static ServiceState.Node node(JsonNode task, List<String> names, boolean checked, String configured) {
        boolean paused = task.path("instancePaused").asBoolean();
        String status = status(task.path("state").asText().replace("TASK_", ""), paused);
        JsonNode results = task.path("healthCheckResults");
        boolean healthy = status.equals("RUNNING") && (!checked || !results.isEmpty());
        for (JsonNode result : results) {
            healthy &= result.path("alive").asBoolean();
        }
        Map<String, Integer> ports = new LinkedHashMap<>();
        for (int i = 0; i < names.size() && i < task.path("ports").size(); i++) {
            ports.put(names.get(i), task.path("ports").get(i).asInt());
        }
        return new ServiceState.Node(
                task.path("instanceIndex").asInt(),
                task.path("id").asText(),
                status,
                healthy,
                task.path("host").asText(),
                ports,
                task.path("configVersion").asText().equals(configured),
                paused,
                task.hasNonNull("unreachableSince")
                        ? Instant.parse(task.path("unreachableSince").asText())
                        : null);
    }

    /** The idle task of a paused node runs, but the node does not. */
    private static String status(String state, boolean paused) {
        return !paused || state.equals("UNREACHABLE") ? state : state.equals("RUNNING") ? "PAUSED" : "PAUSING";
    }

    /** The names of the ports in their order; a port without a name has its index as its name. */
    private static List<String> portNames(JsonNode app) {
        JsonNode mappings = app.path("container").path("portMappings");
        List<String> names = new ArrayList<>();
        for (JsonNode port : mappings.isEmpty() ? app.path("portDefinitions") : mappings) {
            names.add(port.path("name").asText(Integer.toString(names.size())));
        }
        return names;
    }

    /** Why agents cannot run waiting instances of an app, from {@code GET /v2/queue?embed=lastUnusedOffers}. */
    static List<Blocker> blockers(JsonNode queue, String app) {
        List<Blocker> blockers = new ArrayList<>();
        for (JsonNode entry : queue.path("queue")) {
            if (entry.path("app").path("id").asText().equals(app)) {
                for (JsonNode unused : entry.path("lastUnusedOffers")) {
                    String agent = unused.path("offer").path("hostname").asText();
                    unused.path("lacks")
                            .forEach(lack -> blockers.add(new Blocker(
                                    agent,
                                    lack.path("what").asText(),
                                    lack.path("offered").asText(),
                                    lack.path("wanted").asText())));
                }
            }
        }
        return blockers;
    }

    /** Why instances of an app wait, from {@code GET /v2/queue}. */
    static List<String> waiting(JsonNode queue, String app) {
        List<String> reasons = new ArrayList<>();
        for (JsonNode entry : queue.path("queue")) {
            if (entry.path("app").path("id").asText().equals(app)) {
                entry.path("reasonsInWords").forEach(reason -> reasons.add(reason.asText()));
            }
        }
        return reasons;
    }
}
