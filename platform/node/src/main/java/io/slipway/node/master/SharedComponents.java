package io.slipway.node.master;

import io.slipway.access.Auth;
import io.slipway.access.AuthConfig;
import io.slipway.access.audit.ClusterAudit;
import io.slipway.access.enforcement.Enforcement;
import io.slipway.access.enforcement.LaunchPolicy;
import io.slipway.access.names.NameGuard;
import io.slipway.access.policy.Policies;
import io.slipway.access.secrets.Secrets;
import io.slipway.access.teams.Teams;
import io.slipway.access.teams.TeamsView;
import io.slipway.access.visibility.Sights;
import io.slipway.admission.Admission;
import io.slipway.alerts.Alerts;
import io.slipway.backups.Revocations;
import io.slipway.endpoints.UsageFeed;
import io.slipway.folders.Folders;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpTransport;
import io.slipway.http.LoopbackTransport;
import io.slipway.http.paths.Started;
import io.slipway.jobs.Jobs;
import io.slipway.jobs.JobsConfig;
import io.slipway.master.AgentTrust;
import io.slipway.master.Master;
import io.slipway.master.MasterConfig;
import io.slipway.membership.MissingLeader;
import io.slipway.membership.epoch.Epochs;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.node.process.Distribution;
import io.slipway.node.process.ProcessContext;
import io.slipway.overview.images.RegistryLogins;
import io.slipway.problems.ClusterProblems;
import io.slipway.replication.ReplicatedLog;
import io.slipway.runtime.lifecycle.Closers;
import io.slipway.scheduler.Scheduler;
import io.slipway.scheduler.SchedulerConfig;
import io.slipway.scheduler.SchedulerMeters;
import io.slipway.scheduler.events.EventHub;
import io.slipway.scheduler.http.MarathonApi;
import io.slipway.scheduler.http.ServerInfo;
import io.slipway.scheduler.launch.DottedNames;
import io.slipway.scheduler.launch.TaskFactory;
import io.slipway.services.Services;
import io.slipway.topology.NodeNetwork;
import io.slipway.topology.names.ClusterNames;
import io.slipway.topology.network.leader.ClusterNetwork;
import io.slipway.volumes.TeamDisks;
import io.slipway.volumes.backups.VolumeBackups;
import java.net.URI;
import java.util.List;
import java.util.Optional;

/**
 * The components of a master that others use. All the rest start in their entry of {@link Components#ALL}.
 *
 * @param marathon the scheduler's API, with all permissions
 * @param plans runs the plans of stateful services
 * @param network the DNS server and the virtual IPs of this master
 */
record SharedComponents(
        Epochs epochs,
        Revocations revocations,
        Admission admission,
        Secrets secrets,
        RegistryLogins logins,
        Teams teams,
        Policies policies,
        Master master,
        Scheduler scheduler,
        MarathonApi marathon,
        Jobs jobs,
        Auth auth,
        Enforcement enforcement,
        Started plans,
        UsageFeed usage,
        VolumeBackups volumeBackups,
        ClusterProblems problems,
        Alerts alerts,
        TeamDisks disks,
        Folders folders,
        ClusterNames names,
        ClusterNetwork containers,
        NodeNetwork network) {
    /** @param leader the components of the leader, as a node of the cluster */
    static SharedComponents start(Foundation base, HttpTransport leader, Epochs epochs) {
        ControlPlane.Config config = base.config();
        ReplicatedLog log = base.log();
        Admission admission = Admission.start(base.shared(), log);
        Secrets secrets = Secrets.start(Components.onSharedLoop(base), log);
        Teams teams = Teams.start(base.shared(), log);
        Policies policies = Policies.start(base.shared(), log, config.auth().on(), base.raft()::isFounding);
        Sights sights = new Sights(teams::view, policies::state);
        RegistryLogins logins = logins(secrets, sights, teams);
        Master master = master(base, logins, new LaunchPolicy(policies, teams), admission);
        EventHub hub = eventHub(base.process());
        Scheduler scheduler = Scheduler.start(
                config.scheduler(), base.component("scheduler"), log, master.schedulerGateway(), hub::publish);
        connect(base, scheduler, policies, logins);
        Jobs jobs = Jobs.start(jobs(config, scheduler), base.component("jobs"), log, master.schedulerGateway());
        MarathonApi marathon = marathon(base, scheduler, hub);
        Auth auth = auth(base, authConfig(base, sights), leader);
        ClusterNames names = names(base, master, scheduler, leader);
        ClusterProblems problems = new ClusterProblems(base.component("problems"), log);
        TeamDisks disks = new TeamDisks(teams, master, scheduler);
        Folders folders = folders(base, new FolderWiring(master, scheduler, jobs, secrets, teams, policies), auth);
        logins.signWith(auth::identityToken);
        return new SharedComponents(
                epochs,
                revocations(base, epochs, auth, teams, admission),
                admission,
                secrets,
                logins,
                teams,
                policies,
                master,
                scheduler,
                marathon,
                jobs,
                auth,
                new Enforcement(
                        Components.onSharedLoop(base),
                        policies,
                        teams,
                        new NameGuard(
                                teams::view,
                                auth::pathsOfDevelopers,
                                base.process().metrics()),
                        disks.quotas(),
                        (before, after) -> folders.known().checkLimits(before, after),
                        new Inventories(master, scheduler, jobs, auth)),
                plans(base, scheduler, teams),
                new UsageFeed(),
                new VolumeBackups(Components.onSharedLoop(base), log),
                problems,
                MonitoringWiring.startAlerts(base, problems),
                disks,
                folders,
                names,
                new ClusterNetwork(
                        base.shared(), log, new NetworkSurroundings(names, master, scheduler, teams, policies, auth)),
                network(base, names, leader));
    }

    /** An API for components that call it for a user, with the checks of the front door. */
    HttpTransport onBehalf(HttpHandler api, String prefix) {
        return new LoopbackTransport(auth.onBehalf(enforcement.inFrontOf(api), prefix));
    }

    private static Revocations revocations(
            Foundation base, Epochs epochs, Auth auth, Teams teams, Admission admission) {
        MasterRights rights =
                new MasterRights(auth.users(), teams, admission, base.process().clock());
        boolean single = !base.config().membership().isReplicated();
        return new Revocations(
                rights, epochs, Optional.of(base.home().resolve("revoked")).filter(_ -> single));
    }

    private static Folders folders(Foundation base, FolderWiring wiring, Auth auth) {
        Folders folders = new Folders(Components.onSharedLoop(base), base.log(), wiring);
        wiring.teams().follow(folders);
        auth.connect(folders, base.config()::publicUrl);
        return folders;
    }

    private static RegistryLogins logins(Secrets secrets, Sights sights, Teams teams) {
        return new RegistryLogins(
                secrets::find,
                sights::isOfOperators,
                name -> Optional.ofNullable(teams.view().removals().get(name)));
    }

    private static Master master(Foundation base, RegistryLogins logins, LaunchPolicy policy, Admission admission) {
        AgentTrust trust = new AgentTrust(base.config().tls().isPresent(), admission::isMachine);
        return Master.start(base.config().master(), base.component("master"), base.log(), logins::find, policy, trust);
    }

    private static void connect(Foundation base, Scheduler scheduler, Policies policies, RegistryLogins logins) {
        logins.follow(() -> scheduler.snapshot().root());
        scheduler.boundBudgetsWith(app -> policies.state().protectedPercent(app));
        scheduler.rebalanceIfFounding(base.raft()::isFounding);
    }

    private static MarathonApi marathon(Foundation base, Scheduler scheduler, EventHub hub) {
        ServerInfo info = info(base.config(), base.config().scheduler());
        return new MarathonApi(
                scheduler.api(),
                hub,
                info,
                base.process().metrics(),
                base.process().clock());
    }

    private static AuthConfig authConfig(Foundation base, Sights sights) {
        return base.config()
                .auth()
                .withSights(sights)
                .withAwaited(() -> MissingLeader.describe(base.leadership(), base.raft()), base.raft()::caughtUp)
                .withPaths(Components.PATHS);
    }

    private static ClusterNames names(Foundation base, Master master, Scheduler scheduler, HttpTransport leader) {
        ClusterNames names =
                new ClusterNames(base.shared(), master, scheduler.endpoints(), base.raft(), base.leadership(), leader);
        return base.process().closers().add("names", names);
    }

    private static NodeNetwork network(Foundation base, ClusterNames names, HttpTransport leader) {
        ControlPlane.Config config = base.config();
        return new NodeNetwork(
                new NodeNetwork.Config(
                        config.master().hostname(),
                        config.vips()
                                .dataPath(
                                        base.home(),
                                        URI.create(config.publicUrl()).getPort()),
                        config.dns()),
                names.source(),
                (groups, client) ->
                        groups.atMaster(client.getHostAddress(), config.master().hostname(), names.zone()),
                () -> List.of(() -> leader),
                base.shared().ids(),
                base.shared().clock());
    }

    private static Started plans(Foundation base, Scheduler scheduler, Teams teams) {
        return Services.start(
                Components.onSharedLoop(base),
                base.log(),
                scheduler.view(),
                scheduler.endpoints(),
                app -> teams.view().lastRemoval(TeamsView.topLevel(app)));
    }

    private static EventHub eventHub(ProcessContext process) {
        process.metrics().declare(SchedulerMeters.ALL); // a gauge has no help if it is declared later
        return new EventHub(
                process.loop("events"), process.metrics(), process.ids().hex(4));
    }

    /** Tasks of jobs are created like those of apps. */
    private static JobsConfig jobs(ControlPlane.Config config, Scheduler scheduler) {
        return new JobsConfig(
                config.master().hostname(),
                config::publicUrl,
                (app, id, offer, fit) -> {
                    TaskInfo task = TaskFactory.single(app, id, offer, fit, config.publicUrl());
                    return scheduler
                            .groups()
                            .map(root -> new DottedNames().addTo(task, root))
                            .orElse(task);
                },
                scheduler::groups);
    }

    private static Auth auth(Foundation base, AuthConfig config, HttpTransport leader) {
        Closers closers = base.process().closers();
        Auth.AuditLog auditLog = Auth.AuditLog.NONE;
        if (config.on()) {
            ClusterAudit audit = closers.add(
                    "audit log",
                    new ClusterAudit(
                            base.component("audit"),
                            base.log(),
                            base.config().membership().self(),
                            base.home().resolve("logs"),
                            leader));
            auditLog = new Auth.AuditLog(audit, audit.api(config.sights().teams()));
        } else {
            ClusterAudit.keepOnly(base.shared().loop(), base.log());
        }
        return closers.add("auth", Auth.start(config, base.component("auth"), base.log(), auditLog));
    }

    private static ServerInfo info(ControlPlane.Config config, SchedulerConfig scheduler) {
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
