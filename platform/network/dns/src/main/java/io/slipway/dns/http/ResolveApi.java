package io.slipway.dns.http;

import io.slipway.dns.server.DnsServer;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.json.Json;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** {@code /mesos_dns/v1/resolve?name=&type=}: what the DNS server of this node answers. Thread-safe. */
public record ResolveApi(Optional<DnsServer> server) implements HttpHandler {
    /** Below {@code /mesos_dns}. */
    public static final String PATH = "/v1/resolve";

    @Override
    public CompletionStage<HttpResponse> handle(HttpRequest request) {
        if (server.isEmpty()) {
            return CompletableFuture.completedStage(HttpResponse.message(
                    409,
                    "this node has no DNS server: it is switched off, or the node's log says why it did not start"));
        }
        try {
            return server.get()
                    .resolve(
                            request.query().first("name").orElse(""),
                            request.query().first("type").orElse("A"))
                    .thenApply(json -> HttpResponse.json(200, Json.bytes(json)));
        } catch (IllegalArgumentException e) {
            return CompletableFuture.completedStage(HttpResponse.message(400, String.valueOf(e.getMessage())));
        }
    }
}
