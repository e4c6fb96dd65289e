package io.slipway.node.master;

import io.slipway.access.enforcement.PageOrigin;
import io.slipway.access.enforcement.PolicyApi;
import io.slipway.access.http.AuthApi;
import io.slipway.access.passwords.Passwords;
import io.slipway.access.policy.Baseline;
import io.slipway.access.secrets.Secrets;
import io.slipway.access.teamsetup.TeamsApi;
import io.slipway.admission.JoinApi;
import io.slipway.admission.Machines;
import io.slipway.alerts.http.AlertsApi;
import io.slipway.autoscale.AutoscaleApi;
import io.slipway.autoscale.Autoscaler;
import io.slipway.backups.BackupsApi;
import io.slipway.backups.ScheduledBackups;
import io.slipway.certificates.SharedKey;
import io.slipway.cli.diagnose.ClusterArchive;
import io.slipway.dns.http.MesosDnsApi;
import io.slipway.dns.http.NodesApi;
import io.slipway.events.EventsApi;
import io.slipway.folders.FoldersApi;
import io.slipway.frontdoor.AboutApi;
import io.slipway.frontdoor.AgentsApi;
import io.slipway.frontdoor.IndexPage;
import io.slipway.frontdoor.PrefixRouter;
import io.slipway.frontdoor.ServiceAuthorization;
import io.slipway.frontdoor.TaskSecrets;
import io.slipway.frontdoor.TeamPages;
import io.slipway.history.History;
import io.slipway.history.HistoryApi;
import io.slipway.http.FeedFollower;
import io.slipway.http.HttpHandler;
import io.slipway.http.LoopbackTransport;
import io.slipway.http.ProcessPage;
import io.slipway.http.paths.Component;
import io.slipway.http.paths.Follower;
import io.slipway.http.paths.Need;
import io.slipway.http.paths.PathTable;
import io.slipway.http.paths.Route;
import io.slipway.http.paths.Routes;
import io.slipway.http.paths.Shows;
import io.slipway.http.paths.Started;
import io.slipway.jobs.Jobs;
import io.slipway.jobs.http.JobsApi;
import io.slipway.jobs.http.ReleaseRuns;
import io.slipway.marathonapi.PathId;
import io.slipway.master.AddressCheck;
import io.slipway.master.Master;
import io.slipway.master.health.ClusterHealth;
import io.slipway.master.health.HealthApi;
import io.slipway.master.health.MastersHealth;
import io.slipway.master.http.AgentSessions;
import io.slipway.master.http.MasterHttp;
import io.slipway.master.view.AgentVersions;
import io.slipway.membership.EncryptionApi;
import io.slipway.membership.FormatApi;
import io.slipway.membership.LogMembership;
import io.slipway.membership.MastersApi;
import io.slipway.node.process.Distribution;
import io.slipway.node.process.Logging;
import io.slipway.output.DiagnosticsApi;
import io.slipway.output.LogsApi;
import io.slipway.output.MasterLog;
import io.slipway.output.MasterLogsApi;
import io.slipway.output.NestedContainers;
import io.slipway.output.search.LogSearchApi;
import io.slipway.overview.OverviewApi;
import io.slipway.overview.Sources;
import io.slipway.overview.capacity.CapacityApi;
import io.slipway.overview.images.ClusterImagesApi;
import io.slipway.packages.Packages;
import io.slipway.packages.PackagesConfig;
import io.slipway.packages.http.CosmosHandler;
import io.slipway.packages.install.OwnAccounts;
import io.slipway.probes.AgentImages;
import io.slipway.probes.AgentPorts;
import io.slipway.probes.AgentTags;
import io.slipway.probes.PrometheusClient;
import io.slipway.probes.TaskCommands;
import io.slipway.problems.ProblemSources;
import io.slipway.problems.ProblemsApi;
import io.slipway.problems.production.ProductionApi;
import io.slipway.replication.raft.LogTls;
import io.slipway.routing.EndpointsApi;
import io.slipway.routing.GrantsApi;
import io.slipway.routing.RoutesApi;
import io.slipway.routing.ServiceProxy;
import io.slipway.routing.TrafficApi;
import io.slipway.routing.TrafficReporter;
import io.slipway.runtime.component.ComponentContext;
import io.slipway.runtime.health.UnitHealth;
import io.slipway.runtime.loop.Blocking;
import io.slipway.scheduler.Scheduler;
import io.slipway.scheduler.analysis.Probes;
import io.slipway.scheduler.http.MarathonApi;
import io.slipway.services.http.ServicesApi;
import io.slipway.topology.discovery.DiscoveryApi;
import io.slipway.topology.names.NodeDns;
import io.slipway.topology.network.leader.NetworkApi;
import io.slipway.ui.ManualPages;
import io.slipway.ui.UiPages;
import io.slipway.validation.DefinitionsApi;
import io.slipway.vips.VipsApi;
import io.slipway.volumes.VolumesApi;
import io.slipway.volumes.backups.DataBackupsApi;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** All components of a master, each with its wiring. A component that is not in this list is not served. */
public final class Components {
    private static final Routes<ProcessPage> PROCESS = Routes.of(Route.of(
                    "getProcess", "GET", "/system/process", Need.VIEW, "Returns the memory and threads of this master.")
            .follower(Follower.HERE)
            .shows(Shows.NO_DEFINITIONS)
            .returns(200, "text/plain")
            .by((api, request, path) -> api.handle(request)));

    /** If the prefix of one component is below that of another, the longer one comes first. */
    static final List<Wiring> ALL = List.of(
            Wiring.running(MasterHttp.COMPONENT, Components::master).withoutPrefix(),
            Wiring.running(MarathonApi.COMPONENT, Components::scheduler),
            Wiring.serving(MarathonApi.SERVICE, Components::marathon).withoutPrefix(),
            Wiring.running(CosmosHandler.COMPONENT, Components::packages),
            Wiring.running(JobsApi.COMPONENT, Components::jobs),
            Wiring.serving(JobsApi.SERVICE, Components::jobsApi).withoutPrefix(),
            Wiring.running(AutoscaleApi.COMPONENT, Components::autoscaler),
            Wiring.running(AlertsApi.COMPONENT, MonitoringWiring::alerts),
            Wiring.serving(DefinitionsApi.COMPONENT, context -> DefinitionsApi.handler()),
            Wiring.serving(FoldersApi.COMPONENT, FolderWiring::api),
            Wiring.serving(DiscoveryApi.COMPONENT, MonitoringWiring::discovery),
            Wiring.running(ServiceProxy.COMPONENT, Components::serviceProxy),
            Wiring.running(ServicesApi.COMPONENT, context -> context.shared().plans()),
            Wiring.running(Secrets.COMPONENT, Components::secrets),
            Wiring.running(TeamsApi.COMPONENT, TeamWiring::start),
            Wiring.running(AuthApi.COMPONENT, Components::auth),
            Wiring.serving(
                    DataBackupsApi.COMPONENT,
                    context -> new DataBackupsApi(context.shared().volumeBackups())),
            Wiring.running(BackupsApi.COMPONENT, Components::backups),
            Wiring.running(
                    MastersApi.COMPONENT,
                    context -> Started.serving(masters(context))
                            .withHealth(context.shared().epochs()::health)),
            Wiring.serving(
                    PolicyApi.COMPONENT,
                    context -> PolicyApi.routes(
                            context.shared().enforcement(),
                            context.shared().auth().isOn())),
            Wiring.serving(FormatApi.COMPONENT, Components::format),
            Wiring.serving(
                    EncryptionApi.COMPONENT,
                    context -> new EncryptionApi(context.base().raft())),
            Wiring.running(JoinApi.COMPONENT, Components::join),
            Wiring.serving(DiagnosticsApi.COMPONENT, Components::diagnostics).withoutPrefix(),
            Wiring.serving(HealthApi.COMPONENT, Components::health).withoutPrefix(),
            Wiring.serving(EventsApi.COMPONENT, Components::events),
            Wiring.serving(
                    Component.of("process", "/system/process").serves(PROCESS),
                    context -> PROCESS.router(new ProcessPage())),
            Wiring.serving(AboutApi.COMPONENT, Components::about),
            Wiring.serving(
                    AgentsApi.COMPONENT,
                    context -> new AgentsApi(
                            context.agents(),
                            new NestedContainers(),
                            context.shared().master()::taskGroup)),
            Wiring.serving(LogsApi.COMPONENT, Components::logs),
            Wiring.serving(MasterLogsApi.COMPONENT, Components::masterLogs),
            Wiring.serving(LogSearchApi.COMPONENT, Components::logSearch),
            Wiring.running(MesosDnsApi.COMPONENT, Components::dns).withoutPrefix(),
            Wiring.serving(
                    NodesApi.COMPONENT, context -> new NodesApi(context.shared().names()::zone)),
            Wiring.running(VipsApi.COMPONENT, NetworkWiring::vips),
            Wiring.running(NetworkApi.COMPONENT, NetworkWiring::containers),
            Wiring.running(EndpointsApi.COMPONENT, Components::endpoints),
            Wiring.running(TrafficApi.COMPONENT, Components::traffic),
            Wiring.running(RoutesApi.COMPONENT, Components::routes),
            Wiring.serving(GrantsApi.COMPONENT, NetworkWiring::grants),
            Wiring.serving(OverviewApi.COMPONENT, Components::overview),
            Wiring.serving(CapacityApi.COMPONENT, Components::capacity),
            Wiring.serving(
                    ClusterImagesApi.COMPONENT,
                    context -> new ClusterImagesApi(
                            context.shared().scheduler(),
                            context.shared().master()::view,
                            context.shared().jobs()::read,
                            () -> context.shared().teams().view().removals(),
                            context.shared().logins())),
            Wiring.running(VolumesApi.COMPONENT, Components::volumes),
            Wiring.running(ProblemsApi.COMPONENT, Components::problems),
            Wiring.serving(ProductionApi.COMPONENT, ProductionWiring::api),
            Wiring.running(HistoryApi.COMPONENT, Components::history),
            Wiring.serving(UiPages.COMPONENT, context -> new UiPages()),
            Wiring.serving(
                    ManualPages.COMPONENT,
                    context -> new ManualPages(
                            context.base().process().distribution().manual())),
            Wiring.serving(IndexPage.COMPONENT, context -> new IndexPage()));

    /** For all their paths: who may use them, what a follower does, and their names in the metrics. */
    public static final PathTable PATHS =
            new PathTable(ALL.stream().map(Wiring::component).toList());

    private Components() {}

    private static Started master(Wiring.Context context) {
        Foundation base = context.base();
        Master master = context.shared().master();
        HttpHandler api = base.config()
                .agentProof()
                .<HttpHandler>map(proof -> new AgentSessions(
                        master,
                        master.agentGateway(),
                        proof,
                        MasterCensus.terms(context.shared().admission()),
                        new AddressCheck(
                                master, context.agents()::find, base.shared().loop())::registering,
                        base.process().ids(),
                        base.process().metrics(),
                        master.handler()))
                .orElseGet(master::handler);
        return Started.serving(masterLog(context).inFrontOf(api))
                .withHealth(() -> master.health()
                        .withProblems(context.shared().disks().quotas().problems()))
                .withClose(master::close);
    }

    private static Started scheduler(Wiring.Context context) {
        Scheduler scheduler = context.shared().scheduler();
        scheduler.checkWith(new Probes(
                PrometheusClient.of(
                        context.base().config().prometheusUrl(),
                        context.shared().secrets()::find),
                new TaskCommands(context.agents())));
        scheduler.runJobsWith(new ReleaseRuns(context.shared().jobs()));
        var secrets = context.shared().secrets();
        Predicate<String> hasSecret = path -> secrets.find(path).isPresent();
        scheduler.findSecretsWith(hasSecret);
        context.shared().jobs().findSecretsWith(hasSecret);
        context.shared().jobs().findImagesWith(scheduler::checkImages);
        scheduler.shareVolumesWith(context.shared().jobs().volumes());
        scheduler.resolveTagsWith(
                new AgentTags(context.agents(), context.shared().logins()::find));
        scheduler.probePortsWith(new AgentPorts(context.agents()));
        scheduler.pullWith(new AgentImages(context.agents(), context.shared().logins()::find));
        return Started.serving(marathon(context)).withHealth(scheduler::health).withClose(scheduler::close);
    }

    private static HttpHandler marathon(Wiring.Context context) {
        return masters(context).inFrontOf(context.shared().marathon());
    }

    private static MastersApi masters(Wiring.Context context) {
        Foundation base = context.base();
        return new MastersApi(LogMembership.of(base.raft()), base.leadership());
    }

    private static Started backups(Wiring.Context context) {
        Foundation base = context.base();
        String name = base.clusterName();
        return new BackupWiring(context.shared().volumeBackups())
                .start(
                        onSharedLoop(base),
                        base.log(),
                        new ScheduledBackups.Cluster(
                                name,
                                base.config().master().hostname(),
                                base.raft()::decryptedBackup,
                                base.leadership()::recordBackup,
                                Optional.of(context.shared().epochs()),
                                Optional.of(context.shared().revocations())));
    }

    private static HttpHandler format(Wiring.Context context) {
        Master master = context.shared().master();
        return new FormatApi(
                context.base().raft(),
                () -> master.view()
                        .thenApply(view -> AgentVersions.problems(view, Distribution.VERSION))
                        .thenCombine(
                                machines(context).behind(Distribution.VERSION),
                                (agents, machines) -> Stream.concat(agents.stream(), machines.stream())
                                        .toList()));
    }

    private static Started packages(Wiring.Context context) {
        Foundation base = context.base();
        SharedComponents shared = context.shared();
        Predicate<String> isTeam = name -> shared.teams().view().teams().get(name) != null;
        Packages packages = Packages.start(
                PackagesConfig.of(
                        base.process().distribution().universe(),
                        base.home().resolve("bundles"),
                        base.config().membership().self(),
                        Distribution.VERSION,
                        base.config().scheduler().frameworkName()),
                base.process().component("packages"),
                base.log(),
                shared.onBehalf(shared.marathon(), ""),
                new LoopbackTransport(shared.marathon().whileLeading()),
                shared.onBehalf(shared.master().handler(), "/mesos"),
                new Packages.Access(
                        shared.onBehalf(shared.secrets().api(new SecretUsers(shared.scheduler(), shared.jobs())), ""),
                        shared.onBehalf(shared.plans().handler(), ""),
                        new Passwords()::hash,
                        isTeam,
                        path -> shared.secrets().find(path).isPresent(),
                        () -> SharedKey.create(base.process().clock()),
                        new OwnAccounts(
                                shared.auth()::isAdmin,
                                isTeam,
                                (id, role) -> shared.auth().newAccount(PathId.absolute(id), role)),
                        new LoopbackTransport(context.door()),
                        Baseline::exceededBy));
        // Not before the log is read: it deletes the files of bundles that it does not know.
        context.opened().thenRun(() -> packages.connect(context.leader()));
        return Started.serving(packages.handler()).withHealth(packages::health).withClose(packages::close);
    }

    private static Started jobs(Wiring.Context context) {
        Jobs jobs = context.shared().jobs();
        return Started.serving(jobsApi(context)).withHealth(jobs::health).withClose(jobs::close);
    }

    private static JobsApi jobsApi(Wiring.Context context) {
        Foundation base = context.base();
        return new JobsApi(
                context.shared().jobs(),
                base.process().metrics(),
                Distribution.VERSION,
                base.config().frontDoor().toString());
    }

    private static Started secrets(Wiring.Context context) {
        Secrets secrets = context.shared().secrets();
        SecretUsers users =
                new SecretUsers(context.shared().scheduler(), context.shared().jobs());
        return Started.serving(new TaskSecrets(context.shared().master()::runs, secrets.api(users)))
                .withHealth(secrets::health);
    }

    private static Started auth(Wiring.Context context) {
        SharedComponents shared = context.shared();
        return Started.serving(shared.auth().api())
                .withHealth(() -> shared.auth()
                        .health(
                                shared.secrets().tokens(),
                                context.base().process().clock().now()));
    }

    private static Started autoscaler(Wiring.Context context) {
        Foundation base = context.base();
        SharedComponents shared = context.shared();
        Scheduler scheduler = shared.scheduler();
        Autoscaler autoscaler = new Autoscaler(
                base.component("autoscale"),
                base.log(),
                scheduler.view(),
                scheduler.endpoints(),
                scheduler.api()::isLeading,
                new io.slipway.autoscale.measure.Sources(
                        id -> context.agents().find(id).toCompletableFuture(),
                        scheduler.proxies(),
                        new LoopbackTransport(shared.plans().handler()),
                        PrometheusClient.of(
                                base.config().prometheusUrl(), context.shared().secrets()::find)));
        return Started.serving(new AutoscaleApi(autoscaler)).withHealth(autoscaler::health);
    }

    static TeamPages teamPages(Foundation base, SharedComponents shared) {
        return new TeamPages(
                base.config().pagePorts(),
                app -> shared.auth().isOn()
                        ? shared.enforcement().pageOrigin(app, shared.auth()::hasDeveloper)
                        : new PageOrigin.Cluster());
    }

    private static Started serviceProxy(Wiring.Context context) {
        Foundation base = context.base();
        SharedComponents shared = context.shared();
        TeamPages pages = teamPages(base, shared);
        ServiceProxy proxy = new ServiceProxy(
                shared.scheduler().endpoints(),
                new ServiceAuthorization(
                        shared.auth().visitors(), pages, shared.secrets()::find, new ServiceShares(shared)::of),
                base.raft()::caughtUp,
                base.process().clock(),
                base.config().tls().isPresent());
        if (shared.auth().isOn()) {
            base.process().loop("pages").every(Duration.ofSeconds(2), () -> pages.serve(proxy.apps()));
        }
        FeedFollower reporter = TrafficReporter.start(
                proxy.source(base.process().ids().hex(8), base.config().master().hostname()),
                () -> List.of(context::leader));
        return Started.serving(proxy).withClose(reporter::close);
    }

    private static Started join(Wiring.Context context) {
        return context.base()
                .config()
                .tls()
                .map(tls -> join(tls, machines(context).watch()))
                .orElse(Started.serving(PrefixRouter.NOT_FOUND));
    }

    private static Started join(ControlPlane.Tls tls, Machines machines) {
        return Started.serving(tls.joinApi().apply(machines)).withHealth(() -> {
            UnitHealth own = tls.health().get();
            return own.withProblems(Stream.concat(own.problems().stream(), machines.problems().stream())
                    .toList());
        });
    }

    private static Machines machines(Wiring.Context context) {
        SharedComponents shared = context.shared();
        return new Machines(
                context.base().shared(),
                shared.admission(),
                new MasterCensus(context.base(), shared.master(), shared.scheduler()));
    }

    private static HttpHandler diagnostics(Wiring.Context context) {
        Foundation base = context.base();
        return new DiagnosticsApi(
                base.home().resolve("diagnostics"),
                context.door(),
                ClusterArchive::write,
                base.process().clock());
    }

    private static Started problems(Wiring.Context context) {
        SharedComponents shared = context.shared();
        Scheduler scheduler = shared.scheduler();
        ProblemSources sources = new ProblemSources(
                () -> scheduler.api().isLeading() ? Optional.of(scheduler.snapshot()) : Optional.empty(),
                scheduler::lostSpreads,
                scheduler.proxies()::balancers,
                shared.jobs()::read,
                shared.jobs()::waitReason,
                shared.master()::view,
                clusterHealth(context)::ask);
        return shared.problems().watch(sources, shared.usage());
    }

    private static HttpHandler health(Wiring.Context context) {
        return new HealthApi(clusterHealth(context), Distribution.VERSION);
    }

    private static ClusterHealth clusterHealth(Wiring.Context context) {
        Foundation base = context.base();
        MastersHealth masters = new MastersHealth(
                base.config().membership().self(),
                base.config().master().hostname(),
                base.home().resolve(""),
                base.raft(),
                context.units(),
                base::toMaster,
                base.process().clock());
        return new ClusterHealth(
                masters,
                context.shared().master(),
                context.agents()::find,
                base.process().clock());
    }

    private static HttpHandler events(Wiring.Context context) {
        return new EventsApi(context.base().events());
    }

    private static HttpHandler about(Wiring.Context context) {
        Foundation base = context.base();
        SharedComponents shared = context.shared();
        Optional<ControlPlane.Tls> tls = base.config().tls();
        return new AboutApi(
                shared.auth()::cluster,
                base.config().master().clusterName(),
                shared.auth().isOn(),
                tls.isPresent(),
                tls.isPresent()
                        || (shared.auth().isOn() && base.config().agentProof().isEmpty()),
                () -> base.raft().members().size() > 1,
                () -> tls.map(ControlPlane.Tls::log).flatMap(LogTls::certificateEnd));
    }

    private static MasterLog masterLog(Wiring.Context context) {
        return new MasterLog(Logging.file(context.base().home().resolve("")), Logging::verbosity, Logging::beVerbose);
    }

    private static HttpHandler logs(Wiring.Context context) {
        return new LogsApi(
                context.shared().master(),
                context.agents()::find,
                masterLog(context).files(),
                context.base().process().clock());
    }

    private static HttpHandler masterLogs(Wiring.Context context) {
        Foundation base = context.base();
        return new MasterLogsApi(
                base.config().membership().self(), masterLog(context).files(), base::toMaster);
    }

    private static HttpHandler logSearch(Wiring.Context context) {
        return new LogSearchApi(
                context.shared().master()::view,
                context.shared().master()::agent,
                context.agents()::find,
                context.base().process().clock());
    }

    private static Started dns(Wiring.Context context) {
        SharedComponents shared = context.shared();
        NodeDns dns = shared.network().dns();
        return Started.serving(shared.names().api(dns.server())).withHealth(dns::health);
    }

    private static Started endpoints(Wiring.Context context) {
        EndpointsApi api = new EndpointsApi(
                context.shared().scheduler().endpoints(),
                context.base().process().ids().hex(8));
        return Started.serving(api).withClose(api::close);
    }

    private static Started routes(Wiring.Context context) {
        SharedComponents shared = context.shared();
        return Started.serving(
                new RoutesApi(shared.scheduler().endpoints(), shared.scheduler().proxies(), shared.secrets()::find));
    }

    private static Started traffic(Wiring.Context context) {
        TrafficApi api = new TrafficApi(
                context.shared().scheduler().proxies(), context.base().process().clock());
        return Started.serving(api).withClose(api::close);
    }

    private static Started history(Wiring.Context context) {
        Foundation base = context.base();
        Scheduler scheduler = context.shared().scheduler();
        int megabytes = base.config().historyMegabytes();
        if (megabytes > 0) {
            scheduler.proxies().ledger().follow(scheduler.endpoints());
        }
        return History.start(
                base.shared(),
                new History.Config(
                        base.home().resolve("history"),
                        megabytes,
                        base.config().tls().isPresent()),
                new io.slipway.history.Sources(
                        scheduler.api()::isLeading,
                        scheduler::snapshot,
                        context.shared().master()::view,
                        context.agents()::find,
                        scheduler.proxies().ledger()::take,
                        context.leader()),
                context.shared().usage());
    }

    private static HttpHandler capacity(Wiring.Context context) {
        SharedComponents shared = context.shared();
        return new CapacityApi(shared.scheduler(), shared.master(), shared.jobs()::read);
    }

    private static Started volumes(Wiring.Context context) {
        SharedComponents shared = context.shared();
        VolumesApi api = new VolumesApi(
                onSharedLoop(context.base()),
                shared.scheduler(),
                shared.master(),
                context.agents()::find,
                shared.volumeBackups(),
                Blocking.THREADS);
        return Started.serving(api).withClose(api::close);
    }

    static ComponentContext onSharedLoop(Foundation base) {
        return new ComponentContext(
                base.shared().loop(), base.process().ids(), base.process().metrics(), base.events());
    }

    private static HttpHandler overview(Wiring.Context context) {
        Foundation base = context.base();
        SharedComponents shared = context.shared();
        Sources sources = new Sources(
                shared.scheduler()::snapshot,
                shared.scheduler()::onSnapshot,
                shared.master()::view,
                shared.jobs()::read,
                base.events(),
                context.writes(),
                context.door());
        return new OverviewApi(base.shared(), sources, context.leader());
    }
}
