package io.slipway.universe.edge;

import io.slipway.runtime.codes.FaultCode;
import io.slipway.runtime.time.Clock;
import io.slipway.universe.edge.haproxy.AnswerCounter;
import io.slipway.universe.edge.haproxy.Balancer;
import io.slipway.universe.edge.haproxy.Front;
import io.slipway.universe.edge.haproxy.HaProxy;
import io.slipway.universe.edge.haproxy.Traffic;
import io.slipway.universe.edge.route.App;
import io.slipway.universe.edge.route.Fault;
import io.slipway.universe.edge.route.Grants;
import io.slipway.universe.edge.route.Route;
import io.slipway.universe.edge.route.RoutePlanner;
import io.slipway.universe.edge.route.Routes;
import io.slipway.universe.edge.tls.Certificate;
import io.slipway.universe.edge.tls.Certificates;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Joins apps and certificates, which arrive on threads of their own, and gives them to HAProxy. Thread-safe. */
final class Edge {
    private static final Logger LOG = LoggerFactory.getLogger(Edge.class);

    private static final Duration LOSS_SHOWN = Duration.ofMinutes(15);

    private final HaProxy haproxy;
    private final Front ports;
    private final Balancer balancer;
    private final Certificates certificates;
    private final RoutePlanner planner;
    private volatile Routes routes;
    private volatile Map<String, Fault> ownFaults = Map.of();
    private volatile Map<String, Fault> ofLog = Map.of();
    private volatile Map<String, Fault> lacks = Map.of();
    private long dropped;
    private Instant droppedAt = Instant.EPOCH;
    private Runnable replan = () -> {};
    private boolean hasApps;
    private boolean standsBy;
    private volatile boolean prepared;
    private @Nullable String thumbprint;
    private Map<String, Fault> ofAcme = Map.of();
    private volatile State state = new State(false, List.of(), List.of(), List.of());

    /** @param serves whether HAProxy has started */
    record State(boolean serves, List<Route> routes, List<Certificate> certificates, List<String> problems) {
        State with(List<String> moreProblems) {
            return new State(
                    serves,
                    routes,
                    certificates,
                    Stream.concat(problems.stream(), moreProblems.stream()).toList());
        }
    }

    /** @param owners who had the ports and hosts that several services ask for */
    Edge(Front ports, String group, HaProxy haproxy, Map<String, String> owners) {
        Balancer own = new Balancer(haproxy);
        this.haproxy = haproxy;
        this.ports = ports;
        this.balancer = own;
        this.certificates = new Certificates(haproxy);
        this.planner = new RoutePlanner(
                group,
                Edge::resolve,
                port -> own.canHave(ports, port),
                !ports.settings().taskAuthority().isEmpty());
        this.routes = Routes.first(owners);
    }

    private static Optional<String> resolve(String host) {
        try {
            return Optional.of(InetAddress.getAllByName(host)[0].getHostAddress());
        } catch (UnknownHostException e) {
            return Optional.empty();
        }
    }

    State state() {
        return state.with(List.copyOf(lacks.keySet()));
    }

    /** Returns who has the ports and hosts that several services ask for. */
    synchronized Map<String, String> takeApps(List<App> apps, Grants grants) throws InterruptedException {
        replan = () -> routes = planner.plan(routes, apps, grants);
        hasApps = true;
        if (!standsBy) {
            replan.run();
        }
        apply();
        return routes.contested();
    }

    /** Keeps HAProxy from starting, while an instance of another user has its ports. */
    synchronized void standBy() {
        standsBy = true;
    }

    /** Whether it only waits for those ports. */
    boolean isPrepared() {
        return prepared;
    }

    /** The ports are free. */
    synchronized void begin() throws InterruptedException {
        standsBy = false;
        replan.run();
        apply();
        prepared = false;
    }

    /** @param account the thumbprint for ACME */
    synchronized void takeCertificates(
            Map<String, String> texts, SecretFolder secrets, String account, Map<String, Fault> faults)
            throws IOException, InterruptedException {
        certificates.update(texts, secrets, Clock.system().now());
        thumbprint = account;
        ofAcme = faults;
        apply();
    }

    /** See {@link Certificates#keep}. For the thread that gives it certificates. */
    void keepCertificates(SecretFolder secrets) {
        certificates.keep(secrets);
    }

    /** The apps of each host for which it ends TLS. */
    Map<String, Set<String>> hosts() {
        Routes present = routes;
        Map<String, Set<String>> hosts = new TreeMap<>();
        for (Route route : present.all()) {
            route.rules().stream()
                    .filter(rule -> !rule.isPassedBy(present.all()))
                    .forEach(rule -> hosts.computeIfAbsent(rule.host(), any -> new TreeSet<>())
                            .addAll(present.apps().getOrDefault(route.name(), Set.of())));
        }
        return hosts;
    }

    /** What its options need and this node lacks. */
    void takeLacks(Map<String, Fault> faults) {
        lacks = faults;
    }

    /** All that it cannot do, by its sentence. */
    Map<String, Fault> faults() {
        Map<String, Fault> all = new TreeMap<>(routes.faults());
        all.putAll(ownFaults);
        all.putAll(ofLog);
        all.putAll(lacks);
        return all;
    }

    /** Lines that the access log has dropped are a fault for a while. Each reload starts HAProxy's count again. */
    synchronized void checkLog(Instant now) throws IOException {
        long count = state.serves() ? haproxy.droppedLines() : 0;
        droppedAt = count > 0 && count != dropped ? now : droppedAt;
        dropped = count;
        ofLog = now.isBefore(droppedAt.plus(LOSS_SHOWN))
                ? Map.of(
                        "the access log lacks lines that HAProxy could not write at once; add instances of edge",
                        new Fault(FaultCode.LOG_DROPPED, ""))
                : Map.of();
    }

    List<Routes.Refused> refused() {
        return routes.refused();
    }

    /** The figures of all tasks. */
    synchronized Map<String, Traffic> traffic() throws IOException {
        return state.serves() ? balancer.traffic() : Map.of();
    }

    /** What fails for each routed app; see {@link Outages#of}. */
    synchronized Map<String, String> outages() throws IOException {
        return state.serves() ? Outages.of(routes, balancer.working()) : Map.of();
    }

    /** What a route to an app has answered. It is named by its first host, or its port. */
    record Answered(String app, String route, AnswerCounter.Answers answers) {}

    /** Since the last call. */
    synchronized List<Answered> answers() throws IOException {
        Map<String, AnswerCounter.Answers> counted = state.serves() ? balancer.answers() : Map.of();
        List<Answered> all = new ArrayList<>();
        for (Route route : routes.all()) {
            AnswerCounter.Answers own = counted.get(route.name());
            if (own != null) {
                String name = route.rules().isEmpty()
                        ? "the port " + route.port()
                        : route.rules().get(0).toString();
                routes.apps()
                        .getOrDefault(route.name(), Set.of())
                        .forEach(app -> all.add(new Answered(app, name, own)));
            }
        }
        return all;
    }

    /** See {@link Balancer#avoidHangs}. */
    synchronized List<Route.Server> avoidHangs(Map<Route.Server, Boolean> answers) throws IOException {
        return state.serves() ? balancer.avoidHangs(routes.all(), answers) : List.of();
    }

    /** HAProxy starts when both are known: before that, clients are better off with another instance. */
    private void apply() throws InterruptedException {
        if (!hasApps || thumbprint == null) {
            return;
        } else if (standsBy) {
            prepared = true;
            return;
        } else if (!state.serves() && routes.all().isEmpty() && haproxy.succeedsRoutes()) {
            String why = "the new instance would have no routes, so the earlier one stays: no app is for the group '"
                    + planner.group() + "'. Correct service.group, or set node.overlap=false if this is intended";
            ownFaults = Map.of(why, new Fault(FaultCode.OTHER, ""));
            state = new State(false, List.of(), List.of(), List.of(why));
            return;
        }
        Instant now = Clock.system().now();
        List<Certificate> present = certificates.all(now);
        Map<String, Fault> own = new LinkedHashMap<>();
        certificates.problems(now).forEach(problem -> own.put(problem, new Fault(FaultCode.CERTIFICATE_FAILING, "")));
        own.putAll(ofAcme);
        boolean serves = state.serves();
        Front front = ports.with(
                present.stream().map(Certificate::file).toList(),
                present.stream().flatMap(one -> one.names().stream()).collect(Collectors.toSet()),
                thumbprint);
        try {
            balancer.apply(front, routes.all());
            serves = true;
        } catch (IOException e) {
            own.put(
                    "HAProxy does not have the present routes: " + e.getMessage(),
                    new Fault(FaultCode.NOT_APPLIED, ""));
        }
        Stream.concat(routes.problems().stream(), own.keySet().stream())
                .filter(problem -> !state.problems().contains(problem))
                .forEach(problem -> LOG.warn("{}", problem));
        if (thumbprint.isEmpty()) { // ACME reports its own failures
            own.putAll(redirectsWithoutCertificate(front));
        }
        ownFaults = own;
        List<String> problems =
                Stream.concat(routes.problems().stream(), own.keySet().stream()).toList();
        state = new State(serves, routes.all(), present, problems);
    }

    private Map<String, Fault> redirectsWithoutCertificate(Front front) {
        Map<String, Fault> faults = new TreeMap<>();
        for (Route route : routes.all()) {
            String app = route.service().startsWith("/") ? route.service() : ""; // a deployment group has several
            if (front.locksOut(route)) {
                faults.put(
                        "nobody can log in to " + route.service() + " at port " + route.port()
                                + ", because a login needs HTTPS; give it a host name in 'hosts'",
                        new Fault(FaultCode.OTHER, app));
            }
            front.uncertified(route, routes.all()).stream()
                    .map(Route.Rule::host)
                    .forEach(host -> faults.put(
                            "HTTPS is off for " + host
                                    + ", which has no certificate; store one in edge's secrets below "
                                    + Certificates.FOLDER + ", or set its option tls.acme-directory",
                            new Fault(FaultCode.CERTIFICATE_MISSING, app, "", host)));
        }
        return faults;
    }
}
