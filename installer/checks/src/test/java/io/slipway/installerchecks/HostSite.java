package io.slipway.installerchecks;

import io.slipway.testing.Commands;
import io.slipway.testing.DockerEngine;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * New hosts with systemd and sshd on one switch, which the test can also reach, and their SSH key. The hosts are
 * containers; each has its own addresses, host keys, machine id, users, services and firewall.
 *
 * <p>Most tests share one site ({@link #shared}), one after the other, each with new hosts.
 *
 * <p>The addresses are from the block for network tests (RFC 2544), in a part that is unused on this machine.
 */
final class HostSite implements AutoCloseable {
    /** The account for the SSH key, which can use sudo. */
    static final String USER = "admin";

    private static final int PARTS = 250;
    private static final int FIRST = 11;
    private static final String IMAGE = "fresh";

    private final DockerEngine engine = DockerEngine.withNetwork();
    private final String prefix = unusedPrefix();
    private final String cable = "hs" + engine.name();
    private final Map<String, TestHost> hosts = new LinkedHashMap<>();
    private final Path key = engine.folder().resolve("key");

    HostSite() {
        this(RootFileSystem.DEBIAN_12);
    }

    HostSite(RootFileSystem system) {
        try {
            Path root = system.archive(engine.folder());
            engine.start();
            load(root);
            connect();
            Commands.run("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", key.toString());
        } catch (RuntimeException | Error e) {
            engine.close();
            throw e;
        }
    }

    /** The site for all tests that do not need their own, without hosts. It is removed when this process exits. */
    static HostSite shared() {
        Shared.SITE.removeHosts();
        return Shared.SITE;
    }

    /** Created at the first use. */
    private static final class Shared {
        static final HostSite SITE = new HostSite();

        static {
            Runtime.getRuntime().addShutdownHook(new Thread(SITE::close));
        }
    }

    private static String unusedPrefix() {
        String used = Commands.run("ip", "-o", "address");
        for (long part = ProcessHandle.current().pid() % PARTS; ; part = (part + 1) % PARTS) {
            String candidate = "198.18." + part + ".";
            if (!used.contains(" " + candidate)) {
                return candidate;
            }
        }
    }

    private void load(Path root) {
        String docker =
                engine.command("import", "--change", "'CMD [\"/usr/local/sbin/boot-host\"]'", "-", IMAGE).stream()
                        .collect(Collectors.joining(" "));
        Commands.run("sh", "-c", "zstd -dc '" + root + "' | " + docker);
    }

    private void connect() {
        String bridge = "com.docker.network.bridge.name=hosts";
        engine.docker(
                "network", "create", "--subnet", prefix + "0/24", "--gateway", prefix + "1", "-o", bridge, "hosts");
        String there = String.valueOf(engine.pid());
        Commands.run("ip", "link", "add", cable, "type", "veth", "peer", "name", "test", "netns", there);
        engine.inside("ip", "link", "set", "test", "master", "hosts", "up");
        Commands.run("ip", "address", "add", prefix + "254/24", "dev", cable);
        Commands.run("ip", "link", "set", cable, "up");
    }

    /** Starts new hosts with these names in parallel, and waits until they are reachable. */
    List<TestHost> boot(String... names) {
        List<TestHost> fresh = new ArrayList<>();
        for (String name : names) {
            TestHost host = new TestHost(engine, name, prefix + (FIRST + hosts.size()), key);
            hosts.put(name, host);
            fresh.add(host);
        }
        fresh.parallelStream().forEach(host -> host.create(IMAGE));
        fresh.forEach(TestHost::awaitReachable);
        return fresh;
    }

    /** Starts a virtual machine on the same switch, from a root file system of the full check. */
    EmulatedHost emulate(String name, Path root) {
        EmulatedHost host = new EmulatedHost(engine, name, prefix, key);
        host.boot(root);
        return host;
    }

    /** Unique on this machine; part of the names of its folder, cgroup and cable. */
    String name() {
        return engine.name();
    }

    /** Returns a host by its name. */
    TestHost host(String name) {
        TestHost host = hosts.get(name);
        if (host == null) {
            throw new AssertionError("no host " + name + " among " + hosts.keySet());
        }
        return host;
    }

    Collection<TestHost> hosts() {
        return List.copyOf(hosts.values());
    }

    /** The private key of {@link #USER}. */
    Path key() {
        return key;
    }

    /** A key that no host accepts. */
    Path wrongKey() {
        Path wrong = engine.folder().resolve("wrong-key");
        if (!Files.exists(wrong)) {
            Commands.run("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", wrong.toString());
        }
        return wrong;
    }

    /** Creates a new folder that only its user can read, for example for the installer's state. */
    Path folder(String name) {
        try {
            return Files.createTempDirectory(
                    engine.folder(),
                    name + "-",
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Removes all hosts, so that new ones can be started. */
    void removeHosts() {
        if (!hosts.isEmpty()) {
            List<String> words = new ArrayList<>(List.of("rm", "--force", "--volumes"));
            words.addAll(hosts.keySet());
            engine.docker(words.toArray(String[]::new));
            hosts.clear();
        }
    }

    /** Limits the bandwidth from this machine to the hosts, in megabits per second; 0 for no limit. */
    void narrow(int megabits) {
        Commands.attempt(List.of("tc", "qdisc", "del", "dev", cable, "root"), "", Map.of());
        if (megabits > 0) {
            List<String> limit = List.of("tbf", "rate", megabits + "mbit", "burst", "256kb", "latency", "100ms");
            List<String> words = new ArrayList<>(List.of("tc", "qdisc", "add", "dev", cable, "root"));
            words.addAll(limit);
            Commands.run(words.toArray(String[]::new));
        }
    }

    /** The number of bytes sent from this machine to the hosts. */
    long sentBytes() {
        return Long.parseLong(Commands.run("cat", "/sys/class/net/" + cable + "/statistics/tx_bytes")
                .trim());
    }

    @Override
    public void close() {
        engine.close();
        Commands.await(
                "the cable to be gone with the hosts",
                java.time.Duration.ofSeconds(30),
                () -> Commands.run("ip", "-o", "link").contains(" " + cable + "@") ? null : true);
    }
}
