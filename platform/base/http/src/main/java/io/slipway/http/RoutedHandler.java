package io.slipway.http;

import java.util.concurrent.CompletionStage;

/** Handles the requests of one route of a {@link Router}, under the rules of {@link HttpHandler}. */
@FunctionalInterface
public interface RoutedHandler {
    /**
     * Returns the response.
     *
     * @param parameters the parameters in this path
     */
    CompletionStage<? extends HttpResponse> handle(HttpRequest request, PathParameters parameters);
}
