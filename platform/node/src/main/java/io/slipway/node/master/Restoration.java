package io.slipway.node.master;

import io.slipway.frontdoor.AgentRoutes;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpResponse;
import io.slipway.http.RetryResponses;
import io.slipway.master.view.MasterView;
import io.slipway.membership.ClusterIdentity;
import io.slipway.membership.LeaderLocation;
import io.slipway.mesosapi.Survivors;
import io.slipway.runtime.files.WholeFile;
import io.slipway.runtime.loop.EventLoop;
import io.slipway.scheduler.instance.Instance;
import io.slipway.scheduler.instance.InstanceId;
import io.slipway.volumes.VolumeRecovery;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The first start of a master after a restore. Its state is older than the tasks, so scheduler and jobs are held, and
 * nodes and load balancers keep the names and routes that they have. When the agents have registered, their tasks are
 * adopted, and a report is written to the home. If another master takes over before, there is no adoption. Runs on the
 * shared loop.
 */
final class Restoration {
    private static final Logger LOG = LoggerFactory.getLogger(Restoration.class);
    private static final String REPORT = "restore-report.txt";
    private static final Duration CHECK_PERIOD = Duration.ofMillis(500);

    /** Names and virtual IPs follow the adopted tasks within this time. */
    private static final Duration SETTLING = Duration.ofSeconds(2);

    /** How long requests wait until the access that was revoked since the backup is revoked again. */
    private static final Duration LOCATION_LIMIT = Duration.ofSeconds(30);

    private static final List<String> NETWORK = List.of("/net/v1/endpoints", "/net/v1/vips", "/mesos_dns/");

    private final Foundation base;
    private final SharedComponents shared;
    private final PendingRestore pending;
    private final VolumeRecovery volumes;
    private final EventLoop loop;
    private final CompletableFuture<List<String>> revoked;
    private int arrived;
    private long lastArrivalNanos;
    private volatile boolean over;

    /** Before the log starts. */
    Restoration(Foundation base, SharedComponents shared, PendingRestore pending, AgentRoutes agents) {
        this.volumes = new VolumeRecovery(shared.scheduler(), shared.master(), agents::find, shared.volumeBackups());
        this.base = base;
        this.shared = shared;
        this.pending = pending;
        this.loop = base.shared().loop();
        this.revoked = shared.revocations().repeated().copy();
        EventLoop.Timer _ = loop.schedule(
                LOCATION_LIMIT,
                () -> revoked.complete(List.of(
                        "Access that was revoked since the backup works again until the backup location answers.")));
        shared.scheduler().hold();
        shared.jobs().hold(pending.at(), pending.runMissedJobs());
        checkLater();
    }

    HttpHandler inFrontOf(HttpHandler door) {
        return request -> !over
                        && (ClusterIdentity.isQuestionOfAgent(request)
                                || NETWORK.stream().anyMatch(request.path()::startsWith))
                ? CompletableFuture.completedFuture(RetryResponses.retryLater(
                        "the cluster was restored from a backup, and waits for its agents; try again."))
                : revoked.<HttpResponse>thenCompose(_ -> door.handle(request).thenApply(response -> response));
    }

    private void checkLater() {
        EventLoop.Timer _ = loop.schedule(CHECK_PERIOD, this::check);
    }

    private void check() {
        LeaderLocation leader = base.leadership().leader();
        if (leader instanceof LeaderLocation.Remote other) {
            finish(List.of("Master " + other.id()
                    + " took over before the agents were back: it replaces the tasks that the backup does not know."));
        } else if (leader instanceof LeaderLocation.Local) {
            var _ = shared.master()
                    .view()
                    .thenComposeAsync(
                            view -> isComplete(view)
                                    ? adopt(view)
                                    : CompletableFuture.completedFuture(List.<String>of()),
                            loop)
                    .exceptionally(failure -> {
                        LOG.warn("cannot adopt the running tasks; trying again", failure);
                        return List.of();
                    })
                    .thenAcceptAsync(
                            report -> {
                                if (report.isEmpty()) {
                                    checkLater();
                                } else {
                                    finish(report);
                                }
                            },
                            loop);
        } else {
            checkLater();
        }
    }

    private boolean isComplete(MasterView view) {
        long now = loop.clock().nanoTime();
        if (view.agents().size() > arrived) {
            arrived = view.agents().size();
            lastArrivalNanos = now;
        }
        if (arrived > 0 && Duration.ofNanos(now - lastArrivalNanos).toSeconds() >= pending.patienceSeconds()) {
            return true;
        }
        return pending.agents().isEmpty()
                ? view.awaited().isEmpty() && !lacksTasks(view)
                : hosts(view).containsAll(pending.agents());
    }

    /** Missing tasks may have moved to an agent that the backup does not know. */
    private boolean lacksTasks(MasterView view) {
        long found = view.frameworks().stream()
                .flatMap(framework -> framework.tasks().stream())
                .flatMap(task -> InstanceId.ofTask(task.id()).stream())
                .map(InstanceId.Ref::instance)
                .distinct()
                .count();
        return found
                < shared.scheduler().snapshot().instances().values().stream()
                        .flatMap(List::stream)
                        .filter(Instance::isActive)
                        .count();
    }

    private static Set<String> hosts(MasterView view) {
        return view.agents().stream().map(agent -> agent.info().hostname()).collect(Collectors.toSet());
    }

    private CompletableFuture<List<String>> adopt(MasterView view) {
        Survivors survivors = view.survivors();
        if (survivors.tasks().isEmpty()) { // all apps start at once, on the agents that are offered first
            shared.scheduler().spreadOnce();
        }
        Set<String> absent = new TreeSet<>(pending.agents());
        absent.removeAll(hosts(view));
        view.awaited().values().forEach(agent -> absent.add(agent.hostname()));
        List<String> agents = absent.stream()
                .map(host -> "Agent " + host
                        + " has not registered. If it is lost or was removed: slipway install remove-node " + host
                        + " --gone")
                .toList();
        return shared.scheduler()
                .adopt(survivors)
                .thenCompose(apps -> volumes.run()
                        .thenApply(found ->
                                Stream.concat(apps.stream(), found.stream()).toList()))
                .thenCombine(
                        shared.jobs().adopt(survivors),
                        (apps, jobs) -> Stream.of(apps, jobs, agents)
                                .flatMap(List::stream)
                                .toList())
                .thenCombine(
                        revoked,
                        (tasks, access) ->
                                Stream.concat(tasks.stream(), access.stream()).toList());
    }

    private void finish(List<String> report) {
        report.forEach(line -> LOG.info("restored from a backup: {}", line));
        base.events().log("cluster-restored", "host", base.config().master().hostname(), "reason", report.get(0));
        try {
            WholeFile.replace(base.home().resolve(REPORT), String.join("\n", report) + "\n");
            Files.delete(base.home().resolve(PendingRestore.FILE));
        } catch (IOException e) {
            LOG.error("cannot note the end of the restore; the next start will wait for the agents again", e);
        }
        shared.epochs().adopted();
        shared.scheduler().resume();
        shared.jobs().resume();
        EventLoop.Timer _ = loop.schedule(SETTLING, () -> over = true);
    }
}
