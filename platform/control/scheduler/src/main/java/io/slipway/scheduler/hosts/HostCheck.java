package io.slipway.scheduler.hosts;

import io.slipway.endpoints.Proxies;
import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.ChangeReview;
import io.slipway.marathonapi.Group;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.RunSpec;
import io.slipway.runtime.codes.Warning;
import io.slipway.runtime.codes.WarningCode;
import io.slipway.runtime.words.Suggestions;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the hosts of a change that would not lead to its apps, before anything is changed. Used once. */
public final class HostCheck {
    private static final int SHOWN_MAX = 20;
    private static final Pattern MARATHON_LB = Pattern.compile("marathon[-_]lb");

    private final Group before;
    private final Group after;
    private final Collection<PathId> released;
    private final Edges edges;
    private final Set<Warning> warnings = new LinkedHashSet<>();

    /** @param after the tree with the new versions */
    public HostCheck(Group before, Group after, Collection<PathId> released, List<Proxies.EdgeReport> reports) {
        this.before = before;
        this.after = after;
        this.released = released;
        this.edges = new Edges(after, reports);
    }

    /**
     * Returns the warnings, the harmful ones first.
     *
     * @param movesHosts whether the caller takes hosts from the apps that have them
     */
    public List<Warning> warnings(ChangeReview review, boolean movesHosts) {
        List<HostRoute> routes = released.stream()
                .flatMap(id -> after.runSpec(id).stream())
                .filter(app -> Edges.CHECK.isOn(app.labels()))
                .flatMap(app -> HostRoute.of(app).stream())
                .toList();
        if (routes.isEmpty()) {
            return List.of();
        }
        Map<String, List<HostRoute>> had = claims(before);
        Map<String, List<HostRoute>> wanted = claims(after);
        Set<String> usedGroups = had.values().stream()
                .flatMap(List::stream)
                .flatMap(route -> route.groups().stream())
                .collect(Collectors.toSet());
        boolean otherBalancer = after.allApps().values().stream().anyMatch(HostCheck::isMarathonLb);
        for (HostRoute route : routes) {
            List<HostRoute> own = had.getOrDefault(route.claim(), List.of()).stream()
                    .filter(old -> old.service().equals(route.service()))
                    .toList();
            holder(route, own, wanted.getOrDefault(route.claim(), List.of()))
                    .ifPresent(other -> warnings.add(taken(route, other, review, movesHosts)));
            if (after.runSpec(route.app()).filter(Edges::isChecked).isEmpty()) {
                continue; // it is stopped, so it only holds the host
            }
            if (edges.serving(route).stream().anyMatch(edge -> edge.reports().isEmpty())) {
                warnings.add(warning(
                        WarningCode.EDGE_SILENT,
                        route,
                        "no running edge has reported, so " + route.claim() + " may not lead to " + route.app()));
            }
            had.getOrDefault(route.claim(), List.of()).stream()
                    .filter(old -> own.isEmpty() && givesUpTooEarly(old, route))
                    .forEach(old -> warnings.add(warning(
                            WarningCode.HOST_MOVES,
                            route,
                            route.claim() + " moves from " + old.app() + " to " + route.app()
                                    + ", and has no route if the former is replaced first; add 'dependencies: ["
                                    + route.app()
                                    + "]' to " + old.app())));
            if (edges.serving(route).isEmpty()
                    && (!otherBalancer || route.groups().isEmpty())) {
                unserved(
                        route,
                        route.groups().stream().anyMatch(usedGroups::contains)
                                || own.stream().anyMatch(old -> old.groups().equals(route.groups())));
            }
        }
        return warnings.stream()
                .sorted(Comparator.comparing(warning -> !warning.isHarmful()))
                .limit(SHOWN_MAX)
                .toList();
    }

    /** Whether this release takes a host from one app without waiting for the app that gets it. */
    private boolean givesUpTooEarly(HostRoute old, HostRoute next) {
        return released.contains(old.app())
                && after.runSpec(old.app())
                        .filter(app -> !app.dependencies().contains(next.app())
                                && HostRoute.of(app).stream()
                                        .noneMatch(kept -> kept.claim().equals(old.claim())))
                        .isPresent();
    }

    private static Map<String, List<HostRoute>> claims(Group root) {
        return root.allRunSpecs()
                .filter(RunSpec::isBalanced)
                .flatMap(app -> HostRoute.of(app).stream())
                .collect(Collectors.groupingBy(HostRoute::claim));
    }

    private static boolean isMarathonLb(AppDefinition app) {
        return Stream.concat(
                        Stream.of(app.id().toString(), app.labels().getOrDefault("DCOS_PACKAGE_NAME", "")),
                        app.images().stream())
                .anyMatch(MARATHON_LB.asPredicate());
    }

    /** @param established whether its group is in use already, so that a load balancer outside may serve it */
    private void unserved(HostRoute route, boolean established) {
        String groups =
                edges.all().stream().map(EdgeApp::group).distinct().sorted().collect(Collectors.joining(", "));
        String why = route.groups().isEmpty()
                ? "it has no label HAPROXY_GROUP"
                : groups.isEmpty()
                        ? "edge is not installed"
                        : "it is for the load balancers of the group " + String.join(", ", route.groups())
                                + ", but edge serves " + groups;
        boolean runs = edges.all().stream().anyMatch(edge -> !edge.reports().isEmpty());
        List<String> known = Stream.concat(
                        Stream.of("external", "internal"), edges.all().stream().map(EdgeApp::group))
                .toList();
        boolean misspelt = route.groups().stream()
                .anyMatch(group -> !known.contains(group)
                        && Suggestions.nearest(group, known).isPresent());
        String text = "no edge routes " + route.claim() + " to " + route.app() + ": " + why;
        warnings.add(
                (runs || misspelt) && !established
                        ? warning(
                                        WarningCode.HOST_UNSERVED,
                                        route,
                                        text + (runs ? "" : ", and its group is usually external or internal")
                                                + "; correct the group, or for another load balancer add the label "
                                                + Edges.CHECK.name() + "=false")
                                .harmfulAt(field(route))
                        : warning(
                                groups.isEmpty() && !route.groups().isEmpty()
                                        ? WarningCode.EDGE_MISSING
                                        : WarningCode.HOST_UNSERVED,
                                route,
                                text));
    }

    /**
     * The route of another service that gets the host in its place.
     *
     * @param own the routes by which its service has asked for the host so far
     */
    private Optional<HostRoute> holder(HostRoute route, List<HostRoute> own, List<HostRoute> claimants) {
        List<EdgeApp> serving = edges.serving(route);
        if (own.stream().anyMatch(route::meets) && serving.stream().noneMatch(edge -> edge.denies(route))) {
            return Optional.empty();
        }
        return claimants.stream()
                .filter(other -> !other.service().equals(route.service()))
                .filter(other -> route.meets(other) || serving.stream().anyMatch(edge -> edge.serves(other)))
                .min(Comparator.comparing(other -> serving.stream().anyMatch(edge -> edge.denies(other))));
    }

    private static Warning taken(HostRoute route, HostRoute other, ChangeReview review, boolean moves) {
        Optional<PathId> changeable = Optional.of(other.app()).filter(app -> mayChange(app, review));
        String text = route.app() + " does not get " + route.claim() + " while "
                + changeable.map(PathId::toString).orElse("another app") + " has it";
        if (moves && changeable.isPresent()) {
            return warning(
                    WarningCode.HOST_TAKEN,
                    route,
                    route.claim() + " moves to " + route.app() + " when " + other.app() + " gives it up");
        }
        String remedy = changeable.isPresent() ? ", or take it over with 'slipway deploy --move-hosts'" : "";
        return warning(WarningCode.HOST_TAKEN, route, text + "; choose another host" + remedy)
                .harmfulAt(field(route));
    }

    private static String field(HostRoute route) {
        return "/labels/" + AppDefinition.BALANCER_LABELS + route.port() + "_VHOST";
    }

    /** The apps of other teams may be hidden from the caller. */
    private static boolean mayChange(PathId app, ChangeReview review) {
        try {
            review.checkEnding(Set.of(app));
            return true;
        } catch (ApiError e) {
            return false;
        }
    }

    private static Warning warning(WarningCode code, HostRoute route, String message) {
        return new Warning(code, message, route.app().toString(), route.claim());
    }
}
