package io.slipway.node.master;

import io.slipway.access.Auth;
import io.slipway.access.AuthConfig;
import io.slipway.admission.Machines;
import io.slipway.dns.names.Zone;
import io.slipway.dns.server.DnsConfig;
import io.slipway.events.EventFile;
import io.slipway.frontdoor.AgentRoutes;
import io.slipway.frontdoor.FrontDoor;
import io.slipway.frontdoor.PagePorts;
import io.slipway.frontdoor.UnknownFields;
import io.slipway.http.AuthorizedTransport;
import io.slipway.http.Headers;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpResponse;
import io.slipway.http.HttpTransport;
import io.slipway.http.LoopbackTransport;
import io.slipway.http.NetworkTransport;
import io.slipway.http.Peer;
import io.slipway.http.tls.Revocation;
import io.slipway.master.Master;
import io.slipway.master.MasterConfig;
import io.slipway.master.http.AgentProof;
import io.slipway.membership.ClusterIdentity;
import io.slipway.membership.LeaderForwarder;
import io.slipway.membership.MasterDoors;
import io.slipway.node.process.Home;
import io.slipway.node.process.NodeException;
import io.slipway.node.process.OverloadLimits;
import io.slipway.node.process.ProcessContext;
import io.slipway.node.settings.MembershipSettings;
import io.slipway.node.settings.VipSettings;
import io.slipway.overview.changes.WatchedWrites;
import io.slipway.placement.Strategy;
import io.slipway.replication.ReplicatedLog;
import io.slipway.replication.raft.LogTls;
import io.slipway.replication.raft.RaftLog;
import io.slipway.runtime.health.UnitHealth;
import io.slipway.runtime.pem.Pem;
import io.slipway.scheduler.Scheduler;
import io.slipway.scheduler.SchedulerConfig;
import io.slipway.scheduler.operations.SchedulerApi;
import io.slipway.services.http.ServicePaths;
import io.slipway.topology.NodeNetwork;
import io.slipway.topology.names.NodeDns;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import javax.net.ssl.SSLContext;

/** Starts the {@link Components} of a master on its log, and puts them behind its front door. */
public final class ControlPlane {
    /** If connecting to the leader takes longer, it is considered unreachable. */
    private static final Duration CONNECT_LIMIT = Duration.ofSeconds(2);

    /** How long the leader may take to respond: as long as the slowest request, the installation of a package. */
    private static final Duration ANSWER_LIMIT = Duration.ofMinutes(2);

    private final CompletableFuture<AgentRoutes> agents = new CompletableFuture<>();
    private final CompletableFuture<HttpHandler> guarded = new CompletableFuture<>();
    private final CompletableFuture<HttpHandler> forwarding = new CompletableFuture<>();
    private final Foundation base;
    private final SharedComponents shared;
    private final HttpHandler local;
    private final Optional<Restoration> restoration;

    /**
     * The configuration of a master.
     *
     * @param frontDoor this master's own front door, as the other masters and their clients reach it
     * @param publicUrl the front door as tasks reach it
     * @param agentProof how agents of other processes prove that they may register; without it, they are refused
     * @param membership which masters replicate the log
     * @param tls empty without TLS
     * @param placement how the scheduler chooses between agents
     * @param limits when requests and changes are refused
     * @param prometheusUrl answers the queries of users
     * @param dns empty if DNS is switched off
     * @param logKeyFile empty for the default
     */
    public record Config(
            MasterConfig master,
            URI frontDoor,
            String publicUrl,
            Optional<AgentProof> agentProof,
            MembershipSettings membership,
            Optional<Tls> tls,
            Strategy placement,
            AuthConfig auth,
            OverloadLimits limits,
            Optional<String> prometheusUrl,
            int historyMegabytes,
            Optional<DnsConfig> dns,
            VipSettings vips,
            PagePorts pagePorts,
            Optional<Path> logKeyFile) {
        SchedulerConfig scheduler() {
            return SchedulerConfig.of(master.hostname(), this::publicUrl)
                    .withPlacement(placement)
                    .withWaitingChangesMax(limits.changes());
        }
    }

    /**
     * What a master has only with TLS.
     *
     * @param log how the masters authenticate each other at the port of the log
     * @param masters for connections to the front doors of other masters
     * @param joinApi creates the API that issues the certificates of agents
     * @param health of its certificates
     */
    public record Tls(
            LogTls log, SSLContext masters, Function<Machines, HttpHandler> joinApi, Supplier<UnitHealth> health) {}

    /** @param joined returns the log as the components see it */
    ControlPlane(
            ProcessContext process,
            Config config,
            Home home,
            Optional<PendingRestore> restored,
            UnaryOperator<ReplicatedLog> joined,
            Consumer<String> onFailure) {
        CompletableFuture<SchedulerApi> scheduling = new CompletableFuture<>();
        base = Foundation.open(
                process,
                config,
                home,
                joined,
                () -> scheduling.isDone() && scheduling.join().isLeading(),
                onFailure);
        HttpTransport leader = asNode(config, new LoopbackTransport(when(forwarding)));
        shared = SharedComponents.start(base, leader, EpochWiring.start(base, restored, onFailure));
        scheduling.complete(shared.scheduler().api());
        RunningComponents running = new RunningComponents();
        WatchedWrites writes = new WatchedWrites();
        try {
            running.start(
                    Components.ALL,
                    new Wiring.Context(
                            base,
                            shared,
                            AgentRoutes.when(agents),
                            when(guarded),
                            leader,
                            writes,
                            running::health,
                            forwarding));
        } finally {
            // Closed in reverse: the components before the log, and the log before the event loops that it calls.
            process.closers().onClose("log", base.log()::close);
            process.closers().add("components", running);
            process.closers().onClose("leadership", base.leadership()::close);
            process.closers().add("network", shared.network());
            process.closers().add("revocations", shared.revocations());
        }
        restoration = restored.map(pending -> new Restoration(base, shared, pending, AgentRoutes.when(agents)));
        local = writes.inFrontOf(shared.enforcement().inFrontOf(new UnknownFields(Components.PATHS, running.router())));
    }

    /**
     * Returns when this master has joined the others; if it is the only one, when it has become the leader.
     *
     * @param onFailure called once, when the log fails or the master is fenced, so that the process must end
     */
    public static ControlPlane start(ProcessContext process, Config config, Home home, Consumer<String> onFailure) {
        EpochWiring.fence(home).ifPresent(fence -> {
            throw new NodeException(fence.successor().explanation());
        });
        ControlPlane controlPlane =
                new ControlPlane(process, config, home, PendingRestore.of(home), log -> log, onFailure);
        controlPlane.base.startLog();
        return controlPlane;
    }

    /**
     * Opens the front door: from now on requests are answered.
     *
     * @param routes forwards requests to agents, below {@code /agent/<id>}
     */
    public void open(FrontDoor door, AgentRoutes routes) {
        Optional<SSLContext> tls = base.config().tls().map(Tls::masters);
        HttpHandler forwarder = new LeaderForwarder(
                Components.PATHS,
                base.leadership(),
                auth().audited(local),
                base.shared().loop(),
                master -> new NetworkTransport(master, CONNECT_LIMIT, ANSWER_LIMIT, tls),
                base.config().frontDoor().getRawAuthority(),
                base.shared().ids(),
                base.config().membership().electionTimeout());
        agents.complete(routes);
        guarded.complete(auth().gate(local));
        forwarding.complete(forwarder);
        Revocation revocation = (peer, certificate) -> peer.role() == Peer.Role.AGENT
                ? shared.admission().refusal(peer.name(), () -> Pem.keyFingerprint(certificate))
                : Optional.empty();
        ServicePaths paths = new ServicePaths(scheduler().endpoints());
        door.open(
                paths.inFrontOf(Components.teamPages(base, shared)
                        .inFrontOf(Components.PATHS, ofThisCluster(auth().gate(namingMasters(forwarder))))),
                revocation,
                path -> paths.find(path).isPresent());
    }

    private HttpHandler namingMasters(HttpHandler door) {
        return base.config().membership().isReplicated()
                ? new MasterDoors(base.raft(), base.leadership(), base.shared().loop()).inFrontOf(door)
                : door;
    }

    /** To the front door of another master, as a node of the cluster. */
    static HttpTransport toMaster(Config config, URI door) {
        return asNode(
                config,
                new NetworkTransport(
                        door, CONNECT_LIMIT, ANSWER_LIMIT, config.tls().map(Tls::masters)));
    }

    /** Agents get nothing from an empty or outdated state. */
    private HttpHandler ofThisCluster(HttpHandler door) {
        HttpHandler restored = restoration.map(one -> one.inFrontOf(door)).orElse(door);
        return shared.epochs()
                .inFrontOf(ClusterIdentity.inFrontOf(restored, auth()::cluster), ClusterIdentity::isSession);
    }

    /** Without TLS, nodes identify themselves by the join token. */
    private static HttpTransport asNode(Config config, HttpTransport transport) {
        return config.auth()
                .joinToken()
                .flatMap(token -> token.addTo(Headers.NONE).first("Authorization"))
                .<HttpTransport>map(field -> new AuthorizedTransport(transport, field))
                .orElse(transport);
    }

    private static HttpHandler when(CompletableFuture<HttpHandler> open) {
        return request -> open.<HttpResponse>thenCompose(
                handler -> handler.handle(request).thenApply(response -> response));
    }

    SharedComponents shared() {
        return shared;
    }

    /** Where the agents of this process register. */
    public Master master() {
        return shared.master();
    }

    /** Keeps apps running. */
    public Scheduler scheduler() {
        return shared.scheduler();
    }

    /** Logins and permissions. */
    public Auth auth() {
        return shared.auth();
    }

    /** False while policies are only reported, and without logins. */
    public boolean enforcesPolicies() {
        return shared.policies().state().enforces();
    }

    /** The DNS server of this master. */
    public NodeDns dns() {
        return shared.network().dns();
    }

    /** Its DNS server and virtual IPs. */
    public NodeNetwork network() {
        return shared.network();
    }

    /** The nodes and tasks that have names now. */
    public Zone zone() {
        return shared.names().zone();
    }

    /** The event log. */
    public EventFile events() {
        return base.events();
    }

    /** The replicated log. */
    public RaftLog log() {
        return base.raft();
    }
}
