package io.slipway.access;

import io.slipway.access.audit.Audit;
import io.slipway.access.http.Audited;
import io.slipway.access.http.AuthApi;
import io.slipway.access.http.Callers;
import io.slipway.access.http.OnBehalf;
import io.slipway.access.http.ReplicationLag;
import io.slipway.access.http.Requesters;
import io.slipway.access.http.Visitors;
import io.slipway.access.login.Login;
import io.slipway.access.passwords.Passwords;
import io.slipway.access.permissions.Grant;
import io.slipway.access.permissions.Role;
import io.slipway.access.sso.SingleSignOn;
import io.slipway.access.sso.TokenExchange;
import io.slipway.access.teams.PreviewPaths;
import io.slipway.access.tokens.Claims;
import io.slipway.access.tokens.ExpiringTokens;
import io.slipway.access.tokens.Sessions;
import io.slipway.access.tokens.Tokens;
import io.slipway.access.users.Directory;
import io.slipway.access.users.SigningKey;
import io.slipway.http.HttpHandler;
import io.slipway.http.Router;
import io.slipway.marathonapi.PathId;
import io.slipway.mesosapi.TaskIdentity;
import io.slipway.replication.ReplicatedLog;
import io.slipway.runtime.component.ComponentContext;
import io.slipway.runtime.events.EventLog;
import io.slipway.runtime.health.Problem;
import io.slipway.runtime.health.UnitHealth;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.loop.Daemons;
import io.slipway.runtime.loop.EventLoop;
import io.slipway.runtime.metrics.Metrics;
import io.slipway.runtime.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Authentication and authorization at the front door of a master. Thread-safe. */
public final class Auth implements AutoCloseable {
    private static final UnitHealth.Unit UNIT =
            new UnitHealth.Unit("slipway-auth", "Slipway Logins", "Logs users in, and checks them at the provider");
    private static final Duration PACKAGE_TOKEN = Duration.ofDays(366);
    private static final int WORKERS = 2;
    private static final int PROVIDER_THREADS = 16;

    /** Hashing a password takes about 0.1 s: with a longer queue the last login would wait too long. */
    private static final int QUEUE = 64;

    private final AuthConfig config;
    private final Executor cryptoExecutor;
    private final Runnable onClose;
    private final Passwords passwords;
    private final Directory directory;
    private final Sessions sessions;
    private final Callers callers;
    private final Audit audit;
    private final EventLog events;
    private final Metrics metrics;
    private final AuthApi routes;
    private final String salt;
    private final HttpHandler api;
    private final Optional<SingleSignOn> singleSignOn;
    private final Tokens tokens = new Tokens();
    private final TokenExchange exchange;
    private final Clock clock;

    /**
     * The audit log.
     *
     * @param lines appends a line
     * @param api serves {@code /system/v1/audit}
     */
    public record AuditLog(EventLog lines, HttpHandler api) {
        /** For a master without logins. */
        public static final AuditLog NONE = new AuditLog(EventLog.NONE, new Router());
    }

    private Auth(
            AuthConfig config,
            ComponentContext context,
            ReplicatedLog log,
            AuditLog auditLog,
            Executor cryptoExecutor,
            Executor providerThreads,
            BiFunction<String, Instant, SigningKey> keys,
            Runnable onClose) {
        EventLoop loop = context.loop();
        Ids ids = context.ids();
        this.config = config;
        this.metrics = context.metrics();
        this.cryptoExecutor = cryptoExecutor;
        this.onClose = onClose;
        this.passwords = new Passwords(config.passwordCost());
        this.directory = new Directory(
                loop,
                log,
                ids,
                new Directory.Settings(AuthConfig.LOGIN, AuthConfig.KEY_AGE, config.first()),
                cryptoExecutor,
                keys);
        this.clock = loop.clock();
        this.sessions = new Sessions(
                directory::accounts,
                tokens,
                ids,
                loop.clock(),
                AuthConfig.LOGIN,
                groups -> config.sights().teams().get().grantsOfGroups(groups),
                config.owner());
        this.callers = new Callers(sessions, config.joinToken(), directory::use, config.sights());
        this.events = context.events();
        this.audit = new Audit(auditLog.lines(), config.paths());
        Login login =
                new Login(directory::accounts, passwords, cryptoExecutor, loop.clock(), metrics, config.awaited());
        this.salt = ids.hex(32);
        this.routes = new AuthApi(
                directory,
                callers,
                sessions,
                tokens,
                login,
                audit,
                new ReplicationLag(loop, directory::isLeading, config.awaited(), config.caughtUp()));
        AuthApi.Cluster cluster =
                new AuthApi.Cluster(config.version(), config.address(), config.secure(), config.authority());
        this.singleSignOn = config.on()
                ? Optional.of(new SingleSignOn(directory, context, providerThreads, sessions))
                : Optional.empty();
        this.exchange = new TokenExchange(
                directory::accounts,
                sessions,
                tokens,
                clock,
                providerThreads,
                config.sights().policies());
        this.api = singleSignOn.isPresent()
                ? routes.routes(cluster, passwords, cryptoExecutor, clock, auditLog.api(), singleSignOn.get(), exchange)
                : routes.routesWithoutLogin(cluster);
    }

    /**
     * Joins the log under the name {@code auth}. The log must not have been started yet.
     *
     * @param context with an event loop for users and tokens
     */
    public static Auth start(AuthConfig config, ComponentContext context, ReplicatedLog log, AuditLog auditLog) {
        ThreadPoolExecutor worker = worker("auth", WORKERS);
        ThreadPoolExecutor provider = worker("sso", PROVIDER_THREADS);
        return new Auth(config, context, log, auditLog, worker, provider, Tokens::newKey, () -> {
            worker.shutdownNow();
            provider.shutdownNow();
        });
    }

    /** As {@link #start}, but hashes passwords on {@code cryptoExecutor} and creates signing keys with {@code keys}. */
    static Auth on(
            Executor cryptoExecutor,
            BiFunction<String, Instant, SigningKey> keys,
            AuthConfig config,
            ComponentContext context,
            ReplicatedLog log,
            AuditLog auditLog) {
        return new Auth(config, context, log, auditLog, cryptoExecutor, cryptoExecutor, keys, () -> {});
    }

    private static ThreadPoolExecutor worker(String name, int threads) {
        ThreadPoolExecutor worker = new ThreadPoolExecutor(
                threads, threads, 30, TimeUnit.SECONDS, new LinkedBlockingQueue<>(QUEUE), Daemons.named(name));
        worker.allowCoreThreadTimeOut(true);
        return worker;
    }

    /** A failing identity provider is a problem, but no fault of this master. */
    public UnitHealth health() {
        return UNIT.well(config.on() ? "logins are on" : "logins are off")
                .withProblems(singleSignOn.map(SingleSignOn::problems).orElse(List.of()));
    }

    /** The same with the problems of tokens that expire, which the leader reports. */
    public UnitHealth health(Map<String, Claims> inSecrets, Instant now) {
        List<Problem> problems = new ArrayList<>(health().problems());
        if (directory.isLeading()) {
            problems.addAll(new ExpiringTokens(directory.accounts().tokens(), inSecrets).problems(now));
        }
        return health().withProblems(problems);
    }

    /**
     * Connects what starts later.
     *
     * @param frontDoor the URL of this master
     */
    public void connect(PreviewPaths previews, Supplier<String> frontDoor) {
        exchange.follow(previews);
        directory.provideIdentity(frontDoor);
    }

    /** A new ID token for a task; empty while the cluster has no key for those. */
    public Optional<String> identityToken(TaskIdentity task) {
        boolean inPreview = config.sights()
                .teams()
                .get()
                .preview(PathId.absolute(task.path()))
                .isPresent();
        return directory.accounts().identity().map(keys -> tokens.sign(task, inPreview, keys, clock.now()));
    }

    /** Whether users have to log in. */
    public boolean isOn() {
        return config.on();
    }

    /** The cluster id; empty while this master does not know it yet. */
    public String cluster() {
        return directory.accounts().cluster();
    }

    /** Wraps the front door: authenticates and authorizes each request. */
    public HttpHandler gate(HttpHandler frontDoor) {
        return config.on() ? routes.gate(config.paths(), salt, metrics, frontDoor) : frontDoor;
    }

    /** Wraps the APIs of the master that answers a request: writes changes to the audit and event logs. */
    public HttpHandler audited(HttpHandler handler) {
        return config.on() ? new Audited(callers, audit, new Requesters(callers, events, handler)) : handler;
    }

    /**
     * Wraps the API of the scheduler or the master for components that call it on behalf of users: checks the
     * permissions of the user.
     *
     * @param prefix the path at which the front door serves the same API; empty for the root
     */
    public HttpHandler onBehalf(HttpHandler inside, String prefix) {
        return config.on()
                ? new OnBehalf(callers, config.paths(), new Requesters(callers, events, inside), prefix)
                : inside;
    }

    /** The users and their roles. */
    public Directory users() {
        return directory;
    }

    /** The paths of which somebody is a developer. */
    public Set<PathId> pathsOfDevelopers() {
        return directory.accounts().users().stream()
                .flatMap(user -> user.identity().grants().stream())
                .filter(grant -> grant.role() == Role.DEVELOPER)
                .map(Grant::path)
                .collect(Collectors.toSet());
    }

    /** Whether a person is a developer of this app by a path other than the root. */
    public boolean hasDeveloper(PathId app) {
        return directory.accounts().users().stream()
                .filter(user -> !user.isService())
                .flatMap(user -> user.identity().grants().stream())
                .anyMatch(grant ->
                        grant.role() == Role.DEVELOPER && !grant.path().isRoot() && app.isWithin(grant.path()));
    }

    /** Authorizes requests to the services of apps. */
    public Visitors visitors() {
        return new Visitors(callers, config.on(), metrics, config.awaited());
    }

    /**
     * The API for users, tokens, keys and logins, and the pages that the dcos CLI reads; see {@link AuthApi#COMPONENT}.
     */
    public HttpHandler api() {
        return api;
    }

    /**
     * Creates an admin if there are no users. Only the leader can do this.
     *
     * @return false if there are users
     */
    public CompletableFuture<Boolean> createFirst(String uid, String password) {
        return CompletableFuture.supplyAsync(() -> passwords.hash(password), cryptoExecutor)
                .thenCompose(hash -> directory.createFirst(Directory.First.person(uid, hash)));
    }

    /** Whether an {@code Authorization} field is that of an admin. */
    public boolean isAdmin(String field) {
        return config.on() && callers.isAdmin(field);
    }

    /** Gives a package an account, as developer of its path or as viewer of all. Returns its only token. */
    public CompletableFuture<String> newAccount(PathId path, String role) {
        Grant grant = role.equals(Role.VIEWER.word()) ? Grant.of(Role.VIEWER) : new Grant(Role.DEVELOPER, path);
        String uid = "package@" + String.join(".", path.segments().reversed());
        return directory
                .putPackageAccount(uid, path, grant)
                .thenCompose(_ -> directory.issue(uid, "own-account", PACKAGE_TOKEN))
                .thenApply(issued -> sessions.text(issued.token(), issued.key()));
    }

    /** Stops the threads. Requests that are being handled fail. */
    @Override
    public void close() {
        onClose.run();
    }
}
