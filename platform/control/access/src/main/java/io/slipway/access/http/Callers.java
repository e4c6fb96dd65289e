package io.slipway.access.http;

import io.slipway.access.permissions.Identity;
import io.slipway.access.tokens.Sessions;
import io.slipway.access.visibility.Sights;
import io.slipway.http.BearerToken;
import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.http.Peer;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Identifies the caller of a request: by the {@code Authorization} field, else by the cookie, else by the client
 * certificate. A master that forwards a request acts as the caller whose credentials the request carries, never as
 * itself. Thread-safe.
 */
public final class Callers {
    /** The id of the task that sent the request. Only accepted from agents. */
    public static final String TASK = "X-Slipway-Task";

    private static final String AUTHORIZATION = "Authorization";
    private static final String TOKEN = "token=";

    /** Clients of InfluxDB, such as Telegraf, can only send the second. */
    private static final List<String> SCHEMES = List.of("Bearer ", "Token ");

    private final Sessions sessions;
    private final Optional<BearerToken> joinToken;
    private final Consumer<String> onUse;
    private final Sights sights;

    /**
     * @param joinToken authenticates agents without a certificate
     * @param onUse gets the id of each valid token
     */
    public Callers(Sessions sessions, Optional<BearerToken> joinToken, Consumer<String> onUse, Sights sights) {
        this.sights = sights;
        this.sessions = sessions;
        this.joinToken = joinToken;
        this.onUse = onUse;
    }

    Sights sights() {
        return sights;
    }

    /** The form for a browser that is not logged in. */
    LoginPage loginPage() {
        return new LoginPage(sessions);
    }

    /** Whether an {@code Authorization} field has the token of an admin. */
    public boolean isAdmin(String field) {
        return text(field).map(token -> session(token, false)).orElse(null) instanceof Caller.Known known
                && known.identity().mayAdminister();
    }

    Caller of(HttpRequest request) {
        List<String> fields = request.headers().all(AUTHORIZATION);
        if (fields.size() > 1) {
            return new Caller.Unknown("the request has several Authorization fields; expected one");
        }
        if (!fields.isEmpty()) {
            return byField(request, fields.get(0));
        }
        Optional<String> cookie = Cookies.token(request.headers());
        if (cookie.isPresent()) {
            return session(cookie.get(), true);
        }
        return request.peer()
                .map(peer -> byPeer(request, peer))
                .orElseGet(() -> new Caller.Unknown("the request has no Authorization field"
                        + (sessions.hasOwner() ? ", and only the user who started 'slipway up' has its token" : "")));
    }

    /**
     * As {@link #of}, for requests to services. If {@code Authorization} is not valid here, it may be meant for the
     * service: then the cookie or the certificate identifies the caller.
     */
    Caller ofVisitor(HttpRequest request) {
        Caller caller = of(request);
        if (caller instanceof Caller.Known
                || request.headers().all(AUTHORIZATION).isEmpty()) {
            return caller;
        }
        Caller other =
                of(request.withHeaders(Headers.gather(to -> request.headers().forEach((name, value) -> {
                    if (!name.equalsIgnoreCase(AUTHORIZATION)) {
                        to.accept(name, value);
                    }
                }))));
        // An agent forwards requests of the tasks on its machine. With a wrong token they must not count as the
        // agent's.
        boolean known = other instanceof Caller.Known it && it.identity().kind() != Identity.Kind.NODE;
        return known ? other : caller;
    }

    private Caller byField(HttpRequest request, String field) {
        boolean agent = joinToken
                .filter(token -> token.shownIn(request.headers()) == BearerToken.Shown.RIGHT)
                .isPresent();
        if (agent) {
            return task(request).orElseGet(() -> Caller.Known.node(Identity.node("agent")));
        }
        return text(field)
                .map(text -> session(text, false))
                .orElseGet(
                        () -> new Caller.Unknown("invalid Authorization header: expected 'token=...' or 'Bearer ...'"));
    }

    private Caller byPeer(HttpRequest request, Peer peer) {
        return task(request).orElseGet(() -> Caller.Known.node(Identity.node(peer.toString())));
    }

    private Optional<Caller> task(HttpRequest request) {
        return request.headers()
                .first(TASK)
                .map(id -> new Caller.Known(
                        sights.task(id), "", Instant.MAX, false, false, () -> Optional.of(sights.task(id))));
    }

    /** The token in an {@code Authorization} field. */
    private static Optional<String> text(String field) {
        if (field.startsWith(TOKEN)) {
            return Optional.of(field.substring(TOKEN.length()).strip());
        }
        return SCHEMES.stream()
                .filter(scheme -> field.regionMatches(true, 0, scheme, 0, scheme.length()))
                .findFirst()
                .map(scheme -> field.substring(scheme.length()).strip());
    }

    private Caller session(String text, boolean cookie) {
        Optional<Sessions.Session> valid = sessions.of(text);
        valid.ifPresent(session -> onUse.accept(session.claims().id()));
        return valid.<Caller>map(session -> new Caller.Known(
                        session.claims().identity(session.user()),
                        session.claims().id(),
                        session.claims().expires(),
                        session.claims().isApiToken()
                                || !session.claims().trust().isEmpty(),
                        cookie,
                        () -> sessions.present(session.claims()).map(session.claims()::identity)))
                .orElseGet(() -> new Caller.Unknown(sessions.problem(text), sessions.doubt(text)));
    }
}
