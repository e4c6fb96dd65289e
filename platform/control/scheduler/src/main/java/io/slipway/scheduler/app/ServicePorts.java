package io.slipway.scheduler.app;

import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.Container;
import io.slipway.marathonapi.EdgeLabels;
import io.slipway.marathonapi.GroupChanges;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.PortDefinition;
import io.slipway.marathonapi.PortMapping;
import io.slipway.marathonapi.PortRequest;
import io.slipway.marathonapi.RunSpec;
import io.slipway.runtime.collections.PersistentMap;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Which app has which service ports. Assigns the ports that apps leave open: unique in the cluster, from 10000 to
 * 20000. An updated app keeps its ports. Immutable; an update reuses the unchanged parts.
 *
 * @see <a href="https://mesosphere.github.io/marathon/docs/ports.html">Marathon: service ports</a>
 */
public final class ServicePorts {
    /** The first port that is assigned. */
    public static final int MIN = 10_000;

    /** The last port that is assigned. */
    public static final int MAX = 20_000;

    /** No app has a service port. */
    public static final ServicePorts NONE = new ServicePorts(PersistentMap.of());

    /** The apps of each port. Ports without apps are absent. */
    private final PersistentMap<Integer, PersistentMap<PathId, PathId>> apps;

    private ServicePorts(PersistentMap<Integer, PersistentMap<PathId, PathId>> apps) {
        this.apps = apps;
    }

    /** Returns the ports after {@code changes}. */
    public ServicePorts to(GroupChanges changes) {
        PersistentMap<Integer, PersistentMap<PathId, PathId>> all = apps;
        for (GroupChanges.OfApp app : changes.apps()) {
            List<Integer> before = taken(app.before());
            List<Integer> after = taken(app.after());
            if (!before.equals(after)) {
                for (Integer port : before) {
                    PersistentMap<PathId, PathId> rest = of(all, port).without(app.id());
                    all = rest.isEmpty() ? all.without(port) : all.with(port, rest);
                }
                for (Integer port : after) {
                    all = port == 0 ? all : all.with(port, of(all, port).with(app.id(), app.id()));
                }
            }
        }
        return new ServicePorts(all);
    }

    /** A port that a label takes at the load balancers must not be assigned to another app. */
    private static List<Integer> taken(@Nullable RunSpec spec) {
        return spec == null
                ? List.of()
                : Stream.concat(of(spec).stream(), EdgeLabels.ports(spec).stream())
                        .toList();
    }

    private static List<Integer> of(@Nullable RunSpec spec) {
        return spec instanceof AppDefinition app ? app.servicePorts() : List.of();
    }

    private static PersistentMap<PathId, PathId> of(
            PersistentMap<Integer, PersistentMap<PathId, PathId>> all, Integer port) {
        return all.getOrDefault(port, PersistentMap.of());
    }

    /** The ids of the apps with this port. */
    public Set<PathId> apps(int port) {
        return of(apps, port).keySet();
    }

    /** The lowest free port; {@link #MAX} + 1 when all are taken. */
    private int firstFree() {
        int below = apps.headMap(MIN).size();
        int low = MIN;
        int high = MAX + 1;
        while (low < high) {
            int middle = (low + high) >>> 1;
            boolean full = apps.headMap(middle + 1).size() - below == middle + 1 - MIN;
            low = full ? middle + 1 : low;
            high = full ? high : middle;
        }
        return low;
    }

    /**
     * Starts assigning ports to the apps in {@code changes}. This object must already include the changes. A port is
     * not assigned if another app has it, or had it before and keeps it.
     */
    public Assignment assignment(GroupChanges changes) {
        Assignment assignment = new Assignment();
        for (GroupChanges.OfApp app : changes.apps()) {
            if (of(app.after()).contains(0)) {
                assignment.given.addAll(of(app.before()));
            }
        }
        return assignment;
    }

    /** Assigns ports, each only once. Not thread-safe. */
    public final class Assignment {
        private final Set<Integer> given = new HashSet<>();
        private int next = MIN - 1;

        /**
         * Returns {@code app} with all its service ports assigned.
         *
         * @param before the previous definition; null for a new app
         * @throws IllegalArgumentException when no port is left
         */
        public AppDefinition complete(AppDefinition app, @Nullable RunSpec before) {
            if (!app.servicePorts().contains(0)) {
                return app;
            }
            List<Integer> earlier = new ArrayList<>(of(before));
            app.servicePorts().forEach(port -> earlier.remove(port));
            Iterator<Integer> ports = openPorts(app, before, earlier).iterator();
            return app.usesHostNetwork() ? hostNetwork(app, ports) : container(app, ports);
        }

        /** A named port keeps its number when its position changes, so that its clients reach the same server. */
        private List<Integer> openPorts(AppDefinition app, @Nullable RunSpec before, List<Integer> earlier) {
            List<@Nullable String> names = new ArrayList<>();
            app.portRequests().stream().filter(port -> port.servicePort() == 0).forEach(port -> names.add(port.name()));
            Map<String, Integer> kept = new HashMap<>();
            for (PortRequest old : before == null ? List.<PortRequest>of() : before.portRequests()) {
                Integer number = old.servicePort();
                if (old.name() != null
                        && names.contains(old.name())
                        && number >= MIN
                        && number <= MAX
                        && earlier.remove(number)) {
                    kept.put(old.name(), number);
                }
            }
            return names.stream()
                    .map(name -> Objects.requireNonNullElseGet(kept.remove(name), () -> give(app, earlier)))
                    .toList();
        }

        private AppDefinition hostNetwork(AppDefinition app, Iterator<Integer> open) {
            List<PortDefinition> ports = new ArrayList<>();
            for (PortDefinition port : app.portDefinitions()) {
                ports.add(port.port() == 0 ? port.withPort(open.next()) : port);
            }
            return app.with().portDefinitions(ports).build();
        }

        private AppDefinition container(AppDefinition app, Iterator<Integer> open) {
            Container container = app.container();
            if (container == null) {
                return app;
            }
            List<PortMapping> mappings = new ArrayList<>();
            for (PortMapping mapping : container.portMappings()) {
                mappings.add(mapping.servicePort() == 0 ? mapping.withServicePort(open.next()) : mapping);
            }
            return app.with().container(container.withPortMappings(mappings)).build();
        }

        private int give(AppDefinition app, List<Integer> earlier) {
            while (!earlier.isEmpty()) {
                int again = earlier.remove(0);
                if (again >= MIN && again <= MAX) {
                    return again;
                }
            }
            next = next < MIN ? firstFree() : next + 1;
            while (next <= MAX && (apps.containsKey(next) || given.contains(next))) {
                next++;
            }
            if (next > MAX) {
                throw new IllegalArgumentException("app " + app.id() + " needs a service port, but all from " + MIN
                        + " to " + MAX + " are in use. If the app needs no port, set \""
                        + (app.usesHostNetwork() ? "portDefinitions" : "portMappings")
                        + "\": []. Otherwise choose a port outside that range, or delete apps");
            }
            return next;
        }
    }
}
