package io.slipway.routing;

import io.slipway.endpoints.AppEndpoints;
import io.slipway.endpoints.EndpointFeed;
import io.slipway.endpoints.TaskTraffic;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.ServiceLabels;
import io.slipway.runtime.collections.PersistentMap;
import io.slipway.runtime.time.Clock;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The routes to all services, by name. It follows the endpoint feed: a change costs as much as the apps that changed. A
 * route itself is computed when a request needs it. Thread-safe.
 */
final class RouteTable implements EndpointFeed.Listener {
    /** Service names have at most so many segments. */
    private static final int SEGMENTS_MAX = 10;

    /** Computing routes takes at most a fifth of a thread's time, however fast a large app changes. */
    private static final int REST_FACTOR = 4;

    private final Clock clock;

    /** All apps with a service name. Used by the feed's thread only. */
    private final Map<String, TreeMap<PathId, AppEndpoints>> claims = new HashMap<>();

    private final Map<String, Service> services = new ConcurrentHashMap<>();

    /** Those of removed services that may still have requests. */
    private final Set<Balancer> ended = ConcurrentHashMap.newKeySet();

    RouteTable(Clock clock) {
        this.clock = clock;
    }

    /** A service, with the load of its backends. */
    final class Service {
        private final Balancer balancer = new Balancer(clock);
        private volatile AppEndpoints app;
        private volatile @Nullable Computed computed;

        Service(AppEndpoints app) {
            this.app = app;
        }

        Balancer balancer() {
            return balancer;
        }

        /** Where its requests go now. */
        Route route() {
            AppEndpoints present = app;
            Computed known = computed;
            if (known != null && (known.from == present || clock.nanoTime() - known.keepUntilNanos < 0)) {
                return known.route;
            }
            long begin = clock.nanoTime();
            Route route = Route.of(ServiceLabels.of(present.app().labels()).orElseThrow(), present);
            balancer.keep(route.backends());
            long end = clock.nanoTime();
            computed = new Computed(present, end + REST_FACTOR * (end - begin), route);
            return route;
        }
    }

    private record Computed(AppEndpoints from, long keepUntilNanos, Route route) {}

    @Override
    public void changed(PersistentMap<PathId, AppEndpoints> before, PersistentMap<PathId, AppEndpoints> after) {
        before.changesTo(after, (id, old, now) -> {
            String oldName = name(old);
            String newName = name(now);
            if (!oldName.isEmpty() && !oldName.equals(newName)) {
                claims.getOrDefault(oldName, new TreeMap<>()).remove(id);
                choose(oldName);
            }
            if (now != null && !newName.isEmpty()) {
                claims.computeIfAbsent(newName, unused -> new TreeMap<>()).put(id, now);
                choose(newName);
            }
        });
    }

    private static String name(@Nullable AppEndpoints app) {
        return app == null ? "" : ServiceLabels.name(app.app().labels());
    }

    /** If several apps have the same name, the one that has had it longest serves it, whether it runs or not. */
    private void choose(String name) {
        Optional<AppEndpoints> first = claims.getOrDefault(name, new TreeMap<>()).values().stream()
                .min(Comparator.comparing(AppEndpoints::app, ServiceLabels.FIRST));
        if (first.isEmpty()) {
            claims.remove(name);
            Optional.ofNullable(services.remove(name)).map(Service::balancer).ifPresent(ended::add);
            ended.removeIf(Balancer::isIdle);
            return;
        }
        Service service = services.get(name);
        if (service == null) {
            services.put(name, new Service(first.get()));
        } else {
            service.app = first.get();
        }
    }

    boolean isEmpty() {
        return services.isEmpty();
    }

    /** What it knows of some tasks. */
    Map<String, TaskTraffic> traffic(Set<String> tasks) {
        Map<String, TaskTraffic> known = new HashMap<>();
        ended.removeIf(Balancer::isIdle);
        ended.forEach(balancer -> known.putAll(balancer.traffic(List.of(), tasks)));
        services.values()
                .forEach(service ->
                        known.putAll(service.balancer().traffic(service.route().backends(), tasks)));
        return known;
    }

    /** The service that the segments of a path after {@code /service/} belong to. The shortest name that fits wins. */
    Optional<Service> find(List<String> segments) {
        for (int length = 1; length <= Math.min(SEGMENTS_MAX, segments.size()); length++) {
            Service service = services.get(String.join("/", segments.subList(0, length)));
            if (service != null) {
                return Optional.of(service);
            }
        }
        return Optional.empty();
    }
}
