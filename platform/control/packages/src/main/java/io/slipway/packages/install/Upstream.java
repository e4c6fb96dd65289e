package io.slipway.packages.install;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.cosmosapi.CosmosError;
import io.slipway.cosmosapi.CosmosException;
import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.HttpTransport;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/** Calls the API of the scheduler or the master, and converts errors to those of Cosmos. Thread-safe. */
final class Upstream {
    private static final ObjectMapper MAPPER = JsonMapper.builder().build();

    private final HttpTransport transport;
    private final String name;

    /** @param name {@code Marathon} or {@code Mesos}, a part of error types */
    Upstream(HttpTransport transport, String name) {
        this.transport = transport;
        this.name = name;
    }

    /** Returns the response body; missing if it is empty. */
    CompletableFuture<JsonNode> get(Caller caller, String path) {
        return send(caller, HttpRequest.of("GET", path, caller.headers(), new byte[0]));
    }

    /** Returns the response body; missing if it is empty. */
    CompletableFuture<JsonNode> send(Caller caller, String method, String path, JsonNode body) {
        Headers headers = caller.headers().with("Content-Type", "application/json");
        byte[] bytes = body.isMissingNode() ? new byte[0] : body.toString().getBytes(StandardCharsets.UTF_8);
        return send(caller, HttpRequest.of(method, path, headers, bytes));
    }

    /** Sends a form and returns the response body; missing if it is empty. */
    CompletableFuture<JsonNode> form(Caller caller, String path, String form) {
        Headers headers = caller.headers().with("Content-Type", "application/x-www-form-urlencoded");
        return send(caller, HttpRequest.of("POST", path, headers, form.getBytes(StandardCharsets.UTF_8)));
    }

    private CompletableFuture<JsonNode> send(Caller caller, HttpRequest request) {
        return transport.send(request).handle((response, failure) -> {
            if (failure != null) {
                throw new CosmosException(unreachable(request, failure), failure);
            }
            if (response.status() >= 300) {
                throw new CosmosException(refused(response));
            }
            response.headers().all("X-Slipway-Warning").forEach(caller.warnings());
            return json(response).orElse(MissingNode.getInstance());
        });
    }

    private CosmosError unreachable(HttpRequest request, Throwable failure) {
        Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
        return CosmosError.of(
                        "EndpointUriConnection",
                        "Could not connect to " + name + " for " + request.method() + " " + request.path() + ": "
                                + (cause.getMessage() == null ? cause.toString() : cause.getMessage()))
                .withStatus(502)
                .with("destination", name);
    }

    private CosmosError refused(HttpResponse.Full response) {
        int status = response.status();
        if (status == 401) {
            CosmosError error = CosmosError.of(
                            "Unauthorized",
                            "Unable to complete request due to Unauthorized response" + " from service [" + name + "]")
                    .withStatus(401)
                    .with("serviceName", name);
            return response.headers()
                    .first("WWW-Authenticate")
                    .map(realm -> error.with("realm", realm))
                    .orElse(error);
        }
        if (status == 403) {
            JsonNode refusal = json(response).orElse(MissingNode.getInstance());
            String why = refusal.path("message").asText();
            CosmosError error = CosmosError.of(
                            "Forbidden",
                            "Unable to complete request due to Forbidden response from service [" + name + "]"
                                    + (why.isEmpty() ? "" : ": " + why))
                    .withStatus(403)
                    .with("serviceName", name);
            // By this, clients tell the refusal of a policy from a missing role.
            return refusal.has("refused") ? error.with("marathonError", refusal) : error;
        }
        if (status >= 500) {
            return statusError(name + "BadGateway", response).withStatus(502);
        }
        JsonNode body = json(response).orElse(MissingNode.getInstance());
        if (!(body instanceof ObjectNode object) || !object.path("message").isTextual()) {
            return statusError(name + "GenericError", response).withStatus(500);
        }
        CosmosError error = CosmosError.of(
                        name + "BadResponse", object.path("message").asText())
                .with(name.equals("Marathon") ? "marathonError" : "error", object)
                .with("status", JsonNodeFactory.instance.numberNode(status));
        return object.path("details").isArray() ? error.with("errors", object.path("details")) : error;
    }

    private CosmosError statusError(String type, HttpResponse.Full response) {
        String why = json(response).map(body -> body.path("message").asText()).orElse("");
        String next = response.status() == 503 && !why.isEmpty()
                ? " The leader may be changing. 'slipway package list' shows what has been done; then try again."
                : "";
        return CosmosError.of(
                        type,
                        "Received response status code " + response.status() + " from " + name
                                + (why.isEmpty() ? "" : ": " + why) + next)
                .with("status", JsonNodeFactory.instance.numberNode(response.status()));
    }

    private static Optional<JsonNode> json(HttpResponse.Full response) {
        if (response.body().length == 0) {
            return Optional.empty();
        }
        try {
            return Optional.of(MAPPER.readTree(response.body()));
        } catch (JsonProcessingException e) {
            return Optional.empty();
        } catch (IOException e) {
            throw new CompletionException(e);
        }
    }

    /** The HTTP status if {@code failure} is an error response; otherwise 0. */
    static int statusOf(@Nullable Throwable failure) {
        if (failure == null) {
            return 0;
        }
        Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
        return cause instanceof CosmosException known
                ? known.error().data().path("status").asInt(0)
                : 0;
    }
}
