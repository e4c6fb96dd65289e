package io.slipway.scheduler.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Map;

/** What programs need to find the instances of another team's app: sizes, ports, hosts and health. */
final class AppOutline {
    /** The fields that stay, by the name of the object or list that has them. Other objects are emptied. */
    private static final Map<String, String> KEPT = Map.of(
            "app",
            "id instances cpus mem disk gpus role version labels container portDefinitions healthChecks tasks"
                    + " tasksStaged tasksRunning tasksHealthy tasksUnhealthy instancesEnded deployments env",
            // Compose files of teams are translated for the group and the ports of edge.
            "env",
            "EDGE_GROUP EDGE_HTTP_PORT EDGE_HTTPS_PORT",
            "labels",
            "DCOS_SERVICE_NAME",
            "container",
            "type portMappings",
            "portMappings",
            "name protocol containerPort hostPort servicePort",
            "portDefinitions",
            "name protocol port",
            "healthChecks",
            "protocol",
            "deployments",
            "id",
            "tasks",
            "id appId slaveId host ports state stagedAt startedAt version instanceIndex region zone"
                    + " healthCheckResults",
            "healthCheckResults",
            "alive");

    private AppOutline() {}

    /** Changes the app with its embedded tasks, and returns it. */
    static ObjectNode of(ObjectNode app) {
        reduce("app", app);
        return app.put("hidden", true);
    }

    private static void reduce(String name, JsonNode json) {
        if (json instanceof ObjectNode object) {
            object.retain(KEPT.getOrDefault(name, "").split(" "))
                    .properties()
                    .forEach(field -> reduce(field.getKey(), field.getValue()));
        } else {
            json.forEach(element -> reduce(name, element));
        }
    }
}
