package io.slipway.universe.jenkins;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.HttpTransport;
import io.slipway.json.Json;
import io.slipway.json.JsonException;
import io.slipway.universe.jenkins.controller.ControllerException;
import java.net.URI;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;

/**
 * Finds the address of a controller that runs as an app of this cluster: the port named {@code http} of its running
 * task, with the path {@code /service/} and the app's label {@code DCOS_SERVICE_NAME}, if it has one.
 *
 * @param frontDoor the cluster's front door
 * @param pool the pool's own app, whose definition names the secrets with the controllers' tokens
 */
record ControllerLookup(HttpTransport frontDoor, String pool) {
    /** Returns the address; fails with a {@link ControllerException} that says what is missing. */
    CompletableFuture<URI> of(String app) {
        return frontDoor.send(HttpRequest.get("/v2/apps/" + app)).thenApply(answer -> read(app, answer));
    }

    /** The present value of the secret with a controller's token; fails if there is none or it cannot be read. */
    CompletableFuture<String> token(String controller) {
        String variable = PoolSettings.tokenVariable(controller);
        return get("/v2/apps/" + pool)
                .thenCompose(json -> {
                    JsonNode env = json.at("/app/env");
                    String upper = variable.toUpperCase(Locale.ROOT);
                    String secret = env.path(env.has(upper) ? upper : variable)
                            .path("secret")
                            .asText();
                    String source =
                            json.at("/app/secrets").path(secret).path("source").asText();
                    if (source.isEmpty()) {
                        throw new ControllerException(variable + " does not come from a secret");
                    }
                    return get("/secrets/v1/secret/default/" + source.replaceFirst("^/", ""));
                })
                .thenApply(secret -> secret.path("value").asText().strip());
    }

    private CompletableFuture<JsonNode> get(String path) {
        return frontDoor.send(HttpRequest.get(path)).thenApply(answer -> {
            if (answer.status() != 200) {
                throw new ControllerException("cannot read " + path + ": status " + answer.status());
            }
            return Json.parse(answer.body());
        });
    }

    static URI read(String app, HttpResponse.Full answer) {
        if (answer.status() != 200) {
            throw new ControllerException("cannot look up app " + app + ": " + answer.status() + " " + answer.text());
        }
        JsonNode json;
        try {
            json = Json.parse(answer.body()).path("app");
        } catch (JsonException e) {
            throw new ControllerException("cannot parse app " + app + ": " + e.getMessage());
        }
        int port = 0;
        JsonNode mappings = json.path("container").path("portMappings");
        JsonNode ports = mappings.isEmpty() ? json.path("portDefinitions") : mappings;
        for (int i = 0; i < ports.size(); i++) {
            port = ports.get(i).path("name").asText().equals("http") ? i : port;
        }
        for (JsonNode task : json.path("tasks")) {
            if (task.path("state").asText().equals("TASK_RUNNING")
                    && task.path("ports").has(port)) {
                String service = json.path("labels").path("DCOS_SERVICE_NAME").asText("");
                return URI.create("http://" + task.path("host").asText() + ":"
                        + task.path("ports").get(port).asInt() + (service.isEmpty() ? "" : "/service/" + service));
            }
        }
        throw new ControllerException("app " + app + " has no running task with a port");
    }
}
