package io.slipway.systemtests;

import io.slipway.testing.Commands;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Hosts on one virtual switch, which the test can reach too. Packets to a host can be dropped: all from another host,
 * or a random part.
 *
 * <p>The addresses are an unused part of the block for network benchmarks (RFC 2544).
 */
final class HostNetwork implements AutoCloseable, MasterFleet.Site {
    private static final int PARTS = 250;

    private final Path folder;
    private final Host hub;
    private final String prefix;
    private final String cable = "sw" + ProcessHandle.current().pid();
    private final Map<String, Host> hosts = new LinkedHashMap<>();
    private final Map<Host, List<String>> rules = new LinkedHashMap<>();

    HostNetwork(Path folder) {
        this.folder = folder;
        this.hub = new Host("hub", folder);
        this.prefix = unusedPrefix();
        try {
            connectToThisProcess();
        } catch (RuntimeException | Error e) {
            hub.close();
            throw e;
        }
    }

    private void connectToThisProcess() {
        hub.boot();
        hub.run("ip", "link", "add", "br0", "type", "bridge");
        hub.run("ip", "link", "set", "br0", "up");
        connect(cable, String.valueOf(ProcessHandle.current().pid()));
        Commands.run(List.of("ip", "address", "add", prefix + "254/24", "dev", cable), "");
        Commands.run(List.of("ip", "link", "set", cable, "up"), "");
    }

    private static String unusedPrefix() {
        String used = Commands.run(List.of("ip", "-o", "address"), "");
        for (long part = ProcessHandle.current().pid() % PARTS; ; part = (part + 1) % PARTS) {
            String candidate = "198.18." + part + ".";
            if (!used.contains(" " + candidate)) {
                return candidate;
            }
        }
    }

    /** Connects the network of process {@code to} to the switch with a virtual cable {@code name}. */
    private void connect(String name, String to) {
        String port = "p" + to;
        // From the switch's network: older kernels refuse a name, such as eth0, that the caller's network has.
        String add = "nsenter -t %d --net ip link add %s type veth peer name %s netns %s";
        Commands.run(add.formatted(hub.pid(), port, name, to).split(" "));
        hub.run("ip", "link", "set", port, "master", "br0");
        hub.run("ip", "link", "set", port, "up");
    }

    /** The host of this name; the first call creates and starts it. */
    @Override
    public Host host(String name) {
        return hosts.computeIfAbsent(name, any -> {
            Host host = new Host(name, folder);
            boot(host, hosts.size() + 1);
            return host;
        });
    }

    private void boot(Host host, int number) {
        host.boot();
        connect("eth0", String.valueOf(host.pid()));
        host.run("ip", "link", "set", "lo", "up");
        host.run("ip", "address", "add", prefix + number + "/24", "dev", "eth0");
        host.run("ip", "link", "set", "eth0", "up");
    }

    /** Restarts a host that was powered off, with its old address. */
    void bootAgain(String name) {
        boot(host(name), number(name));
    }

    private int number(String name) {
        return new ArrayList<>(hosts.keySet()).indexOf(name) + 1;
    }

    @Override
    public String address(String name) {
        host(name);
        return prefix + number(name);
    }

    @Override
    public int port(String address, int usual) {
        return usual; // a host has all its ports to itself
    }

    /** The address at which hosts reach the test. */
    String ownAddress() {
        return prefix + 254;
    }

    /** Drops all packets from {@code from} to {@code to}. */
    void drop(String from, String to) {
        rule(to, "ip saddr " + address(from) + " drop");
    }

    /** Drops all packets between two hosts. */
    void cut(String one, String other) {
        drop(one, other);
        drop(other, one);
    }

    /** Drops the given percentage of packets to all hosts. */
    void lose(int percent) {
        hosts.keySet().forEach(name -> rule(name, "iifname eth0 numgen random mod 100 < " + percent + " drop"));
    }

    private void rule(String name, String rule) {
        List<String> all = rules.computeIfAbsent(host(name), any -> new ArrayList<>());
        all.add(rule);
        host(name)
                .feed(
                        "flush ruleset\ntable inet faults {\nchain heard {\ntype filter hook input priority 0;\n"
                                + String.join("\n", all) + "\n}\n}\n",
                        "nft",
                        "-f",
                        "-");
    }

    /** Ends all packet loss. */
    void heal() {
        rules.keySet().forEach(host -> host.run("nft", "flush", "ruleset"));
        rules.clear();
    }

    @Override
    public void close() {
        hosts.values().forEach(Host::close);
        hub.close();
        Slipway.await("the cable to be gone with the switch", Duration.ofSeconds(30), () -> {
            String links = Commands.run(List.of("ip", "-o", "link"), "");
            return links.contains(" " + cable + "@") ? null : true;
        });
    }
}
