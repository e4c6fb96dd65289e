package io.slipway.universe.edge;

import io.slipway.universe.edge.route.Route;
import io.slipway.universe.edge.route.Routes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Finds the apps that have a route without a working backend. Pure. */
final class Outages {
    private Outages() {}

    /**
     * Returns what fails for each routed app; an empty text if it is served. All ports of an app get a route, also
     * unused ones, so a route without a host only counts if no other route of the app works.
     *
     * @param working the names of the routes that have a working backend
     */
    static Map<String, String> of(Routes routes, Set<String> working) {
        Map<String, List<Route>> byApp = new HashMap<>();
        routes.all().stream()
                .filter(route -> route.port() > 0 || !route.rules().isEmpty())
                .forEach(route -> routes.apps()
                        .getOrDefault(route.name(), Set.of())
                        .forEach(app -> byApp.computeIfAbsent(app, any -> new ArrayList<>())
                                .add(route)));
        Map<String, String> failures = new TreeMap<>();
        byApp.forEach((app, own) -> failures.put(app, failure(own, working)));
        return failures;
    }

    private static String failure(List<Route> own, Set<String> working) {
        List<Route> served =
                own.stream().filter(route -> working.contains(route.name())).toList();
        Set<Route.Rule> reached =
                served.stream().flatMap(route -> route.rules().stream()).collect(Collectors.toSet());
        for (Route route : own) {
            for (Route.Rule rule : route.rules()) {
                if (!reached.contains(rule)) {
                    return describe(rule.toString(), route);
                }
            }
        }
        return served.isEmpty() ? describe("the port " + own.get(0).port(), own.get(0)) : "";
    }

    private static String describe(String entrance, Route route) {
        List<Route.Server> servers = route.servers();
        String lack = "has no working backend for " + entrance;
        return servers.isEmpty()
                ? lack
                : lack + ": it gets no answer from " + servers.get(0)
                        + (servers.size() > 1 ? " and " + (servers.size() - 1) + " more" : "");
    }
}
