package io.slipway.http;

import java.util.concurrent.CompletionStage;

/** Handles requests. Called from many threads; must not block for long. */
@FunctionalInterface
public interface HttpHandler {
    /**
     * Returns the response. If the stage fails or an exception is thrown, the client gets 500 and the error is logged.
     */
    CompletionStage<? extends HttpResponse> handle(HttpRequest request);
}
