package io.slipway.cli.connection;

import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.HttpTransport;
import java.util.concurrent.CompletableFuture;

/** Adds a token to every request that has none. Thread-safe if the wrapped transport is. */
record TokenTransport(HttpTransport transport, String token) implements HttpTransport {
    @Override
    public CompletableFuture<HttpResponse.Full> send(HttpRequest request) {
        return transport.send(withToken(request));
    }

    @Override
    public StreamHandle stream(HttpRequest request, StreamListener listener) {
        return transport.stream(withToken(request), listener);
    }

    private HttpRequest withToken(HttpRequest request) {
        return request.headers().first("Authorization").isPresent()
                ? request
                : request.withHeaders(request.headers().with("Authorization", "token=" + token));
    }

    @Override
    public String toString() {
        return "a transport with a token";
    }
}
