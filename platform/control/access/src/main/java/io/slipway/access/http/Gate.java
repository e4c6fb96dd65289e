package io.slipway.access.http;

import io.slipway.access.audit.Audit;
import io.slipway.access.login.Login;
import io.slipway.access.permissions.Identity;
import io.slipway.access.permissions.Requester;
import io.slipway.access.permissions.ResultReview;
import io.slipway.access.permissions.Verdict;
import io.slipway.access.tokens.Sessions;
import io.slipway.access.users.AuthError;
import io.slipway.access.visibility.LimitedReads;
import io.slipway.http.Headers;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.ParsedBody;
import io.slipway.http.paths.Match;
import io.slipway.http.paths.Need;
import io.slipway.http.paths.PathTable;
import io.slipway.http.paths.Sight;
import io.slipway.marathonapi.ChangeReview;
import io.slipway.runtime.loop.Failures;
import io.slipway.runtime.metrics.Meter;
import io.slipway.runtime.metrics.Metrics;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Authenticates and authorizes requests at the front door, with the permissions in the {@link PathTable}:
 *
 * <ul>
 *   <li>Without valid credentials the status is 401 with {@code WWW-Authenticate}; browsers get the login page.
 *   <li>Without permission it is 403. Any role learns that a route does not exist, without reaching its component.
 *   <li>While no master leads or this one reads its log, and the credentials cannot be checked, it is 503.
 *   <li>A request with a cookie that could change something must come from a page of this site.
 *   <li>Allowed requests are passed on with the token in {@code Authorization} and without the cookie, so that every
 *       master they are forwarded to applies the same rules.
 *   <li>Changes of apps and commands in tasks carry a {@link ChangeReview}, which checks the results.
 *   <li>{@link LimitedReads} hides the definitions of other teams.
 * </ul>
 *
 * <p>{@link Visitors} authorizes requests to the services of apps instead. Thread-safe.
 */
public final class Gate implements HttpHandler {
    public static final List<Meter> METERS =
            List.of(Meter.counter("auth.refused", "Requests refused at the API port, by status.", "status"));

    private static final Set<String> READING = Set.of("GET", "HEAD", "OPTIONS");

    private final PathTable paths;
    private final Callers callers;
    private final BasicAuth basic;
    private final LongLivedResponses responses;
    private final ReplicationLag lag;
    private final Audit audit;
    private final Metrics metrics;
    private final HttpHandler inside;

    /**
     * @param paths the permission that each request needs
     * @param inside handles the requests that are allowed
     */
    Gate(
            PathTable paths,
            Callers callers,
            BasicAuth basic,
            LongLivedResponses responses,
            ReplicationLag lag,
            Audit audit,
            Metrics metrics,
            HttpHandler inside) {
        this.paths = paths;
        this.callers = callers;
        this.basic = basic;
        this.responses = responses;
        this.lag = lag;
        this.audit = audit;
        this.metrics = metrics;
        this.inside = inside;
        metrics.declare(METERS);
    }

    @Override
    public CompletionStage<? extends HttpResponse> handle(HttpRequest received) {
        HttpRequest request = ParsedBody.shared(received);
        Match match = paths.match(request);
        Need need = match.need();
        if (need == Need.SERVICE) {
            return inside.handle(request).thenApply(answer -> endOnPermissionChange(answer, request));
        }
        if (need == Need.OPEN) {
            return inside.handle(request);
        }
        return BasicAuth.isUsedBy(request)
                ? basic.withToken(request)
                        .<CompletionStage<HttpResponse>>handle((known, failure) -> failure == null
                                ? authorize(known, match, ReplicationLag.ATTEMPTS)
                                : done(notLoggedIn(failure)))
                        .thenCompose(answer -> answer)
                : authorize(request, match, ReplicationLag.ATTEMPTS);
    }

    private CompletionStage<HttpResponse> authorize(HttpRequest request, Match match, int attempts) {
        CompletableFuture<Boolean> complete = lag.caughtUp().get();
        Caller caller = callers.of(request);
        boolean certain = complete.getNow(false) && lag.caughtUp().get().getNow(false);
        if (caller instanceof Caller.Unknown unknown) {
            return certain || unknown.doubt() == Sessions.Doubt.NONE
                    ? retryOrRefuse(request, match, unknown, attempts)
                    : whenComplete(request, match, attempts);
        }
        Caller.Known known = (Caller.Known) caller;
        if (known.cookie() && !isFromOwnSite(request)) {
            return refuse(
                    request,
                    known,
                    403,
                    "a request by cookie that changes something must come from a page of this site, or carry the field"
                            + " X-Requested-With; programs send the token in Authorization");
        }
        Verdict verdict = Verdict.of(known.identity(), match);
        if (!verdict.allows()) {
            Optional<HttpResponse.Full> missing = paths.missing(request);
            if (missing.isPresent() && known.identity().mayView()) {
                return done(missing.get());
            }
            return certain
                    ? refuse(request, known, verdict.status(), verdict.why())
                    : whenComplete(request, match, attempts);
        }
        HttpRequest passed = withoutCookie(request, known).with(Requester.class, known.requester());
        Sight sight = callers.sights().of(known.identity());
        Need need = match.need();
        if (need == Need.PLAN) {
            Requester writer = new Requester(
                    known.identity().asWriter(), () -> known.present().get().map(Identity::asWriter));
            passed = passed.with(Requester.class, writer).with(ChangeReview.class, new ResultReview(writer.present()));
        }
        boolean judged = need == Need.CHANGE || need == Need.EXEC || need == Need.SECRET;
        return new LimitedReads(callers.sights(), inside)
                .handle(judged ? reviewed(passed, known) : passed, match, known.identity(), sight)
                .thenApply(answer -> responses.watched(answer, () -> isStillAllowed(known, match, sight)));
    }

    /** A refusal only counts with the users and roles of the whole log. */
    private CompletionStage<HttpResponse> whenComplete(HttpRequest request, Match match, int attempts) {
        return lag.caughtUp()
                .get()
                .thenCompose(complete -> complete
                        ? lag.retry(() -> authorize(request, match, attempts))
                        : done(lag.awaited()
                                .get()
                                .map(AuthError::noLeader)
                                .orElseGet(AuthError::readsLog)
                                .answer()));
    }

    /** Adds the check of the results of a change to the request. */
    static HttpRequest reviewed(HttpRequest request, Caller.Known known) {
        return request.with(ChangeReview.class, new ResultReview(known.present()));
    }

    private boolean isStillAllowed(Caller.Known known, Match match, Sight sight) {
        Optional<Identity> present = known.present().get();
        return present.isPresent()
                && callers.sights().of(present.get()).equals(sight)
                && (present.get().equals(known.identity())
                        || Verdict.of(present.get(), match).allows());
    }

    /**
     * Ends the response of a service when the caller's permissions change. The caller can then send the request again,
     * to be checked where the app is known.
     */
    private HttpResponse endOnPermissionChange(HttpResponse answer, HttpRequest request) {
        return answer instanceof HttpResponse.Relay && callers.ofVisitor(request) instanceof Caller.Known known
                ? responses.watched(answer, () -> known.present().get().equals(Optional.of(known.identity())))
                : answer;
    }

    /** Logging out is also possible with GET. */
    private static boolean isFromOwnSite(HttpRequest request) {
        boolean logout = request.path().endsWith("/auth/logout");
        return reads(request)
                ? !logout || !Cookies.isFromElsewhere(request.headers())
                : Cookies.isOwnPage(request.headers());
    }

    /** A WebSocket starts with a GET request, but can then send anything. */
    static boolean reads(HttpRequest request) {
        return READING.contains(request.method())
                && request.headers().all("Upgrade").stream()
                        .noneMatch(protocol -> protocol.toLowerCase(Locale.ROOT).contains("websocket"));
    }

    private static HttpRequest withoutCookie(HttpRequest request, Caller.Known known) {
        if (!known.cookie()) {
            return request;
        }
        String token = Cookies.token(request.headers()).orElse("");
        return request.withHeaders(Headers.gather(to -> {
            request.headers().forEach((name, value) -> {
                if (!name.toLowerCase(Locale.ROOT).equals("cookie")) {
                    to.accept(name, value);
                }
            });
            to.accept("Authorization", "token=" + token);
        }));
    }

    /** A follower may receive a new user or token within a moment, so it retries before it refuses a request. */
    private CompletionStage<HttpResponse> retryOrRefuse(
            HttpRequest request, Match match, Caller.Unknown unknown, int attempts) {
        Optional<String> awaited = lag.awaited().get();
        if (unknown.doubt() != Sessions.Doubt.NONE && awaited.isPresent()) {
            return done(AuthError.noLeader(awaited.get()).answer());
        }
        if (unknown.doubt() == Sessions.Doubt.UNHEARD && lag.isPossible() && attempts > 1) {
            return lag.retry(() -> authorize(request, match, attempts - 1));
        }
        metrics.count("auth.refused", "status", "401");
        return done(
                LoginPage.isPageRequest(request)
                        ? callers.loginPage().loginRequired(request)
                        : unauthorized(unknown.why()));
    }

    private HttpResponse notLoggedIn(Throwable failure) {
        Throwable cause = Failures.cause(failure);
        if (cause instanceof Login.TooMany tooMany) {
            metrics.count("auth.refused", "status", "429");
            return tooMany.answer();
        }
        if (cause instanceof AuthError error) {
            metrics.count("auth.refused", "status", String.valueOf(error.status()));
            return error.status() == 401
                    ? unauthorized("the name or the password in the Authorization field is wrong")
                    : error.answer();
        }
        throw failure instanceof RuntimeException known ? known : new IllegalStateException(failure);
    }

    private static CompletionStage<HttpResponse> done(HttpResponse answer) {
        return CompletableFuture.completedStage(answer);
    }

    /** Explains how to log in, in the format that the dcos CLI expects. */
    static HttpResponse.Full unauthorized(String why) {
        HttpResponse.Full answer = HttpResponse.message(
                401,
                "login needed: " + why + ". Send 'Authorization: Bearer TOKEN', where 'slipway auth token' prints the"
                        + " token. Log in with 'slipway auth login', or POST {\"uid\":...,\"password\":...} to"
                        + " /acs/api/v1/auth/login");
        return new HttpResponse.Full(401, answer.headers().with("WWW-Authenticate", "acsjwt"), answer.body());
    }

    private CompletionStage<HttpResponse> refuse(HttpRequest request, Caller.Known known, int status, String why) {
        metrics.count("auth.refused", "status", String.valueOf(status));
        if (audit.concerns(request)) {
            audit.call(request, audit.targets(request), known.identity(), known.token(), status);
        }
        return CompletableFuture.completedStage(HttpResponse.message(status, why));
    }
}
