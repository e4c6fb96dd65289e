package io.slipway.cli.connection;

import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.HttpTransport;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Adds a token to every request that has none. Thread-safe if the wrapped transport is.
 *
 * @param token is asked each time, because each start of {@code slipway up} has a new one
 */
record TokenTransport(HttpTransport transport, Supplier<Optional<String>> token) implements HttpTransport {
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
                : token.get()
                        .map(text -> request.withHeaders(request.headers().with("Authorization", "token=" + text)))
                        .orElse(request);
    }

    @Override
    public String toString() {
        return "a transport with a token";
    }
}
