package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.testing.Checkout;
import io.slipway.testing.Commands;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The package {@code postgresql} on agents with a {@link Host} each. On the master's host, pgbench writes through the
 * fixed address all the time.
 */
final class PostgresHosts implements AutoCloseable {
    static final String SERVICE = "shop/db";
    static final String MASTER = "m1";

    private final Path folder;
    private final String dataPath;
    private final HostNetwork network;
    private final Map<String, RoleProcess> processes = new LinkedHashMap<>();
    private final List<Pgbench> writers = new ArrayList<>();
    private final Postgres service;
    private String password;
    private String fixedAddress;
    private Pgbench client;

    /** @param dataPath of virtual IPs */
    PostgresHosts(Path folder, String dataPath) {
        this.folder = folder;
        this.dataPath = dataPath;
        network = new HostNetwork(folder);
        service = new Postgres(Slipway.at("http://" + network.address(MASTER) + ":7070"), SERVICE);
    }

    /** Starts the master and three agents, installs the package, and begins to write. */
    void start(String... options) throws Exception {
        mirrorLibraries();
        add(MASTER, "master", Map.of("port", "7070", "ping-interval", "3s", "max-pings", "10"));
        Stream.of("a1", "a2", "a3").forEach(this::addAgent);
        processes.values().forEach(RoleProcess::awaitServing);
        Postgres.install(service.slipway(), SERVICE, options);
        password = service.password("app");
        String address = service.slipway()
                .json("/net/v1/vips/table")
                .path("vips")
                .valueStream()
                .filter(vip -> vip.path("name").asText().equals("shopdb.marathon"))
                .findFirst()
                .orElseThrow()
                .path("address")
                .asText();
        fixedAddress = dataPath.equals("proxy") ? address.replaceFirst("11", "127") : address;
        service.sql("app", Pgbench.TABLE);
        startClient();
        awaitCommit();
    }

    /** The hosts reach no Maven repository, but the distribution has the libraries that the package needs. */
    private void mirrorLibraries() throws Exception {
        Path mirror = Files.createDirectory(folder.resolve(".m2"));
        Files.writeString(
                mirror.resolve("settings.xml"),
                "<settings><mirrors><mirror><id>own</id><mirrorOf>*</mirrorOf><url>" + mirror.toUri()
                        + "</url></mirror></mirrors></settings>");
        for (String line : Files.readAllLines(Checkout.path("universe-packages/packages/P/postgresql/2/node.lock"))) {
            String[] parts = line.split("[: ]", -1); // group, artifact, version, checksum, size
            if (parts.length == 5) {
                String jar = parts[1] + "-" + parts[2] + ".jar";
                Path lib = Checkout.path("distribution/target/slipway/lib");
                byte[] bytes = Files.readAllBytes(lib.resolve(Files.exists(lib.resolve(jar)) ? jar : "client/" + jar));
                Path to = Files.createDirectories(
                        mirror.resolve(Path.of(parts[0].replace('.', '/'), parts[1], parts[2])));
                Files.write(to.resolve(jar), bytes);
                Files.writeString(
                        to.resolve(jar + ".sha1"),
                        HexFormat.of()
                                .formatHex(MessageDigest.getInstance("SHA-1").digest(bytes)));
            }
        }
    }

    void addAgent(String name) {
        add(
                name,
                "agent",
                Map.of(
                        "masters",
                        service.slipway().url(),
                        "resources",
                        "cpus:2;mem:2048;disk:8192",
                        "control-groups",
                        "false"));
    }

    private void add(String name, String role, Map<String, String> special) {
        Map<String, String> settings = new HashMap<>(special);
        settings.putAll(Map.of(
                "role",
                role,
                "host",
                network.address(name),
                "join-token",
                MasterFleet.TOKEN,
                "vips",
                name.equals(MASTER) ? dataPath : "off"));
        processes.put(
                name,
                new RoleProcess(role, folder, name, settings)
                        .with("SLIPWAY_JAVA_OPTS", "-XX:TieredStopAtLevel=1 -Duser.home=" + folder)
                        .on(Optional.of(network.host(name))));
        launch(name);
    }

    private void launch(String name) {
        network.host(name).run("ip", "route", "add", "11.0.0.0/8", "dev", "eth0");
        processes.get(name).launch();
    }

    void boot(Host host) {
        network.bootAgain(host.name());
        launch(host.name());
        if (host.name().equals(MASTER)) {
            startClient();
        }
    }

    private void startClient() {
        client = write(network.host(MASTER), fixedAddress + ":5432");
    }

    /** Starts another pgbench. */
    Pgbench write(Host from, String address) {
        Pgbench writer = new Pgbench(from, url(address), folder.resolve("pgbench-" + writers.size()));
        writers.add(writer);
        return writer;
    }

    private String url(String address) {
        return "postgresql://app:" + password + "@" + address + "/app?connect_timeout=10&keepalives_idle=5"
                + "&keepalives_interval=2&keepalives_count=120";
    }

    Commands.Outcome sql(Host from, String address, String statements) {
        return Commands.attempt(
                from.inside(List.of("psql", "-XAtqw", "-vON_ERROR_STOP=1", url(address))), statements, Map.of());
    }

    /** Runs statements at a port of the fixed address. */
    String sql(int port, String statements) {
        return sql(network.host(MASTER), fixedAddress + ":" + port, statements)
                .orFail()
                .strip();
    }

    Postgres service() {
        return service;
    }

    List<Host> all() {
        return processes.keySet().stream().map(network::host).toList();
    }

    RoleProcess slipwayOn(Host host) {
        return processes.get(host.name());
    }

    /** A node of the service. */
    record Node(String name, Host host, String address) {
        String ip() {
            return address.substring(0, address.indexOf(':'));
        }
    }

    Node node(String role) {
        JsonNode member = Slipway.await("the " + role, Postgres.LIMIT, () -> {
            try {
                return service.member(role);
            } catch (AssertionError | RuntimeException e) {
                return null; // roles are changing
            }
        });
        String address = member.path("address").asText();
        Host host = all().stream()
                .filter(one -> address.startsWith(network.address(one.name()) + ":"))
                .findFirst()
                .orElseThrow();
        return new Node(member.path("node").asText(), host, address);
    }

    void await(String what, Supplier<Boolean> condition) {
        long begin = System.nanoTime();
        service.await(what, condition);
        System.out.printf(
                "%tT %s: after %.1f s%n", System.currentTimeMillis(), what, (System.nanoTime() - begin) / 1e9);
    }

    void awaitCommit() {
        Instant now = Instant.now();
        await(
                "a commit at the fixed address",
                () -> client.commits().stream().anyMatch(one -> one.at().isAfter(now)));
    }

    void awaitCommitWithout(Node former) {
        Instant now = Instant.now();
        await(
                "a commit on the successor of " + former.name(),
                () -> client.commits().stream()
                        .anyMatch(one -> one.at().isAfter(now) && !one.server().equals(former.ip())));
    }

    /** Waits until all nodes are healthy and have every commit that any client was ever told of. */
    void awaitComplete(int nodes) {
        awaitCommit();
        Set<String> acknowledged = commits().map(Pgbench.Commit::id).collect(Collectors.toSet());
        await(nodes + " healthy nodes", () -> {
            JsonNode app = service.slipway().json("/v2/apps/" + SERVICE).path("app");
            return app.path("tasksHealthy").asInt() == nodes
                    && app.path("tasks").size() == nodes;
        });
        await("all " + acknowledged.size() + " commits on each node", () -> {
            JsonNode members = service.show("members");
            assertThat(members.findValuesAsText("role"))
                    .containsExactlyInAnyOrderElementsOf(
                            List.of("primary", "synchronous", "replica").subList(0, nodes));
            return members.findValuesAsText("address").stream()
                    .allMatch(address -> sql(network.host(MASTER), address, "SELECT id FROM ledger")
                            .orFail()
                            .lines()
                            .collect(Collectors.toSet())
                            .containsAll(acknowledged));
        });
    }

    /** The acknowledged commits of all clients. */
    Stream<Pgbench.Commit> commits() {
        return writers.stream().flatMap(writer -> writer.commits().stream());
    }

    @Override
    public void close() {
        network.close();
    }
}
