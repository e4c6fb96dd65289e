package io.slipway.access.http;

import io.slipway.access.audit.Audit;
import io.slipway.access.audit.AuditApi;
import io.slipway.access.login.Login;
import io.slipway.access.passwords.Passwords;
import io.slipway.access.sso.SingleSignOn;
import io.slipway.access.sso.TokenExchange;
import io.slipway.access.tokens.Sessions;
import io.slipway.access.tokens.Tokens;
import io.slipway.access.users.AuthError;
import io.slipway.access.users.Directory;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpResponse;
import io.slipway.http.Router;
import io.slipway.http.paths.Component;
import io.slipway.http.paths.Follower;
import io.slipway.http.paths.Need;
import io.slipway.http.paths.PathTable;
import io.slipway.http.paths.Route;
import io.slipway.http.paths.Shows;
import io.slipway.replication.NotLeadingException;
import io.slipway.runtime.metrics.Metrics;
import io.slipway.runtime.time.Clock;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/** The API for users, tokens and logins, with the login page and the pages that the dcos CLI reads. */
public final class AuthApi {
    /** What it serves. */
    public static final Component COMPONENT = Component.of(
                    "auth", "/acs", "/login", "/metadata", "/dcos-metadata", "/pkgpanda", "/ca", "/system/v1/audit")
            .serves(LoginApi.ROUTES)
            .serves(SsoLoginApi.ROUTES)
            .serves(SsoApi.ROUTES)
            .serves(TokensApi.ROUTES)
            .serves(UsersApi.ROUTES)
            .serves(TrustsApi.ROUTES)
            .serves(IdentityApi.ROUTES)
            .serves(AuditApi.ROUTES)
            .passes(Route.passed("", LoginApi.PATH, Need.OPEN, "other methods, which clients of DC/OS try")
                    .follower(Follower.HERE))
            .passes(Route.passed("GET", "/ca/dcos-ca.crt", Need.OPEN, "the certificate of the cluster's authority")
                    .follower(Follower.HERE))
            .passes(Route.passed("GET", "/dcos-metadata/**", Need.OPEN, "the version, for the dcos CLI")
                    .follower(Follower.HERE))
            .passes(Route.passed("GET", "/metadata", Need.VIEW, "the id of the cluster, for the dcos CLI")
                    .follower(Follower.HERE)
                    .shows(Shows.NO_DEFINITIONS))
            .passes(Route.passed(
                            "GET", "/pkgpanda/active.buildinfo.full.json", Need.VIEW, "the build, for the dcos CLI")
                    .follower(Follower.HERE)
                    .shows(Shows.NO_DEFINITIONS))
            .measured("/acs/api/v1/auth", "/acs/api/v1/users", "/acs/api/v1/tokens", "/login");

    private final Directory directory;
    private final Callers callers;
    private final Sessions sessions;
    private final Tokens tokens;
    private final Login login;
    private final Audit audit;
    private final TokenIssuer tokenIssuer;
    private final ReplicationLag lag;

    public AuthApi(
            Directory directory,
            Callers callers,
            Sessions sessions,
            Tokens tokens,
            Login login,
            Audit audit,
            ReplicationLag lag) {
        this.directory = directory;
        this.callers = callers;
        this.sessions = sessions;
        this.tokens = tokens;
        this.login = login;
        this.audit = audit;
        this.tokenIssuer = new TokenIssuer(login, sessions, audit, directory::accounts, directory::firstKey, lag);
        this.lag = lag;
    }

    /**
     * Wraps the front door: authenticates and authorizes each request.
     *
     * @param paths the permission that each request needs
     * @param salt random, for the hashes of passwords in memory
     * @param inside handles the requests that are allowed
     */
    public HttpHandler gate(PathTable paths, String salt, Metrics metrics, HttpHandler inside) {
        return new Gate(
                paths,
                callers,
                new BasicAuth(tokenIssuer, sessions, salt),
                new LongLivedResponses(lag.loop()),
                lag,
                audit,
                metrics,
                inside);
    }

    /**
     * What the API reports about the cluster.
     *
     * @param version the version of Slipway
     * @param address the address of this machine for clients
     * @param secure whether the front door uses TLS
     * @param authority the certificate of the cluster's authority (PEM); empty without TLS
     */
    public record Cluster(String version, String address, boolean secure, Supplier<Optional<String>> authority) {}

    /** The whole API. */
    public Router routes(
            Cluster cluster,
            Passwords passwords,
            Executor cryptoExecutor,
            Clock clock,
            HttpHandler auditApi,
            SingleSignOn sso,
            TokenExchange exchange) {
        Router router = open(cluster).onFailure(NotLeadingException.class, Bodies::notLeading);
        UsersApi users = new UsersApi(directory, sessions, passwords, cryptoExecutor);
        UsersApi.ROUTES.addTo(router, users);
        TrustsApi.ROUTES.addTo(router, new TrustsApi(callers, directory, exchange, audit));
        SsoApi.ROUTES.addTo(router, new SsoApi(sso));
        SsoLoginApi.ROUTES.addTo(router, new SsoLoginApi(sso, tokenIssuer, clock, cluster.secure));
        LoginApi.ROUTES.addTo(router, new LoginApi(tokenIssuer, clock, cluster.secure));
        TokensApi.ROUTES.addTo(
                router, new TokensApi(callers, directory, sessions, tokens, login, users, clock, cluster.secure));
        return router.mount("/", auditApi);
    }

    /** The API of a cluster without login: the pages that need none. All other paths return an error that says so. */
    public Router routesWithoutLogin(Cluster cluster) {
        HttpHandler off = request -> CompletableFuture.completedStage(new AuthError(
                        404,
                        AuthError.Code.ERR_AUTH_OFF,
                        "this cluster has no login: everyone who can reach it has full access. Set auth = true in"
                                + " master.conf, or start 'slipway up' without --no-login")
                .answer());
        Router router = open(cluster).mount("/acs", off).mount("/system/v1/audit", off);
        router.on(
                "GET",
                "/login",
                (request, path) -> CompletableFuture.completedStage(
                        new HttpResponse.Full(302, io.slipway.http.Headers.of("Location", "/"), new byte[0])));
        return router;
    }

    private Router open(Cluster cluster) {
        Router router = new Router();
        new ClusterMetadataApi(
                        cluster.version,
                        cluster.address,
                        () -> directory.accounts().cluster(),
                        cluster.authority)
                .register(router);
        IdentityApi.ROUTES.addTo(router, new IdentityApi(directory, tokens));
        COMPONENT.requirePermissions("", router);
        return router;
    }
}
