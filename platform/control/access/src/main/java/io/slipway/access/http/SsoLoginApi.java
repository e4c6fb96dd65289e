package io.slipway.access.http;

import io.slipway.access.sso.LoginAttempt;
import io.slipway.access.sso.Seals;
import io.slipway.access.sso.SingleSignOn;
import io.slipway.access.users.AuthError;
import io.slipway.access.users.Provider;
import io.slipway.access.users.User;
import io.slipway.client.Auth;
import io.slipway.http.Headers;
import io.slipway.http.HtmlPage;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.Query;
import io.slipway.http.paths.Follower;
import io.slipway.http.paths.Need;
import io.slipway.http.paths.Route;
import io.slipway.http.paths.Routes;
import io.slipway.json.Json;
import io.slipway.json.JsonCodec;
import io.slipway.replication.NotLeadingException;
import io.slipway.runtime.files.Sha256;
import io.slipway.runtime.loop.Failures;
import io.slipway.runtime.time.Clock;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;

/**
 * Logins by single sign-on. Any master sends the browser to the provider, with the login sealed in a cookie; whichever
 * master leads when it comes back finishes the login. A command gets a code through the browser, which is only of use
 * with the secret whose hash the command has put into the first address.
 *
 * @param secure whether browsers send cookies over TLS only
 */
record SsoLoginApi(SingleSignOn sso, TokenIssuer issuer, Clock clock, boolean secure) {
    static final String START = "/login/sso";
    static final String REDEEM = "/acs/api/v1/auth/sso";

    private static final String COOKIE = "slipway-sso-";
    private static final Duration LOGIN_TIME = Duration.ofMinutes(15);
    private static final Duration CODE_TIME = Duration.ofMinutes(5);

    /** Browsers drop cookies of more than 4 KB. */
    private static final int PAGE_MAX = 1000;

    private static final HtmlPage CODE = HtmlPage.load(SsoLoginApi.class, "code.html");

    /**
     * A login, and who gets its result.
     *
     * @param page where a browser continues
     * @param challenge the hash of a command's secret; else empty
     * @param port where that command listens on loopback; 0 if the user copies the code
     * @param showsToken for the dcos CLI, into which users paste the token itself
     */
    private record Pending(LoginAttempt attempt, String page, String challenge, int port, boolean showsToken) {}

    static final Routes<SsoLoginApi> ROUTES = Routes.of(
            Route.of("startSsoLogin", "GET", START, Need.OPEN, "Sends a browser to the provider of single sign-on.")
                    .follower(Follower.HERE)
                    .returns(303)
                    .by((api, request, path) -> api.forBrowser(() -> api.start(request))),
            Route.of("finishSsoLogin", "GET", LoginAttempt.CALLBACK, Need.OPEN, "Logs in a browser that comes back.")
                    .returns(200, "text/html")
                    .returns(303)
                    .by((api, request, path) -> api.forBrowser(() -> api.finish(request))),
            Route.of("redeemSsoCode", "POST", REDEEM, Need.OPEN, "Exchanges the code of a command for a token.")
                    .reads(Auth.SsoCode.class)
                    .returns(200, Auth.Session.class)
                    .by((api, request, path) -> CompletableFuture.completedFuture(api.redeem(request))));

    private Provider provider() {
        return sso.provider()
                .orElseThrow(() ->
                        issuer.lag().awaited().get().map(AuthError::noLeader).orElseGet(SsoApi::off));
    }

    /**
     * The cookie must be set by the host to which the provider returns, so the browser may have to go there first.
     */
    private CompletableFuture<HttpResponse> start(HttpRequest request) {
        Provider provider = provider();
        String host = request.headers().first("Host").orElse("").toLowerCase(Locale.ROOT);
        Optional<String> here = provider.addresses().stream()
                .filter(address -> address.endsWith("://" + host))
                .findFirst();
        String address = here.orElse(provider.addresses().get(0));
        if (here.isEmpty() && !request.query().flag("moved", false)) {
            return CompletableFuture.completedFuture(
                    redirect(request.url(address) + (request.query().values().isEmpty() ? "?" : "&") + "moved=true"));
        }
        LoginAttempt attempt = new LoginAttempt(sso.random(), address);
        String name = COOKIE + attempt.state();
        String cookie = new Seals(provider)
                .seal(
                        name,
                        JsonCodec.PLAIN.tree(pending(attempt, request.query())).toString(),
                        clock.now().plus(LOGIN_TIME));
        return sso.start(provider, attempt)
                .thenApply(target -> withCookie(redirect(target.toString()), name, cookie, LOGIN_TIME));
    }

    private static Pending pending(LoginAttempt attempt, Query query) {
        String page =
                query.first("to").filter(text -> text.length() <= PAGE_MAX).orElse("");
        String challenge = query.first("challenge").orElse("");
        String port = query.first("port").orElse("0");
        if (!(challenge.isEmpty() || Sha256.isOne(challenge)) || !port.matches("\\d{1,5}")) {
            throw AuthError.invalid("this address is incomplete; copy all of it from 'slipway auth login'");
        }
        return new Pending(
                attempt,
                LoginRedirect.checked(page),
                challenge,
                Integer.parseInt(port),
                query.all("show").contains("token"));
    }

    private CompletableFuture<HttpResponse> finish(HttpRequest request) {
        Provider provider = provider();
        Query query = request.query();
        String name = COOKIE + query.first("state").orElse("");
        Pending pending = Cookies.value(request.headers(), name)
                .flatMap(cookie -> new Seals(provider).open(name, cookie, clock.now()))
                .map(text -> JsonCodec.PLAIN.read(Json.parse(text), Pending.class))
                .orElseThrow(() -> AuthError.invalid("this login was not started in this browser within the last "
                        + LOGIN_TIME.toMinutes() + " minutes; start again"));
        String code = query.first("code").orElse("");
        CompletableFuture<User> user = code.isBlank()
                ? CompletableFuture.failedFuture(AuthError.invalid(
                        "the provider answers " + query.first("error").orElse("without a code")
                                + query.first("error_description")
                                        .map(text -> ": " + text)
                                        .orElse("")
                                + (query.all("error").contains("invalid_scope")
                                        ? ". An admin can name the scopes with 'slipway auth sso set --scope SCOPE'"
                                        : "")))
                : sso.finish(
                        provider, pending.attempt, code, uid -> issuer.audit().login(request, uid, "", 403));
        return user.thenApply(known -> loggedIn(request, provider, pending, known))
                .exceptionally(failure -> refused(pending, error(failure)))
                .thenApply(response -> withCookie(response, name, "", Duration.ZERO));
    }

    private HttpResponse loggedIn(HttpRequest request, Provider provider, Pending pending, User user) {
        if (!pending.challenge.isEmpty()) {
            String code = new Seals(provider)
                    .seal(
                            pending.challenge,
                            user.uid() + " " + user.stamp(),
                            clock.now().plus(CODE_TIME));
            return pending.port == 0 ? shown(code, user) : toCommand(pending, "code", code);
        }
        String token = issuer.newToken(request, user, Instant.MAX).text();
        if (pending.showsToken) {
            return shown(token, user);
        }
        HttpResponse back = redirect(pending.page);
        return back.withHeaders(back.headers()
                .with("Set-Cookie", Cookies.set(token, issuer.sessions().life(), secure)));
    }

    private HttpResponse refused(Pending pending, AuthError error) {
        return pending.port == 0
                ? form(error, pending.page)
                : toCommand(pending, "error", String.valueOf(error.getMessage()));
    }

    private HttpResponse redeem(HttpRequest request) {
        Auth.SsoCode body = Bodies.read(request, Auth.SsoCode.class);
        User user = new Seals(provider())
                .open(Sha256.of(body.verifier().orElse("")), body.code().orElse(""), clock.now())
                .map(text -> text.split(" ", 2))
                .flatMap(parts -> issuer.accounts()
                        .get()
                        .user(parts[0])
                        .filter(one -> one.stamp().equals(parts[1])))
                .orElseThrow(
                        () -> AuthError.invalid("the code is incomplete, belongs to another login, or is older than "
                                + CODE_TIME.toMinutes() + " minutes; log in again"));
        return Bodies.json(
                200,
                new Auth.Session(
                        user.uid(), issuer.newToken(request, user, Instant.MAX).text()));
    }

    private CompletableFuture<HttpResponse> forBrowser(Supplier<CompletableFuture<HttpResponse>> work) {
        return CompletableFuture.completedFuture(work)
                .thenCompose(Supplier::get)
                .exceptionally(failure -> form(error(failure), LoginRedirect.HOME));
    }

    private static AuthError error(Throwable failure) {
        Throwable cause = Failures.cause(failure);
        if (cause instanceof NotLeadingException) {
            return AuthError.noLeader(String.valueOf(cause.getMessage()));
        }
        if (cause instanceof AuthError error) {
            return error;
        }
        throw new CompletionException(cause);
    }

    private HttpResponse form(AuthError error, String page) {
        return new LoginPage(issuer.sessions())
                .form(error.status(), "Single sign-on failed: " + error.getMessage() + ".", "", page);
    }

    private static HttpResponse shown(String code, User user) {
        HttpResponse page = CODE.response(200, Map.of("code", code, "uid", user.uid()));
        return page.withHeaders(page.headers().with("Cache-Control", "no-store"));
    }

    private static HttpResponse toCommand(Pending pending, String name, String value) {
        return redirect("http://127.0.0.1:" + pending.port + "/" + pending.challenge + "?" + name + "="
                + URLEncoder.encode(value.substring(0, Math.min(PAGE_MAX, value.length())), StandardCharsets.UTF_8));
    }

    private static HttpResponse redirect(String target) {
        return new HttpResponse.Full(303, Headers.of("Location", target, "Cache-Control", "no-store"), new byte[0]);
    }

    private HttpResponse withCookie(HttpResponse response, String name, String value, Duration life) {
        return response.withHeaders(response.headers()
                .with(
                        "Set-Cookie",
                        name + "=" + value + "; Path=" + LoginAttempt.CALLBACK + "; Max-Age=" + life.toSeconds()
                                + "; HttpOnly; SameSite=Lax" + (secure ? "; Secure" : "")));
    }
}
