package io.slipway.access.http;

import io.slipway.access.passwords.Passwords;
import io.slipway.access.permissions.Grant;
import io.slipway.access.permissions.Role;
import io.slipway.access.tokens.Sessions;
import io.slipway.access.tokens.Tokens;
import io.slipway.access.users.AuthError;
import io.slipway.access.users.Directory;
import io.slipway.access.users.User;
import io.slipway.client.Auth;
import io.slipway.client.Auth.Origin;
import io.slipway.client.Auth.UserChange;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.Precondition;
import io.slipway.http.paths.Need;
import io.slipway.http.paths.Parameter;
import io.slipway.http.paths.Route;
import io.slipway.http.paths.Routes;
import io.slipway.marathonapi.PathId;
import io.slipway.runtime.text.WrittenId;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** {@code /acs/api/v1/users}: users, service accounts and their roles. For admins only. */
final class UsersApi {
    static final String PATH = "/acs/api/v1/users";

    private static final String ONE = PATH + "/{uid}";
    private static final String GRANTS = ONE + "/grants";

    static final Routes<UsersApi> ROUTES = Routes.of(
            Route.of("listUsers", "GET", PATH, Need.ADMINISTER, "Lists users and service accounts.")
                    .query(Parameter.text("type", "With 'service', only service accounts."))
                    .returns(200, Auth.Users.class)
                    .by((api, request, path) -> done(200, api.list(request))),
            Route.of("getUser", "GET", ONE, Need.ADMINISTER, "Returns a user.")
                    .returns(200, Auth.User.class)
                    .by((api, request, path) -> api.show(path.get("uid"))),
            Route.of("createUser", "PUT", ONE, Need.ADMINISTER, "Creates a user or a service account.")
                    .reads(UserChange.class)
                    .returns(201)
                    .by((api, request, path) -> api.create(request, path.get("uid"))),
            Route.of("changeUser", "PATCH", ONE, Need.ADMINISTER, "Changes a user.")
                    .reads(UserChange.class)
                    .returns(204)
                    .by((api, request, path) -> api.change(request, path.get("uid"))),
            Route.of("deleteUser", "DELETE", ONE, Need.ADMINISTER, "Removes a user.")
                    .returns(204)
                    .by((api, request, path) -> api.losing(
                            path.get("uid"), true, uid -> api.directory.remove(uid, Precondition.of(request)))),
            Route.of("revokeUserTokens", "DELETE", ONE + "/tokens", Need.ADMINISTER, "Revokes all tokens of a user.")
                    .returns(204)
                    .by((api, request, path) -> noContent(() -> api.directory.revokeAll(path.get("uid")))),
            Route.of("listGrants", "GET", GRANTS, Need.ADMINISTER, "Lists the roles of a user.")
                    .returns(200, GrantList.class)
                    .by((api, request, path) -> done(
                            200, new GrantList(grants(api.find(path.get("uid")).grants())))),
            Route.of("grantRole", "PUT", GRANTS, Need.ADMINISTER, "Gives a user a role.")
                    .reads(Auth.Grant.class)
                    .returns(204)
                    .by((api, request, path) -> noContent(() -> api.directory.grant(
                            path.get("uid"),
                            parsed(Bodies.read(request, Auth.Grant.class)),
                            Precondition.of(request)))),
            Route.of("revokeRole", "DELETE", GRANTS, Need.ADMINISTER, "Takes a role from a user.")
                    .query(Parameter.text("role", "The role."), Parameter.text("path", "Its path; / without it."))
                    .returns(204)
                    .by((api, request, path) -> api.revoke(request, path.get("uid"))));

    private record GrantList(List<Auth.Grant> array) {}

    private final Directory directory;
    private final Sessions sessions;
    private final Passwords passwords;
    private final Executor cryptoExecutor;

    UsersApi(Directory directory, Sessions sessions, Passwords passwords, Executor cryptoExecutor) {
        this.directory = directory;
        this.sessions = sessions;
        this.passwords = passwords;
        this.cryptoExecutor = cryptoExecutor;
    }

    private Auth.Users list(HttpRequest request) {
        boolean services =
                request.query().first("type").filter("service"::equals).isPresent();
        return new Auth.Users(directory.accounts().users().stream()
                .filter(user -> !services || user.isService())
                .map(this::user)
                .toList());
    }

    private User find(String uid) {
        return directory
                .accounts()
                .user(uid)
                .orElseThrow(
                        () -> new AuthError(404, AuthError.Code.ERR_UNKNOWN_USER_ID, "there is no user '" + uid + "'"));
    }

    private CompletableFuture<HttpResponse> show(String uid) {
        User user = find(uid);
        return CompletableFuture.completedFuture(Precondition.tagged(Bodies.json(200, user(user)), user.version()));
    }

    private CompletableFuture<HttpResponse> create(HttpRequest request, String uid) {
        UserChange body = Bodies.read(request, UserChange.class);
        String description = body.description().orElse("");
        Optional<String> password = body.password();
        Optional<String> key = body.publicKey();
        if (password.isPresent() == key.isPresent()) {
            throw AuthError.invalid(
                    "expected either a password, for a person, or a public_key (RSA, PEM), for a" + " service account");
        }
        User.check(uid, description);
        List<Grant> grants = body.grants().stream().map(UsersApi::parsed).toList();
        key.ifPresent(Tokens::publicKey);
        password.ifPresent(Passwords::check);
        return hashed(password)
                .thenCompose(hash -> directory.create(
                        uid, description, hash.orElse(""), key.orElse(""), grants, Precondition.of(request)))
                .thenApply(user -> HttpResponse.empty(201));
    }

    private CompletableFuture<HttpResponse> change(HttpRequest request, String uid) {
        UserChange body = Bodies.read(request, UserChange.class);
        if (!body.grants().isEmpty()) {
            throw AuthError.invalid("grants are only for a new user; give roles at " + PATH + "/" + uid + "/grants");
        }
        Optional<String> password = body.password();
        Optional<String> key = body.publicKey();
        key.ifPresent(Tokens::publicKey);
        password.ifPresent(Passwords::check);
        return hashed(password)
                .thenCompose(hash -> directory.change(uid, body.description(), hash, key, Precondition.of(request)))
                .thenApply(user -> HttpResponse.empty(204));
    }

    private CompletableFuture<HttpResponse> revoke(HttpRequest request, String uid) {
        Grant grant = parsed(
                new Auth.Grant(request.query().first("role"), request.query().first("path")));
        return losing(uid, false, any -> directory.revoke(uid, grant, Precondition.of(request)));
    }

    /** Takes roles away, and warns of the secrets that the user may still know. */
    private CompletableFuture<HttpResponse> losing(
            String uid, boolean removed, Function<String, CompletableFuture<User>> change) {
        List<Grant> before =
                directory.accounts().user(uid).map(this::secretRoles).orElse(List.of());
        return change.apply(uid).thenApply(user -> {
            List<Grant> left = removed ? List.of() : secretRoles(user);
            return HttpResponse.empty(204)
                    .withWarnings(before.stream()
                            .filter(was ->
                                    left.stream().noneMatch(is -> was.path().isWithin(is.path())))
                            .map(was -> uid + " could read the secrets below " + was.path()
                                    + (was.role() == Role.DEVELOPER ? "" : ", and may have tokens of its CI accounts")
                                    + ". Change them; 'slipway secret list' shows the secrets")
                            .distinct()
                            .toList());
        });
    }

    private List<Grant> secretRoles(User user) {
        return Stream.concat(
                        user.grants().stream(),
                        user.remote().stream().flatMap(remote -> sessions.grantsOfGroups(remote.groups()).stream()))
                .filter(grant -> grant.role() != Role.VIEWER)
                .toList();
    }

    CompletableFuture<Optional<String>> hashed(Optional<String> password) {
        return password.isEmpty()
                ? CompletableFuture.completedFuture(Optional.empty())
                : CompletableFuture.supplyAsync(() -> password.map(passwords::hash), cryptoExecutor);
    }

    private static Grant parsed(Auth.Grant grant) {
        return grant(grant.role().orElse(""), grant.path().orElse("/"));
    }

    static Grant grant(String role, String path) {
        Role known = Role.of(role)
                .orElseThrow(() -> AuthError.invalid(
                        "role '" + role + "': expected admin, operator, developer or viewer, or owner"));
        WrittenId.emptyPart(path).ifPresent(why -> {
            throw AuthError.invalid("the path " + why);
        });
        try {
            return new Grant(known, PathId.parse(path));
        } catch (IllegalArgumentException e) {
            throw AuthError.invalid(String.valueOf(e.getMessage()));
        }
    }

    private Auth.User user(User user) {
        return new Auth.User(
                user.uid(),
                PATH + "/" + user.uid(),
                user.description(),
                user.isService(),
                user.remote().isPresent() ? "oidc" : "internal",
                user.remote().isPresent() ? "sso" : "",
                user.publicKey(),
                grants(user.grants()),
                user.version(),
                origin(user));
    }

    Origin origin(User user) {
        return new Origin(
                user.remote()
                        .map(remote -> directory.accounts().confirmedUntil(user).truncatedTo(ChronoUnit.SECONDS)),
                user.remote().map(remote -> List.copyOf(remote.groups())),
                user.remote().map(remote -> grants(sessions.grantsOfGroups(remote.groups()))),
                Optional.of(user.remote().isPresent()));
    }

    static List<Auth.Grant> grants(List<Grant> grants) {
        return grants.stream()
                .map(grant -> Auth.Grant.of(grant.role().word(), grant.path().toString()))
                .toList();
    }

    private static CompletableFuture<HttpResponse> noContent(Supplier<CompletableFuture<User>> change) {
        return change.get().thenApply(user -> HttpResponse.empty(204));
    }

    private static CompletableFuture<HttpResponse> done(int status, Object body) {
        return CompletableFuture.completedFuture(Bodies.json(status, body));
    }
}
