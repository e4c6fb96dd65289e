package io.slipway.access.http;

import io.slipway.http.Headers;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.runtime.events.EventLog;
import java.util.concurrent.CompletionStage;

/**
 * Writes to the event log who has started a deployment or a release: the scheduler does not know users. Thread-safe.
 *
 * @param inside the API of the scheduler, or one that contains it
 */
public record Requesters(Callers callers, EventLog events, HttpHandler inside) implements HttpHandler {
    private static final String RELEASES = "/slipway/v1/releases/";

    @Override
    public CompletionStage<? extends HttpResponse> handle(HttpRequest request) {
        if (Gate.reads(request) || !(callers.of(request) instanceof Caller.Known known)) {
            return inside.handle(request);
        }
        return inside.handle(request).thenApply(response -> {
            // Services of apps could send the same headers.
            if (response instanceof HttpResponse.Full full && !isOfApp(request.path())) {
                log(full.headers(), known.identity().name());
            }
            return response;
        });
    }

    private static boolean isOfApp(String path) {
        return path.startsWith("/service/") && !path.startsWith("/service/marathon/");
    }

    private void log(Headers headers, String who) {
        headers.first("Marathon-Deployment-Id").ifPresent(id -> events.log("requested", "deployment", id, "who", who));
        headers.first("Location")
                .filter(path -> path.startsWith(RELEASES))
                .ifPresent(path -> events.log("requested", "release", path.substring(RELEASES.length()), "who", who));
    }
}
