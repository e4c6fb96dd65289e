package io.slipway.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.access.Auth;
import io.slipway.access.AuthConfig;
import io.slipway.access.audit.ClusterAudit;
import io.slipway.access.policy.Policies;
import io.slipway.access.secrets.Secrets;
import io.slipway.access.teams.Teams;
import io.slipway.admission.Admission;
import io.slipway.alerts.Alerts;
import io.slipway.alerts.message.Origin;
import io.slipway.autoscale.AutoscaleApi;
import io.slipway.autoscale.Autoscaler;
import io.slipway.autoscale.measure.Sources;
import io.slipway.backups.ScheduledBackups;
import io.slipway.endpoints.UsageFeed;
import io.slipway.http.Headers;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.LoopbackTransport;
import io.slipway.http.Router;
import io.slipway.http.paths.Started;
import io.slipway.jobs.Jobs;
import io.slipway.jobs.JobsConfig;
import io.slipway.jobs.http.JobsApi;
import io.slipway.json.Json;
import io.slipway.marathonapi.Group;
import io.slipway.marathonapi.PathId;
import io.slipway.master.Master;
import io.slipway.master.MasterConfig;
import io.slipway.membership.Leadership;
import io.slipway.node.master.Components;
import io.slipway.packages.Packages;
import io.slipway.packages.PackagesConfig;
import io.slipway.packages.install.OwnAccounts;
import io.slipway.probes.PrometheusClient;
import io.slipway.problems.ClusterProblems;
import io.slipway.problems.ProblemSources;
import io.slipway.replication.FormatLevel;
import io.slipway.replication.ReplicatedLog;
import io.slipway.replication.raft.RaftLog;
import io.slipway.replication.raft.RaftLogConfig;
import io.slipway.runtime.component.ComponentContext;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.lifecycle.Closers;
import io.slipway.runtime.loop.EventLoop;
import io.slipway.runtime.loop.ThreadEventLoop;
import io.slipway.runtime.metrics.Metrics;
import io.slipway.runtime.time.Clock;
import io.slipway.scheduler.Scheduler;
import io.slipway.scheduler.SchedulerConfig;
import io.slipway.scheduler.events.EventHub;
import io.slipway.scheduler.http.MarathonApi;
import io.slipway.scheduler.http.ServerInfo;
import io.slipway.scheduler.launch.TaskFactory;
import io.slipway.services.Services;
import io.slipway.testing.Await;
import io.slipway.testing.Commands;
import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/**
 * All components of a master of today, leading on a home that an earlier version wrote.
 *
 * @param auth who may log in; on
 * @param gate the Marathon API behind the login
 */
record EarlierHome(
        Closers closers,
        Master master,
        Scheduler scheduler,
        Packages packages,
        Secrets secrets,
        Policies policies,
        Auth auth,
        HttpHandler gate,
        HttpHandler jobs,
        HttpHandler plans,
        HttpHandler autoscale,
        Teams teams,
        Admission admission,
        HttpHandler backups)
        implements AutoCloseable {
    private static final String URL = "http://localhost:7070";

    /** Unpacks a fixture. */
    static void unpack(String name, Path home) throws IOException {
        try (ZipInputStream zip = new ZipInputStream(EarlierHome.class.getResourceAsStream(name))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                Path file = home.resolve(entry.getName());
                Files.createDirectories(file.getParent());
                Files.write(file, zip.readAllBytes());
                Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
            }
        }
    }

    /** @param written when the home was written, so that tokens of that time are still valid */
    static EarlierHome lead(Path home, Instant written) {
        return lead(home, written, UnaryOperator.identity());
    }

    /** @param wrapper returns the log that the components join */
    static EarlierHome lead(Path home, Instant written, UnaryOperator<ReplicatedLog> wrapper) {
        return lead(RaftLogConfig.single(home.resolve("log")), written, wrapper);
    }

    /** @param stored has the ids of the cluster and of its only master, and the folder of the log in the home */
    static EarlierHome lead(RaftLogConfig stored, Instant written, UnaryOperator<ReplicatedLog> wrapper) {
        Path home = stored.folder().getParent();
        Closers closers = new Closers();
        Clock clock = new Then(written, Clock.system().nanoTime());
        RaftLog raft = new RaftLog(stored);
        raft.keepFormatLevel(loop(closers, "level", clock), FormatLevel.OLDEST, home.resolve("backups"));
        ReplicatedLog log = wrapper.apply(raft);
        Metrics metrics = closers.add("metrics", new Metrics());
        Ids ids = Ids.secure();
        MasterConfig config = MasterConfig.of("test", "localhost", 7070, "0.1.0");
        Master master = Master.start(config, context(closers, "master", clock, ids, metrics), log);
        Scheduler scheduler = scheduler(context(closers, "scheduler", clock, ids, metrics), log, master);
        EventHub hub = new EventHub(loop(closers, "events", clock), metrics, "test");
        ServerInfo info = new ServerInfo("0.1.0", "localhost:7070", 7070, false, "marathon", "slave_public", 0);
        MarathonApi marathon = new MarathonApi(scheduler.api(), hub, info, metrics, clock);
        Packages packages = packages(home, context(closers, "packages", clock, ids, metrics), log, marathon, master);
        ComponentContext node = context(closers, "node", clock, ids, metrics);
        Secrets secrets = Secrets.start(node, log);
        Admission admission = Admission.start(node, log);
        Policies policies = Policies.start(node, log, true, raft::isFounding);
        Teams teams = Teams.start(node, log);
        HttpHandler backups = observers(node, log);
        Jobs jobs = jobs(node, log, master);
        Started services = Services.start(node, log, scheduler.view(), scheduler.endpoints(), app -> Instant.MIN);
        HttpHandler autoscale = autoscale(node, log, scheduler, services);
        Leadership leadership = new Leadership(
                new Leadership.Self(stored.self(), URI.create(URL)),
                node.loop(),
                log,
                raft::leader,
                () -> scheduler.api().isLeading(),
                raft::majorityContactMs,
                failure -> {});
        Auth auth = closers.add("auth", auth(context(closers, "users", clock, ids, metrics), log));
        closers.onClose("log", log::close);
        closers.onClose("packages", packages::close);
        closers.onClose("jobs", jobs::close);
        closers.onClose("leadership", leadership::close);
        log.start();
        await(() -> scheduler.api().isLeading());
        // The log's calls to a loop run before its mailbox, so the components on this one have read everything then.
        CompletableFuture.runAsync(() -> {}, node.loop()::execute).join();
        return new EarlierHome(
                closers,
                master,
                scheduler,
                packages,
                secrets,
                policies,
                auth,
                auth.gate(marathon),
                new JobsApi(jobs, metrics, "0.1.0", URL),
                services.handler(),
                autoscale,
                teams,
                admission,
                backups);
    }

    private static Packages packages(
            Path home, ComponentContext context, ReplicatedLog log, MarathonApi marathon, Master master) {
        return Packages.start(
                PackagesConfig.of(home, home.resolve("bundles"), "m1", "0.1.0", "marathon"),
                context,
                log,
                new LoopbackTransport(marathon.whileLeading()),
                new LoopbackTransport(marathon.whileLeading()),
                new LoopbackTransport(master.handler()),
                new Packages.Access(
                        new LoopbackTransport(new Router()),
                        new LoopbackTransport(new Router()),
                        password -> password,
                        team -> false,
                        path -> true,
                        () -> "a key",
                        OwnAccounts.NONE,
                        new LoopbackTransport(_ -> CompletableFuture.completedStage(HttpResponse.empty(404))),
                        _ -> List.of()));
    }

    /**
     * Starts audit log, problems, alerts and backups, which send and store nothing. Returns the API of the last.
     */
    private static HttpHandler observers(ComponentContext node, ReplicatedLog log) {
        ClusterAudit.keepOnly(node.loop(), log);
        var silent = new ProblemSources(
                Optional::empty,
                Optional::empty,
                List::of,
                CompletableFuture::new,
                run -> "",
                CompletableFuture::new,
                view -> new CompletableFuture<>());
        var unusedProblems = new ClusterProblems(node, log).watch(silent, new UsageFeed());
        var unusedAlerts =
                new Alerts(node, log, Optional::empty, message -> new CompletableFuture<>(), new Origin("test", URL));
        return ScheduledBackups.start(
                        node,
                        log,
                        new ScheduledBackups.Cluster("/srv/home", "localhost", CompletableFuture::new, () -> {}))
                .handler();
    }

    private static Scheduler scheduler(ComponentContext context, ReplicatedLog log, Master master) {
        return Scheduler.start(
                SchedulerConfig.of("localhost", () -> URL), context, log, master.schedulerGateway(), event -> {});
    }

    private static Auth auth(ComponentContext context, ReplicatedLog log) {
        return Auth.start(
                AuthConfig.of(true, "0.1.0", "localhost", Optional.empty()).withPaths(Components.PATHS),
                context,
                log,
                Auth.AuditLog.NONE);
    }

    private static Jobs jobs(ComponentContext node, ReplicatedLog log, Master master) {
        JobsConfig config = new JobsConfig(
                "localhost",
                () -> URL,
                (app, id, offer, fit) -> TaskFactory.single(app, id, offer, fit, URL),
                () -> Optional.of(Group.empty(PathId.ROOT, Instant.EPOCH)));
        return Jobs.start(config, node, log, master.schedulerGateway());
    }

    private static HttpHandler autoscale(
            ComponentContext node, ReplicatedLog log, Scheduler scheduler, Started services) {
        Sources sources = new Sources(
                agent -> CompletableFuture.completedFuture(Optional.empty()),
                scheduler.proxies(),
                new LoopbackTransport(services.handler()),
                PrometheusClient.of(Optional.empty(), path -> Optional.empty()));
        return new AutoscaleApi(new Autoscaler(
                node, log, scheduler.view(), scheduler.endpoints(), scheduler.api()::isLeading, sources));
    }

    /** The body of a successful GET; components take over one after the other. */
    static JsonNode read(HttpHandler handler, String path) {
        return Commands.await("GET " + path, Duration.ofSeconds(60), () -> {
            var response = (HttpResponse.Full)
                    handler.handle(HttpRequest.get(path)).toCompletableFuture().join();
            return response.status() < 300 ? Json.parse(response.body()) : null;
        });
    }

    /** The context for further components, at the time when the home was written. */
    static ComponentContext context(Closers closers, Instant written) {
        Clock clock = new Then(written, Clock.system().nanoTime());
        return context(closers, "further", clock, Ids.secure(), closers.add("metrics", new Metrics()));
    }

    private static ComponentContext context(Closers closers, String name, Clock clock, Ids ids, Metrics metrics) {
        return new ComponentContext(loop(closers, name, clock), ids, metrics);
    }

    private static EventLoop loop(Closers closers, String name, Clock clock) {
        return closers.add(name, new ThreadEventLoop(name, clock, ThreadEventLoop.DEFAULT_MAILBOX));
    }

    private static void await(BooleanSupplier condition) {
        long end = Clock.system().nanoTime() + TimeUnit.SECONDS.toNanos(60);
        while (!condition.getAsBoolean()) {
            assertThat(Clock.system().nanoTime()).as("waited 60 s").isLessThan(end);
            LockSupport.parkNanos(1_000_000);
        }
    }

    /** The response of a handler. */
    static HttpResponse.Full ask(HttpHandler handler, String method, String path, Headers headers, String body)
            throws Exception {
        HttpRequest request = HttpRequest.of(method, path, headers, body.getBytes(StandardCharsets.UTF_8));
        return (HttpResponse.Full) handler.handle(request).toCompletableFuture().get(Await.seconds(), TimeUnit.SECONDS);
    }

    @Override
    public void close() {
        closers.close();
    }

    /** A clock that continues from the moment when the home was written. */
    private record Then(Instant start, long origin) implements Clock {
        @Override
        public Instant now() {
            return start.plus(Duration.ofMillis(TimeUnit.NANOSECONDS.toMillis(nanoTime() - origin)));
        }

        @Override
        public long nanoTime() {
            return Clock.system().nanoTime();
        }
    }
}
