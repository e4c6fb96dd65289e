package io.slipway.membership;

import io.slipway.http.Headers;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.HttpTransport;
import io.slipway.http.Peer;
import io.slipway.http.RetryResponses;
import io.slipway.http.paths.Follower;
import io.slipway.http.paths.PathTable;
import io.slipway.http.paths.Routes;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.loop.EventLoop;
import io.slipway.runtime.loop.Failures;
import java.net.URI;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets clients use any master: a follower forwards to the leader what only the leader can answer, as the {@link
 * Follower} rule of the path says. Everything else, and everything on the leader, goes to the APIs of this master.
 * Thread-safe.
 *
 * <p>While there is no leader, requests wait for one, as long as an election takes. After
 * that, writes get 503 with {@code Retry-After}, which says that nothing was changed. Reads of the replicated state get
 * what this master knows, marked with {@link #STALE}. A request that was interrupted on its way to the leader is sent
 * again, to the next leader too, if it is repeatable ({@link Idempotency}). Any other gets 502, because nobody knows
 * whether it took effect.
 */
public final class LeaderForwarder implements HttpHandler {
    /** Marks a response that does not come from the leader, with the reason: it may be out of date. */
    public static final String STALE = "X-Slipway-Stale";

    /** The leader's front door, in its own responses at the paths where followers redirect. */
    static final String LEADER = "X-Slipway-Leader";

    /** Less than clients wait for a response, so that they learn that nothing was changed. */
    private static final Duration WAIT_MAX = Duration.ofSeconds(20);

    private static final Duration CHECK_PERIOD = Duration.ofMillis(500);
    private static final Duration RETRY_PAUSE = Duration.ofMillis(100);
    private static final Duration LOGIN_RETRY_PAUSE = Duration.ofMillis(400);

    /** Fewer than the wrong logins after which an address is blocked. */
    private static final int LOGIN_RETRIES = 3;

    private static final String CLIENT_ACCEPTS_STALE = "the request accepts stale responses";

    private final PathTable paths;
    private final Leadership leadership;
    private final HttpHandler local;
    private final ForwardingClient client;
    private final EventLoop loop;
    private final Ids ids;
    private final LongSupplier nanos;

    /** How long requests wait for a new leader, counted from the loss of the old one. */
    private final long waitNanos;

    private volatile long leaderKnownNanos;

    /**
     * A forwarder in front of the APIs of this master.
     *
     * @param paths says what a follower does with each path
     * @param local the APIs of this master
     * @param loop runs timers; shared with others
     * @param network how other masters are reached
     * @param self the front door of this master, {@code host:port}
     * @param ids generates keys for requests that may have to be sent again
     * @param electionTimeout of the log; an election is over after four of them
     */
    public LeaderForwarder(
            PathTable paths,
            Leadership leadership,
            HttpHandler local,
            EventLoop loop,
            Function<URI, HttpTransport> network,
            String self,
            Ids ids,
            Duration electionTimeout) {
        this.paths = paths;
        this.leadership = leadership;
        this.local = local;
        this.loop = loop;
        this.ids = ids;
        this.waitNanos = Math.min(4 * electionTimeout.toNanos(), WAIT_MAX.toNanos());
        this.client = new ForwardingClient(network, self);
        this.nanos = loop.clock()::nanoTime;
        this.leaderKnownNanos = nanos.getAsLong();
        EventLoop.Timer _ = loop.every(CHECK_PERIOD, this::checkLeader);
    }

    /**
     * A request that only the leader can answer.
     *
     * @param endNanos until when it may wait for a leader
     * @param doubt why a leader that received it did not answer; empty if none received it
     */
    private record Pending(HttpRequest request, Follower rule, long endNanos, String doubt) {
        Pending inDoubt(String reason) {
            return new Pending(request, rule, endNanos, reason);
        }
    }

    private void checkLeader() {
        LeaderLocation leader = leadership.leader();
        if (!(leader instanceof LeaderLocation.Unknown)) {
            leaderKnownNanos = nanos.getAsLong();
        }
        client.abandonUnless(url ->
                leader instanceof LeaderLocation.Remote remote && remote.url().equals(url));
    }

    @Override
    public CompletionStage<? extends HttpResponse> handle(HttpRequest request) {
        Follower rule = RequestKind.rule(paths, request);
        if (rule == Follower.HERE) {
            return local.handle(request);
        }
        if (rule == Follower.LOGIN) {
            return login(request);
        }
        if (rule == Follower.READ
                && RequestKind.acceptsStale(request)
                && !(leadership.leader() instanceof LeaderLocation.Local)) {
            return stale(request, CLIENT_ACCEPTS_STALE);
        }
        long endNanos = nanos.getAsLong() + waitNanos;
        return serve(new Pending(Idempotency.withKey(request, ids), rule, endNanos, ""));
    }

    /**
     * The leader counts wrong logins for all masters. After a correct login this master issues the token, with a key
     * that it knows by now. Only with TLS: without it, the leader could not tell a master that forwards a login from
     * any other client.
     */
    private CompletionStage<HttpResponse> login(HttpRequest request) {
        boolean forwarded =
                request.peer().filter(peer -> peer.role() == Peer.Role.MASTER).isPresent();
        if (forwarded
                || !(leadership.leader() instanceof LeaderLocation.Remote leader)
                || !"https".equals(leader.url().getScheme())) {
            return local.handle(request).thenApply(response -> response);
        }
        return client.forward(leader.url(), request)
                .<CompletionStage<HttpResponse>>handle((response, failure) -> failure == null && isError(response)
                        ? CompletableFuture.completedFuture(response)
                        : local.handle(request)
                                .thenCompose(own -> failure == null && isError(own)
                                        ? retryLogin(request, response, LOGIN_RETRIES)
                                        : CompletableFuture.completedFuture(own)))
                .thenCompose(stage -> stage);
    }

    /** A user that the leader knows is replicated to this master within moments. */
    private CompletionStage<HttpResponse> retryLogin(HttpRequest request, HttpResponse ofLeader, int retries) {
        if (retries == 0) {
            return CompletableFuture.completedFuture(ofLeader);
        }
        CompletableFuture<HttpResponse> later = new CompletableFuture<>();
        EventLoop.Timer _ = loop.schedule(
                LOGIN_RETRY_PAUSE,
                () -> local.handle(request)
                        .<HttpResponse>thenCompose(own -> isError(own)
                                ? retryLogin(request, ofLeader, retries - 1)
                                : CompletableFuture.completedFuture(own))
                        .whenComplete((response, problem) -> complete(later, response, problem)));
        return later;
    }

    private static void complete(
            CompletableFuture<HttpResponse> later, @Nullable HttpResponse response, @Nullable Throwable problem) {
        if (response == null) {
            later.completeExceptionally(problem == null ? new IllegalStateException("no response") : problem);
        } else {
            later.complete(response);
        }
    }

    private static boolean isError(HttpResponse response) {
        return response.status() >= 400;
    }

    private CompletionStage<HttpResponse> serve(Pending pending) {
        LeaderLocation leader = leadership.leader();
        if (leader instanceof LeaderLocation.Local) {
            if (RequestKind.isRead(pending.request()) && !leadership.isConfirmed()) {
                return retry(pending, "this master was the leader, and does not hear from a majority now");
            }
            return local.handle(pending.request())
                    .thenApply(response ->
                            pending.rule() == Follower.REDIRECT ? with(response, LEADER, ownUrl()) : response)
                    .exceptionally(Routes::answerTo)
                    .thenCompose(response -> finish(pending, response, "this master"));
        }
        if (leader instanceof LeaderLocation.Remote remote) {
            return forward(pending, remote);
        }
        LeaderLocation.Unknown unknown = (LeaderLocation.Unknown) leader;
        Duration left = timeLeft(pending.endNanos());
        if (!unknown.temporary() || left.isZero()) {
            return giveUp(pending, unknown.reason());
        }
        return leadership.awaitLeader(left).thenCompose(next -> serve(pending));
    }

    private CompletionStage<HttpResponse> giveUp(Pending pending, String reason) {
        if (pending.rule() == Follower.READ) {
            return stale(pending.request(), reason);
        }
        return pending.doubt().isEmpty()
                ? noLeader(reason)
                : CompletableFuture.completedFuture(RetryResponses.outcomeUnknown(pending.doubt()));
    }

    /**
     * Returns the response, unless the next leader has to be asked: {@code leader} is no longer the leader and has done
     * nothing, or it lost leadership during a request that is repeatable.
     */
    private CompletionStage<HttpResponse> finish(Pending pending, HttpResponse response, String leader) {
        if (response.headers().first(RetryResponses.NOT_LEADING).isPresent()) {
            return retry(pending, leader + " is no longer the leader");
        }
        boolean undecided = response.status() == 503
                && response.headers().first("Retry-After").isEmpty()
                && !RequestKind.isRead(pending.request())
                && Idempotency.isRepeatable(pending.request());
        String lost = leader + " lost leadership during the request";
        return undecided ? retry(pending.inDoubt(lost), lost) : CompletableFuture.completedFuture(response);
    }

    /** How long a request that may wait until {@code endNanos} still waits for a leader. */
    private Duration timeLeft(long endNanos) {
        long now = nanos.getAsLong();
        long left = Math.min(endNanos - now, leaderKnownNanos + waitNanos - now);
        return left <= 0 ? Duration.ZERO : Duration.ofNanos(left);
    }

    private CompletionStage<HttpResponse> forward(Pending pending, LeaderLocation.Remote leader) {
        HttpRequest request = pending.request();
        if (pending.rule() == Follower.FOUND || pending.rule() == Follower.REDIRECT) {
            return CompletableFuture.completedFuture(redirect(request, pending.rule(), leader.url()));
        }
        if (request.headers().first(ForwardingClient.VIA).isPresent()) {
            return noLeader("this master was asked as the leader, which is master '" + leader.id() + "'");
        }
        return client.forward(leader.url(), request)
                .<CompletionStage<HttpResponse>>handle((response, failure) -> failure == null
                        ? finish(pending, response, "master '" + leader.id() + "'")
                        : handleFailure(pending, failure))
                .thenCompose(stage -> stage);
    }

    private CompletionStage<HttpResponse> handleFailure(Pending pending, Throwable failure) {
        Throwable cause = Failures.cause(failure);
        String reason = String.valueOf(cause.getMessage());
        boolean sent = !(cause instanceof ForwardingClient.NoResponseException known) || known.sent();
        if (!sent || RequestKind.isRead(pending.request())) {
            return retry(pending, reason);
        }
        return Idempotency.isRepeatable(pending.request())
                ? retry(pending.inDoubt(reason), reason)
                : CompletableFuture.completedFuture(RetryResponses.outcomeUnknown(reason));
    }

    /** Asks the leader again, which may be another one by then: it has not done the request, or recognises its key. */
    private CompletionStage<HttpResponse> retry(Pending pending, String reason) {
        if (nanos.getAsLong() >= pending.endNanos()) {
            return giveUp(pending, reason);
        }
        CompletableFuture<HttpResponse> later = new CompletableFuture<>();
        EventLoop.Timer _ = loop.schedule(
                RETRY_PAUSE,
                () -> serve(pending).whenComplete((response, problem) -> complete(later, response, problem)));
        return later;
    }

    /** The location is scheme-relative at the paths of Mesos, as it is there. */
    static HttpResponse redirect(HttpRequest request, Follower rule, URI master) {
        String base = rule == Follower.FOUND ? master.toString() : "//" + master.getRawAuthority();
        return new HttpResponse.Full(
                rule == Follower.FOUND ? 302 : 307,
                Headers.of("Location", base + request.path() + request.query().written()),
                new byte[0]);
    }

    private CompletionStage<HttpResponse> stale(HttpRequest request, String reason) {
        return local.handle(request).thenApply(response -> markStale(response, reason));
    }

    private static HttpResponse markStale(HttpResponse response, String reason) {
        StringBuilder printable = new StringBuilder();
        reason.chars().forEach(c -> printable.append(c >= ' ' && c < 127 ? (char) c : '?'));
        return with(response, STALE, printable.toString());
    }

    private String ownUrl() {
        return leadership.self().url().toString();
    }

    private static HttpResponse with(HttpResponse response, String name, String value) {
        return response.withHeaders(response.headers().with(name, value));
    }

    private static CompletionStage<HttpResponse> noLeader(String reason) {
        return CompletableFuture.completedFuture(RetryResponses.notLeading(
                "there is no leader now (" + reason + "). Nothing was changed; try again in a moment."));
    }
}
