package io.slipway.access.http;

import io.slipway.access.login.Login;
import io.slipway.access.permissions.Identity;
import io.slipway.access.tokens.Sessions;
import io.slipway.access.tokens.Tokens;
import io.slipway.access.users.ApiToken;
import io.slipway.access.users.AuthError;
import io.slipway.access.users.CiAccounts;
import io.slipway.access.users.Directory;
import io.slipway.access.users.SigningKey;
import io.slipway.access.users.User;
import io.slipway.client.Auth;
import io.slipway.client.Auth.Account;
import io.slipway.client.Auth.NewToken;
import io.slipway.client.Auth.PasswordChange;
import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.Precondition;
import io.slipway.http.paths.Follower;
import io.slipway.http.paths.Need;
import io.slipway.http.paths.Parameter;
import io.slipway.http.paths.Route;
import io.slipway.http.paths.Routes;
import io.slipway.runtime.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The caller's own login, password and API tokens; for admins also the tokens of other users and the signing keys.
 */
final class TokensApi {
    private static final String AUTH = "/acs/api/v1/auth";
    private static final String TOKENS = "/acs/api/v1/tokens";
    private static final Duration LIFE = Duration.ofDays(90);
    private static final Duration LIFE_MAX = Duration.ofDays(366);
    private static final Pattern SPAN = Pattern.compile("([1-9]\\d{0,5})([smhd])");
    private static final int NAME_MAX = 100;

    static final Routes<TokensApi> ROUTES = Routes.of(
            Route.of("getPublicKeys", "GET", AUTH + "/jwks", Need.OPEN, "Returns the public keys of tokens.")
                    .follower(Follower.HERE)
                    .returns(200, "keys:[object]")
                    .by((api, request, path) ->
                            done(200, api.tokens.jwks(api.directory.accounts().keys()))),
            Route.of("whoami", "GET", AUTH + "/whoami", Need.LOGIN, "Returns the caller's account.")
                    .follower(Follower.HERE)
                    .returns(200, Account.class)
                    .by((api, request, path) -> api.asUser(request, api::whoami)),
            Route.of("logOutByLink", "GET", AUTH + "/logout", Need.LOGIN, "Revokes the caller's token.")
                    .returns(204)
                    .by((api, request, path) -> api.asUser(request, caller -> api.logout(request, caller))),
            Route.of("logOut", "POST", AUTH + "/logout", Need.LOGIN, "Revokes the caller's token.")
                    .returns(204)
                    .by((api, request, path) -> api.asUser(request, caller -> api.logout(request, caller))),
            Route.of("changePassword", "POST", AUTH + "/password", Need.LOGIN, "Changes the caller's password.")
                    .reads(PasswordChange.class)
                    .returns(204)
                    .by((api, request, path) -> api.asUser(request, caller -> api.password(request, caller))),
            Route.of("listKeys", "GET", AUTH + "/keys", Need.ADMINISTER, "Lists the signing keys.")
                    .returns(200, KeyList.class)
                    .by((api, request, path) -> done(200, api.keys())),
            Route.of("rotateKeys", "POST", AUTH + "/keys/rotate", Need.ADMINISTER, "Creates a new signing key.")
                    .returns(201, KeyRow.class)
                    .by((api, request, path) -> api.directory.rotate().thenApply(key -> Bodies.json(201, key(key)))),
            Route.of(
                            "listTokens",
                            "GET",
                            TOKENS,
                            Need.LOGIN,
                            "Lists API tokens; admins see those of all, owners also those of CI accounts.")
                    .query(Parameter.text("uid", "Those of this user."), Parameter.flag("all", "Those of all users."))
                    .returns(200, Auth.Tokens.class)
                    .by((api, request, path) -> api.asUser(request, caller -> api.list(request, caller))),
            Route.of(
                            "createToken",
                            "POST",
                            TOKENS,
                            Need.LOGIN,
                            "Creates an API token: admins for anybody, owners also for CI accounts.")
                    .reads(NewToken.class)
                    .returns(201, Auth.Token.class)
                    .by((api, request, path) -> api.asUser(request, caller -> api.create(request, caller))),
            Route.of(
                            "revokeToken",
                            "DELETE",
                            TOKENS + "/{id}",
                            Need.LOGIN,
                            "Revokes a token: admins any, owners also those of CI accounts.")
                    .returns(204)
                    .by((api, request, path) -> api.asUser(request, caller -> api.revoke(caller, path.get("id")))));

    private record KeyList(List<KeyRow> array) {}

    private record KeyRow(String id, Instant created, boolean signs) {}

    private final Callers callers;
    private final Directory directory;
    private final Sessions sessions;
    private final Tokens tokens;
    private final Login login;
    private final UsersApi users;
    private final Clock clock;
    private final boolean secure;

    TokensApi(
            Callers callers,
            Directory directory,
            Sessions sessions,
            Tokens tokens,
            Login login,
            UsersApi users,
            Clock clock,
            boolean secure) {
        this.callers = callers;
        this.directory = directory;
        this.sessions = sessions;
        this.tokens = tokens;
        this.login = login;
        this.users = users;
        this.clock = clock;
        this.secure = secure;
    }

    private CompletableFuture<HttpResponse> asUser(
            HttpRequest request, Function<Caller.Known, CompletableFuture<HttpResponse>> answer) {
        return callers.of(request) instanceof Caller.Known known
                        && known.identity().hasAccount()
                ? answer.apply(known)
                : CompletableFuture.completedFuture(Gate.unauthorized("this is for accounts"));
    }

    private CompletableFuture<HttpResponse> whoami(Caller.Known caller) {
        Identity who = caller.identity();
        Optional<User> user = directory.accounts().user(who.name());
        return done(
                200,
                new Account(
                        who.name(),
                        who.kind() == Identity.Kind.SERVICE,
                        caller.api(),
                        caller.expires(),
                        user.map(users::origin).orElse(Auth.Origin.NONE),
                        user.map(any -> UsersApi.grants(who.grants()))));
    }

    /** Revokes the caller's token, and deletes the browser's cookie. */
    private CompletableFuture<HttpResponse> logout(HttpRequest request, Caller.Known caller) {
        boolean browser = request.headers().first("Accept").orElse("").contains("text/html");
        Headers headers = Headers.of("Set-Cookie", Cookies.cleared(secure), "Cache-Control", "no-store");
        return directory
                .revokeToken(caller.token(), caller.expires())
                .thenApply(ended -> browser
                        ? new HttpResponse.Full(303, headers.with("Location", "/login"), new byte[0])
                        : new HttpResponse.Full(204, headers, new byte[0]));
    }

    private CompletableFuture<HttpResponse> password(HttpRequest request, Caller.Known caller) {
        PasswordChange body = Bodies.read(request, PasswordChange.class);
        String old = body.old().orElse("");
        Optional<String> newPassword = body.next();
        if (newPassword.isEmpty()) {
            throw AuthError.invalid("expected {\"old\":...,\"new\":...}");
        }
        io.slipway.access.passwords.Passwords.check(newPassword.get());
        return login.byPassword(caller.identity().name(), old, ClientAddress.of(request))
                .thenCompose(user -> users.hashed(newPassword))
                .thenCompose(hash -> directory.change(
                        caller.identity().name(), Optional.empty(), hash, Optional.empty(), Precondition.NONE))
                .thenApply(user -> HttpResponse.empty(204));
    }

    private CompletableFuture<HttpResponse> list(HttpRequest request, Caller.Known caller) {
        String uid = request.query().first("uid").orElse(caller.identity().name());
        boolean all = request.query().flag("all", false);
        if ((all || !manages(caller, uid)) && !caller.identity().mayAdminister()) {
            throw forbidden("tokens of others are for admins");
        }
        List<Auth.Token> rows = directory.accounts().tokens().stream()
                .filter(token -> all || token.uid().equals(uid))
                .map(token -> token(token, ""))
                .toList();
        return done(200, new Auth.Tokens(rows));
    }

    private CompletableFuture<HttpResponse> create(HttpRequest request, Caller.Known caller) {
        NewToken body = Bodies.read(request, NewToken.class);
        String uid = body.uid().orElse(caller.identity().name());
        String name = body.name().orElse("").strip();
        Duration life = body.expires().map(TokensApi::span).orElse(LIFE);
        if (caller.api()) {
            throw forbidden(
                    "an API token cannot create other tokens, because revoking it would not revoke them; log in first");
        }
        if (!manages(caller, uid) && !caller.identity().mayAdminister()) {
            throw forbidden("tokens for others are for admins");
        }
        if (name.isEmpty() || name.length() > NAME_MAX) {
            throw AuthError.invalid(
                    "name: expected 1 to " + NAME_MAX + " characters that say what the token is for, such as ci");
        }
        return directory
                .issue(uid, name, life)
                .thenApply(issued ->
                        Bodies.json(201, token(issued.token(), sessions.text(issued.token(), issued.key()))));
    }

    /** Returns whether the account is the caller's own, or a CI account of a team that the caller owns. */
    private static boolean manages(Caller.Known caller, String uid) {
        return (uid.equals(caller.identity().name()) && !caller.identity().preview())
                || CiAccounts.teamOf(uid).filter(caller.identity()::mayManage).isPresent();
    }

    private static Duration span(String text) {
        Matcher matcher = SPAN.matcher(text);
        if (matcher.matches()) {
            long number = Long.parseLong(matcher.group(1));
            Duration span = switch (matcher.group(2)) {
                case "s" -> Duration.ofSeconds(number);
                case "m" -> Duration.ofMinutes(number);
                case "h" -> Duration.ofHours(number);
                default -> Duration.ofDays(number);
            };
            if (span.compareTo(LIFE_MAX) <= 0) {
                return span;
            }
        }
        throw AuthError.invalid("expires '" + text + "': expected a time span of at most 366d, such as 90d or 12h");
    }

    /** Admins can revoke any token, including those from logins, whose ids are in the audit log. */
    private CompletableFuture<HttpResponse> revoke(Caller.Known caller, String id) {
        Optional<ApiToken> known = directory.accounts().token(id);
        boolean own = known.filter(token -> manages(caller, token.uid())).isPresent();
        if (!own && !caller.identity().mayAdminister()) {
            throw new AuthError(404, AuthError.Code.ERR_UNKNOWN_TOKEN, "you have no token '" + id + "'");
        }
        return directory
                .revokeToken(id, known.map(ApiToken::expires).orElse(clock.now().plus(sessions.life())))
                .thenApply(done -> HttpResponse.empty(204));
    }

    private KeyList keys() {
        return new KeyList(
                directory.accounts().keys().stream().map(TokensApi::key).toList());
    }

    private static KeyRow key(SigningKey key) {
        return new KeyRow(key.id(), key.created(), key.signs());
    }

    private static Auth.Token token(ApiToken token, String text) {
        return new Auth.Token(
                token.id(), token.uid(), token.name(), token.created(), token.expires(), token.used(), text);
    }

    private static AuthError forbidden(String why) {
        return new AuthError(403, AuthError.Code.ERR_FORBIDDEN, why);
    }

    private static CompletableFuture<HttpResponse> done(int status, Object body) {
        return CompletableFuture.completedFuture(Bodies.json(status, body));
    }
}
