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
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the hosts of a new release that would not lead to its apps, before anything is changed. Used once. */
public final class HostCheck {
    private static final int SHOWN_MAX = 20;
    private static final Pattern MARATHON_LB = Pattern.compile("marathon[-_]lb");

    private final Group before;
    private final Group after;
    private final List<PathId> released;
    private final Edges edges;
    private final Set<Warning> refusals = new LinkedHashSet<>();
    private final Set<Warning> warnings = new LinkedHashSet<>();

    /** @param after the tree with the new versions */
    public HostCheck(Group before, Group after, List<PathId> released, List<Proxies.EdgeReport> reports) {
        this.before = before;
        this.after = after;
        this.released = released;
        this.edges = new Edges(after, reports);
    }

    /**
     * Returns the warnings; those of a strict dry run include why the release would be refused.
     *
     * @throws ApiError 422 if it is strict and no dry run, and a host cannot lead to its app
     */
    public List<Warning> warnings(ChangeReview review, boolean strict, boolean dryRun) {
        List<HostRoute> routes = released.stream()
                .flatMap(id -> after.runSpec(id).stream())
                .flatMap(app -> Edges.checked(app).stream())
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
            edges.serving(route)
                    .forEach(edge -> checkAt(edge, route, own, wanted.getOrDefault(route.claim(), List.of()), review));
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
        if (strict && !dryRun && !refusals.isEmpty()) {
            throw ApiError.unprocessable(String.join(
                            "; ",
                            refusals.stream()
                                    .limit(SHOWN_MAX)
                                    .map(Warning::message)
                                    .toList())
                    + ". Correct its hosts. If this is intended, use 'slipway deploy' without --strict,"
                    + " or add the label "
                    + Edges.CHECK.name() + "=false.");
        }
        return Stream.concat(refusals.stream().map(why -> strict ? refusing(why) : why), warnings.stream())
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
        (runs && !established ? refusals : warnings)
                .add(warning(
                        groups.isEmpty() && !route.groups().isEmpty()
                                ? WarningCode.EDGE_MISSING
                                : WarningCode.HOST_UNSERVED,
                        route,
                        "no edge routes " + route.claim() + " to " + route.app() + ": " + why));
    }

    /** @param own the routes by which its service has asked for the host so far */
    private void checkAt(
            EdgeApp edge, HostRoute route, List<HostRoute> own, List<HostRoute> claimants, ChangeReview review) {
        if (edge.reports().isEmpty()) {
            warnings.add(warning(
                    WarningCode.EDGE_SILENT,
                    route,
                    "no running edge has reported, so " + route.claim() + " may not lead to " + route.app()));
        }
        if (own.stream().anyMatch(edge::serves) && !edge.denies(route)) {
            return;
        }
        claimants.stream()
                .filter(other -> edge.serves(other) && !other.service().equals(route.service()))
                .min(Comparator.comparing(edge::denies))
                .ifPresent(other -> (edge.reports().isEmpty() || edges.isHandedOver(route, released)
                                ? warnings
                                : refusals)
                        .add(warning(
                                WarningCode.HOST_TAKEN,
                                route,
                                route.app() + " does not get " + route.claim() + " while "
                                        + named(other.app(), review)
                                        + " has it; the host moves when that app is removed or gives it up")));
    }

    /** The apps of other teams may be hidden from the caller. */
    private static String named(PathId app, ChangeReview review) {
        try {
            review.checkEnding(Set.of(app));
            return app.toString();
        } catch (ApiError e) {
            return "another app";
        }
    }

    private static Warning warning(WarningCode code, HostRoute route, String message) {
        return new Warning(code, message, route.app().toString(), route.claim());
    }

    private static Warning refusing(Warning why) {
        WarningCode code = why.code() == WarningCode.HOST_TAKEN ? WarningCode.HOST_REFUSED : why.code();
        return new Warning(code, why.message() + "; the release would be refused", why.app(), why.subject());
    }
}
