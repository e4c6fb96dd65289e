package io.slipway.deploy.watch;

import io.slipway.client.json.Json;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.HttpTransport;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Tells the masters which teams and rules a folder brings, so that they judge its dry runs by them. Thread-safe. */
public final class Assumptions implements HttpTransport {
    /** Servers and proxies limit the size of headers. */
    private static final int LENGTH_MAX = 4000;

    private final HttpTransport transport;
    private volatile String header = "";

    public Assumptions(HttpTransport transport) {
        this.transport = transport;
    }

    /**
     * Replaces what was assumed so far, and returns whether the masters can be told all of it.
     *
     * @param rules by path
     */
    public boolean assume(List<String> teams, Map<String, Json> rules) {
        Json all = Json.object().with("teams", Json.texts(teams)).with("rules", Json.object(rules));
        String text =
                teams.isEmpty() && rules.isEmpty() ? "" : URLEncoder.encode(all.toString(), StandardCharsets.UTF_8);
        header = text.length() <= LENGTH_MAX ? text : "";
        return text.length() <= LENGTH_MAX;
    }

    @Override
    public CompletableFuture<HttpResponse.Full> send(HttpRequest request) {
        String assumed = header;
        return transport.send(
                assumed.isEmpty()
                        ? request
                        : request.withHeaders(request.headers().with("X-Slipway-Assume", assumed)));
    }

    @Override
    public StreamHandle stream(HttpRequest request, StreamListener listener) {
        return transport.stream(request, listener);
    }
}
