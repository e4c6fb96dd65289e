package io.slipway.packages.install;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.URI;
import java.util.Optional;

/** Finds the web server of an app, by the labels that DC/OS' front door uses. Pure. */
final class Endpoint {
    private Endpoint() {}

    /** The URL of the first running task; empty if no task is running, or it has no such port. */
    static Optional<URI> of(JsonNode appWithTasks) {
        JsonNode labels = appWithTasks.path("labels");
        String scheme = labels.path("DCOS_SERVICE_SCHEME").asText("http");
        int index = labels.path("DCOS_SERVICE_PORT_INDEX").asInt(0);
        for (JsonNode task : appWithTasks.path("tasks")) {
            JsonNode port = task.path("ports").path(index);
            if (task.path("state").asText().equals("TASK_RUNNING") && port.isInt() && scheme.matches("(?i)https?")) {
                return Optional.of(URI.create(scheme + "://" + task.path("host").asText() + ":" + port.asInt()));
            }
        }
        return Optional.empty();
    }

    /** Whether any task of the app is running. */
    static boolean runs(JsonNode appWithTasks) {
        return appWithTasks
                        .path("tasksRunning")
                        .asInt(appWithTasks.path("tasks").size())
                > 0;
    }
}
