package io.slipway.scheduler.analysis;

import io.slipway.endpoints.Proxies;
import io.slipway.endpoints.ProxyKind;
import io.slipway.endpoints.Watch;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.RunSpec;
import io.slipway.runtime.skew.StoredTimes;
import io.slipway.scheduler.health.Serving;
import io.slipway.scheduler.hosts.Edges;
import io.slipway.scheduler.hosts.HostRoute;
import io.slipway.scheduler.release.Release;
import io.slipway.scheduler.state.SchedulerCore;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/** Asks edge about the new tasks of releases with hosts, until it has confirmed their routes. On the loop. */
final class RouteObserver {
    /** One task proves the route; the others stand in for one on a node that edge cannot reach. */
    private static final int WATCHED_MAX = 3;

    private final SchedulerCore core;
    private final Proxies proxies;

    /** Since when each running edge has been waited for. */
    private Map<PathId, Instant> unheard = Map.of();

    RouteObserver(SchedulerCore core, Proxies proxies) {
        this.core = core;
        this.proxies = proxies;
    }

    void close() {
        proxies.watch("routes", List.of());
    }

    /** Returns why edge does not route a host of a release yet, by the id of the release. */
    Map<String, String> observe(List<Release> releases, Edges edges, Instant now) {
        Map<String, String> lacks = new HashMap<>();
        Map<PathId, Instant> waited = new HashMap<>();
        Predicate<PathId> expected = edge -> core.instances().counts(edge).running() > 0
                && !StoredTimes.hasPassed(
                        waited.computeIfAbsent(edge, id -> unheard.getOrDefault(id, now)), Proxies.BUSY, now);
        List<Watch> watched = new ArrayList<>();
        for (Release release : releases) {
            Set<PathId> ids = release.plan().apps().keySet();
            for (RunSpec app :
                    ids.stream().flatMap(id -> core.runSpec(id).stream()).toList()) {
                List<HostRoute> routes = edges.awaited(app, ids);
                List<String> tasks = routes.isEmpty() ? List.of() : tasks(app);
                tasks.forEach(task -> watched.add(new Watch(task, Set.of(ProxyKind.EDGE), 0, Watch.Purpose.COUNT)));
                if (!tasks.isEmpty()) {
                    routes.forEach(route ->
                            edges.lack(route, tasks, expected).ifPresent(why -> lacks.putIfAbsent(release.id(), why)));
                }
            }
        }
        unheard = waited;
        proxies.watch("routes", watched);
        return lacks;
    }

    private List<String> tasks(RunSpec app) {
        return core.instances(app.id()).stream()
                .filter(one -> one.configVersion().equals(app.versionInfo().lastConfigChangeAt())
                        && Serving.isServing(app, one))
                .limit(WATCHED_MAX)
                .map(one -> one.taskId().value())
                .toList();
    }
}
