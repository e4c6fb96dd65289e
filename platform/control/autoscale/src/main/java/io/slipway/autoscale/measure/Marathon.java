package io.slipway.autoscale.measure;

import io.slipway.endpoints.AppEndpoints;
import io.slipway.endpoints.EndpointFeed;
import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.HttpTransport;
import io.slipway.json.Json;
import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.ChangeReview;
import io.slipway.marathonapi.PathId;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Reads and scales apps by the scheduler's API. Thread-safe. */
public final class Marathon {
    private final HttpTransport api;
    private final EndpointFeed feed;

    /** @param api within this process, and with all permissions */
    public Marathon(HttpTransport api, EndpointFeed feed) {
        this.api = api;
        this.feed = feed;
    }

    /** The app; empty if it does not exist or is not autoscaled. */
    public CompletableFuture<Optional<AppState>> find(PathId id) {
        return api.send(HttpRequest.get("/v2/apps" + id)).thenApply(response -> {
            if (response.status() == 404) {
                return Optional.empty();
            }
            if (response.status() != 200) {
                throw new IllegalStateException(refusal(response));
            }
            AppEndpoints endpoints = feed.apps().get(id);
            return endpoints == null
                    ? Optional.empty()
                    : AppState.read(
                            endpoints.scaled(), Json.parse(response.body()).path("app"), endpoints.endpoints());
        });
    }

    /** Scales an app without force. The response is 409 if anybody has changed it since it was read. */
    public CompletableFuture<HttpResponse.Full> scale(AppDefinition read, int instances) {
        ChangeReview unchanged = (before, after) -> {
            if (before.app(read.id())
                    .filter(app -> app.version().equals(read.version()))
                    .isEmpty()) {
                throw new ApiError(409, "the app was changed during the decision");
            }
        };
        return api.send(HttpRequest.json(
                        "PATCH",
                        "/v2/apps" + read.id(),
                        Json.object().put("instances", instances).toString())
                .with(ChangeReview.class, unchanged));
    }

    /** Ends a deployment, and leaves its app as it is. */
    public CompletableFuture<HttpResponse.Full> end(String deployment) {
        return api.send(
                HttpRequest.of("DELETE", "/v2/deployments/" + deployment + "?force=true", Headers.NONE, new byte[0]));
    }

    /** A response that is an error, for users. */
    public static String refusal(HttpResponse.Full response) {
        return "the scheduler answers " + response.status() + ": " + response.text();
    }
}
