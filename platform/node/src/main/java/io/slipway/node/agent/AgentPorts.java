package io.slipway.node.agent;

import io.slipway.admission.AgentJoin;
import io.slipway.admission.CertificateHealth;
import io.slipway.admission.CertificateRenewal;
import io.slipway.agent.Agent;
import io.slipway.agent.session.HttpAgentGateway;
import io.slipway.agent.session.TasksDoor;
import io.slipway.certificates.CertificateException;
import io.slipway.dns.copy.SavedZone;
import io.slipway.dns.source.MasterNames;
import io.slipway.dns.source.Names;
import io.slipway.http.AuthorizedTransport;
import io.slipway.http.FeedFollower;
import io.slipway.http.Headers;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpTransport;
import io.slipway.http.NetworkTransport;
import io.slipway.http.Peer;
import io.slipway.http.RecentTransports;
import io.slipway.http.RetryResponses;
import io.slipway.http.jetty.HttpServerConfig;
import io.slipway.http.tls.NodeTls;
import io.slipway.http.tls.ServerTls;
import io.slipway.http.tls.TlsContexts;
import io.slipway.http.tls.TlsFolder;
import io.slipway.membership.KnownCluster;
import io.slipway.membership.TaskApiProxy;
import io.slipway.mesosapi.agent.AgentGateway;
import io.slipway.node.process.NodeException;
import io.slipway.node.process.ProcessContext;
import io.slipway.node.settings.AgentSettings;
import io.slipway.node.settings.ListenSettings;
import io.slipway.node.settings.TlsSettings;
import io.slipway.runtime.config.ConfigException;
import io.slipway.runtime.health.UnitHealth;
import io.slipway.runtime.loop.EventLoop;
import io.slipway.vips.copy.VipChanges;
import java.net.URI;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/**
 * The ports of an agent, and its connection to the masters. With TLS there are two ports: one for masters, which
 * authenticate by certificate, and one on loopback for tasks, which authenticate by token. Without TLS both use the
 * same port, and the join token identifies the masters.
 */
final class AgentPorts {
    /** If a master hangs for longer, the next one is tried. */
    private static final Duration ANSWER_LIMIT = Duration.ofSeconds(8);

    /** Requests of tasks can take longer, such as the installation of a package. */
    private static final Duration TASKS_LIMIT = Duration.ofMinutes(2);

    private static final HttpHandler STARTING = request ->
            CompletableFuture.completedStage(RetryResponses.retryLater("the agent is starting; try again in a moment"));
    /** Resolvers wait 5 s. */
    private static final Duration NAMES_LIMIT = Duration.ofSeconds(2);

    private static final int MASTERS_MAX = 8;
    private static final String LOOPBACK = "127.0.0.1";

    private final ProcessContext process;
    private final AgentSettings settings;
    private final Optional<NodeTls> tls;
    private final Optional<SSLContext> trustedMasters;
    private final CompletableFuture<HttpHandler> api = new CompletableFuture<>();
    private final CompletableFuture<HttpHandler> taskApi = new CompletableFuture<>();
    private final KnownCluster cluster;
    private final int port;
    private volatile Supplier<List<URI>> doors;
    private volatile Optional<CertificateRenewal> renewal = Optional.empty();
    private final String url;
    private final TasksDoor taskPort;

    /** Opens the ports. Requests get 503 until {@link #open}. */
    AgentPorts(ProcessContext process, AgentSettings settings) {
        this.process = process;
        this.settings = settings;
        this.cluster = new KnownCluster(settings.home().resolve("agents/0/meta/cluster"));
        this.doors = settings::masters;
        this.tls = settings.tls().map(files -> certificates(process, settings, files));
        this.trustedMasters = tls.map(certificates -> certificates.context(Set.of(Peer.Role.MASTER)));
        ListenSettings listen = settings.listen();
        HttpHandler forMasters = request -> api.getNow(STARTING).handle(request);
        HttpHandler forTasks = request -> taskApi.getNow(STARTING).handle(request);
        this.port = process.listen(
                        HttpServerConfig.on(listen.host(), listen.port(), listen.hostNames())
                                .withTls(trustedMasters.map(
                                        context -> new ServerTls(context, ServerTls.Clients.CERTIFIED))),
                        settings.limits(),
                        settings.joinToken()
                                .<HttpHandler>map(token -> new JoinTokenAuth(token, forMasters, forTasks))
                                .orElseGet(() -> new MasterCertificateAuth(forMasters)))
                .port();
        this.url = ProcessContext.url(trustedMasters.isPresent() ? "https" : "http", listen.hostname(), port);
        this.taskPort = trustedMasters.isPresent()
                ? new TasksDoor(URI.create(ProcessContext.url(LOOPBACK, listenForTasks(forTasks))), true)
                : new TasksDoor(URI.create(url), false);
    }

    /** The agent's certificate. If there is none yet, a master issues it. */
    private static NodeTls certificates(ProcessContext process, AgentSettings settings, TlsSettings files) {
        AgentJoin join = new AgentJoin(files.folder(), settings.masters());
        try {
            if (!Files.exists(files.folder().resolve(TlsFolder.CA))) {
                join.fetchAuthorities(
                        settings.caFingerprint().orElseThrow(),
                        master -> transport(master, ANSWER_LIMIT, Optional.of(TlsContexts.unverified())));
            }
            NodeTls tls = files.open(process.clock());
            if (!tls.hasCertificate()) {
                SSLContext masters = tls.context(Set.of(Peer.Role.MASTER));
                join.join(
                        settings.joinTokenFile().orElseThrow(),
                        settings.listen().hostname(),
                        tls,
                        master -> transport(master, ANSWER_LIMIT, Optional.of(masters)));
            }
            return files.open(process.clock());
        } catch (AgentJoin.RefusedException e) {
            throw NodeException.refused(String.valueOf(e.getMessage()));
        } catch (AgentJoin.UnansweredException | CertificateException | ConfigException e) {
            throw new NodeException(String.valueOf(e.getMessage()), e);
        }
    }

    private int listenForTasks(HttpHandler handler) {
        return process.listenForTasks(settings.taskPort(), settings.limits(), handler)
                .port();
    }

    /** The health of its certificates; none without TLS. */
    List<Supplier<UnitHealth>> units() {
        Supplier<String> failure =
                () -> renewal.map(CertificateRenewal::failure).orElse("");
        return tls
                .map(certificates -> CertificateHealth.of(certificates, failure, process.clock(), process.metrics()))
                .stream()
                .toList();
    }

    /** The main port. */
    int port() {
        return port;
    }

    /** The URL of the port for tasks. */
    URI taskUrl() {
        return taskPort.address();
    }

    /** The URL of the main port. */
    String url() {
        return url;
    }

    /**
     * Connects to the masters, and opens their API to the tasks.
     *
     * @param loop the agent's
     * @param agent completed when the agent has started
     */
    AgentGateway connectToMasters(EventLoop loop, CompletableFuture<Agent> agent) {
        KnownMasters known =
                new KnownMasters(settings.masters(), settings.home().resolve("masters.txt"));
        CompletableFuture<HttpAgentGateway> created = new CompletableFuture<>();
        HttpAgentGateway gateway = new HttpAgentGateway(
                known.all(),
                settings.joinToken(),
                master -> known.learningFrom(
                        master,
                        transport(master, ANSWER_LIMIT),
                        all -> created.join().use(all)),
                loop,
                process.ids(),
                Optional.of(taskPort));
        created.complete(gateway);
        doors = gateway::doors;
        HttpHandler proxy = new TaskApiProxy(
                process.paths(),
                gateway::doors,
                gateway::session,
                master -> transport(master, TASKS_LIMIT),
                loop,
                process.ids(),
                taskPort.tokens());
        renewal = tls.map(certificates -> CertificateRenewal.start(
                process.loop("renewal"),
                settings.tls().orElseThrow().folder(),
                certificates,
                gateway::doors,
                master -> transport(master, ANSWER_LIMIT)));
        taskApi.complete(
                taskPort.tokens()
                        ? new TaskTokenAuth(token -> agent.thenCompose(started -> started.taskWith(token)), proxy)
                        : request -> proxy.handle(asNodeForBundles(request)));
        return gateway;
    }

    /** Without TLS a task has no token, so the agent asks for the files of bundles with its own. */
    private HttpRequest asNodeForBundles(HttpRequest request) {
        boolean download = request.method().equals("GET")
                && request.path().matches("/package/files/[0-9a-f]{64}")
                && request.headers().first("Authorization").isEmpty();
        return settings.joinToken()
                .filter(_ -> download)
                .map(token -> request.withHeaders(token.addTo(request.headers())))
                .orElse(request);
    }

    /**
     * The names of the cluster, from its masters.
     *
     * @param served whether this agent has a DNS server; only then it keeps a copy
     */
    Names names(boolean served) {
        SavedZone copy =
                process.closers().add("names", new SavedZone(settings.home().resolve("names.gz"), process.clock()));
        if (served) {
            process.closers().add("the copy of names", new FeedFollower("names-copy", vipSources(), copy));
        }
        return new MasterNames(() -> doors.get(), asNode(NAMES_LIMIT), copy, process.clock());
    }

    /** The masters, for the table of virtual IPs. */
    Supplier<List<Supplier<HttpTransport>>> vipSources() {
        Function<URI, HttpTransport> transports = asNode(VipChanges.WAIT.plus(NAMES_LIMIT));
        return () -> doors.get().stream()
                .<Supplier<HttpTransport>>map(master -> () -> transports.apply(master))
                .toList();
    }

    private Function<URI, HttpTransport> asNode(Duration answerLimit) {
        Optional<String> proof =
                settings.joinToken().flatMap(token -> token.addTo(Headers.NONE).first("Authorization"));
        RecentTransports transports = new RecentTransports(
                master -> cluster.only(new NetworkTransport(master, NAMES_LIMIT, answerLimit, trustedMasters)),
                MASTERS_MAX);
        return master -> proof.<HttpTransport>map(field -> new AuthorizedTransport(transports.to(master), field))
                .orElseGet(() -> transports.to(master));
    }

    private HttpTransport transport(URI master, Duration answerLimit) {
        return cluster.only(transport(master, answerLimit, trustedMasters));
    }

    private static HttpTransport transport(URI master, Duration answerLimit, Optional<SSLContext> trust) {
        return new NetworkTransport(master, NetworkTransport.CONNECT_TIMEOUT, answerLimit, trust);
    }

    /** Starts to serve the agent's API to masters. */
    void open(HttpHandler handler) {
        api.complete(handler);
    }
}
