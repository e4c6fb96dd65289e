package io.slipway.frontdoor;

import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.Peer;
import io.slipway.http.RetryResponses;
import io.slipway.http.jetty.HttpServerConfig;
import io.slipway.http.tls.Revocation;
import io.slipway.http.tls.ServerTls;
import io.slipway.membership.MesosPaths;
import io.slipway.routing.ServiceProxy;
import java.security.cert.X509Certificate;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;

/**
 * Answers the requests at a master's main port. Until {@link #open} all of them get 503, so that the port can be taken
 * before anything else is started. Thread-safe.
 */
public final class FrontDoor implements HttpHandler {
    private volatile Revocation revocation = Revocation.NONE;
    private volatile Predicate<String> answeredHere = path -> false;
    private volatile HttpHandler handler = request -> CompletableFuture.completedFuture(
            RetryResponses.retryLater("Slipway is starting. Nothing was changed; try again in a moment"));

    /** The configuration of its port, where services of apps are reached too. */
    public HttpServerConfig port(String host, int port, Set<String> allowedHosts, Optional<ServerTls> tls) {
        return HttpServerConfig.on(host, port, allowedHosts)
                .withTls(tls)
                .withRelayed(path -> ServiceProxy.serves(path) && !answeredHere.test(path));
    }

    /**
     * Starts to serve.
     *
     * @param opened gets all requests, with canonical paths
     * @param revoked the certificates that are refused
     * @param answered paths of services that {@code opened} answers itself, so that it needs the bodies
     */
    public void open(HttpHandler opened, Revocation revoked, Predicate<String> answered) {
        answeredHere = answered;
        revocation = revoked;
        handler = opened;
    }

    @Override
    public CompletionStage<? extends HttpResponse> handle(HttpRequest request) {
        return handler.handle(TaskSecrets.withAgent(MesosPaths.canonical(request)));
    }

    /** Why the certificate of a node is refused here; see {@link Revocation}. */
    public Optional<String> refusal(Peer peer, X509Certificate certificate) {
        return revocation.refusal(peer, certificate);
    }
}
