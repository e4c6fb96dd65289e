package io.slipway.installer.preflight;

import io.slipway.installer.fleet.Fleet;
import io.slipway.installer.fleet.Outcome;
import io.slipway.installer.host.Host;
import io.slipway.installer.host.HostException;
import io.slipway.installer.host.Result;
import io.slipway.installer.inventory.HostSpec;
import io.slipway.installer.inventory.Inventory;
import io.slipway.installer.inventory.Ports;
import io.slipway.installer.probe.Probe;
import io.slipway.runtime.text.ShellQuote;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Checks whether every host can reach the required ports of the others, with more data than fits into one packet, and
 * the name servers. For this a small program listens on each host, which ends by itself. Hosts without Java are skipped
 * with a warning.
 */
final class Reachability {
    private static final String RESOLVER = "dns:";
    private static final int LISTEN_SECONDS = 120;
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final Fleet fleet;
    private final Inventory inventory;
    private final Map<HostSpec, Facts> facts;

    Reachability(Fleet fleet, Inventory inventory, Map<HostSpec, Facts> facts) {
        this.fleet = fleet;
        this.inventory = inventory;
        this.facts = facts;
    }

    /** The folder of the program on a host, and the id of the listening process. */
    private record Listener(String folder, String pid) {}

    List<Finding> findings() {
        List<Finding> findings = new ArrayList<>();
        Map<HostSpec, Listener> listeners = new LinkedHashMap<>();
        List<HostSpec> able = facts.entrySet().stream()
                .filter(entry -> !entry.getValue().javaHomes().isEmpty())
                .map(Map.Entry::getKey)
                .toList();
        facts.keySet().stream()
                .filter(host -> !able.contains(host))
                .forEach(host -> findings.add(notChecked(host, "there is no Java for the check")));
        fleet.onAll(able, this::listen).forEach((host, outcome) -> {
            outcome.value().ifPresent(listener -> listeners.put(host, listener));
            outcome.failure().ifPresent(failure -> findings.add(notChecked(host, failure.found())));
        });
        try {
            fleet.onAll(listeners.keySet(), (spec, host) -> reach(spec, host, listeners))
                    .forEach((host, outcome) -> findings.addAll(toFindings(host, outcome)));
        } finally {
            fleet.onAll(listeners.keySet(), (spec, host) -> end(host, listeners.get(spec)));
        }
        return findings;
    }

    private static Finding notChecked(HostSpec host, String why) {
        return new Finding(
                host.address(),
                "reachability",
                Severity.WARNING,
                "not checked: " + why,
                "all hosts reach each other",
                "postflight checks it after the installation");
    }

    private String java(HostSpec spec) {
        return Objects.requireNonNull(facts.get(spec)).javaHomes().get(0) + "/bin/java -XX:TieredStopAtLevel=1"
                + " -XX:+UseSerialGC -Xshare:auto -Xmx64m -cp ";
    }

    private Listener listen(HostSpec spec, Host host) {
        String folder = Probes.place(host, inventory.clusterName(), Probe.class);
        String ports = ports(spec).stream().map(port -> " " + port).collect(Collectors.joining());
        Result started = host.run(
                "cd " + folder + "; nohup " + java(spec) + folder + " " + Probe.class.getName() + " listen "
                        + LISTEN_SECONDS
                        + " 0.0.0.0" + ports + " >out 2>err </dev/null & pid=$!\n"
                        + "i=0; while [ $i -lt 100 ] && ! grep -q listening out 2>/dev/null; do\n"
                        + "sleep 0.1; i=$((i+1)); done\n"
                        + "grep -q listening out || { cat out err >&2; kill $pid; exit 1; }\necho $pid",
                TIMEOUT);
        if (!started.ok()) {
            throw failed(started);
        }
        return new Listener(folder, started.out().strip());
    }

    private static HostException failed(Result result) {
        return new HostException(
                HostException.Kind.BROKEN, "the probe does not start: " + result.text(), "check the host");
    }

    /** The ports for the probe, without those that a daemon of the cluster uses or is about to use. */
    private Set<Integer> ports(HostSpec spec) {
        Ports ports = inventory.ports();
        Set<Integer> free = new LinkedHashSet<>(Checks.needed(spec, ports).keySet());
        free.remove(ports.task());
        List<String> running = Objects.requireNonNull(facts.get(spec)).all("own-unit");
        if (running.contains("slipway-master")) {
            free.removeAll(List.of(ports.frontDoor(), ports.log()));
        }
        if (running.contains("slipway-agent")) {
            free.remove(ports.agent());
        }
        return free;
    }

    /** The ports of {@code to} that the host {@code from} needs. */
    private Set<Integer> needs(HostSpec from, HostSpec to) {
        Ports ports = inventory.ports();
        Set<Integer> needs = new LinkedHashSet<>();
        if (to.isMaster()) {
            needs.add(ports.frontDoor());
            if (from.isMaster()) {
                needs.add(ports.log());
            }
        }
        if (to.runsTasks() && from.isMaster()) {
            needs.add(ports.agent());
        }
        return needs;
    }

    private List<String> reach(HostSpec spec, Host host, Map<HostSpec, Listener> listeners) {
        List<String> places = new ArrayList<>();
        for (HostSpec other : listeners.keySet()) {
            if (!other.equals(spec)) {
                Facts there = Objects.requireNonNull(facts.get(other));
                String taken = there.all("own-unit").isEmpty() ? "" : "?";
                needs(spec, other).stream()
                        .filter(port ->
                                taken.equals("?") || !there.all("listen").contains(String.valueOf(port)))
                        .forEach(port -> places.add(there.address(other) + ":" + port + taken));
            }
        }
        inventory.resolvers().forEach(resolver -> places.add(RESOLVER + resolver));
        if (places.isEmpty()) {
            return List.of();
        }
        String folder = Objects.requireNonNull(listeners.get(spec)).folder();
        Result result = host.run(
                java(spec) + folder + " " + Probe.class.getName() + " reach " + ShellQuote.always(places), TIMEOUT);
        if (!result.ok()) {
            throw failed(result);
        }
        return result.out().lines().toList();
    }

    private static List<Finding> toFindings(HostSpec host, Outcome<List<String>> outcome) {
        if (outcome.failure().isPresent()) {
            return List.of(notChecked(host, outcome.failure().get().found()));
        }
        List<Finding> findings = new ArrayList<>();
        List<String> lines = outcome.value().orElse(List.of());
        for (String line : lines) {
            String[] words = line.split(" ", 3);
            String place = words[0].replace("?", "");
            if (place.startsWith(RESOLVER)) {
                findings.add(resolver(host, place.substring(RESOLVER.length()), words));
            } else if (words.length > 1 && words[1].equals("stuck")) {
                findings.add(new Finding(
                        host.address(),
                        "mtu to " + place,
                        Severity.ERROR,
                        words[2],
                        "large packets pass",
                        "the MTU is larger than the network path allows; lower it, or allow ICMP"
                                + " 'fragmentation needed'"));
            } else if (words.length > 1 && words[1].equals("failed")) {
                findings.add(new Finding(
                        host.address(),
                        "reach " + place,
                        Severity.ERROR,
                        words[2],
                        "a connection",
                        "allow the port in the firewalls of both hosts and between them"));
            }
        }
        long ports = lines.stream().filter(line -> !line.startsWith(RESOLVER)).count();
        if (findings.stream().allMatch(one -> one.check().startsWith("resolver "))) {
            findings.add(new Finding(
                    host.address(), "reachability", Severity.OK, ports + " ports of others", "all reachable", ""));
        }
        return List.copyOf(findings);
    }

    private static Finding resolver(HostSpec host, String address, String[] words) {
        boolean answers = words.length > 1 && words[1].equals("ok");
        return new Finding(
                host.address(),
                "resolver " + address,
                answers ? Severity.OK : Severity.ERROR,
                answers ? "responds" : words.length > 2 ? words[2] : "nothing",
                "a name server that responds",
                answers ? "" : "allow UDP port 53 to it, or remove it from resolvers");
    }

    private static boolean end(Host host, @org.jspecify.annotations.Nullable Listener listener) {
        return listener != null
                && host.run("kill " + listener.pid() + " 2>/dev/null; rm -rf " + listener.folder(), TIMEOUT)
                        .ok();
    }
}
