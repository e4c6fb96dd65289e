package io.slipway.access.http;

import io.slipway.access.permissions.Grant;
import io.slipway.access.permissions.Identity;
import io.slipway.access.permissions.Owners;
import io.slipway.access.permissions.Role;
import io.slipway.access.teams.TeamsView;
import io.slipway.access.tokens.Sessions;
import io.slipway.access.users.AuthError;
import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.paths.Need;
import io.slipway.marathonapi.PathId;
import io.slipway.runtime.metrics.Metrics;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Authorizes requests to the services of apps, and removes what services must not see: the cluster's cookie and token.
 * An {@code Authorization} field that is not valid for the cluster is passed on to the service. A client that has to
 * log in at both therefore sends the cookie to the cluster and the field to the service. Thread-safe.
 *
 * @param callers identifies callers
 * @param on whether users have to log in; if not, all requests are allowed
 * @param awaited why no master leads, while this master may not know all users and tokens; else empty
 */
public record Visitors(Callers callers, boolean on, Metrics metrics, Supplier<Optional<String>> awaited) {
    private static final String AUTHORIZATION = "Authorization";

    /** The result of the check. */
    public sealed interface Decision {}

    /**
     * The request is allowed.
     *
     * @param fields the header fields to send to the service
     * @param guest whether only a share lets the caller in, who has no role for the service
     */
    public record Admitted(Headers fields, boolean guest) implements Decision {
        Admitted(Headers fields) {
            this(fields, false);
        }
    }

    /** The request is refused. */
    public record Refused(HttpResponse answer) implements Decision {}

    /**
     * Checks a request.
     *
     * @param ownLogin whether the service has its own login, so that the cluster allows all requests
     */
    public Decision judge(HttpRequest request, PathId app, boolean ownLogin) {
        return judge(request, app, ownLogin, Optional.empty());
    }

    /**
     * Checks a request for a service that may be a closed team's. A viewer of the whole cluster is no member of that.
     *
     * @param shares whether it is shared with a top-level name; empty unless it is closed
     */
    public Decision judge(HttpRequest request, PathId app, boolean ownLogin, Optional<Predicate<String>> shares) {
        if (!on) {
            return new Admitted(forService(request.headers(), true));
        }
        Caller caller = callers.of(request);
        boolean field = !request.headers().all(AUTHORIZATION).isEmpty();
        boolean forwardAuthorization = field && caller instanceof Caller.Unknown;
        if (ownLogin) {
            return new Admitted(forService(request.headers(), forwardAuthorization));
        }
        caller = callers.ofVisitor(request);
        if (caller instanceof Caller.Unknown unknown) {
            return refused(unknown, request);
        }
        Caller.Known known = (Caller.Known) caller;
        boolean reads = Gate.reads(request);
        if (known.cookie() && !reads && !Cookies.isOwnPage(request.headers())) {
            return forbidden("a request by cookie that may change something must come from a page of this site");
        }
        Identity who = known.identity();
        boolean allowed = reads ? who.mayReadFiles(app) : who.mayChange(app);
        if (shares.isPresent() && !(allowed && isInside(who, app))) {
            return homes(who, reads)
                            .map(TeamsView::topLevel)
                            .map(name -> who.preview() ? TeamsView.previewsOf(name) : name)
                            .filter(name -> !name.equals(TeamsView.topLevel(app)))
                            .anyMatch(shares.get())
                    ? new Admitted(forService(request.headers(), forwardAuthorization), true)
                    : forbidden("teams are closed, and " + app + " is not shared with " + who.name());
        }
        return allowed
                ? new Admitted(forService(request.headers(), forwardAuthorization))
                : forbidden(who.name() + " may not use the service of " + app + ": it is for " + Need.SERVICE.who());
    }

    private static boolean isInside(Identity who, PathId app) {
        return who.kind() == Identity.Kind.NODE
                || who.mayChange(app)
                || who.grants().stream().anyMatch(grant -> !grant.path().isRoot() && app.isWithin(grant.path()));
    }

    /** The paths on whose behalf a caller may use what is shared with them. */
    private static Stream<PathId> homes(Identity who, boolean reads) {
        return who.taskId()
                .map(task -> Stream.of(Owners.ofTask(task)))
                .orElseGet(() -> who.grants().stream()
                        .filter(grant -> reads || grant.role() != Role.VIEWER)
                        .map(Grant::path));
    }

    private Refused refused(Caller.Unknown unknown, HttpRequest request) {
        Optional<String> waitReason = unknown.doubt() == Sessions.Doubt.NONE ? Optional.empty() : awaited.get();
        if (waitReason.isPresent()) {
            return new Refused(AuthError.noLeader(waitReason.get()).answer());
        }
        metrics.count("auth.refused", "status", "401");
        return new Refused(
                LoginPage.isPageRequest(request)
                        ? callers.loginPage().loginRequired(request)
                        : Gate.unauthorized(unknown.why()));
    }

    private Refused forbidden(String why) {
        metrics.count("auth.refused", "status", "403");
        return new Refused(HttpResponse.message(403, why));
    }

    /** @param forwardAuthorization whether the {@code Authorization} field is for the service */
    private static Headers forService(Headers headers, boolean forwardAuthorization) {
        return Headers.gather(to -> headers.forEach((name, value) -> {
            switch (name.toLowerCase(Locale.ROOT)) {
                case "authorization" -> {
                    if (forwardAuthorization) {
                        to.accept(name, value);
                    }
                }
                case "cookie" -> {
                    String others = Cookies.without(value);
                    if (!others.isEmpty()) {
                        to.accept(name, others);
                    }
                }
                case "x-slipway-task" -> {}
                default -> to.accept(name, value);
            }
        }));
    }

    /** Whether a response field of a service would set the cluster's own cookie, which services must not do. */
    public static boolean setsOurCookie(String name, String value) {
        return name.equalsIgnoreCase("Set-Cookie") && value.stripLeading().startsWith(Cookies.NAME + "=");
    }
}
