package io.slipway.cli.connection;

import io.slipway.cli.command.CommandException;
import io.slipway.client.json.Json;
import io.slipway.client.json.JsonException;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.HttpTransport;
import io.slipway.runtime.version.Build;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * Refuses masters that are too old for this command, before it sends them anything else. No other response names their
 * version, so it asks once. Blocks until it has the answer. Thread-safe.
 */
final class VersionCheck implements HttpTransport {
    /** Each master answers it itself, without a login or a leader. */
    private static final String PATH = "/dcos-metadata/dcos-version.json";

    private final HttpTransport transport;
    private final String url;
    private boolean passed;

    VersionCheck(HttpTransport transport, String url) {
        this.transport = transport;
        this.url = url;
    }

    /** @throws CommandException if the master is too old */
    @Override
    public CompletableFuture<HttpResponse.Full> send(HttpRequest request) {
        Optional<HttpResponse.Full> busy;
        try {
            busy = check();
        } catch (CompletionException e) {
            return CompletableFuture.failedFuture(e);
        }
        // A master in trouble can still be read, but gets no change before its version is known.
        return busy.filter(any -> !request.method().equals("GET"))
                .map(CompletableFuture::completedFuture)
                .orElseGet(() -> transport.send(request));
    }

    /** Every command makes a request before it opens a stream. */
    @Override
    public StreamHandle stream(HttpRequest request, StreamListener listener) {
        return transport.stream(request, listener);
    }

    /** Returns the response of a master that cannot tell its version now. */
    private synchronized Optional<HttpResponse.Full> check() {
        if (!passed) {
            HttpResponse.Full answer = transport.send(HttpRequest.get(PATH)).join();
            if (answer.status() == 429 || answer.status() >= 500) {
                return Optional.of(answer);
            }
            Optional<String> refusal =
                    version(answer).flatMap(text -> Build.parse(text).tooOld("the cluster at " + url));
            if (refusal.isPresent()) {
                throw new CommandException(refusal.get() + ". Upgrade it to " + Build.OLDEST_SUPPORTED
                        + " first, with 'slipway install upgrade' of that version. If it is a 'slipway up', stop it and"
                        + " start it with this command.");
            }
            passed = true;
        }
        return Optional.empty();
    }

    /** Empty for a server that is not Slipway. The request itself then gets the better message. */
    private static Optional<String> version(HttpResponse.Full answer) {
        try {
            return Json.parse(answer.body()).get("slipway-version").text();
        } catch (JsonException e) {
            return Optional.empty();
        }
    }
}
