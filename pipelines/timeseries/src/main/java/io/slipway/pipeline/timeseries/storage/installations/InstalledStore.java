package io.slipway.pipeline.timeseries.storage.installations;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.pipeline.timeseries.model.StoreException;
import io.slipway.pipeline.timeseries.settings.Settings;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Finds the store of an installed pipeline, for programs that are no part of it. */
public final class InstalledStore {
    private InstalledStore() {}

    /**
     * Asks the cluster at {@code SLIPWAY_URL}.
     *
     * @param name the id of the installation. Empty: the only one that the caller sees, or the only one whose last
     *     part is {@code timeseries}
     * @param password of its Cassandra; empty if that has no login
     * @throws IllegalArgumentException if that names no pipeline
     * @throws StoreException if the cluster does not answer, or no node of Cassandra runs
     */
    public static Placement find(String name, String password, Map<String, String> environment) {
        ClusterPipelines cluster = new ClusterPipelines(environment);
        Map<String, List<JsonNode>> installed = cluster.appsByPipeline();
        String id = choose(name, new TreeSet<>(installed.keySet()));
        List<JsonNode> apps = installed.getOrDefault(id, List.of());
        String cassandra = ClusterPipelines.pipeline(id, apps).cassandra();
        Map<String, String> variables = new HashMap<>();
        for (String variable : List.of("CASSANDRA_KEYSPACE", "CASSANDRA_DATACENTER", Placement.OWN_NAMES)) {
            ClusterPipelines.variable(apps, variable).forEach(value -> variables.put(variable, value));
        }
        variables.put(
                "CASSANDRA_CONTACT_POINTS",
                nodes(cluster.get("/v2/apps/" + cassandra, "find the app /" + cassandra)
                        .path("app")));
        variables.put("CASSANDRA_PASSWORD", password);
        Settings settings = new Settings(new String[0], variables);
        Placement placement = Placement.from(settings, Map.of(ClusterPipelines.OWN_NAME, id));
        settings.check();
        return placement;
    }

    private static String choose(String name, Set<String> installed) {
        if (installed.isEmpty()) {
            throw new IllegalArgumentException(
                    "this program sees no pipeline; 'slipway package install timeseries' installs one");
        }
        List<String> fitting = installed.stream()
                .filter(id -> name.isEmpty()
                        ? installed.size() == 1 || id.endsWith("/timeseries")
                        : id.equals(name) || id.equals("/" + name))
                .toList();
        if (fitting.size() != 1) {
            throw new IllegalArgumentException(
                    (name.isEmpty() ? "there are several pipelines" : "there is no pipeline '" + name + "'")
                            + "; set the option pipeline to one of " + String.join(", ", installed));
        }
        return fitting.get(0);
    }

    private static String nodes(JsonNode app) {
        int port = app.path("portDefinitions")
                .valueStream()
                .map(one -> one.path("name").asText())
                .toList()
                .indexOf("cql");
        String nodes = app.path("tasks")
                .valueStream()
                .filter(task -> task.path("state").asText().equals("TASK_RUNNING")
                        && task.path("ports").has(port))
                .map(task -> task.path("host").asText() + ":"
                        + task.path("ports").path(port).asInt())
                .sorted()
                .collect(Collectors.joining(","));
        if (nodes.isEmpty()) {
            String id = app.path("id").asText();
            throw new StoreException(
                    StoreException.Kind.RETRY,
                    "no task of " + id + " runs with a port named cql; 'slipway app status " + id + "' says why",
                    new IllegalStateException("no node"));
        }
        return nodes;
    }
}
