package io.slipway.scheduler.warmup;

import io.slipway.endpoints.ProxyKind;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.ServiceLabels;
import io.slipway.scheduler.deployment.Deployment;
import io.slipway.scheduler.hosts.Edges;
import io.slipway.scheduler.hosts.HostRoute;
import io.slipway.scheduler.instance.Instance;
import io.slipway.scheduler.release.Release;
import io.slipway.scheduler.release.ReleaseStatus;
import io.slipway.scheduler.state.SchedulerCore;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The {@link Warmup} of each app that a release deploys, and of each app behind a proxy that another deployment
 * restarts. It lasts as long as the deployment, also if the release has
 * failed. Nothing is stored: a new leader keeps the old instances until it has asked again. On the loop.
 */
public final class Warmups {
    private final SchedulerCore core;
    private final PortProber prober;
    private Map<Key, Warmup> all = Map.of();
    private Set<PathId> untried = Set.of();
    private final Set<PathId> progressed = new TreeSet<>();

    private record Key(PathId app, Instant configuredAt) {
        static Key of(RunSpec app) {
            return new Key(app.id(), app.versionInfo().lastConfigChangeAt());
        }
    }

    public Warmups(SchedulerCore core, PortProber prober) {
        this.core = core;
        this.prober = prober;
    }

    /** A health check may pass on loopback or at another port, so it does not prove that edge can connect. */
    private static boolean isProbed(RunSpec app) {
        return !ServiceLabels.isUpdatedByPlan(app)
                && (!Warmup.isChecked(app) || !Edges.checked(app).isEmpty());
    }

    /** Probes the new instances of all releases. */
    public void advance(Edges edges, Instant now) {
        Map<Key, Warmup> next = new HashMap<>();
        for (Release release : core.releases().all()) {
            if (release.status().state() != ReleaseStatus.State.DEPLOYING
                    && core.deployment(release.status().deployments().get(0)).isEmpty()) {
                continue;
            }
            Set<PathId> ids = release.plan().apps().keySet();
            ids.stream()
                    .flatMap(id -> core.runSpec(id).stream())
                    .filter(Warmups::isProbed)
                    .forEach(app -> {
                        List<Instance> instances = core.instances(app.id());
                        Warmup warmup = next.computeIfAbsent(
                                Key.of(app),
                                key -> Objects.requireNonNullElseGet(
                                        all.get(key),
                                        () -> new Warmup(
                                                app,
                                                instances,
                                                core.trees().versions(app.id()),
                                                release.plan().policy().minRunning(),
                                                prober)));
                        Set<Integer> routed = edges.awaited(app, ids).stream()
                                .filter(edges::isHeard)
                                .map(HostRoute::port)
                                .collect(Collectors.toSet());
                        if (warmup.advance(instances, routed, now)) {
                            progressed.add(app.id());
                        }
                    });
        }
        for (Deployment deployment : core.deployments()) {
            deployment.sentenced().stream() // a restart of two versions goes on by the clock
                    .flatMap(id -> core.instances().get(id).stream())
                    .filter(one -> core.split(one.app()).isPresent())
                    .forEach(one -> progressed.add(one.app()));
            deployment.after().values().stream()
                    .filter(app -> isProbedIn(deployment, app))
                    .forEach(app -> {
                        List<Instance> instances = core.instances(app.id());
                        Warmup warmup = next.computeIfAbsent(
                                Key.of(app),
                                key -> Objects.requireNonNullElseGet(
                                        all.get(key),
                                        () -> new Warmup(
                                                        app,
                                                        instances,
                                                        core.trees().versions(app.id()),
                                                        Duration.ZERO,
                                                        prober)
                                                .givingUp()));
                        if (warmup.advance(instances, Set.of(), now)) {
                            progressed.add(app.id());
                        }
                    });
        }
        all = next;
    }

    /** Outside a release, only where clients would notice, and nothing else keeps them from a starting instance. */
    private boolean isProbedIn(Deployment deployment, RunSpec app) {
        RunSpec before = deployment.before().get(app.id());
        return before != null
                && !Key.of(before).equals(Key.of(app))
                && !Warmup.isChecked(app)
                && isProbed(app)
                && !ProxyKind.of(app).isEmpty()
                && core.releases().startedBy(deployment.id()).isEmpty();
    }

    /** Sets the apps whose new instances have not answered their clients well yet. */
    public void awaitAnswers(Set<PathId> apps) {
        untried.stream().filter(app -> !apps.contains(app)).forEach(progressed::add);
        untried = apps;
    }

    /** Whether the last old instance stays for now: the new ones have found room beside it, but are still untried. */
    public boolean keepsLastOld(RunSpec app, List<Instance> fresh) {
        return untried.contains(app.id())
                && !app.isResident()
                && fresh.stream().filter(one -> one.run() != null).count() >= app.instances();
    }

    /** Returns and clears the apps of which an instance has settled. */
    public Set<PathId> takeProgressed() {
        Set<PathId> taken = Set.copyOf(progressed);
        progressed.clear();
        return taken;
    }

    /** Those of the new instances of a deployment for which an old one may be stopped, if they serve. */
    public List<Instance> settled(RunSpec app, List<Instance> fresh) {
        if (!isProbed(app)
                || core.deploymentOf(app.id())
                        .filter(deployment ->
                                core.releases().startedBy(deployment.id()).isPresent() || isProbedIn(deployment, app))
                        .isEmpty()) {
            return fresh;
        }
        Warmup warmup = all.get(Key.of(app));
        return warmup == null
                ? List.of()
                : fresh.stream().filter(warmup::isSettled).toList();
    }

    /** Whether a new instance accepts connections wherever it has to. */
    public boolean accepts(RunSpec app, Instance instance) {
        Warmup warmup = all.get(Key.of(app));
        return warmup == null || instance.isMoving() || warmup.accepts(instance);
    }

    /** Names a new instance of a release that runs, but does not accept connections. */
    public Optional<String> lack(Release release) {
        return release.plan().apps().entrySet().stream()
                .flatMap(app -> Stream.ofNullable(
                        all.get(new Key(app.getKey(), app.getValue().configuredAt()))))
                .flatMap(warmup -> warmup.lack().stream())
                .findFirst();
    }
}
