package io.slipway.universe.edge.route;

import io.slipway.runtime.codes.FaultCode;
import io.slipway.runtime.text.Cidr;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Computes the next routes. A service keeps a port, or a host and path, for as long as it asks for it, and a wrong
 * label affects no other app or version. Versions with different labels have routes of their own.
 *
 * @param group the apps of this {@code HAPROXY_GROUP}
 * @param resolver the address of an agent
 * @param free whether the load balancer can have a port
 * @param verifies whether it knows an authority for the certificates of tasks
 */
public record RoutePlanner(
        String group, Function<String, Optional<String>> resolver, IntPredicate free, boolean verifies) {
    /** One port of one version. */
    private record Wish(PortLabels labels, Route route) {}

    /** @param apps in the order of their ids */
    public Routes plan(Routes before, List<App> apps, Grants grants) {
        Map<String, Fault> problems = new HashMap<>();
        List<Routes.Refused> refused = new ArrayList<>();
        Map<String, List<Wish>> wishes = new LinkedHashMap<>();
        Map<String, Wish> firstOfPort = new HashMap<>();
        Set<String> withdrawn = new HashSet<>();
        for (App app : apps) {
            withdrawn.remove(app.id());
            try {
                List<Wish> own = wishes(app, grants);
                if (own.isEmpty() && serves(app, before.served())) {
                    withdrawn.add(app.id());
                }
                for (Wish wish : own) {
                    Wish first = firstOfPort.computeIfAbsent(wish.labels().backendName(), any -> wish);
                    // In a deployment group, the labels of the first app count.
                    Wish leading = first.labels().app().id().equals(app.id()) ? wish : first;
                    wishes.computeIfAbsent(leading.route().name(), any -> new ArrayList<>())
                            .add(wish);
                }
            } catch (IllegalArgumentException e) {
                problems.put(leftOut(app, apps) + e.getMessage(), new Fault(FaultCode.LABELS_INVALID, app.id()));
                refused.add(new Routes.Refused(app.id(), app.configuredAt(), String.valueOf(e.getMessage())));
            }
        }
        List<List<Wish>> all = List.copyOf(wishes.values());
        Set<String> superseded = superseded(all, withdrawn, before.served());
        Claims claims = new Claims(
                before.owners(),
                all.stream()
                        .map(same -> same.get(0).route())
                        .filter(route -> !superseded.contains(route.name()))
                        .toList(),
                problems);
        Set<String> served = new HashSet<>();
        Map<String, List<Planned>> services = new LinkedHashMap<>();
        for (List<Wish> same : all) {
            Route wanted = same.get(0).route();
            boolean asks = !superseded.contains(wanted.name());
            App version = same.get(0).labels().app();
            Route route = new Route(
                    wanted.name(),
                    wanted.service(),
                    asks ? port(wanted, version, claims, problems) : 0,
                    wanted.rules().stream()
                            .filter(rule -> asks && claims.take(rule.toString(), wanted, version))
                            .toList(),
                    wanted.options(),
                    servers(same, before.served(), served, problems));
            services.computeIfAbsent(route.service(), any -> new ArrayList<>())
                    .add(new Planned(route, serves(same, before.served())));
        }
        List<Route> routes =
                services.values().stream().flatMap(RoutePlanner::inUse).toList();
        return new Routes(
                routes, Map.copyOf(problems), claims.owners(), claims.contested(), served, refused, appsOf(wishes));
    }

    private static String leftOut(App app, List<App> apps) {
        boolean several = apps.stream().filter(one -> one.id().equals(app.id())).count() > 1;
        return (several ? "the version " + app.configuredAt() + " of " : "") + app.id() + " is left out: ";
    }

    private record Planned(Route route, boolean serves) {}

    /**
     * The routes that no longer serve, while a later version of their app does. Other apps can have their hosts.
     *
     * @param withdrawn the apps whose last version serves, and asks for no route
     */
    private static Set<String> superseded(List<List<Wish>> routes, Set<String> withdrawn, Set<String> servedBefore) {
        Set<String> found = new HashSet<>();
        Set<String> replaced = new HashSet<>(withdrawn);
        for (int i = routes.size() - 1; i >= 0; i--) {
            Wish first = routes.get(i).get(0);
            if (serves(routes.get(i), servedBefore)) {
                replaced.add(first.labels().app().id());
            } else if (replaced.contains(first.labels().app().id())) {
                found.add(first.route().name());
            }
        }
        return found;
    }

    private static boolean serves(List<Wish> route, Set<String> servedBefore) {
        return route.stream().anyMatch(wish -> serves(wish.labels().app(), servedBefore));
    }

    private static boolean serves(App version, Set<String> servedBefore) {
        return version.tasks().stream().anyMatch(task -> serves(task, servedBefore));
    }

    /** While one version serves, the labels of the others have no effect. Later versions keep their claims. */
    private static Stream<Route> inUse(List<Planned> service) {
        boolean any = service.stream().anyMatch(Planned::serves);
        return service.stream().filter(one -> one.serves() || !any).map(Planned::route);
    }

    private static boolean serves(App.Task task, Set<String> servedBefore) {
        return task.state().equals("READY")
                || (servedBefore.contains(task.id()) && task.state().equals("UNCHECKED"));
    }

    private List<Wish> wishes(App app, Grants grants) {
        List<PortLabels> ports = IntStream.range(0, app.servicePorts().size())
                .mapToObj(index -> new PortLabels(app, index))
                .filter(port -> port.isFor(group))
                .toList();
        if (!ports.isEmpty()) {
            PortLabels.checkNames(app);
        }
        return ports.stream()
                .filter(PortLabels::isEnabled)
                .map(port -> new Wish(port, port.route(verifies, grants)))
                .toList();
    }

    private int port(Route route, App version, Claims claims, Map<String, Fault> problems) {
        if (route.port() == 0 || !claims.take(Claims.port(route), route, version)) {
            return 0;
        } else if (!free.test(route.port())) {
            problems.put(
                    route.service() + " does not get the port " + route.port()
                            + ": it is in use or not permitted on this machine; choose another",
                    new Fault(FaultCode.PORT_UNUSABLE, version.id()));
            return 0;
        }
        return route.port();
    }

    /** A new leader has no results of checks at first. */
    private List<Route.Server> servers(
            List<Wish> same, Set<String> servedBefore, Set<String> served, Map<String, Fault> problems) {
        List<Route.Server> ready = new ArrayList<>();
        List<Route.Server> lastResort = new ArrayList<>();
        for (Wish wish : same) {
            for (App.Task task : wish.labels().app().tasks()) {
                boolean known = servedBefore.contains(task.id());
                boolean serves = serves(task, servedBefore);
                if (serves || isLastResort(task, known)) {
                    served.add(task.id());
                    server(wish.labels(), task, problems).ifPresent((serves ? ready : lastResort)::add);
                }
            }
        }
        return ready.isEmpty() ? lastResort : ready;
    }

    /** A task that is about to stop, or that the masters have lost, is better than none. HAProxy checks it. */
    private static boolean isLastResort(App.Task task, boolean hasServed) {
        return switch (task.state()) {
            case App.UNREACHABLE + "READY" -> true;
            case "STOPPING", App.UNREACHABLE + "UNCHECKED" -> hasServed;
            default -> false;
        };
    }

    /** The ids of the apps behind each route. A deployment group has several. */
    private static Map<String, Set<String>> appsOf(Map<String, List<Wish>> wishes) {
        Map<String, Set<String>> apps = new HashMap<>();
        wishes.forEach((route, same) -> apps.put(
                route,
                Set.copyOf(same.stream().map(wish -> wish.labels().app().id()).toList())));
        return apps;
    }

    private Optional<Route.Server> server(PortLabels labels, App.Task task, Map<String, Fault> problems) {
        int port = labels.index() < task.ports().size() ? task.ports().get(labels.index()) : -1;
        int inside = labels.index() < task.containerPorts().size()
                ? task.containerPorts().get(labels.index())
                : 0;
        if (port < 1 && inside > 0 && Cidr.isAddress(task.address())) {
            return Optional.of(new Route.Server(
                    task.id(),
                    task.address(),
                    inside,
                    task.weight(),
                    labels.app().responseTime()));
        }
        if (port < 1) {
            problems.put(
                    labels.app().id() + " has tasks without a host port for its port " + labels.index()
                            + "; give it a hostPort, such as 0",
                    new Fault(FaultCode.HOST_PORT_MISSING, labels.app().id()));
            return Optional.empty();
        }
        Optional<String> ip = resolver.apply(task.host());
        if (ip.isEmpty()) {
            problems.put(
                    "the tasks on " + task.host() + " are left out: this machine cannot resolve that name",
                    new Fault(FaultCode.HOST_UNRESOLVED, ""));
        }
        return ip.map(address -> new Route.Server(
                task.id(), address, port, task.weight(), labels.app().responseTime()));
    }
}
