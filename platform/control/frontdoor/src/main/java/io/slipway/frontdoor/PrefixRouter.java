package io.slipway.frontdoor;

import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Sends each request to the first handler whose prefix fits its path. Thread-safe once all handlers are added. */
public final class PrefixRouter implements HttpHandler {
    /** Answers where nothing is served. */
    public static final HttpHandler NOT_FOUND = request -> CompletableFuture.completedFuture(
            HttpResponse.message(404, "nothing is served here; see / for what is, such as /v2/apps and /mesos/state"));

    private final List<Route> routes = new ArrayList<>();

    private record Route(String prefix, HttpHandler handler, boolean fullPath) {
        boolean fits(String path) {
            return path.equals(prefix) || (prefix.length() > 1 && path.startsWith(prefix + "/"));
        }

        CompletionStage<? extends HttpResponse> handle(HttpRequest request) {
            if (fullPath) {
                return handler.handle(request);
            }
            String rest = request.path().substring(prefix.length());
            return handler.handle(request.withPath(rest.isEmpty() ? "/" : rest));
        }
    }

    /**
     * Adds a handler for a path and everything below it; {@code /} is for that path only.
     *
     * @param fullPath whether the handler gets the whole path; otherwise the prefix is removed
     */
    public void add(String prefix, HttpHandler handler, boolean fullPath) {
        routes.add(new Route(prefix, handler, fullPath));
    }

    @Override
    public CompletionStage<? extends HttpResponse> handle(HttpRequest request) {
        for (Route route : routes) {
            if (route.fits(request.path())) {
                return route.handle(request);
            }
        }
        return NOT_FOUND.handle(request);
    }
}
