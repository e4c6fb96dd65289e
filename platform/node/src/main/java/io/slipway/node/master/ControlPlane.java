package io.slipway.node.master;

import io.slipway.access.Auth;
import io.slipway.access.AuthConfig;
import io.slipway.access.secrets.Secrets;
import io.slipway.admission.Admission;
import io.slipway.admission.JoinApi;
import io.slipway.endpoints.Prometheus;
import io.slipway.events.EventFile;
import io.slipway.http.AuthorizedTransport;
import io.slipway.http.Headers;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpTransport;
import io.slipway.http.LoopbackTransport;
import io.slipway.http.NetworkTransport;
import io.slipway.http.Peer;
import io.slipway.http.tls.Revocation;
import io.slipway.jobs.Jobs;
import io.slipway.jobs.JobsConfig;
import io.slipway.master.Master;
import io.slipway.master.MasterConfig;
import io.slipway.master.health.ClusterHealth;
import io.slipway.master.health.HealthApi;
import io.slipway.master.health.MastersHealth;
import io.slipway.master.http.AgentProof;
import io.slipway.master.http.AgentSessions;
import io.slipway.membership.LeaderForwarder;
import io.slipway.membership.LeaderLocation;
import io.slipway.membership.Leadership;
import io.slipway.membership.LogMembership;
import io.slipway.membership.MembershipEvents;
import io.slipway.node.frontdoor.AgentRoutes;
import io.slipway.node.frontdoor.FrontDoor;
import io.slipway.node.names.ClusterNames;
import io.slipway.node.output.MasterLog;
import io.slipway.node.process.Distribution;
import io.slipway.node.process.Home;
import io.slipway.node.process.NodeException;
import io.slipway.node.process.OverloadLimits;
import io.slipway.node.process.ProcessContext;
import io.slipway.node.settings.MembershipSettings;
import io.slipway.node.traffic.ClusterTraffic;
import io.slipway.node.traffic.TaskCommands;
import io.slipway.node.vips.ClusterVips;
import io.slipway.overview.changes.WatchedWrites;
import io.slipway.packages.Packages;
import io.slipway.packages.PackagesConfig;
import io.slipway.placement.Strategy;
import io.slipway.replication.MeasuredLog;
import io.slipway.replication.ReplicatedLog;
import io.slipway.replication.raft.LogTls;
import io.slipway.replication.raft.RaftLog;
import io.slipway.runtime.component.ComponentContext;
import io.slipway.runtime.events.EventLog;
import io.slipway.runtime.health.UnitHealth;
import io.slipway.runtime.lifecycle.Closers;
import io.slipway.runtime.metrics.Metrics;
import io.slipway.runtime.pem.Pem;
import io.slipway.scheduler.Scheduler;
import io.slipway.scheduler.SchedulerConfig;
import io.slipway.scheduler.SchedulerMeters;
import io.slipway.scheduler.analysis.Probes;
import io.slipway.scheduler.events.EventHub;
import io.slipway.scheduler.http.MarathonApi;
import io.slipway.scheduler.http.SchedulerApi;
import io.slipway.scheduler.http.ServerInfo;
import io.slipway.scheduler.launch.TaskFactory;
import io.slipway.services.Services;
import io.slipway.services.http.ServicePaths;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/**
 * The components of a master, started and connected: the log, and on it master, scheduler, packages, access control and
 * secrets. All of them join the log before it starts.
 *
 * @param config what it was started with
 * @param home the folder with its state
 * @param log the state of all components, replicated to the other masters
 * @param leadership which master is the leader
 * @param shared the context of small components that share an event loop
 * @param master agents of this process register here
 * @param mesosApi the master's API; with an {@link AgentProof} also for agents of other processes
 * @param marathonApi the scheduler's API
 * @param scheduler keeps apps running
 * @param jobs runs jobs by schedule and on request
 * @param packages installs packages
 * @param services runs plans for stateful services
 * @param autoscaling changes the number of instances of apps with their load
 * @param events the event log
 * @param admission which agents may get certificates
 * @param auth logins and permissions
 * @param secrets the secret store
 * @param names the names of tasks and nodes
 * @param vips the virtual IPs
 * @param traffic the apps for load balancers, and the reports of proxies
 */
public record ControlPlane(
        Config config,
        Home home,
        RaftLog log,
        Leadership leadership,
        ComponentContext shared,
        Master master,
        HttpHandler mesosApi,
        HttpHandler marathonApi,
        Scheduler scheduler,
        Jobs jobs,
        Packages packages,
        Services services,
        Autoscaling autoscaling,
        EventFile events,
        Admission admission,
        Auth auth,
        Secrets secrets,
        ClusterNames names,
        ClusterVips vips,
        ClusterTraffic traffic) {
    private static final Duration READY_LIMIT = Duration.ofSeconds(60);

    /** If connecting to the leader takes longer, it is considered unreachable. */
    private static final Duration CONNECT_LIMIT = Duration.ofSeconds(2);

    /** How long the leader may take to respond: as long as the slowest request, the installation of a package. */
    private static final Duration ANSWER_LIMIT = Duration.ofMinutes(2);

    /**
     * The configuration of a master.
     *
     * @param frontDoor this master's own front door, as the other masters and their clients reach it
     * @param publicUrl the front door as tasks reach it
     * @param agentProof how agents of other processes prove that they may register; without it, they are refused
     * @param membership which masters replicate the log
     * @param logTls how the masters authenticate each other at the port of the log
     * @param placement how the scheduler chooses between agents
     * @param limits when requests and changes are refused
     * @param prometheus answers the queries of users
     */
    public record Config(
            MasterConfig master,
            URI frontDoor,
            String publicUrl,
            Optional<AgentProof> agentProof,
            MembershipSettings membership,
            Optional<LogTls> logTls,
            Strategy placement,
            AuthConfig auth,
            OverloadLimits limits,
            Prometheus prometheus) {}

    /**
     * Returns when this master has joined the others; if it is the only one, when it has become the leader.
     *
     * @param onFailure called once, when the log fails, so that the process must end
     */
    public static ControlPlane start(ProcessContext process, Config config, Home home, Consumer<String> onFailure) {
        RaftLog raft = new RaftLog(config.membership().log(home).withTls(config.logTls()));
        ReplicatedLog log = new MeasuredLog(raft, process.metrics(), process.clock());
        ComponentContext shared = process.component("node");
        raft.keepFormatLevel(shared.loop());
        CompletableFuture<SchedulerApi> scheduling = new CompletableFuture<>();
        Leadership.Self self = new Leadership.Self(config.membership().self(), config.frontDoor());
        BooleanSupplier schedules =
                () -> scheduling.isDone() && scheduling.join().isLeading();
        Leadership leadership =
                new Leadership(self, shared.loop(), log, raft::leader, schedules, raft::majorityContactMs, onFailure);
        EventFile events = process.openEventLog(home);
        Admission admission = Admission.start(shared, log);
        Secrets secrets = Secrets.start(shared, log);
        Master master = Master.start(config.master(), process.component("master", events), log, secrets::find);
        EventHub hub = eventHub(process);
        SchedulerConfig schedulerConfig = scheduler(config);
        Scheduler scheduler = Scheduler.start(
                schedulerConfig, process.component("scheduler", events), log, master.schedulerGateway(), hub::publish);
        scheduling.complete(scheduler.api());
        Jobs jobs = Jobs.start(jobs(config), process.component("jobs", events), log, master.schedulerGateway());
        MarathonApi marathon = new MarathonApi(
                scheduler.api(), hub, info(config, schedulerConfig), process.metrics(), process.clock());
        AuthConfig authConfig = config.auth()
                .withAwaited(() -> MissingLeader.describe(leadership, raft))
                .withPaths(Components.PATHS);
        Auth auth = auth(process, authConfig, home, log, events);
        Packages packages = packages(process, home, config, log, auth, marathon, master);
        Services services = services(shared, events, log, marathon, scheduler);
        Autoscaling autoscaling = new Autoscaling(
                process.component("autoscale", events), log, marathon, scheduler, services, config.prometheus());
        ClusterNames names = ClusterNames.start(process, shared, master, scheduler.endpoints(), raft, leadership);
        String hostname = config.master().hostname();
        ClusterTraffic traffic = new ClusterTraffic(scheduler, shared.ids().hex(8), hostname);
        ControlPlane all = new ControlPlane(
                config,
                home,
                raft,
                leadership,
                shared,
                master,
                mesosApi(process, master, config),
                marathon,
                scheduler,
                jobs,
                packages,
                services,
                autoscaling,
                events,
                admission,
                auth,
                secrets,
                names,
                new ClusterVips(shared, names, scheduler, events, hostname),
                process.closers().add("traffic", traffic));
        all.closeInReverse(process.closers(), log);
        all.startLog(log, process.metrics());
        return all;
    }

    private void closeInReverse(Closers closers, ReplicatedLog measured) {
        closers.onClose("log", measured::close);
        Components.ALL.forEach(wiring ->
                closers.onClose(wiring.component().name(), () -> wiring.close().accept(this)));
        closers.onClose("leadership", leadership::close);
    }

    /** From now on the components get the state of the cluster. */
    private void startLog(ReplicatedLog measured, Metrics metrics) {
        boolean replicated = config.membership().isReplicated();
        if (replicated) {
            MembershipEvents.start(shared.loop(), LogMembership.of(log), events);
        }
        measured.start();
        LogMetrics.register(metrics, log);
        if (!replicated) {
            awaitLeadership(leadership);
        }
    }

    /** Opens the front door of a master without TLS. */
    public void open(FrontDoor door, AgentRoutes agents) {
        open(door, agents, Optional.empty(), Optional.empty());
    }

    /**
     * Opens the front door: from now on requests are answered.
     *
     * @param agents forwards requests to agents, below {@code /agent/<id>}
     * @param tls the connections to other masters
     * @param joinApi issues the certificates of agents
     */
    public void open(FrontDoor door, AgentRoutes agents, Optional<SSLContext> tls, Optional<JoinApi> joinApi) {
        autoscaling.measureAt(agents);
        CompletableFuture<HttpHandler> guarded = new CompletableFuture<>();
        CompletableFuture<HttpHandler> forwarding = new CompletableFuture<>();
        HttpTransport leader =
                asNode(new LoopbackTransport(request -> forwarding.join().handle(request)));
        HttpHandler local = Components.router(new Wiring.Context(
                this,
                agents,
                tls.isPresent(),
                joinApi,
                new MasterLog(home.resolve("")),
                request -> guarded.join().handle(request),
                leader,
                new WatchedWrites()));
        guarded.complete(auth.gate(local));
        HttpHandler forwarder = new LeaderForwarder(
                Components.PATHS,
                leadership,
                auth.audited(local),
                shared.loop(),
                master -> new NetworkTransport(master, CONNECT_LIMIT, ANSWER_LIMIT, tls),
                config.frontDoor().getRawAuthority(),
                shared.ids());
        forwarding.complete(forwarder);
        packages.copyBundlesFrom(leader);
        names.copyFrom(leader);
        vips.copyFrom(leader);
        traffic.reportTo(leader);
        scheduler.checkWith(new Probes(config.prometheus(), new TaskCommands(agents)));
        Revocation revocation = (peer, certificate) -> peer.role() == Peer.Role.AGENT
                ? admission.refusal(peer.name(), () -> Pem.keyFingerprint(certificate))
                : Optional.empty();
        ServicePaths paths = new ServicePaths(scheduler.endpoints());
        door.open(
                paths.inFrontOf(auth.gate(forwarder)),
                revocation,
                path -> paths.find(path).isPresent());
    }

    /** Without TLS, nodes identify themselves by the join token. */
    private HttpTransport asNode(HttpTransport transport) {
        return config.auth()
                .joinToken()
                .flatMap(token -> token.addTo(Headers.NONE).first("Authorization"))
                .<HttpTransport>map(field -> new AuthorizedTransport(transport, field))
                .orElse(transport);
    }

    /** The API with the health of the cluster. */
    HttpHandler health(AgentRoutes agents) {
        List<Supplier<UnitHealth>> units = Components.ALL.stream()
                .flatMap(wiring -> wiring.health().stream())
                .<Supplier<UnitHealth>>map(unit -> () -> unit.apply(this))
                .toList();
        MastersHealth masters =
                new MastersHealth(config.membership().self(), config.master().hostname(), home.resolve(""), log, units);
        return new HealthApi(
                new ClusterHealth(masters::masters, master, agents::find, shared.clock()), Distribution.VERSION);
    }

    private static EventHub eventHub(ProcessContext process) {
        process.metrics().declare(SchedulerMeters.ALL); // a gauge has no help if it is declared later
        return new EventHub(
                process.loop("events"), process.metrics(), process.ids().hex(4));
    }

    private static Services services(
            ComponentContext shared, EventLog events, ReplicatedLog log, HttpHandler marathon, Scheduler scheduler) {
        return Services.start(
                new ComponentContext(shared.loop(), shared.ids(), shared.metrics(), events),
                log,
                new LoopbackTransport(marathon),
                scheduler.endpoints());
    }

    private static Packages packages(
            ProcessContext process,
            Home home,
            Config config,
            ReplicatedLog log,
            Auth auth,
            HttpHandler marathon,
            Master master) {
        return Packages.start(
                PackagesConfig.of(
                        process.distribution().universe(),
                        home.resolve("bundles"),
                        config.membership().self(),
                        Distribution.VERSION,
                        scheduler(config).frameworkName()),
                process.component("packages"),
                log,
                new LoopbackTransport(auth.onBehalf(marathon, "")),
                new LoopbackTransport(marathon),
                new LoopbackTransport(auth.onBehalf(master.handler(), "/mesos")));
    }

    private static SchedulerConfig scheduler(Config config) {
        return SchedulerConfig.of(config.master().hostname(), config::publicUrl)
                .withPlacement(config.placement())
                .withWaitingChangesMax(config.limits().changes());
    }

    /** Tasks of jobs are created like those of apps. */
    private static JobsConfig jobs(Config config) {
        return new JobsConfig(
                config.master().hostname(),
                config::publicUrl,
                (app, id, offer, fit) -> TaskFactory.single(app, id, offer, fit, config.publicUrl()));
    }

    private static Auth auth(ProcessContext process, AuthConfig config, Home home, ReplicatedLog log, EventLog events) {
        Auth.AuditLog audit = new Auth.AuditLog(EventLog.NONE, last -> CompletableFuture.completedFuture(List.of()));
        if (config.on()) {
            EventFile file = process.openPrivateEventLog(
                    "audit log", home.resolve("logs").resolve("audit.log"));
            audit = new Auth.AuditLog(file, last -> file.read(-1, last, line -> true));
        }
        return process.closers().add("auth", Auth.start(config, process.component("auth", events), log, audit));
    }

    private static void awaitLeadership(Leadership leadership) {
        LeaderLocation leader = leadership.awaitLeader(READY_LIMIT).join();
        if (leader instanceof LeaderLocation.Unknown unknown) {
            throw new NodeException("the only master did not become the leader within " + READY_LIMIT.toSeconds()
                    + " s: " + unknown.reason());
        }
    }

    private static HttpHandler mesosApi(ProcessContext process, Master master, Config config) {
        return config.agentProof()
                .<HttpHandler>map(proof -> new AgentSessions(
                        master, master.agentGateway(), proof, process.ids(), process.metrics(), master.handler()))
                .orElseGet(master::handler);
    }

    private static ServerInfo info(Config config, SchedulerConfig scheduler) {
        MasterConfig master = config.master();
        return new ServerInfo(
                Distribution.VERSION,
                master.hostname() + ":" + master.port(),
                master.port(),
                "https".equals(config.frontDoor().getScheme()),
                scheduler.frameworkName(),
                scheduler.roles().get(0),
                scheduler.failoverTimeout().toSeconds());
    }
}
