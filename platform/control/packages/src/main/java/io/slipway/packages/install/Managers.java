package io.slipway.packages.install;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.cosmosapi.CosmosError;
import io.slipway.cosmosapi.CosmosException;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpTransport;
import io.slipway.json.Json;
import io.slipway.json.JsonException;
import io.slipway.runtime.web.WebClient;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Forwards calls for packages that have their own package manager, such as Kubernetes clusters. Since packaging version
 * 5.0 a package can specify another installed package as its manager, which has the same API. Thread-safe.
 */
public final class Managers {
    private final Services services;
    private final Upstream marathon;
    private final Duration timeout;
    private final HttpClient client;

    /** @param timeout the time limit for a response of a manager */
    public Managers(Services services, HttpTransport marathon, Duration timeout) {
        this.services = services;
        this.marathon = new Upstream(marathon, "Marathon");
        this.timeout = timeout;
        this.client = WebClient.plain().connectTimeout(timeout).build();
    }

    /** Forwards a call to the manager with this app id. Fails with a {@link CosmosException}. */
    public CompletableFuture<JsonNode> call(HttpRequest http, String managerId) {
        String id = managerId.startsWith("/") ? managerId : "/" + managerId;
        return services.list(Caller.of(http)).thenCompose(all -> {
            if (all.stream().noneMatch(one -> one.id().equals(id))) {
                throw notFound(managerId);
            }
            return forward(http, id);
        });
    }

    /** Forwards a call to the manager with this package name. Fails with a {@link CosmosException}. */
    public CompletableFuture<JsonNode> callPackage(HttpRequest http, String packageName) {
        return services.list(Caller.of(http)).thenCompose(all -> {
            List<String> ids = all.stream()
                    .filter(one -> one.packageName().equals(packageName))
                    .map(Installed::id)
                    .toList();
            if (ids.isEmpty()) {
                throw notFound(packageName);
            }
            if (ids.size() > 1) {
                throw new CosmosException(CosmosError.ambiguousAppId(packageName, ids));
            }
            return forward(http, ids.get(0));
        });
    }

    private static CosmosException notFound(String manager) {
        return new CosmosException(CosmosError.of(
                        "CustomPackageManagerNotFound",
                        "Custom manager [" + manager + "] not found; install that package first")
                .with("managerId", manager));
    }

    private CompletableFuture<JsonNode> forward(HttpRequest http, String id) {
        return marathon.get(Caller.of(http), "/v2/apps" + id + "?embed=app.tasks")
                .thenCompose(answer -> {
                    URI server = Endpoint.of(answer.path("app"))
                            .orElseThrow(() -> failed(id, "none of its tasks runs", null));
                    return client.sendAsync(request(http, server), HttpResponse.BodyHandlers.ofByteArray());
                })
                .handle((response, failure) -> {
                    if (failure != null) {
                        Throwable cause = failure.getCause() == null ? failure : failure.getCause();
                        throw cause instanceof CosmosException known
                                ? known
                                : failed(id, String.valueOf(cause.getMessage()), cause);
                    }
                    return answer(id, response);
                });
    }

    private java.net.http.HttpRequest request(HttpRequest http, URI server) {
        java.net.http.HttpRequest.Builder request = java.net.http.HttpRequest.newBuilder(server.resolve(http.path()))
                .timeout(timeout)
                .POST(java.net.http.HttpRequest.BodyPublishers.ofByteArray(http.body()));
        for (String field : List.of("Content-Type", "Accept", "Authorization")) {
            http.headers().first(field).ifPresent(value -> request.header(field, value));
        }
        return request.build();
    }

    private static JsonNode answer(String id, HttpResponse<byte[]> response) {
        try {
            JsonNode body = Json.parse(response.body());
            if (response.statusCode() == 200) {
                return body;
            }
            ObjectNode data = body.path("data") instanceof ObjectNode object ? object : Json.object();
            throw new CosmosException(new CosmosError(
                    body.path("type").asText("CustomPackageManagerError"),
                    response.statusCode(),
                    body.path("message").asText("Manager [" + id + "] answered with status " + response.statusCode()),
                    data));
        } catch (JsonException e) {
            throw failed(id, "its answer is not JSON", e);
        }
    }

    private static CosmosException failed(String id, String why, @org.jspecify.annotations.Nullable Throwable cause) {
        CosmosError error = CosmosError.of(
                        "CustomPackageManagerError", "Manager [" + id + "] could not do this: " + why)
                .with("managerId", id);
        return cause == null ? new CosmosException(error) : new CosmosException(error, cause);
    }
}
