package io.slipway.installer.rollout;

import io.slipway.client.App;
import io.slipway.client.ClientException;
import io.slipway.client.SlipwayClient;
import io.slipway.client.Task;
import io.slipway.client.json.Json;
import io.slipway.installer.fleet.Fleet;
import io.slipway.installer.fleet.Outcome;
import io.slipway.installer.host.Host;
import io.slipway.installer.host.Result;
import io.slipway.installer.inventory.HostSpec;
import io.slipway.installer.inventory.Inventory;
import io.slipway.installer.inventory.Role;
import io.slipway.installer.plan.Layout;
import io.slipway.installer.plan.Node;
import io.slipway.installer.preflight.Finding;
import io.slipway.installer.preflight.Severity;
import io.slipway.installer.probe.Probe;
import io.slipway.runtime.text.Format;
import io.slipway.runtime.text.ShellQuote;
import io.slipway.runtime.time.Clock;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Checks whether the cluster works: all masters are running, all agents are registered, and a test app starts on every
 * agent and is reachable over HTTP from every host and from a container. The app is always removed.
 */
public final class Postflight {
    private static final Duration APP_LIMIT = Duration.ofSeconds(90);
    private static final BigDecimal APP_CPUS = new BigDecimal("0.05");
    private static final int APP_MIB = 96;
    private static final Duration HOST_LIMIT = Duration.ofSeconds(60);

    private final Fleet fleet;
    private final Inventory inventory;
    private final Cluster cluster;
    private final List<Node> nodes;
    private final Clock clock;
    private final Consumer<String> progress;
    private final List<Finding> findings = new ArrayList<>();

    /**
     * @param nodes all reachable hosts
     * @param progress gets progress messages
     */
    public Postflight(
            Fleet fleet,
            Inventory inventory,
            Cluster cluster,
            List<Node> nodes,
            Clock clock,
            Consumer<String> progress) {
        this.fleet = fleet;
        this.inventory = inventory;
        this.cluster = cluster;
        this.nodes = List.copyOf(nodes);
        this.clock = clock;
        this.progress = progress;
    }

    /** Runs all checks. */
    public List<Finding> check() {
        List<Node> masters =
                nodes.stream().filter(node -> node.spec().isMaster()).toList();
        for (Node master : masters) {
            Optional<String> missing = cluster.missing(master);
            add(
                    missing.isEmpty(),
                    master,
                    "master running",
                    missing.orElse("yes"),
                    "a master with a leader",
                    "see 'journalctl -u slipway-master' there");
        }
        Optional<Node> answering = masters.stream()
                .filter(master -> cluster.missing(master).isEmpty())
                .findFirst();
        if (answering.isEmpty()) {
            return List.copyOf(findings);
        }
        inventory.mastersAddress().ifPresent(address -> checkAddress(answering.get(), address));
        SlipwayClient client = cluster.at(answering.get());
        List<Node> agents =
                nodes.stream().filter(node -> node.spec().runsTasks()).toList();
        List<Node> missing = Agents.missing(client, agents);
        agents.forEach(agent -> add(
                !missing.contains(agent),
                agent,
                "agent registered",
                missing.contains(agent) ? "no" : "yes",
                "registered and connected",
                "see 'journalctl -u slipway-agent' there"));
        List<Node> idle = Agents.inactive(client, agents);
        idle.stream()
                .filter(agent -> !missing.contains(agent))
                .forEach(agent -> findings.add(new Finding(
                        agent.spec().address(),
                        "test app",
                        Severity.WARNING,
                        "skipped: the agent is drained or deactivated",
                        "active",
                        "'slipway node activate' allows new tasks")));
        List<Node> ready =
                agents.stream().filter(agent -> !idle.contains(agent)).toList();
        if (!ready.isEmpty()) {
            testApps(client, ready, nodes, Severity.ERROR);
        } else {
            checkPaths(new NetworkPaths(inventory, nodes, Map.of()), nodes);
        }
        return List.copyOf(findings);
    }

    /** Runs the checks of one host that need no task on it. */
    public List<Finding> checkNames(Node node) {
        checkPaths(new NetworkPaths(inventory, nodes, Map.of()), List.of(node));
        return List.copyOf(findings);
    }

    /** Runs the test app on one active agent. That may be full, so an app that is never launched is only a warning. */
    public List<Finding> checkTasks(Node agent) {
        testApps(cluster.answering(inventory.masters()), List.of(agent), List.of(agent), Severity.WARNING);
        return List.copyOf(findings);
    }

    /** Whether the tasks of an agent leave room for the test app. */
    public static boolean hasRoom(io.slipway.client.Node agent) {
        return agent.total("cpus") - agent.used("cpus") >= APP_CPUS.doubleValue()
                && agent.total("mem") - agent.used("mem") >= APP_MIB;
    }

    private void add(boolean ok, Node node, String check, String found, String expected, String remedy) {
        findings.add(new Finding(
                node.spec().address(), check, ok ? Severity.OK : Severity.ERROR, found, expected, ok ? "" : remedy));
    }

    /**
     * One app for the agents and one for the public agents, which only accept tasks with their role.
     *
     * @param checked the hosts whose names and containers are checked meanwhile
     * @param unlaunched of an app for which no task was tried
     */
    private void testApps(SlipwayClient client, List<Node> agents, List<Node> checked, Severity unlaunched) {
        Map<String, List<Node>> apps = new LinkedHashMap<>();
        List<Node> usual = agents.stream()
                .filter(node -> !node.spec().is(Role.PUBLIC_AGENT))
                .toList();
        List<Node> open = agents.stream()
                .filter(node -> node.spec().is(Role.PUBLIC_AGENT))
                .toList();
        if (!usual.isEmpty()) {
            apps.put("/slipway-postflight", usual);
        }
        if (!open.isEmpty()) {
            apps.put("/slipway-postflight-public", open);
        }
        try {
            apps.forEach((id, on) -> {
                remove(client, id);
                client.apps().create(definition(id, on));
            });
            apps.forEach((id, on) -> started(client, id, on, unlaunched));
            Map<String, String> pages = new TreeMap<>();
            apps.keySet().stream()
                    .flatMap(id -> client.apps().tasks(id).stream())
                    .filter(task -> !task.ports().isEmpty())
                    .forEach(task -> pages.put(
                            task.host(),
                            "http://" + task.host() + ":" + task.ports().get(0) + "/"));
            checkReachability(List.copyOf(pages.values()));
            checkPaths(new NetworkPaths(inventory, nodes, pages), checked);
        } catch (ClientException e) {
            findings.add(new Finding(
                    "cluster",
                    "test app",
                    Severity.ERROR,
                    String.valueOf(e.getMessage()),
                    "accepted",
                    "check with 'slipway health'"));
        } finally {
            apps.keySet().forEach(id -> remove(client, id));
        }
    }

    private static Json definition(String id, List<Node> on) {
        boolean open = on.get(0).spec().is(Role.PUBLIC_AGENT);
        String hosts =
                on.stream().map(node -> node.address().replace(".", "\\.")).collect(Collectors.joining("|"));
        Json app = Json.object()
                .with("id", id)
                .with(
                        "cmd",
                        "exec \"$JAVA_HOME/bin/java\" -Xmx16m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -cp "
                                + Layout.CURRENT + "/lib/installer/slipway-installer-*.jar " + Probe.class.getName()
                                + " serve $PORT0")
                .with("cpus", Json.of(APP_CPUS))
                .with("mem", APP_MIB)
                .with("instances", on.size())
                .with("portDefinitions", Json.array(List.of(Json.object().with("port", 0))))
                .with(
                        "constraints",
                        Json.array(List.of(
                                Json.texts(List.of("hostname", "UNIQUE")),
                                Json.texts(List.of("hostname", "LIKE", hosts)))));
        return open ? app.with("acceptedResourceRoles", Json.texts(List.of("slave_public"))) : app;
    }

    private void started(SlipwayClient client, String id, List<Node> on, Severity unlaunched) {
        progress.accept("test app " + id + " on " + Format.count(on.size(), "agent"));
        try {
            Poller.until(clock, APP_LIMIT, "the test app to start on every agent", () -> {
                long running = client.apps().find(id).map(App::running).orElse(0);
                return running >= on.size()
                        ? Optional.empty()
                        : Optional.of(running + " of " + on.size() + " instances of " + id + " are running");
            });
        } catch (RolloutException e) {
            List<String> hosts = client.apps().tasks(id).stream()
                    .filter(task -> task.state().equals("TASK_RUNNING"))
                    .map(Task::host)
                    .toList();
            boolean launched = client.apps().find(id).flatMap(App::lastFailure).isPresent()
                    || !client.apps().tasks(id).isEmpty();
            on.stream()
                    .filter(node -> !hosts.contains(node.address()))
                    .forEach(node -> findings.add(new Finding(
                            node.spec().address(),
                            "test app",
                            launched ? Severity.ERROR : unlaunched,
                            "not running",
                            "running",
                            "check 'slipway app status " + id + "' and the sandbox of the task")));
        }
    }

    /** keepalived also runs while its check of the master fails. It takes the address seconds after its start. */
    private void checkAddress(Node master, String address) {
        String connect = "for try in $(seq 12); do timeout 2 bash -c ': >/dev/tcp/" + address + "/"
                + inventory.ports().frontDoor() + "' && exit 0; sleep 2; done; exit 1";
        boolean answers =
                fleet
                        .onAll(
                                List.of(master.spec()),
                                (spec, host) -> host.run(connect, HOST_LIMIT).ok())
                        .values()
                        .stream()
                        .anyMatch(outcome -> outcome.value().orElse(false));
        add(
                answers,
                master,
                "masters-address",
                answers ? "answers" : "no answer",
                "a master at " + address,
                "see 'journalctl -u slipway-address' on the masters");
    }

    private void checkPaths(NetworkPaths paths, List<Node> from) {
        Map<HostSpec, Node> bySpec = bySpec();
        fleet.onAll(
                        from.stream().map(Node::spec).toList(),
                        (spec, host) -> paths.from(Objects.requireNonNull(bySpec.get(spec)), host))
                .forEach((spec, outcome) -> {
                    outcome.value().ifPresent(findings::addAll);
                    outcome.failure()
                            .ifPresent(failure -> findings.add(new Finding(
                                    spec.address(),
                                    "names and containers",
                                    Severity.WARNING,
                                    failure.found(),
                                    "checked",
                                    failure.remedy())));
                });
    }

    private void checkReachability(List<String> places) {
        if (places.isEmpty()) {
            return;
        }
        progress.accept(
                "reaching " + Format.count(places.size(), "task") + " from " + Format.count(nodes.size(), "host"));
        Map<HostSpec, Node> bySpec = bySpec();
        // A task may be running shortly before it listens.
        for (int tries = 0; tries < 20; tries++) {
            Map<HostSpec, Outcome<String>> answers = fleet.onAll(
                    bySpec.keySet(), (spec, host) -> reach(Objects.requireNonNull(bySpec.get(spec)), host, places));
            boolean all = answers.values().stream()
                    .allMatch(answer -> answer.value().filter(String::isEmpty).isPresent());
            if (all || tries == 19) {
                answers.forEach((spec, answer) -> {
                    String bad = answer.failure()
                            .map(failure -> failure.found())
                            .orElseGet(() -> answer.value().orElse(""));
                    add(
                            bad.isEmpty(),
                            Objects.requireNonNull(bySpec.get(spec)),
                            "tasks reachable",
                            bad.isEmpty() ? Format.count(places.size(), "task") : bad,
                            "every task responds",
                            "allow the ports of tasks between the hosts; see 'slipway install firewall'");
                });
                return;
            }
        }
    }

    private Map<HostSpec, Node> bySpec() {
        Map<HostSpec, Node> bySpec = new LinkedHashMap<>();
        nodes.forEach(node -> bySpec.put(node.spec(), node));
        return bySpec;
    }

    /** The command that starts a small Java program on a host. */
    static String java(Node node) {
        String home = node.javaHome().isEmpty() ? Layout.CURRENT + "/jre" : node.javaHome();
        return ShellQuote.always(home + "/bin/java") + " -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Xmx32m";
    }

    /** What was not reachable; empty if everything was. */
    private static String reach(Node node, Host host, List<String> places) {
        Result result = host.run(
                java(node) + " -cp "
                        + Layout.CURRENT + "/lib/installer/slipway-installer-*.jar " + Probe.class.getName() + " reach "
                        + ShellQuote.always(places),
                HOST_LIMIT);
        if (!result.ok()) {
            return result.text();
        }
        return result.out().lines().filter(line -> !line.endsWith(" ok")).collect(Collectors.joining("; "));
    }

    private void remove(SlipwayClient client, String id) {
        try {
            if (client.apps().find(id).isPresent()) {
                client.apps().remove(id, true, true);
                Poller.until(
                        clock,
                        APP_LIMIT,
                        "the test app to stop",
                        () -> client.apps().find(id).isPresent()
                                        || !client.apps().tasks().stream()
                                                .filter(task -> task.appId().equals(id))
                                                .toList()
                                                .isEmpty()
                                ? Optional.of(id + " still exists")
                                : Optional.empty());
            }
        } catch (ClientException | RolloutException e) {
            progress.accept("cannot remove the test app " + id + ": " + e.getMessage());
        }
    }
}
