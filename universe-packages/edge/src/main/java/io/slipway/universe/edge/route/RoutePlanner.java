package io.slipway.universe.edge.route;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Computes the next routes. A service keeps a port, or a host and path, for as long as it asks for it, and a wrong
 * label affects no other app.
 *
 * @param group the apps of this {@code HAPROXY_GROUP}
 * @param resolver the address of an agent
 * @param free whether the load balancer can have a port
 */
public record RoutePlanner(String group, Function<String, Optional<String>> resolver, IntPredicate free) {
    /** One port of one app. */
    private record Wish(PortLabels labels, Route route) {}

    /** @param apps in the order of their ids */
    public Routes plan(Routes before, List<App> apps) {
        Set<String> problems = new TreeSet<>();
        Map<String, List<Wish>> wishes = new LinkedHashMap<>();
        for (App app : apps) {
            try {
                wishes(app)
                        .forEach(wish -> wishes.computeIfAbsent(wish.route().name(), any -> new ArrayList<>())
                                .add(wish));
            } catch (IllegalArgumentException e) {
                problems.add(app.id() + " is left out: " + e.getMessage());
            }
        }
        Claims claims = new Claims(
                before.owners(),
                wishes.values().stream().map(same -> same.get(0).route()).toList(),
                problems);
        Set<String> served = new HashSet<>();
        List<Route> routes = new ArrayList<>();
        for (List<Wish> same : wishes.values()) {
            Route wanted = same.get(0).route();
            routes.add(new Route(
                    wanted.name(),
                    wanted.service(),
                    port(wanted, claims, problems),
                    wanted.rules().stream()
                            .filter(rule -> claims.take(rule.toString(), wanted))
                            .toList(),
                    wanted.options(),
                    servers(same, before.served(), served, problems)));
        }
        return new Routes(routes, List.copyOf(problems), claims.owners(), claims.contested(), served);
    }

    private List<Wish> wishes(App app) {
        List<PortLabels> ports = IntStream.range(0, app.servicePorts().size())
                .mapToObj(index -> new PortLabels(app, index))
                .filter(port -> port.isFor(group))
                .toList();
        if (!ports.isEmpty()) {
            PortLabels.checkNames(app);
        }
        return ports.stream()
                .filter(PortLabels::isEnabled)
                .map(port -> new Wish(port, port.route()))
                .toList();
    }

    private int port(Route route, Claims claims, Set<String> problems) {
        if (route.port() == 0 || !claims.take(Claims.port(route), route)) {
            return 0;
        } else if (!free.test(route.port())) {
            problems.add(route.service() + " does not get the port " + route.port()
                    + ": it is in use or not permitted on this machine; choose another");
            return 0;
        }
        return route.port();
    }

    /** A new leader has no results of checks at first. Tasks that are about to stop are better than none. */
    private List<Route.Server> servers(
            List<Wish> same, Set<String> servedBefore, Set<String> served, Set<String> problems) {
        List<Route.Server> ready = new ArrayList<>();
        List<Route.Server> stopping = new ArrayList<>();
        for (Wish wish : same) {
            for (App.Task task : wish.labels().app().tasks()) {
                boolean known = servedBefore.contains(task.id());
                boolean serves =
                        task.state().equals("READY") || (known && task.state().equals("UNCHECKED"));
                if (serves || (known && task.state().equals("STOPPING"))) {
                    served.add(task.id());
                    server(wish.labels(), task, problems).ifPresent((serves ? ready : stopping)::add);
                }
            }
        }
        return ready.isEmpty() ? stopping : ready;
    }

    private Optional<Route.Server> server(PortLabels labels, App.Task task, Set<String> problems) {
        int port = labels.index() < task.ports().size() ? task.ports().get(labels.index()) : -1;
        if (port < 1) {
            problems.add(labels.app().id() + " has tasks without a host port for its port " + labels.index()
                    + "; give it a hostPort, such as 0");
            return Optional.empty();
        }
        Optional<String> ip = resolver.apply(task.host());
        if (ip.isEmpty()) {
            problems.add("the tasks on " + task.host() + " are left out: this machine cannot resolve that name");
        }
        return ip.map(address -> new Route.Server(task.id(), address, port, task.weight()));
    }
}
