package io.slipway.services.run;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.HttpTransport;
import io.slipway.json.Json;
import io.slipway.services.plan.ServiceState;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** Calls the scheduler by its Marathon API. Thread-safe. */
public final class SchedulerCalls {
    private final HttpTransport marathon;

    /** @param marathon serves {@code /v2/apps} and so on */
    public SchedulerCalls(HttpTransport marathon) {
        this.marathon = marathon;
    }

    /** The scheduler has refused a request. */
    public static final class RefusedException extends RuntimeException {
        private static final long serialVersionUID = 1;

        RefusedException(HttpResponse.Full response, String path) {
            super("the scheduler answers " + response.status() + " for " + path + ": " + response.text());
        }
    }

    /** Any response to a GET, for APIs that pass it on. */
    public CompletableFuture<HttpResponse.Full> get(String path) {
        return marathon.send(HttpRequest.of("GET", path, Headers.of("Accept", "application/json"), new byte[0]));
    }

    /** The state of an app; empty if there is none with this id. */
    CompletableFuture<Optional<ServiceState>> state(String app) {
        return json("/v2/apps" + app).thenCompose(found -> {
            if (found.isEmpty()) {
                return CompletableFuture.completedFuture(Optional.empty());
            }
            JsonNode json = found.get().path("app");
            return json.path("tasks").size() >= json.path("instances").asInt()
                    ? CompletableFuture.completedFuture(Optional.of(StateReader.read(json, List.of(), List.of())))
                    : json("/v2/queue?embed=lastUnusedOffers")
                            .thenApply(waiting -> waiting.orElseGet(Json::object))
                            .thenApply(queue -> Optional.of(StateReader.read(
                                    json, StateReader.waiting(queue, app), StateReader.blockers(queue, app))));
        });
    }

    /**
     * The deployments that are under way.
     *
     * @param changing the apps that they change, now or later
     * @param replacing the deployments that want to replace instances of an app now, by app
     */
    record Deployments(Set<String> changing, Map<String, String> replacing) {}

    CompletableFuture<Deployments> deployments() {
        return json("/v2/deployments").thenApply(all -> {
            Deployments found = new Deployments(new HashSet<>(), new HashMap<>());
            for (JsonNode deployment : all.orElseGet(Json::array)) {
                deployment.path("affectedApps").forEach(app -> found.changing().add(app.asText()));
                for (JsonNode action : deployment.path("currentActions")) {
                    if (action.path("action").asText().equals("RestartApplication")) {
                        found.replacing()
                                .put(
                                        action.path("app").asText(),
                                        deployment.path("id").asText());
                    }
                }
            }
            return found;
        });
    }

    private CompletableFuture<Optional<JsonNode>> json(String path) {
        return get(path).thenApply(response -> {
            if (response.status() == 404) {
                return Optional.empty();
            }
            if (response.status() != 200) {
                throw new RefusedException(response, path);
            }
            return Optional.of(Json.parse(response.body()));
        });
    }

    /** The present tasks of an app; none if it does not exist. */
    public CompletableFuture<JsonNode> tasks(String app) {
        return json("/v2/apps" + app)
                .thenApply(found -> found.orElseGet(Json::object).path("app").path("tasks"));
    }

    /** Pauses an instance or resumes it. Returns whether that changed anything; empty if there is no such instance. */
    CompletableFuture<Optional<Boolean>> pause(String app, int instance, boolean pause) {
        String path = "/v2/apps" + app + (pause ? "/pause" : "/resume") + "?index=" + instance;
        return marathon.send(HttpRequest.of("POST", path, Headers.NONE, new byte[0]))
                .thenApply(response -> {
                    if (response.status() == 404) {
                        return Optional.empty();
                    }
                    if (response.status() != 200) {
                        throw new RefusedException(response, path);
                    }
                    return Optional.of(
                            Json.parse(response.body()).path("changed").asBoolean());
                });
    }

    /** Ends a task, with or without its data. A task that has ended already is no error. */
    CompletableFuture<Void> kill(String task, boolean wipe) {
        HttpRequest request = HttpRequest.json(
                "POST",
                "/v2/tasks/delete" + (wipe ? "?wipe=true" : ""),
                Json.object().set("ids", Json.texts(List.of(task))).toString());
        return marathon.send(request).thenAccept(response -> {
            if (response.status() >= 300 && response.status() != 404) {
                throw new RefusedException(response, request.path());
            }
        });
    }
}
