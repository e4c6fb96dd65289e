package io.slipway.scheduler.hosts;

import io.slipway.endpoints.Proxies;
import io.slipway.marathonapi.Group;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.ReleaseLabels;
import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.catalogue.Label;
import io.slipway.marathonapi.catalogue.Labels;
import io.slipway.mesosapi.TaskOwner;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The installations of edge at one time, and what they do with the hosts of apps. Immutable. */
public final class Edges {
    static final Label CHECK = Labels.named("SLIPWAY_ROUTE_CHECK");

    /** Tasks at and below this path may report without a token, so their reports can be expected. */
    private static final PathId USUAL = PathId.absolute("/edge");

    private static final String COMPOSE_LABEL = "SLIPWAY_COMPOSE_SERVICE";

    private final Group root;
    private final List<EdgeApp> all;

    public Edges(Group root, List<Proxies.EdgeReport> reports) {
        Map<PathId, List<Proxies.EdgeReport>> byApp = reports.stream()
                .collect(Collectors.groupingBy(
                        report -> PathId.parse(TaskOwner.pathOf(report.about().task()))));
        Set<PathId> ids = new TreeSet<>(byApp.keySet());
        ids.remove(PathId.ROOT);
        ids.add(USUAL);
        root.group(USUAL).ifPresent(group -> ids.addAll(group.allApps().keySet()));
        this.root = root;
        this.all = ids.stream()
                .flatMap(id -> root.app(id).stream())
                .filter(app -> app.env().containsKey(EdgeApp.GROUP))
                .map(app -> new EdgeApp(app, byApp.getOrDefault(app.id(), List.of())))
                .toList();
    }

    List<EdgeApp> all() {
        return all;
    }

    List<EdgeApp> serving(HostRoute route) {
        return all.stream().filter(edge -> edge.serves(route)).toList();
    }

    /** The routes that a release of this app checks. */
    public static List<HostRoute> checked(RunSpec app) {
        return isChecked(app) ? HostRoute.of(app) : List.of();
    }

    /** Whether a release of this app depends on what edge reports. */
    public static boolean isChecked(RunSpec app) {
        return app.instances() > 0 && app.isBalanced() && CHECK.isOn(app.labels());
    }

    /** The routes that an edge has to confirm before a release of these apps is live. */
    public List<HostRoute> awaited(RunSpec app, Collection<PathId> released) {
        return checked(app).stream()
                .filter(route ->
                        serving(route).stream().anyMatch(edge -> !edge.denies(route)) && !isHandedOver(route, released))
                .toList();
    }

    /** A renamed app or Compose service gets its host when its predecessor is removed, which is after the release. */
    boolean isHandedOver(HostRoute route, Collection<PathId> released) {
        Predicate<RunSpec> composed = app -> app.labels().containsKey(COMPOSE_LABEL);
        Optional<RunSpec> app = root.runSpec(route.app());
        Stream<RunSpec> named = app.stream()
                .flatMap(one -> Stream.of(
                        one.labels().getOrDefault(ReleaseLabels.REPLACES, "").split(" ")))
                .flatMap(id -> root.runSpec(PathId.absolute(id)).stream());
        Stream<RunSpec> services = app
                .filter(composed)
                .flatMap(any -> root.group(route.app().parent()))
                .stream()
                .<RunSpec>flatMap(group -> group.apps().values().stream())
                .filter(composed);
        return Stream.concat(named, services)
                .filter(other -> !released.contains(other.id()))
                .flatMap(other -> HostRoute.of(other).stream())
                .anyMatch(other -> other.claim().equals(route.claim()));
    }

    /** Whether an edge for this route reports. */
    public boolean isHeard(HostRoute route) {
        return serving(route).stream().anyMatch(edge -> !edge.reports().isEmpty());
    }

    /**
     * Why a route does not lead to one of these watched tasks yet; empty if it does, or if no edge runs for it.
     *
     * @param expected whether a report of the edge with this id is still to come
     */
    public Optional<String> lack(HostRoute route, List<String> tasks, Predicate<PathId> expected) {
        for (EdgeApp edge : serving(route)) {
            if (edge.reports().isEmpty() && expected.test(edge.app().id())) {
                return Optional.of("edge has not reported whether it routes " + route.claim());
            }
            for (Proxies.EdgeReport report : edge.reports()) {
                if (route.isDeniedBy(report)) {
                    continue; // it waits for the host without holding up the release that is to take it over
                } else if (tasks.stream().noneMatch(report.served()::contains)) {
                    return Optional.of(
                            "edge on " + report.host() + " does not route " + route.claim() + " to " + route.app());
                }
                for (Proxies.Backends checked : report.about().backends()) {
                    if (checked.app().equals(route.app().toString())
                            && !checked.failure().isEmpty()) {
                        return Optional.of(checked.failure());
                    }
                }
            }
        }
        return Optional.empty();
    }

    /** The URLs of an app at the edges that run and give it their hosts. */
    public List<String> urls(RunSpec app) {
        return checked(app).stream()
                .flatMap(route -> serving(route).stream()
                        .filter(edge -> !edge.reports().isEmpty() && !edge.denies(route))
                        .filter(edge -> edge.reports().stream().noneMatch(route::lacksCertificateAt))
                        .map(edge -> edge.url(route)))
                .distinct()
                .toList();
    }
}
