package io.slipway.http.jetty;

import io.slipway.http.HttpResponse;
import io.slipway.http.Servers;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.Request;
import org.jspecify.annotations.Nullable;

/**
 * The state of a proxied request: the present server, and whether the next one can be tried. Each server has its own
 * attempt; the events of one attempt do not overlap.
 */
final class RelayedRequest {
    private static final String ATTRIBUTE = RelayedRequest.class.getName();

    /** Methods without side effects (RFC 9110 section 9.2.1). */
    private static final List<String> SAFE = List.of("GET", "HEAD", "OPTIONS", "TRACE");

    /** Limits the damage of a request that crashes servers. */
    private static final int REPEATED_MAX = 3;

    private final HttpResponse.Relay relay;
    private final boolean repeatable;
    private final EndPoint caller;
    private final CallerWatch watch;
    private volatile Servers.@Nullable Attempt attempt;
    private volatile boolean sent;
    private volatile boolean joined;
    private volatile boolean callerFailed;
    private volatile Runnable abort = () -> {};
    private int refusals;
    private int repeated;

    private RelayedRequest(HttpResponse.Relay relay, boolean repeatable, Request request) {
        this.relay = relay;
        this.caller = request.getConnectionMetaData().getConnection().getEndPoint();
        this.watch = new CallerWatch(request, this::end);
        this.repeatable = repeatable;
    }

    static RelayedRequest begin(Request request, HttpResponse.Relay relay) {
        boolean body = request.getLength() > 0 || request.getHeaders().contains(HttpHeader.TRANSFER_ENCODING);
        RelayedRequest begun = new RelayedRequest(relay, SAFE.contains(request.getMethod()) && !body, request);
        request.setAttribute(ATTRIBUTE, begun);
        return begun;
    }

    static RelayedRequest of(Request request) {
        return (RelayedRequest) request.getAttribute(ATTRIBUTE);
    }

    HttpResponse.Relay relay() {
        return relay;
    }

    /** Selects the next server; returns false if there is none. */
    boolean next() {
        Optional<Servers.Attempt> next = relay.servers().next();
        next.ifPresent(chosen -> {
            attempt = chosen;
            sent = false;
            chosen.begun(this::end);
        });
        return next.isPresent();
    }

    /** The present attempt. Call it only after {@link #next} has found a server. */
    Servers.Attempt attempt() {
        Servers.Attempt chosen = attempt;
        if (chosen == null) {
            throw new IllegalStateException("no server was selected");
        }
        return chosen;
    }

    /** Closes both connections. */
    private void end() {
        callerFailed();
        caller.close();
        abort.run();
    }

    /** Sets how to close the connection to the present server. */
    void abortBy(Runnable action) {
        abort = action;
    }

    /** The server may receive parts of the request from now on. */
    void sent() {
        sent = true;
    }

    /** The whole request has been read. It ends if the client gives up before the response. */
    void watchCaller() {
        watch.start();
    }

    /** The response is about to begin. Returns whether the client's connection has to end with it. */
    boolean responding() {
        return watch.stop();
    }

    /** Whether the present server may have received parts of the request. */
    boolean isSent() {
        return sent;
    }

    /** The client closed the connection, so the server has not failed. */
    void callerFailed() {
        callerFailed = true;
    }

    /** The connection has become a WebSocket, which continues after the request. */
    void join() {
        joined = true;
    }

    /** The request has ended; its WebSocket may continue. */
    void over() {
        watch.stop();
        Servers.Attempt chosen = attempt;
        if (!joined && chosen != null) {
            chosen.ended();
        }
    }

    /** The server did not respond. Returns true if another one was selected and can get the request. */
    boolean passedOn(Throwable failure) {
        Servers.Attempt failed = attempt();
        if (!callerFailed) {
            failed.failed();
        }
        failed.ended();
        refusals++;
        if (!sent) {
            return next();
        }
        boolean silent = failure instanceof TimeoutException;
        return repeatable && !callerFailed && !silent && repeated++ < REPEATED_MAX && next();
    }

    /** The number of servers that did not respond. */
    int refusals() {
        return refusals;
    }
}
