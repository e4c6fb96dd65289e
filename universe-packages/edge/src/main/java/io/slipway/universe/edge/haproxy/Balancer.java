package io.slipway.universe.edge.haproxy;

import io.slipway.runtime.time.Clock;
import io.slipway.universe.edge.route.Route;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Gives routes to HAProxy: tasks through the runtime API, and all else by a reload. For one thread at a time. */
public final class Balancer {
    private static final Logger LOG = LoggerFactory.getLogger(Balancer.class);

    private final HaProxy haproxy;
    private final Hangs hangs = new Hangs();
    private Map<String, Slots> slots = Map.of();
    private Set<Integer> ports = Set.of();
    private UnservedCounter unserved = new UnservedCounter(List.of());

    private AnswerCounter answers = new AnswerCounter();

    /** The last figures of each {@code backend/server}. */
    private final Map<String, ServerCounter> figures = new HashMap<>();

    /** The connections of each task at reloads. They count for as long as a worker from before a reload runs. */
    private final Map<String, Long> beforeReload = new HashMap<>();

    /** Until when, in nanoseconds, such a worker may send a task one more request of an idle connection. */
    private final Map<String, Long> reachableUntil = new HashMap<>();

    /** The configuration that runs, without its servers, and its certificates. */
    private List<String> structure = List.of();

    /** The first {@link #apply} starts it. */
    public Balancer(HaProxy haproxy) {
        this.haproxy = haproxy;
    }

    /** Whether a route can have a port. HAProxy itself would silently share one with another HAProxy. */
    public boolean canHave(Front front, int port) {
        return port != front.httpPort()
                && port != front.httpsPort()
                && (ports.contains(port) || haproxy.canListen(front, port));
    }

    /** If the reload fails, the routes that HAProxy has still follow their tasks. */
    public void apply(Front front, List<Route> routes) throws IOException, InterruptedException {
        List<String> next = List.of(
                ConfigText.of(front, routes, route -> List.of()), String.join("\n", front.certificates()) + "\n");
        if (follow(routes) && next.equals(structure)) {
            return;
        }
        Map<String, Slots> fresh = routes.stream().collect(Collectors.toMap(Route::name, Slots::new));
        Files.writeString(haproxy.folder().resolve(ConfigText.CERTIFICATES), next.get(1));
        structure = List.of();
        Files.write(
                haproxy.folder().resolve(ClientRules.TRUSTED),
                front.settings().proxies().trusted());
        Files.writeString(
                haproxy.folder().resolve(ConfigText.TASK_AUTHORITY),
                front.settings().taskAuthority() + "\n");
        rememberConnections(front.settings().timeouts().keepAlive());
        haproxy.load(ConfigText.of(
                front,
                routes,
                route -> Objects.requireNonNull(fresh.get(route.name())).lines()));
        slots = fresh;
        figures.clear();
        answers = new AnswerCounter();
        hangs.reloaded();
        unserved = new UnservedCounter(routes);
        structure = next;
        ports = routes.stream().map(Route::port).collect(Collectors.toSet());
        LOG.info(
                "HAProxy has loaded {} routes and {} certificates",
                routes.size(),
                front.certificates().size());
    }

    private void rememberConnections(Duration keepAlive) {
        try {
            Map<String, Traffic> present = slots.isEmpty() ? Map.of() : measured(haproxy.statistics());
            long until = Clock.system().nanoTime() + keepAlive.toNanos();
            present.forEach((task, traffic) -> {
                beforeReload.put(task, traffic.open());
                if (traffic.weight() > 0) {
                    reachableUntil.put(task, until);
                }
            });
        } catch (IOException e) {
            LOG.debug("the connections before a reload are not known", e);
        }
    }

    /** The figures of all tasks that have or last had a slot, and by its id what a service had no task for. */
    public Map<String, Traffic> traffic() throws IOException {
        List<Map<String, String>> rows = haproxy.statistics();
        Map<String, Traffic> all = measured(rows);
        all.putAll(unserved.read(rows));
        reachableUntil.values().removeIf(until -> until - Clock.system().nanoTime() < 0);
        reachableUntil
                .keySet()
                .forEach(task -> all.merge(
                        task,
                        new Traffic(0, 1, 0, 0, 0),
                        (known, idle) -> known.open() > 0 ? known : known.plus(idle)));
        return all;
    }

    /** What each route has answered since the last call, by its name. */
    public Map<String, AnswerCounter.Answers> answers() throws IOException {
        return answers.read(haproxy.statistics());
    }

    /** The names of the routes that have a working backend. */
    public Set<String> working() throws IOException {
        return hangs.working(haproxy.statistics());
    }

    /**
     * Takes out the servers that hang, puts back those that answer again, and returns those to probe next.
     *
     * @param answers whether each server has answered its probe since the last call
     */
    public List<Route.Server> avoidHangs(List<Route> routes, Map<Route.Server, Boolean> answers) throws IOException {
        long nanos = Clock.system().nanoTime();
        answers.forEach((server, answered) -> hangs.probed(server, answered, nanos));
        Map<String, Route.Server> servers = new HashMap<>();
        routes.stream()
                .filter(Hangs::watches)
                .flatMap(route -> Stream.ofNullable(slots.get(route.name())))
                .forEach(own -> servers.putAll(own.tasks()));
        List<Route.Server> suspects =
                hangs.suspects(servers.isEmpty() ? List.of() : haproxy.statistics(), servers, nanos);
        for (String command : hangs.commands()) {
            send(command);
        }
        return suspects;
    }

    private Map<String, Traffic> measured(List<Map<String, String>> rows) throws IOException {
        Map<String, Route.Server> tasks = new HashMap<>();
        slots.values().forEach(own -> tasks.putAll(own.tasks()));
        if (!haproxy.hasOldWorkers()) {
            beforeReload.clear();
            reachableUntil.clear();
        }
        Map<String, Traffic> all = new HashMap<>();
        beforeReload.forEach((task, open) -> all.put(task, new Traffic(0, open, 0, 0, 0)));
        for (Map<String, String> row : rows) {
            String server = row.get("pxname") + "/" + row.get("svname");
            Route.Server task = tasks.get(server);
            if (task != null) {
                Traffic now = figures.computeIfAbsent(server, any -> new ServerCounter())
                        .read(row, task.responseTime(), Clock.system().nanoTime());
                all.merge(task.task(), now, Traffic::plus);
            }
        }
        return all;
    }

    /** False if only a reload gets all tasks in. */
    private boolean follow(List<Route> routes) {
        try {
            boolean adds = routes.stream()
                    .anyMatch(route -> slots.containsKey(route.name())
                            && !slots.get(route.name()).holds(route.servers()));
            Set<String> busy = adds ? busy() : Set.of();
            boolean all = true;
            for (Route route : routes) {
                Slots own = slots.get(route.name());
                for (String command : own == null ? List.<String>of() : own.change(route.servers(), busy::contains)) {
                    send(command);
                }
                all &= own != null && own.holds(route.servers());
            }
            return all;
        } catch (IOException e) {
            LOG.warn("reloading HAProxy, because its runtime API has failed: {}", e.getMessage());
            return false;
        }
    }

    private Set<String> busy() throws IOException {
        return haproxy.statistics().stream()
                .filter(row -> !"0".equals(row.get("scur")))
                .map(row -> row.get("pxname") + "/" + row.get("svname"))
                .collect(Collectors.toSet());
    }

    private void send(String command) throws IOException {
        String answer = haproxy.ask(command).strip();
        if (!answer.isEmpty() && !answer.contains("change")) { // "IP changed from", "no need to change"
            throw new IOException(command + ": " + answer);
        }
    }
}
