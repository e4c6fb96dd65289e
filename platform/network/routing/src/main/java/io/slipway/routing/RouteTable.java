package io.slipway.routing;

import io.slipway.endpoints.AppEndpoints;
import io.slipway.endpoints.Counts;
import io.slipway.endpoints.EndpointFeed;
import io.slipway.endpoints.TaskTraffic;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.RunSpec;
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
import java.util.concurrent.atomic.AtomicLong;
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
    private final Map<String, TreeMap<PathId, Claim>> claims = new HashMap<>();

    private final Map<String, Service> services = new ConcurrentHashMap<>();

    /** Those of removed services that may still have requests. */
    private final Set<Balancer> ended = ConcurrentHashMap.newKeySet();

    RouteTable(Clock clock) {
        this.clock = clock;
    }

    /** A service, with the load of its backends. */
    final class Service {
        private final Balancer balancer = new Balancer(clock);
        private final AtomicLong unserved = new AtomicLong();
        private final String name;
        private volatile AppEndpoints app;
        private volatile @Nullable Computed computed;

        Service(String name, AppEndpoints app) {
            this.name = name;
            this.app = app;
        }

        Balancer balancer() {
            return balancer;
        }

        /** Counts a request that found no instance. */
        void countUnserved() {
            unserved.incrementAndGet();
        }

        /** Where the next request of a client goes. */
        ServiceRoute route(String client) {
            List<ServiceRoute> all = routes();
            return all.size() == 1 ? all.get(0) : balancer.route(all, client);
        }

        private List<ServiceRoute> routes() {
            AppEndpoints present = app;
            Computed known = computed;
            if (known != null && (known.from == present || clock.nanoTime() - known.keepUntilNanos < 0)) {
                return known.routes;
            }
            long begin = clock.nanoTime();
            List<ServiceRoute> routes = ServiceRoute.all(name, present);
            balancer.keep(ServiceRoute.backendsOf(routes));
            long end = clock.nanoTime();
            computed = new Computed(present, end + REST_FACTOR * (end - begin), routes);
            return routes;
        }
    }

    private record Computed(AppEndpoints from, long keepUntilNanos, List<ServiceRoute> routes) {}

    /** @param by the version of the app that has the name */
    private record Claim(RunSpec by, AppEndpoints app) {}

    @Override
    public void changed(PersistentMap<PathId, AppEndpoints> before, PersistentMap<PathId, AppEndpoints> after) {
        before.changesTo(after, (id, old, now) -> {
            Map<String, Claim> wanted = claimsOf(now);
            for (String name : claimsOf(old).keySet()) {
                if (!wanted.containsKey(name)) {
                    claims.getOrDefault(name, new TreeMap<>()).remove(id);
                    choose(name);
                }
            }
            wanted.forEach((name, claim) -> {
                claims.computeIfAbsent(name, _ -> new TreeMap<>()).put(id, claim);
                choose(name);
            });
        });
    }

    /** An app keeps an earlier name for as long as tasks run with it. */
    private static Map<String, Claim> claimsOf(@Nullable AppEndpoints app) {
        Map<String, Claim> byName = new HashMap<>();
        if (app != null) {
            String current = name(app.app());
            byName.put(current, new Claim(app.app(), app));
            app.definitions(one -> one.labels().containsKey(ServiceLabels.NAME)
                            && !name(one).equals(current))
                    .forEach(one -> byName.putIfAbsent(name(one), new Claim(one, app)));
            byName.remove("");
        }
        return byName;
    }

    private static String name(RunSpec app) {
        return ServiceLabels.name(app.labels());
    }

    /** If several apps have the same name, the one that has had it longest serves it, whether it runs or not. */
    private void choose(String name) {
        Optional<AppEndpoints> first = claims.getOrDefault(name, new TreeMap<>()).values().stream()
                .min(Comparator.comparing(Claim::by, ServiceLabels.FIRST))
                .map(Claim::app);
        if (first.isEmpty()) {
            claims.remove(name);
            Optional.ofNullable(services.remove(name)).map(Service::balancer).ifPresent(ended::add);
            ended.removeIf(Balancer::isIdle);
            return;
        }
        Service service = services.get(name);
        if (service == null) {
            services.put(name, new Service(name, first.get()));
        } else {
            service.app = first.get();
        }
    }

    List<PathId> apps() {
        return services.values().stream().map(service -> service.app.app().id()).toList();
    }

    boolean isEmpty() {
        return services.isEmpty();
    }

    /** What it knows of some tasks. The id of an app stands for its requests that found no instance. */
    Map<String, TaskTraffic> traffic(Set<String> tasks) {
        Map<String, TaskTraffic> known = new HashMap<>();
        ended.removeIf(Balancer::isIdle);
        ended.forEach(balancer -> known.putAll(balancer.traffic(List.of(), tasks)));
        for (Service service : services.values()) {
            known.putAll(service.balancer().traffic(ServiceRoute.backendsOf(service.routes()), tasks));
            String app = service.app.app().id().toString();
            if (tasks.contains(app)) {
                long unserved = service.unserved.get();
                known.merge(app, new TaskTraffic(1, 0, new Counts(unserved, unserved, 0)), TaskTraffic::plus);
            }
        }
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

    /** The path with the plain name of a service, if it has that name with its {@link ServiceLabels#SUFFIX}. */
    Optional<String> withoutSuffix(String path, List<String> segments) {
        for (int length = 1; length <= Math.min(SEGMENTS_MAX, segments.size()); length++) {
            String name = String.join("/", segments.subList(0, length));
            int dash = name.lastIndexOf('-');
            Service service = dash < 0 ? null : services.get(name.substring(0, dash));
            if (service != null
                    && name.substring(dash).equals(service.app.app().labels().get(ServiceLabels.SUFFIX))
                    && path.startsWith("/service/" + name)) {
                return Optional.of("/service/" + service.name + path.substring(("/service/" + name).length()));
            }
        }
        return Optional.empty();
    }
}
