package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.testing.Await;
import io.slipway.testing.Commands;
import io.slipway.testing.LongTest;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three masters with the proxy and two agents with nftables, each on a host of its own. */
@Needs({Need.NAMESPACES, Need.NETWORK_TOOLS, Need.DNS_CLIENTS})
@SystemTest(failover = true)
@LongTest(guards = {"vips", "dns"})
class VipSystemTest {
    private static final Duration SOON = Duration.ofMinutes(3);
    private static final String NAME = "web.marathon.l4lb.thisdcos.directory";
    private static final String ADDRESS = "203.0.113.7";
    private static final String JAVA =
            Path.of(System.getProperty("java.home"), "bin", "java").toString();

    private final List<Process> clients = new ArrayList<>();

    @TempDir
    Path folder;

    private HostNetwork network;
    private MasterFleet fleet;
    private Slipway door;

    @Test
    void connectionsFollowTheTasksAndNoneIsLost() throws IOException {
        try (HostNetwork hosts = new HostNetwork(Files.createDirectory(folder.resolve("hosts")));
                MasterFleet started = new MasterFleet(folder, hosts, 2, Map.of("vips", "proxy"))) {
            network = hosts;
            fleet = started;
            fleet.favourAgents();
            fleet.start();
            int leader = fleet.awaitLeader();
            int follower = fleet.other(leader);
            door = fleet.frontDoor(follower);
            deploy();
            Process kernel = client("a1", NAME, 8080);
            Process proxy = client(MasterFleet.id(follower), NAME, 8080);
            List<Process> all = List.of(kernel, proxy, client("a2", ADDRESS, 80));
            all.forEach(client -> awaitBackends(client, backends()));

            otherAppsCannotTakeIt();
            anUnhealthyTaskKeepsOnlyItsOpenConnections(kernel);
            anUnhealthyTaskKeepsOnlyItsOpenConnections(proxy);
            aCanaryGetsItsShareAndStopsAfterItsLastConnection(kernel);
            aSilentBackendIsLeftOutWithoutTheMasters(kernel, "a1");
            aSilentBackendIsLeftOutWithoutTheMasters(proxy, MasterFleet.id(follower));
            nothingIsLost(all, leader);
            network.host("a1").run("nft", "flush", "ruleset");
            awaitRules("a1", true);
            awaitBackends(kernel, backends());
            withoutTasksClientsAreRefused(all);
        } finally {
            clients.forEach(Process::destroyForcibly);
        }
    }

    /** The command of {@link VipPrograms}. */
    static List<String> program(String... arguments) {
        List<String> command = new ArrayList<>(List.of(
                JAVA,
                "-Xmx32m",
                "-XX:-UsePerfData", // hosts share /tmp and repeat process ids; a warning would be taken for an answer
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                Path.of("target", "test-classes").toAbsolutePath().toString(),
                VipPrograms.class.getName()));
        command.addAll(List.of(arguments));
        return command;
    }

    private void deploy() {
        add(definition());
        awaitDeployments();
    }

    private static String definition() {
        return """
                {'id':'web','instances':4,'cpus':0.1,'mem':32,'args':['%s'],
                 'portDefinitions':[{'port':0,'protocol':'udp,tcp','labels':{'VIP_0':'/web:8080','VIP_1':'%s:80'}}],
                 'healthChecks':[{'protocol':'MESOS_HTTP','path':'/health','intervalSeconds':1,'timeoutSeconds':20,'maxConsecutiveFailures':999}],
                 'upgradeStrategy':{'minimumHealthCapacity':1,'maximumOverCapacity':0.5}}
                """.formatted(String.join("','", program()), ADDRESS);
    }

    private void add(String app) {
        HttpResponse<String> response = door.send("POST", "/v2/apps", app.replace('\'', '"'));
        assertThat(response.statusCode()).as(response.body()).isEqualTo(201);
    }

    private void awaitDeployments() {
        Slipway.await(
                "the end of deployments",
                SOON,
                () -> door.json("/v2/deployments").isEmpty() ? true : null);
    }

    private Set<String> backends() {
        return door.awaitRunning("web", 4, SOON).stream()
                .map(task -> task.path("host").asText() + ":" + task.at("/ports/0"))
                .collect(Collectors.toSet());
    }

    private Process client(String name, String vip, int port) throws IOException {
        Host host = network.host(name);
        Path resolver =
                Files.writeString(folder.resolve(name + ".resolv"), "nameserver " + network.address(name) + "\n");
        host.run("mount", "--bind", resolver.toString(), "/etc/resolv.conf");
        for (String vips : List.of("11.0.0.0/8", ADDRESS)) { // these hosts have no default route
            host.run("ip", "route", "add", vips, "dev", "eth0");
        }
        String begin = name.startsWith("m") ? "127." : "11.";
        Slipway.await(
                NAME + " on " + name,
                SOON,
                () -> Commands.attempt(host.inside(List.of("getent", "hosts", NAME)), "", Map.of())
                                .said()
                                .startsWith(begin)
                        ? true
                        : null);
        clients.add(new ProcessBuilder(host.inside(program(vip, String.valueOf(port))))
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start());
        Process client = clients.get(clients.size() - 1);
        assertThat(ask(client, "drop")).as("the first line of the client").isEmpty();
        return client;
    }

    private static String ask(Process client, String command) {
        try {
            client.outputWriter(StandardCharsets.UTF_8)
                    .append(command)
                    .append('\n')
                    .flush();
            return Objects.requireNonNull(
                    client.inputReader(StandardCharsets.UTF_8).readLine());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void awaitBackends(Process client, Set<String> backends) {
        Slipway.await(
                "answers of " + backends + " only",
                SOON,
                () -> Set.of(ask(client, "many").split(",", -1)).equals(backends) ? true : null);
    }

    private void awaitRules(String host, boolean present) {
        Slipway.await(
                "rules on " + host + ": " + present,
                SOON,
                () -> Commands.run(network.host(host).inside(List.of("nft", "list", "tables")), "")
                                        .contains("slipway_5051")
                                == present
                        ? true
                        : null);
    }

    private void otherAppsCannotTakeIt() {
        add(
                "{'id':'another','cpus':0.1,'mem':32,'cmd':'sleep 1000','portDefinitions':[{'port':0,'labels':{'VIP_0':'/web:8080','VIP_1':'web'}}]}");
        awaitDeployments();
        Slipway.await(
                "two problems",
                SOON,
                () -> door.json("/net/v1/vips/table").path("problems").size() == 2 ? true : null);

        String list = fleet.cli("vip", "list").out();
        System.out.println(list);
        assertThat(list)
                .contains(
                        "The label '/web:8080' of /another has no effect: " + NAME + ":8080/tcp belongs to /web;",
                        "The label 'web' of /another has no effect: expected a name or an address, and a port",
                        "Nodes by data path: nftables 2, proxy 1.");
        assertThat(door.json("/system/events?kind=vip-refused").toString()).contains("belongs to /web");
        assertThat(door.json("/net/v1/vips"))
                .hasSize(4)
                .allMatch(vip -> vip.path("backend").size() == 4);
        door.send("DELETE", "/v2/apps/another", "");
    }

    private void anUnhealthyTaskKeepsOnlyItsOpenConnections(Process client) {
        Set<String> all = backends();
        String sick = Slipway.await(
                "an answer to a datagram",
                SOON,
                () -> Optional.of(ask(client, "udp"))
                        .filter(answer -> !answer.contains("SocketTimeoutException"))
                        .orElse(null));
        assertThat(all).contains(sick);
        Slipway.await("a connection to " + sick, SOON, () -> ask(client, "hold").equals(sick) ? true : null);
        assertThat(door.cli("vip", "list", "--json").json().path("vips"))
                .filteredOn(vip -> vip.path("vip").asText().startsWith(NAME)
                        && vip.path("protocol").asText().equals("tcp"))
                .flatExtracting(vip -> vip.path("backends").findParents("task"))
                .allMatch(backend -> backend.path("total").asInt() > 0)
                .anyMatch(backend -> backend.path("backend").asText().equals(sick)
                        && backend.path("open").asInt() > 0);

        ask(client, "/sick");
        Set<String> others = all.stream().filter(one -> !one.equals(sick)).collect(Collectors.toSet());
        awaitBackends(client, others);
        Slipway.await("datagrams to go elsewhere", SOON, () -> others.contains(ask(client, "udp")) ? true : null);
        assertThat(ask(client, "/well")).isEqualTo(sick);
        ask(client, "drop");
        clients.forEach(each -> awaitBackends(each, all));
    }

    private void aCanaryGetsItsShareAndStopsAfterItsLastConnection(Process client) {
        Set<String> old = backends();
        String release = "{'strategy':'canary','steps':[{'weight':10,'approval':true}],'minRunningSeconds':0,'apps':["
                + definition().replace("'mem':32", "'mem':33") + "]}";
        String path = door.send("POST", "/slipway/v1/releases", release.replace('\'', '"'))
                .headers()
                .firstValue("Location")
                .orElseThrow();
        Slipway.await(
                "the hold",
                SOON,
                () -> door.json(path).at("/stage/phase").asText().equals("holding") ? true : null);
        assertThat(ask(client, "sample").split(",", -1))
                .hasSize(400)
                .filteredOn(answer -> !old.contains(answer))
                .hasSizeBetween(15, 65);

        String canary = Slipway.await(
                "a connection to the canary",
                SOON,
                () -> Optional.of(ask(client, "hold"))
                        .filter(answer -> !old.contains(answer))
                        .orElse(null));
        door.send("POST", path + "/abort", "");
        Slipway.await(
                "its stop",
                SOON,
                () -> door.json("/net/v1/vips/table").toString().contains("STOPPING") ? true : null);
        Instant later = Instant.now().plusSeconds(3);
        while (Instant.now().isBefore(later)) {
            assertThat(ask(client, "/")).isEqualTo(canary);
        }
        ask(client, "drop");
        Slipway.await(
                "the rollback",
                SOON,
                () -> door.json(path).get("state").asText().equals("rolled-back") ? true : null);
        assertThat(door.json("/system/events?kind=task-drain-late").toString()).doesNotContain("web");
    }

    /** Only this node gets no answers, so the task stays healthy for the masters. */
    private void aSilentBackendIsLeftOutWithoutTheMasters(Process client, String node) {
        Set<String> all = backends();
        awaitBackends(client, all);
        String silent = Collections.max(all);
        String[] place = silent.split(":", -1);
        Host host = network.host(place[0].equals(network.address("a1")) ? "a1" : "a2");
        host.feed(
                "table ip silence { chain heard { type filter hook input priority 0; ip saddr " + network.address(node)
                        + " tcp dport " + place[1] + " drop; }; }\n",
                "nft",
                "-f",
                "-");
        Instant begin = Instant.now();

        assertThat(ask(client, "many").split(",", -1)).isSubsetOf(all).doesNotContain(silent);

        assertThat(Duration.between(begin, Instant.now()))
                .as("a quarter of 100 connections would wait for 2 s or more")
                .isLessThan(Await.scaled(Duration.ofSeconds(30)));
        host.run("nft", "delete", "table", "ip", "silence");
        awaitBackends(client, all);
    }

    private void nothingIsLost(List<Process> all, int leader) {
        Set<String> known = new HashSet<>(backends());
        all.forEach(client -> ask(client, "load"));
        fleet.agent("a1").kill();
        fleet.master(leader).kill();
        fleet.agent("a1").start();
        Slipway.await(
                "another leader",
                SOON,
                () -> fleet.leader(leader).filter(one -> one != leader).orElse(null));
        fleet.awaitAgents();
        // Until a node has found the new leader, it cannot learn that a task is about to stop.
        add("{'id':'probe','instances':0,'cmd':'true','portDefinitions':[{'port':0,'labels':{'VIP_0':'/probe:1'}}]}");
        for (String host : List.of("a1", "a2", MasterFleet.id(fleet.other(leader)))) {
            Slipway.await(
                    "a new name on " + host,
                    SOON,
                    () -> Commands.attempt(
                                            network.host(host)
                                                    .inside(List.of("getent", "hosts", NAME.replace("web", "probe"))),
                                            "",
                                            Map.of())
                                    .said()
                                    .isEmpty()
                            ? null
                            : true);
        }
        assertThat(door.send("POST", "/v2/apps/web/restart", "").statusCode()).isEqualTo(200);
        awaitDeployments();
        known.addAll(backends());
        JsonNode late = door.json("/system/events?kind=task-drain-late");
        all.forEach(client -> assertThat(ask(client, "stop").split(",", -1))
                .as("answers of client %d; late stops: %s", all.indexOf(client), late)
                .isSubsetOf(known)
                .hasSizeGreaterThan(4));
    }

    private void withoutTasksClientsAreRefused(List<Process> all) {
        door.send("PUT", "/v2/apps/web", "{\"instances\":0}");
        awaitDeployments();
        all.forEach(client -> awaitBackends(client, Set.of("java.net.ConnectException: Connection refused")));
        door.send("DELETE", "/v2/apps/web", "");
        door.send("DELETE", "/v2/apps/probe", "");
        fleet.agentNames().forEach(host -> awaitRules(host, false));
    }
}
