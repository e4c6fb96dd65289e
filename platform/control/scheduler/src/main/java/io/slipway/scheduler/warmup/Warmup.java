package io.slipway.scheduler.warmup;

import io.slipway.endpoints.ProxyKind;
import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.PortRequest;
import io.slipway.marathonapi.RunSpec;
import io.slipway.mesosapi.TaskId;
import io.slipway.runtime.skew.StoredTimes;
import io.slipway.scheduler.health.Serving;
import io.slipway.scheduler.instance.Instance;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/**
 * The new instances of one version. Every app has a port whether it listens or not, so they only have to accept
 * connections where edge sends the requests for a host, and without health checks where an old instance does.
 */
final class Warmup {
    /** A version may stop listening on purpose. If no proxy leads to the app, that only delays it by so much. */
    static final Duration PATIENCE = Duration.ofSeconds(60);

    /** Edge has taken out a task that did not listen yet, and puts it back at its next check, within 2 s. */
    private static final Duration NEXT_CHECK = Duration.ofSeconds(3);

    /** The index that stands for all ports of an app which declares none. */
    private static final int UNDECLARED = Integer.MAX_VALUE;

    private static final int PROBES_MAX = 100;
    private static final int OLD_PROBES = 3;

    private final RunSpec app;
    private final PortProber prober;
    private final Duration minRunning;

    /** For some old instances, the indexes of the new ports that correspond to their open ones. */
    private final List<CompletableFuture<Set<Integer>>> inherited;

    private final Map<TaskId, CompletableFuture<Optional<Set<Integer>>>> probes = new HashMap<>();
    private final Map<TaskId, Instant> accepting = new HashMap<>();
    private Set<TaskId> settled = Set.of();
    private Optional<String> lack = Optional.empty();
    private boolean givesUp;

    /** @param history the stored versions of the app */
    Warmup(RunSpec app, List<Instance> instances, List<RunSpec> history, Duration minRunning, PortProber prober) {
        this.app = app;
        this.prober = prober;
        this.minRunning = isChecked(app) ? Duration.ZERO : minRunning;
        this.inherited = instances.stream()
                .filter(one -> !isNew(one) && Serving.isHealthy(app, one))
                .sorted(Comparator.comparing(Instance::since))
                .limit(isChecked(app) ? 0 : OLD_PROBES)
                .flatMap(one -> one.definitionIn(history).map(old -> openPorts(old, one)).stream())
                .toList();
    }

    /** For a deployment of Marathon's API, which has no time limit and must end as it does in Marathon. */
    Warmup givingUp() {
        givesUp = true;
        return this;
    }

    static boolean isChecked(RunSpec app) {
        return app.hasHealthChecks()
                || (app instanceof AppDefinition one && !one.readinessChecks().isEmpty());
    }

    private boolean isNew(Instance instance) {
        return instance.configVersion().equals(app.versionInfo().lastConfigChangeAt());
    }

    private CompletableFuture<Set<Integer>> openPorts(RunSpec old, Instance instance) {
        Map<Integer, Integer> ports = tcpPorts(old, instance);
        return probe(instance, ports)
                .handle((open, failure) -> ports.entrySet().stream()
                        .filter(port -> failure == null && open.orElse(Set.of()).contains(port.getValue()))
                        .map(port ->
                                port.getKey() == UNDECLARED ? UNDECLARED : successor(old.portRequests(), port.getKey()))
                        .collect(Collectors.toSet()));
    }

    /** The index of the new port with the same number or name, else of the one in its place; -1 if it was removed. */
    private int successor(List<PortRequest> old, int index) {
        List<String> keys = app.portRequests().stream().map(Warmup::key).toList();
        String key = key(old.get(index));
        if (!key.isEmpty() && keys.contains(key)) {
            return keys.indexOf(key);
        }
        return keys.size() == old.size() || (key.isEmpty() && keys.size() > old.size()) ? index : -1;
    }

    private static String key(PortRequest port) {
        return Objects.requireNonNullElse(port.containerPort(), 0) > 0
                ? port.containerPort() + "/" + port.protocol()
                : Objects.requireNonNullElse(port.name(), "");
    }

    /** The numbers at which its agent reaches the TCP ports of an instance, by their indexes. */
    private Map<Integer, Integer> tcpPorts(RunSpec version, Instance instance) {
        List<PortRequest> requests = version.portRequests();
        List<Integer> onHost = instance.placed().ports();
        Map<Integer, Integer> ports = new TreeMap<>();
        for (int i = 0; i < Math.min(requests.size(), onHost.size()); i++) {
            int number = onHost.get(i) > 0
                    ? onHost.get(i)
                    : Objects.requireNonNullElse(requests.get(i).containerPort(), 0);
            if (number > 0 && requests.get(i).protocol().contains("tcp")) {
                ports.put(i, number);
            }
        }
        if (hasOnlyUndeclaredPorts()) {
            ports.put(UNDECLARED, PortProber.ANY_PORT);
        }
        return ports;
    }

    private boolean hasOnlyUndeclaredPorts() {
        return app.portRequests().isEmpty() && "true".equals(app.labels().get("SLIPWAY_ALL_PORTS"));
    }

    private CompletableFuture<Optional<Set<Integer>>> probe(Instance instance, Map<Integer, Integer> ports) {
        return ports.isEmpty()
                ? CompletableFuture.completedFuture(Optional.empty())
                : prober.open(instance.placed().agentId(), instance.taskId(), Set.copyOf(ports.values()));
    }

    /**
     * Takes the answers of agents and asks again. Returns whether an instance has settled.
     *
     * @param routed the indexes of the ports to which edge routes a host
     */
    boolean advance(List<Instance> instances, Set<Integer> routed, Instant now) {
        List<Instance> fresh = instances.stream()
                .filter(one -> isNew(one) && Serving.isServing(app, one))
                .toList();
        Set<TaskId> tasks = fresh.stream().map(Instance::taskId).collect(Collectors.toSet());
        probes.keySet().retainAll(tasks);
        accepting.keySet().retainAll(tasks);
        if (inherited.stream().allMatch(CompletableFuture::isDone)) {
            Set<Integer> needed = new HashSet<>(routed);
            inherited.forEach(ports -> needed.addAll(ports.getNow(Set.of())));
            fresh.stream().filter(one -> !accepts(one)).forEach(one -> check(one, needed, now));
        }
        lack = fresh.stream()
                .filter(one -> !accepts(one))
                .findFirst()
                .map(one -> "instance " + one.index() + " of " + app.id()
                        + " does not accept connections at the address of its node");
        Set<TaskId> earlier = settled;
        settled = fresh.stream()
                .filter(one -> isInUse(one, now) && StoredTimes.hasPassed(one.since(), minRunning, now))
                .map(Instance::taskId)
                .collect(Collectors.toSet());
        return !earlier.containsAll(settled);
    }

    private void check(Instance instance, Set<Integer> needed, Instant now) {
        TaskId task = instance.taskId();
        Map<Integer, Integer> ports = tcpPorts(app, instance);
        ports.keySet().retainAll(needed);
        if (!probes.containsKey(task) && probes.size() < PROBES_MAX) {
            probes.put(task, probe(instance, ports).exceptionally(failure -> Optional.of(Set.of())));
        }
        CompletableFuture<Optional<Set<Integer>>> probe = probes.get(task);
        if (probe != null && probe.isDone()) {
            probes.remove(task);
            boolean open = probe.getNow(Optional.empty())
                    .map(found -> found.containsAll(ports.values()))
                    .orElse(true);
            if (open
                    || ((givesUp || ProxyKind.of(app).isEmpty() || hasOnlyUndeclaredPorts())
                            && StoredTimes.hasPassed(instance.since(), PATIENCE, now))) {
                accepting.put(task, now);
            }
        }
    }

    private boolean isInUse(Instance instance, Instant now) {
        Instant since = accepting.get(instance.taskId());
        return since != null && (isChecked(app) || !app.isBalanced() || StoredTimes.hasPassed(since, NEXT_CHECK, now));
    }

    boolean accepts(Instance instance) {
        return accepting.containsKey(instance.taskId());
    }

    /** Whether it {@link #accepts} connections, and has run for long enough. */
    boolean isSettled(Instance instance) {
        return settled.contains(instance.taskId());
    }

    /** Names an instance that runs, but does not accept connections. */
    Optional<String> lack() {
        return lack;
    }
}
