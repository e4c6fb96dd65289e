package io.slipway.http;

import java.util.concurrent.CompletionStage;

/**
 * Converts HEAD requests to GET, so that both have the same header fields. The server omits the body. Thread-safe.
 *
 * @see <a href="https://www.rfc-editor.org/rfc/rfc9110#section-9.3.2">RFC 9110 section 9.3.2</a>
 */
public final class HeadAsGet implements HttpHandler {
    private final HttpHandler handler;

    /** @param handler does not have to support HEAD */
    public HeadAsGet(HttpHandler handler) {
        this.handler = handler;
    }

    @Override
    public CompletionStage<? extends HttpResponse> handle(HttpRequest request) {
        return handler.handle(
                request.method().equals("HEAD") ? request.withMethod("GET").with(Sent.class, Sent.HEAD) : request);
    }

    /** Returns the method that the client has sent. Permissions go by it. */
    public static String sentMethod(HttpRequest request) {
        return request.method().equals("GET") && request.attached(Sent.class).isPresent() ? "HEAD" : request.method();
    }

    private enum Sent {
        HEAD
    }
}
