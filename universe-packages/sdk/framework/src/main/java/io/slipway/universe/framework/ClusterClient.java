package io.slipway.universe.framework;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.HttpTransport;
import io.slipway.json.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Reads from the cluster's APIs: output of tasks, sizes of machines, and whether the service's app exists. */
public record ClusterClient(HttpTransport frontDoor) {
    private static final int MAX_BYTES = 65_536;

    /** Where the output of a task is. */
    public record Sandbox(String agent, String framework, String task) {
        private String file(String stream) {
            return "/agent/" + agent + "/files/read?path=/framework/" + framework + "/executor/" + task + "/latest/"
                    + stream;
        }
    }

    /** A part of a task's output; empty if the file no longer exists. */
    public CompletableFuture<Optional<String>> log(Sandbox sandbox, String stream, long offset) {
        return read(sandbox.file(stream) + "&offset=" + offset + "&length=" + MAX_BYTES)
                .thenApply(json -> json.map(piece -> piece.path("data").asText("")));
    }

    /** The end of a task's standard error; empty if the file no longer exists. */
    public CompletableFuture<String> tail(Sandbox sandbox, int bytes) {
        String file = sandbox.file("stderr");
        return read(file).thenCompose(size -> {
            long end = size.map(json -> json.path("offset").asLong()).orElse(0L);
            return read(file + "&offset=" + Math.max(0, end - bytes) + "&length=" + bytes)
                    .thenApply(json ->
                            json.map(piece -> piece.path("data").asText("")).orElse(""));
        });
    }

    /** The present machines and the quota of a role. If the quota cannot be read, it is missing. */
    public CompletableFuture<Capacity> capacity(String role) {
        return read("/mesos/slaves")
                .thenCombine(
                        read("/mesos/roles").exceptionally(unreadable -> Optional.empty()),
                        (machines, roles) -> Capacity.of(
                                role,
                                machines.orElse(MissingNode.getInstance()),
                                roles.orElse(MissingNode.getInstance())));
    }

    /** Whether the cluster has no app with this id. */
    public CompletableFuture<Boolean> isRemoved(String app) {
        return frontDoor
                .send(HttpRequest.get("/v2/apps/" + app))
                .thenApply(answer -> answer.status() == 404
                        // Without a leader, a master returns an old state.
                        && answer.headers().first("X-Slipway-Stale").isEmpty());
    }

    private CompletableFuture<Optional<JsonNode>> read(String path) {
        return frontDoor.send(HttpRequest.get(path)).thenApply(ClusterClient::json);
    }

    private static Optional<JsonNode> json(HttpResponse.Full answer) {
        if (answer.status() == 404 || answer.status() == 400) {
            return Optional.empty();
        }
        if (answer.status() != 200) {
            throw new UncheckedIOException(
                    new IOException("the cluster answered " + answer.status() + " " + answer.text()));
        }
        return Optional.of(Json.parse(answer.body()));
    }
}
