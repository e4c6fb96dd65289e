package io.slipway.access.http;

import io.slipway.access.audit.Audit;
import io.slipway.access.login.Login;
import io.slipway.access.passwords.Passwords;
import io.slipway.access.sso.SingleSignOn;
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
import io.slipway.http.paths.Shows;
import io.slipway.runtime.metrics.Metrics;
import io.slipway.runtime.time.Clock;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/** The API for users, tokens and logins, with the login page and the pages that the dcos CLI reads. */
public final class AuthApi {
    /** The paths of this API. */
    public static final Component COMPONENT = Component.of(
                    "auth", "/acs", "/login", "/metadata", "/dcos-metadata", "/pkgpanda", "/ca", "/system/v1/audit")
            .serves("GET POST", "/login", Need.OPEN, "the page to log in with a browser")
            .serves("", "/acs/api/v1/auth/login", Need.OPEN, "logging in")
            .serves("GET", SsoLoginApi.START + "/**", Need.OPEN, "single sign-on with a browser")
            .serves("POST", SsoLoginApi.REDEEM, Need.OPEN, "single sign-on of a command")
            .serves("", SsoApi.PATH, Need.ADMINISTER, "the settings of single sign-on")
            .serves("GET", "/acs/api/v1/auth/providers", Need.OPEN, "the ways to log in")
            .serves("GET", "/acs/api/v1/auth/jwks", Need.OPEN, "the public keys of tokens")
            .serves("GET", "/ca/dcos-ca.crt", Need.OPEN, "the certificate of the cluster's authority")
            .serves("GET", "/dcos-metadata/**", Need.OPEN, "the version, for the dcos CLI")
            .serves("GET POST", "/acs/api/v1/auth/logout", Need.LOGIN, "ending one's own token")
            .serves("GET", "/acs/api/v1/auth/whoami", Need.LOGIN, "who one is")
            .serves("", "/acs/api/v1/auth/keys/**", Need.ADMINISTER, "signing keys and their rotation")
            .serves("", "/acs/api/v1/tokens/**", Need.LOGIN, "API tokens: one's own; of others admins only")
            .serves("POST", "/acs/api/v1/auth/password", Need.LOGIN, "changing one's own password")
            .serves("", "/acs/api/v1/users/**", Need.ADMINISTER, "users, service accounts, grants")
            .serves("GET", "/system/v1/audit", Need.ADMINISTER, "the audit log")
            .serves("POST", "/system/v1/audit/lines", Need.NODE, "audit lines of the other masters")
            .serves("GET", "/metadata", Need.VIEW, "the id of the cluster, for the dcos CLI")
            .serves("GET", "/pkgpanda/active.buildinfo.full.json", Need.VIEW, "the build, for the dcos CLI")
            .followers("POST", "/login|/acs/api/v1/auth/login", Follower.LOGIN)
            .followers("", "/login|/acs/api/v1/auth/(login|providers|jwks|whoami)", Follower.HERE)
            .followers("", SsoLoginApi.START, Follower.HERE)
            .followers("", "/metadata|/(ca|dcos-metadata|pkgpanda)/.*", Follower.HERE)
            .measured("/acs/api/v1/auth", "/acs/api/v1/users", "/acs/api/v1/tokens", "/login")
            .shows("/metadata|/pkgpanda/.*", Shows.NO_DEFINITIONS);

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
            SingleSignOn sso) {
        Router router = open(cluster);
        UsersApi users = new UsersApi(directory, sessions, passwords, cryptoExecutor);
        users.register(router);
        new SsoApi(sso).register(router);
        new SsoLoginApi(sso, tokenIssuer, clock, cluster.secure).register(router);
        new LoginApi(tokenIssuer, clock, cluster.secure).register(router);
        new TokensApi(callers, directory, sessions, tokens, login, users, clock, cluster.secure).register(router);
        return router.mount("/system/v1/audit", auditApi);
    }

    /** The API of a cluster without login: the pages that need none. All other paths return an error that says so. */
    public Router routesWithoutLogin(Cluster cluster) {
        HttpHandler off = request -> CompletableFuture.completedStage(Bodies.error(new AuthError(
                404,
                AuthError.Code.ERR_AUTH_OFF,
                "this cluster has no login: everyone who can reach it has full access. Set auth = true in"
                        + " master.conf, or start with 'slipway up --auth'")));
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
        return router;
    }
}
