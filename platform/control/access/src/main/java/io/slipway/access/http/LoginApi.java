package io.slipway.access.http;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.access.login.Login;
import io.slipway.access.tokens.Sessions;
import io.slipway.access.tokens.Tokens;
import io.slipway.access.users.AuthError;
import io.slipway.client.Auth.Credentials;
import io.slipway.client.Auth.Session;
import io.slipway.client.json.Json;
import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.Query;
import io.slipway.http.paths.Follower;
import io.slipway.http.paths.Need;
import io.slipway.http.paths.Parameter;
import io.slipway.http.paths.Route;
import io.slipway.http.paths.Routes;
import io.slipway.runtime.loop.Failures;
import io.slipway.runtime.time.Clock;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Logins: {@code POST /acs/api/v1/auth/login} for programs, {@code /login} for browsers. Every master can handle them.
 * With TLS, followers forward them to the leader, so that a single master counts the failed attempts.
 */
final class LoginApi {
    static final String PATH = "/acs/api/v1/auth/login";

    static final Routes<LoginApi> ROUTES = Routes.of(
            Route.of("logIn", "POST", PATH, Need.OPEN, "Logs in, and returns a token.")
                    .follower(Follower.LOGIN)
                    .reads(Credentials.class)
                    .returns(200, Session.class)
                    .by((api, request, path) -> api.byProgram(request)),
            Route.of("listProviders", "GET", "/acs/api/v1/auth/providers", Need.OPEN, "Lists the ways to log in.")
                    .follower(Follower.HERE)
                    .returns(200, "dcos-users:object dcos-services:object sso:object")
                    .by((api, request, path) -> done(Bodies.json(200, api.providers()))),
            Route.of("getLoginPage", "GET", "/login", Need.OPEN, "Shows the form to log in with a browser.")
                    .follower(Follower.HERE)
                    .query(
                            Parameter.text("to", "The page to go to after the login."),
                            Parameter.text("token", "The token of the owner of 'slipway up', which replaces the form."))
                    .returns(200, "text/html")
                    .by((api, request, path) -> api.byLink(request)),
            Route.of("sendLoginForm", "POST", "/login", Need.OPEN, "Logs in with that form.")
                    .follower(Follower.LOGIN)
                    .reads("application/x-www-form-urlencoded")
                    .returns(303)
                    .by((api, request, path) -> api.byForm(request)));

    private final TokenIssuer tokenIssuer;
    private final Clock clock;
    private final boolean secure;

    /** @param secure whether browsers send the cookie over TLS only */
    LoginApi(TokenIssuer tokenIssuer, Clock clock, boolean secure) {
        this.tokenIssuer = tokenIssuer;
        this.clock = clock;
        this.secure = secure;
    }

    /**
     * Expects {@code {"uid","password"}}, or from a service account {@code {"uid","token"}} or {@code {"token"}}.
     * {@code exp} is when the new token expires. Clients of DC/OS take the token from the body or from the cookie.
     */
    private CompletableFuture<HttpResponse> byProgram(HttpRequest request) {
        Credentials body = Bodies.read(request, Credentials.class);
        String token = body.token().orElse("");
        String uid = body.uid().orElse(token.isEmpty() ? "" : Tokens.claimedUid(token));
        String password = body.password().orElse("");
        Instant until = body.exp().map(this::until).orElse(Instant.MAX);
        if (uid.isEmpty() || password.isEmpty() == token.isEmpty()) {
            throw AuthError.invalid("expected {\"uid\":...,\"password\":...}, or of a service account"
                    + " {\"uid\":...,\"token\":...} with a token that its private key has signed (RS256; uid, exp)");
        }
        return (token.isEmpty()
                        ? tokenIssuer.byPassword(request, uid, password, until)
                        : tokenIssuer.byServiceToken(request, uid, token, until))
                .thenApply(issued -> {
                    HttpResponse answer = Bodies.json(200, new Session("", issued.text()));
                    return answer.withHeaders(answer.headers().with("Set-Cookie", cookie(issued)));
                });
    }

    private Instant until(Json exp) {
        Instant until = exp.number()
                .filter(seconds -> seconds.abs().compareTo(BigDecimal.valueOf(Integer.MAX_VALUE * 100L)) < 0)
                .map(seconds -> Instant.ofEpochSecond(seconds.longValue()))
                .orElse(Instant.MIN);
        if (!until.isAfter(clock.now())) {
            throw AuthError.invalid(
                    "field 'exp': expected when the token is to end, in seconds since 1970 and after now ("
                            + clock.now().getEpochSecond() + "), got " + exp
                            + ". For a token that lasts for longer than a login,"
                            + " POST /acs/api/v1/tokens");
        }
        return until;
    }

    private String cookie(Sessions.Issued issued) {
        return Cookies.set(
                issued.text(), Duration.between(clock.now(), issued.claims().expires()), secure);
    }

    /** Expects the form fields {@code uid} and {@code password}, and returns the token in a cookie. */
    private CompletableFuture<HttpResponse> byForm(HttpRequest request) {
        Query form = Query.parse(request.text());
        String uid = form.first("uid").orElse("");
        String destination = LoginRedirect.after(request, form);
        if (!ClientAddress.isForwarded(request) && !Cookies.isOwnPage(request.headers())) {
            return done(page().form(403, "The form must be sent from this page.", uid, destination));
        }
        return tokenIssuer
                .byPassword(request, uid, form.first("password").orElse(""), Instant.MAX)
                .thenApply(issued -> loggedIn(issued, destination))
                .exceptionally(failure -> errorPage(Failures.cause(failure), uid, destination));
    }

    /** Shows the form, unless the link has the owner's token. The browser then gets an ordinary login. */
    private CompletableFuture<HttpResponse> byLink(HttpRequest request) {
        String destination = LoginRedirect.checked(request.query().first("to").orElse(""));
        Optional<String> token = request.query().first("token");
        return token.flatMap(tokenIssuer.sessions()::ofOwner)
                .map(owner -> tokenIssuer
                        .firstKey()
                        .get()
                        .thenApply(_ -> loggedIn(tokenIssuer.newToken(request, owner, Instant.MAX), destination)))
                .orElseGet(() -> done(
                        token.isEmpty()
                                ? page().form(200, "", "", destination)
                                : page().form(
                                                401,
                                                "This link is from an earlier start of the cluster.",
                                                "",
                                                destination)));
    }

    private HttpResponse loggedIn(Sessions.Issued issued, String destination) {
        return new HttpResponse.Full(
                303,
                Headers.of("Location", destination, "Cache-Control", "no-store", "Set-Cookie", cookie(issued)),
                new byte[0]);
    }

    private LoginPage page() {
        return new LoginPage(tokenIssuer.sessions());
    }

    private HttpResponse errorPage(Throwable failure, String uid, String destination) {
        if (failure instanceof Login.TooMany tooMany) {
            HttpResponse.Full answer = page().form(429, tooMany.getMessage() + ".", uid, destination);
            return answer.withHeaders(answer.headers().with("Retry-After", String.valueOf(tooMany.seconds())));
        }
        if (failure instanceof AuthError error) {
            return page().form(error.status(), String.valueOf(error.getMessage()), uid, destination);
        }
        throw failure instanceof RuntimeException known ? known : new IllegalStateException(failure);
    }

    private ObjectNode providers() {
        ObjectNode providers = JsonNodeFactory.instance.objectNode();
        provider(
                providers.putObject("dcos-users"),
                "dcos-uid-password",
                "dcos-usercredential-post-receive-authtoken",
                "User name and password");
        provider(
                providers.putObject("dcos-services"),
                "dcos-uid-servicekey",
                "dcos-servicecredential-post-receive-authtoken",
                "Service account and its key");
        tokenIssuer.accounts().get().provider().ifPresent(known -> {
            ObjectNode sso = providers.putObject("sso");
            provider(
                    sso,
                    "oidc-authorization-code-flow",
                    "browser-prompt-authtoken",
                    "Single sign-on at " + known.issuer());
            sso.putObject("config").put("start_flow_url", SsoLoginApi.START + "?show=token");
        });
        return providers;
    }

    private static void provider(ObjectNode to, String type, String method, String description) {
        to.put("authentication-type", type).put("client-method", method);
        to.putObject("config").put("start_flow_url", PATH);
        to.put("description", description);
    }

    private static CompletableFuture<HttpResponse> done(HttpResponse answer) {
        return CompletableFuture.completedFuture(answer);
    }
}
