package io.slipway.installerchecks;

import io.slipway.installerchecks.Peer.Port;
import io.slipway.testing.Commands;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lets every {@link Peer} try every way to every server, and compares the result with a rule. An allowed probe must be
 * answered by the right server. A forbidden one must not even arrive.
 */
final class ReachTable {
    /** Prints the sandbox and the file {@code peer} of each running peer. */
    private static final String RUNNING = """
        for pid in $(pgrep -f '^[/a-z]*perl /usr/local/bin/peer'); do
          read -r line </proc/$pid/cwd/peer && echo "/proc/$pid/cwd $line"
        done 2>/dev/null; true""";

    private final List<Peer> peers;
    private final int slowness;
    private final Map<Peer, Place> places = new HashMap<>();
    private final Map<TestHost, Boolean> oldCgroups = new HashMap<>();
    private int round;

    /** How a client names a server. */
    enum Way {
        HOST_PORT,
        LOOPBACK,
        ADDRESS,
        VIP,
        SHORT_NAME,
        EDGE
    }

    record Probe(Peer client, Peer server, Port port, Way way, String protocol, String host, int number) {
        @Override
        public String toString() {
            return "%s -> %s %s by %s %s".formatted(client.id(), server.id(), port, way, protocol);
        }
    }

    private record Place(String sandbox, String address, List<Integer> hostPorts) {}

    /** @param slowness the factor for all time limits */
    ReachTable(List<Peer> peers, int slowness) {
        this.peers = peers;
        this.slowness = slowness;
    }

    /** Waits until all peers run. */
    void locate() {
        try {
            Commands.await("all peers", Duration.ofMinutes(3L * slowness), () -> {
                places.clear();
                peers.stream()
                        .map(Peer::host)
                        .distinct()
                        .flatMap(host ->
                                host.root("sleep " + slowness + "; " + RUNNING).lines())
                        .map(line -> line.split(" "))
                        .forEach(words -> places.putIfAbsent(
                                peer(words[1]),
                                new Place(
                                        words[0],
                                        words[2],
                                        Stream.of(words)
                                                .skip(3)
                                                .map(Integer::valueOf)
                                                .toList())));
                return places.size() == peers.size() ? true : null;
            });
        } catch (AssertionError late) {
            throw new AssertionError(
                    "missing: "
                            + peers.stream()
                                    .filter(peer -> !places.containsKey(peer))
                                    .map(Peer::id)
                                    .toList(),
                    late);
        }
    }

    private Peer peer(String id) {
        return peers.stream().filter(peer -> peer.id().equals(id)).findFirst().orElseThrow();
    }

    /** All ways that exist. Outsiders have no names, and edge runs on the host of the first peer. */
    List<Probe> probes() {
        List<Probe> all = new ArrayList<>();
        for (Peer client : peers) {
            for (Peer server : peers.stream().filter(Peer::serves).toList()) {
                for (Port port : Port.values()) {
                    addWays(all, client, server, port);
                }
                if (client.form() == Peer.Form.MACHINE) {
                    all.add(new Probe(
                            client,
                            server,
                            Port.ROUTED,
                            Way.EDGE,
                            "tcp",
                            peers.get(0).host().address(),
                            server.edgePort()));
                }
            }
        }
        return all;
    }

    private void addWays(List<Probe> all, Peer client, Peer server, Port port) {
        boolean declared = port != Port.UNDECLARED;
        boolean inside = client.form() != Peer.Form.MACHINE;
        int own = declared ? Peer.FIRST_PORT + port.ordinal() : server.undeclaredPort();
        int ofHost = declared ? places.get(server).hostPorts().get(port.ordinal()) : own;
        boolean everyWay = port == Port.PLAIN || !declared;
        for (String protocol : everyWay || port == Port.PUBLIC ? List.of("tcp", "udp") : List.of("tcp")) {
            if (declared || !server.hasAddress()) {
                all.add(new Probe(
                        client,
                        server,
                        port,
                        Way.HOST_PORT,
                        protocol,
                        server.host().address(),
                        ofHost));
                if (everyWay && client.host() == server.host() && !client.hasAddress()) {
                    all.add(new Probe(client, server, port, Way.LOOPBACK, protocol, "127.0.0.1", ofHost));
                }
            }
            if (everyWay && server.hasAddress()) {
                all.add(new Probe(
                        client,
                        server,
                        port,
                        Way.ADDRESS,
                        protocol,
                        places.get(server).address(),
                        own));
            }
            if (inside && port == Port.PLAIN) {
                all.add(new Probe(
                        client,
                        server,
                        port,
                        Way.VIP,
                        protocol,
                        "shop" + server.shortName() + ".marathon.l4lb.thisdcos.directory",
                        own));
            }
            if (inside && everyWay && (declared || server.hasAddress())) {
                String domain = client.owner().equals(Peer.SHOP) ? "" : ".shop.slipway-group.l4lb.thisdcos.directory";
                all.add(new Probe(client, server, port, Way.SHORT_NAME, protocol, server.shortName() + domain, own));
            }
        }
    }

    /** Tries each probe once, and returns a line for each that breaks the rule. */
    List<String> faults(List<Probe> probes, Predicate<Probe> allowed) {
        String prefix = "r" + ++round + "-";
        Map<Peer, StringBuilder> orders = new HashMap<>();
        for (int i = 0; i < probes.size(); i++) {
            Probe probe = probes.get(i);
            orders.computeIfAbsent(probe.client(), any -> new StringBuilder())
                    .append("%s%d %s %s %d %d\n"
                            .formatted(
                                    prefix,
                                    i,
                                    probe.protocol(),
                                    probe.host(),
                                    probe.number(),
                                    (allowed.test(probe) ? 10 : 3) * slowness));
        }
        List<TestHost> hosts = peers.stream().map(Peer::host).distinct().toList();
        hosts.forEach(host -> inSandboxes(
                host,
                orders.keySet(),
                peer -> "rm -f answer; cat >order.new <<END && mv order.new order\n" + orders.get(peer) + "END"));
        Map<String, String> answers = hosts.stream()
                .flatMap(host -> inSandboxes(
                        host,
                        orders.keySet(),
                        peer -> "timeout 300 sh -c 'until [ -e answer ]; do sleep 0.5; done; cat answer'"))
                .map(line -> line.split(" "))
                .collect(Collectors.toMap(words -> words[0], words -> words[1]));
        Set<String> heard = hosts.stream()
                .flatMap(host -> inSandboxes(
                        host,
                        peers.stream().filter(Peer::serves).toList(),
                        peer -> "grep -a ^" + prefix + " heard || true"))
                .collect(Collectors.toSet());
        List<String> faults = new ArrayList<>();
        for (int i = 0; i < probes.size(); i++) {
            Probe probe = probes.get(i);
            String got = answers.getOrDefault(
                    prefix + i, heard.contains(prefix + i) && !mayArrive(probe) ? "arrival" : "nothing");
            if (!got.equals(allowed.test(probe) ? probe.server().id() : "nothing")) {
                faults.add(probe + (allowed.test(probe) ? " is allowed" : " is forbidden") + ", but got " + got);
            }
        }
        return faults;
    }

    /** The documented limit of cgroups of version 1: only the answer of a process's undeclared UDP port is refused. */
    private boolean mayArrive(Probe probe) {
        return probe.server().form() == Peer.Form.PROCESS
                && probe.port() == Port.UNDECLARED
                && probe.protocol().equals("udp")
                && oldCgroups.computeIfAbsent(
                        probe.server().host(),
                        host -> !host.root("ls /sys/fs/cgroup").contains("cgroup.controllers"));
    }

    private Stream<String> inSandboxes(TestHost host, Collection<Peer> some, Function<Peer, String> commands) {
        return host.script(some.stream()
                        .filter(peer -> peer.host() == host)
                        .map(peer -> "cd " + places.get(peer).sandbox() + "\n" + commands.apply(peer) + "\n")
                        .collect(Collectors.joining("", "set -e\n", "")))
                .lines();
    }
}
