package io.slipway.node.agent;

import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.Peer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Authenticates requests at an agent's port with TLS: the client must have the certificate of a master. The TLS
 * connection accepts no other client either; this is a second check, for each request.
 */
record MasterCertificateAuth(HttpHandler handler) implements HttpHandler {
    @Override
    public CompletionStage<? extends HttpResponse> handle(HttpRequest request) {
        return request.peer().filter(peer -> peer.role() == Peer.Role.MASTER).isPresent()
                ? handler.handle(request)
                : CompletableFuture.completedFuture(HttpResponse.message(
                        403, "an agent answers only masters; use /agent/<agent id> at a master's API port"));
    }
}
