package io.slipway.membership;

import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.HttpTransport;
import io.slipway.http.RetryResponses;
import io.slipway.http.paths.Follower;
import io.slipway.http.paths.PathTable;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.loop.EventLoop;
import io.slipway.runtime.loop.Failures;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The APIs of the masters on an agent, for its tasks: an address that works as long as any master does. A request is
 * forwarded to the master that the agent has its session with. If that one cannot be reached, the others are tried in
 * turn. Each of them answers for the leader. Thread-safe.
 *
 * <p>A request for a stream is redirected to a master that answers, as a follower does. With TLS, tasks cannot connect
 * to masters themselves. Then the streams of the scheduler API are passed on, so that a task can be a framework. An
 * interrupted write is sent to the next master if it is repeatable ({@link Idempotency}). Any other gets 502, because
 * nobody knows whether it took effect. If no master can be reached, the response is 503 with {@code Retry-After}:
 * nothing was changed.
 */
public final class TaskApiProxy implements HttpHandler {
    private static final Duration CHECK_PERIOD = Duration.ofMillis(500);
    private static final int REDIRECTED = 307;
    private static final String NO_MASTER = "no master is known";

    private final PathTable paths;
    private final Supplier<List<URI>> masters;
    private final ForwardingClient client;
    private final Ids ids;
    private final boolean streams;

    /**
     * A proxy.
     *
     * @param paths says which of them masters redirect
     * @param masters the front doors of the masters, in the order in which to try them
     * @param session the master that the agent has a session with now; once there is one, responses of other masters
     *     are no longer awaited
     * @param network how masters are reached
     * @param loop runs timers; shared with others
     * @param ids generates keys for requests that may have to be sent again
     * @param streams whether streams of the scheduler API are passed on
     */
    public TaskApiProxy(
            PathTable paths,
            Supplier<List<URI>> masters,
            Supplier<Optional<URI>> session,
            Function<URI, HttpTransport> network,
            EventLoop loop,
            Ids ids,
            boolean streams) {
        this.paths = paths;
        this.masters = masters;
        this.ids = ids;
        this.streams = streams;
        this.client = ForwardingClient.ofAgent(network);
        EventLoop.Timer unused = loop.every(CHECK_PERIOD, () -> {
            Optional<URI> current = session.get();
            client.abandonUnless(master -> current.isEmpty() || current.get().equals(master));
        });
    }

    @Override
    public CompletionStage<? extends HttpResponse> handle(HttpRequest received) {
        HttpRequest request = MesosPaths.canonical(received);
        List<URI> candidates = List.copyOf(masters.get());
        if (streams && RequestKind.isSchedulerCall(request)) {
            return forwardStream(request, candidates, 0, NO_MASTER);
        }
        Follower rule = RequestKind.rule(paths, request);
        return forward(Idempotency.withKey(request, ids), rule, candidates, 0, NO_MASTER, false);
    }

    /** Only the leader serves the scheduler API. The others redirect to it, and the next one is tried. */
    private CompletionStage<HttpResponse> forwardStream(
            HttpRequest request, List<URI> candidates, int index, String problem) {
        if (index == candidates.size()) {
            return CompletableFuture.completedFuture(RetryResponses.retryLater(
                    "the leading master cannot be reached from this machine (" + problem + "); try again."));
        }
        URI master = candidates.get(index);
        return client.forwardStream(master, request)
                .<CompletionStage<HttpResponse>>handle((response, failure) -> {
                    if (failure == null && response.status() != REDIRECTED) {
                        return CompletableFuture.completedFuture(response);
                    }
                    String next = master
                            + (failure == null
                                    ? " is not the leader"
                                    : ": " + Failures.cause(failure).getMessage());
                    return forwardStream(request, candidates, index + 1, next);
                })
                .thenCompose(stage -> stage);
    }

    /**
     * Tries the candidates from {@code index} on.
     *
     * @param problem with the candidate before
     * @param inDoubt whether a candidate before may have received this write
     */
    private CompletionStage<HttpResponse> forward(
            HttpRequest request, Follower rule, List<URI> candidates, int index, String problem, boolean inDoubt) {
        if (index == candidates.size()) {
            return CompletableFuture.completedFuture(
                    inDoubt
                            ? RetryResponses.outcomeUnknown(problem)
                            : RetryResponses.retryLater("no master can be reached from this machine (" + problem
                                    + "). Nothing was changed; try again."));
        }
        URI master = candidates.get(index);
        boolean redirect = rule == Follower.FOUND || rule == Follower.REDIRECT;
        return client.forward(master, redirect ? HttpRequest.get("/ping") : request)
                .<CompletionStage<HttpResponse>>handle((response, failure) -> {
                    if (failure == null) {
                        return CompletableFuture.completedFuture(
                                redirect ? LeaderForwarder.redirect(request, rule, master) : response);
                    }
                    Throwable cause = Failures.cause(failure);
                    String next = master + ": " + cause.getMessage();
                    boolean sent = !(cause instanceof ForwardingClient.NoResponseException known) || known.sent();
                    return sent && !redirect && !Idempotency.isRepeatable(request)
                            ? CompletableFuture.completedFuture(RetryResponses.outcomeUnknown(next))
                            : forward(
                                    request,
                                    rule,
                                    candidates,
                                    index + 1,
                                    next,
                                    inDoubt || (sent && !redirect && !RequestKind.isRead(request)));
                })
                .thenCompose(stage -> stage);
    }
}
