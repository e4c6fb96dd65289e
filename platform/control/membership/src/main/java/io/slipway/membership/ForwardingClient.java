package io.slipway.membership;

import io.slipway.http.Forwarding;
import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.HttpTransport;
import io.slipway.http.RecentTransports;
import io.slipway.http.ResponseReader;
import io.slipway.runtime.loop.Failures;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpConnectTimeoutException;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Forwards requests of clients to a master. At most {@value #IN_FLIGHT_MAX} requests are in flight at a time.
 * Thread-safe.
 */
final class ForwardingClient {
    /** Names the masters that forwarded a request, as Marathon's proxy does. There can be at most one. */
    static final String VIA = "X-Marathon-Via";

    /** The client's address, for the leader's log of changes. */
    private static final String FORWARDED_FOR = "X-Forwarded-For";

    static final int IN_FLIGHT_MAX = 512;
    private static final int TRANSPORTS_MAX = 8;
    private static final int READ_CHECKS_MAX = 1;
    private static final int WRITE_CHECKS_MAX = 8;

    private final Optional<String> via;
    private final RecentTransports transports;
    private final Set<InFlight> inFlight = ConcurrentHashMap.newKeySet();

    /** There is no response. */
    static final class NoResponseException extends RuntimeException {
        private static final long serialVersionUID = 1;

        private final boolean sent;

        NoResponseException(String message, boolean sent) {
            super(message, null, false, false);
            this.sent = sent;
        }

        /** Whether the master may have received the request. */
        boolean sent() {
            return sent;
        }
    }

    /** A request without a response yet. */
    private static final class InFlight {
        final URI master;
        final int failedChecksMax;
        final CompletableFuture<HttpResponse> response = new CompletableFuture<>();

        /** Used only by the caller of {@link #abandonUnless}. */
        int failedChecks;

        InFlight(URI master, int failedChecksMax) {
            this.master = master;
            this.failedChecksMax = failedChecksMax;
        }
    }

    /** @param self the front door of the master that forwards, {@code host:port} */
    ForwardingClient(Function<URI, HttpTransport> network, String self) {
        this(network, Optional.of("1.1 " + self));
    }

    private ForwardingClient(Function<URI, HttpTransport> network, Optional<String> via) {
        this.transports = new RecentTransports(network, TRANSPORTS_MAX);
        this.via = via;
    }

    /** A client that is not a master. Its requests are not marked, so the master that gets one can forward it again. */
    static ForwardingClient ofAgent(Function<URI, HttpTransport> network) {
        return new ForwardingClient(network, Optional.empty());
    }

    /** The response of a master; fails with {@link NoResponseException}. */
    CompletableFuture<HttpResponse> forward(URI master, HttpRequest request) {
        if (inFlight.size() >= IN_FLIGHT_MAX) {
            return CompletableFuture.failedFuture(new NoResponseException(
                    IN_FLIGHT_MAX + " requests to the leader are in flight here already", false));
        }
        HttpTransport transport = transports.to(master);
        InFlight sent = new InFlight(master, RequestKind.isRead(request) ? READ_CHECKS_MAX : WRITE_CHECKS_MAX);
        inFlight.add(sent);
        CompletableFuture<HttpResponse> answer = ResponseReader.isDownload(request)
                ? forwardStream(master, request)
                : transport.send(forwarded(request)).thenApply(Forwarding::toClient);
        answer.whenComplete((response, failure) -> {
            if (failure == null) {
                sent.response.complete(response);
            } else {
                sent.response.completeExceptionally(noResponse(failure));
            }
        });
        return sent.response.whenComplete((response, failure) -> inFlight.remove(sent));
    }

    /** The response of a master, passed on while it arrives. */
    CompletableFuture<HttpResponse> forwardStream(URI master, HttpRequest request) {
        return ResponseReader.forward(transports.to(master), forwarded(request));
    }

    /**
     * Stops waiting for masters that have not been {@code current} during the last calls of this method: a machine that
     * hangs does not answer, and does not break its connections either. A leader that was asked to hand over still
     * answers what is in flight, so writes are abandoned later than reads, which can be sent again.
     *
     * <p>Must be called by one thread at a time.
     */
    void abandonUnless(Predicate<URI> current) {
        for (InFlight one : inFlight) {
            if (current.test(one.master)) {
                one.failedChecks = 0;
            } else if (one.failedChecks++ == one.failedChecksMax) {
                one.response.completeExceptionally(new NoResponseException(
                        "the master at " + one.master + " is no longer the leader and has not answered", true));
            }
        }
    }

    private HttpRequest forwarded(HttpRequest request) {
        Headers headers = Headers.gather(to -> {
            Forwarding.toNode(request.headers()).forEach(to);
            via.ifPresent(name -> {
                to.accept(VIA, name);
                to.accept(FORWARDED_FOR, request.remoteAddress());
            });
        });
        return new HttpRequest(
                request.method(), request.path(), request.query(), headers, request.body(), request.remoteAddress());
    }

    private static NoResponseException noResponse(Throwable failure) {
        Throwable cause = Failures.cause(failure);
        Throwable root = cause.getCause() == null ? cause : cause.getCause();
        boolean sent = !(root instanceof ConnectException || root instanceof HttpConnectTimeoutException);
        return new NoResponseException(String.valueOf(cause.getMessage()), sent);
    }
}
