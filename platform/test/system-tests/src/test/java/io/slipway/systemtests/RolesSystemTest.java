package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.testing.Await;
import io.slipway.testing.LongTest;
import io.slipway.testing.Ports;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One master and two agents, three processes on separate loopback addresses. */
@SystemTest
@LongTest(guards = {"node", "agent", "membership"})
class RolesSystemTest {
    private static final Duration SOON = Duration.ofSeconds(60);
    private static final String TOKEN = "0123456789abcdef0123456789abcdef";
    private static final String SPREAD =
            "{\"id\":\"/spread\",\"cmd\":\"echo hello; sleep 3600\",\"cpus\":0.01,\"mem\":16,"
                    + "\"instances\":2,\"constraints\":[[\"hostname\",\"UNIQUE\"]],\"backoffSeconds\":1}";

    private static final String KEEPER =
            "{\"id\":\"/keeper\",\"cmd\":\"echo start >>data/starts; exec sleep 3600\",\"cpus\":0.01,\"mem\":16,"
                    + "\"backoffSeconds\":1,\"container\":{\"type\":\"MESOS\",\"volumes\":[{\"containerPath\":\"data\","
                    + "\"mode\":\"RW\",\"persistent\":{\"size\":16}}]}}";

    @TempDir
    Path folder;

    private final int port = Ports.free();
    private final String url = "http://127.0.0.1:" + port;
    private final Slipway cluster = Slipway.at(url);
    private RoleProcess master;
    private RoleProcess first;
    private RoleProcess second;

    @BeforeEach
    void configure() {
        master = new RoleProcess(
                "master",
                folder,
                "master",
                Map.of(
                        "role", "master",
                        "port", String.valueOf(port),
                        "join-token", TOKEN,
                        "ping-interval", "1s",
                        "max-pings", "120", // a start may take its time on a busy machine
                        "log-format", "json"));
        first = agent("127.0.0.2", Ports.forTasks(), TOKEN);
        second = agent("127.0.0.3", Ports.forTasks(), TOKEN);
    }

    @AfterEach
    void stop() {
        for (RoleProcess process : List.of(first, second, master)) {
            process.close();
        }
        TaskProcesses.endAllBelow(folder);
    }

    private RoleProcess agent(String address, String ports, String token) {
        return new RoleProcess(
                "agent",
                folder,
                "agent-" + address,
                Map.of(
                        "role",
                        "agent",
                        "host",
                        address,
                        "port",
                        String.valueOf(Ports.free()),
                        "masters",
                        "http://127.0.0.1:" + Ports.free() + ", " + url,
                        "join-token",
                        token,
                        "resources",
                        "cpus:1;mem:256;disk:256;" + ports));
    }

    private JsonNode search() {
        return cluster.json("/slipway/v1/logs?app=spread&grep=hello");
    }

    /** An agent ends a search after 5 s, which the first one after its start can take. */
    private JsonNode awaitALineOfEachTask() {
        return Slipway.await("a line of each task", SOON, () -> {
            JsonNode found = search().path("lines");
            return found.size() == 2 ? found : null;
        });
    }

    @Test
    void tasksSurviveRestartsAndSigtermStopsEachProcess() {
        master.start();
        first.start();
        second.start();
        awaitAgents(2);
        assertThat(cluster.send("POST", "/v2/apps", SPREAD).statusCode()).isEqualTo(201);
        Map<String, Long> before = TaskProcesses.of(cluster.awaitRunning("spread", 2, SOON));
        assertThat(cluster.running("spread").stream()
                        .map(task -> task.path("host").asText()))
                .containsExactlyInAnyOrder("127.0.0.2", "127.0.0.3");
        agentsAnswerThroughTheFrontDoor();
        assertThat(cluster.cli("node", "log", "127.0.0.2").out()).contains("agent ready at ");

        assertThat(cluster.cli("node", "log", "127.0.0.1", "-n", "1000").out()).contains("is the leader");
        JsonNode lines = awaitALineOfEachTask();

        first.kill();
        assertThat(search().path("unsearched").findValuesAsText("node")).containsExactly("127.0.0.2");
        first.start();
        awaitAgents(2);
        assertThat(TaskProcesses.of(cluster.awaitRunning("spread", 2, SOON))).isEqualTo(before);

        master.kill();
        master.start();
        awaitAgents(2);
        assertThat(TaskProcesses.of(cluster.awaitRunning("spread", 2, SOON))).isEqualTo(before);

        assertThat(awaitALineOfEachTask()).as("with the same times").isEqualTo(lines);

        assertThat(second.terminate()).as(second.output()).isZero();
        awaitAgents(1);
        assertThat(before.values())
                .allSatisfy(pid -> assertThat(ProcessHandle.of(pid)).isPresent());
        second.start();
        awaitAgents(2);
        assertThat(TaskProcesses.of(cluster.awaitRunning("spread", 2, SOON))).isEqualTo(before);

        assertThat(cluster.send("DELETE", "/v2/apps/spread", "").statusCode()).isEqualTo(200);
        Slipway.await(
                "the app to go", SOON, () -> cluster.get("/v2/apps/spread").statusCode() == 404 ? true : null);
        assertThat(first.terminate()).as(first.output()).isZero();
        assertThat(second.terminate()).as(second.output()).isZero();
        assertThat(master.terminate()).as(master.output()).isZero();
        everyLogLineIsJson();
    }

    @Test
    void drainsActivatesAndRemovesANode() throws IOException {
        master.start();
        first.start();
        second.start();
        awaitAgents(2);
        assertThat(cluster.send("POST", "/v2/apps", KEEPER).statusCode()).isEqualTo(201);
        JsonNode before = cluster.awaitRunning("keeper", 1, SOON).get(0);
        String node = before.path("host").asText();
        assertThat(cluster.send("POST", "/v2/apps", SPREAD).statusCode()).isEqualTo(201);
        cluster.awaitRunning("spread", 2, SOON);

        Slipway.Outcome refused = cluster.cli("node", "remove", node);
        assertThat(refused.exitCode()).isEqualTo(1);
        assertThat(refused.err()).contains("still has tasks", "slipway node drain " + node);

        Slipway.Outcome drained = cluster.cli("node", "drain", node, "--deadline", "1s", "--wait", "1m");
        assertThat(drained.exitCode()).as(drained.err()).isZero();
        assertThat(hosts("spread")).doesNotContain(node);
        assertThat(hosts("keeper")).as("its data is waited for").isEmpty();
        assertThat(cluster.cli("node", "activate", node).exitCode()).isZero();
        assertThat(cluster.awaitRunning("keeper", 1, SOON).get(0).path("host").asText())
                .isEqualTo(node);
        Slipway.await("its second start, with its data", SOON, () -> starts().equals(List.of(2L)) ? true : null);
        cluster.awaitRunning("spread", 2, SOON);

        Slipway.Outcome removed = cluster.cli("node", "remove", node, "--force", "--yes");
        assertThat(removed.exitCode()).as(removed.err()).isZero();
        Slipway.await("the loss", SOON, () -> hasLostVolume() ? true : null);
        assertThat(hosts("keeper")).as("it waits for a decision").isEmpty();
        Slipway.Outcome givenUp = cluster.cli("volume", "remove", "/keeper", "--yes");
        assertThat(givenUp.exitCode()).as(givenUp.err()).isZero();
        JsonNode agent = before.path("slaveId");
        Slipway.await("the app on another agent", SOON, () -> {
            List<JsonNode> now = cluster.running("keeper");
            return (now.size() == 1 && !now.get(0).path("slaveId").equals(agent)) ? true : null;
        });

        Slipway.await(
                "a start without its data, which stays", SOON, () -> starts().equals(List.of(1L, 2L)) ? true : null);
        assertThat(cluster.json("/mesos/slaves").path("slaves"))
                .as("it stays out")
                .hasSize(1);
        RoleProcess out = node.equals("127.0.0.2") ? first : second;
        assertThat(out.terminate()).as(out.output()).isZero();
        out.start();
        awaitAgents(2);
        assertThat(cluster.cli("events", "--json").out()).contains("volumes-lost", "keeper#data");
    }

    private boolean hasLostVolume() {
        return cluster.cli("volume", "list").out().contains("was lost");
    }

    private List<String> hosts(String app) {
        return cluster.running(app).stream()
                .map(task -> task.path("host").asText())
                .toList();
    }

    /** The number of starts with each existing volume of the app, in ascending order. */
    private List<Long> starts() {
        List<Long> starts = new ArrayList<>();
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.filter(file -> file.endsWith("starts") && Files.isRegularFile(file))
                    .toList()) {
                starts.add((long) Files.readAllLines(file).size());
            }
        } catch (IOException | UncheckedIOException e) {
            return List.of(); // a file was deleted meanwhile
        }
        Collections.sort(starts);
        return starts;
    }

    private void agentsAnswerThroughTheFrontDoor() {
        for (JsonNode agent : cluster.json("/mesos/slaves").path("slaves")) {
            JsonNode state = cluster.json("/agent/" + agent.path("id").asText() + "/state");
            assertThat(state.path("id")).isEqualTo(agent.path("id"));
            String stdout = state.findValue("directory").asText() + "/stdout";
            String read = "/agent/" + agent.path("id").asText() + "/files/read?offset=0&length=100&path=" + stdout;
            Slipway.await(
                    "the task's output",
                    SOON,
                    () -> cluster.json(read).path("data").asText().equals("hello\n") ? true : null);
            String own = "http://" + agent.path("hostname").asText() + ":"
                    + agent.path("port").asInt();
            assertThat(cluster.get(own + "/state").body())
                    .as("requests without a token are forwarded to the masters")
                    .contains("\"elected_time\"");
            assertThat(cluster.get(own + "/v2/apps/spread").statusCode()).isEqualTo(200);
        }
        assertThat(cluster.get("/agent/nobody/state").statusCode()).isEqualTo(404);
    }

    private void everyLogLineIsJson() {
        try {
            List<String> lines = Files.readAllLines(master.out());
            List<String> messages = new ArrayList<>();
            for (String line : lines) {
                JsonNode entry = Slipway.JSON.readTree(line);
                assertThat(entry.path("timestamp").asLong()).as(line).isPositive();
                assertThat(entry.path("level").asText()).as(line).isNotEmpty();
                messages.add(entry.path("formattedMessage").asText());
            }
            assertThat(messages).contains("master ready at " + url);
            assertThat(lines.toString()).doesNotContain(TOKEN);
        } catch (IOException e) {
            throw new AssertionError(master.output(), e);
        }
    }

    @Test
    void anAgentWithAWrongTokenReportsTheErrorAndExits() {
        master.start();
        RoleProcess stranger = agent("127.0.0.4", Ports.forTasks(), "another-token-of-some-length");
        try (stranger) {
            stranger.launch();

            assertThat(stranger.awaitEnd()).as(stranger.output()).isEqualTo(4);
            assertThat(stranger.output())
                    .contains("slipway agent: ", "not this cluster's", "join-token")
                    .doesNotContain(TOKEN);
        }
        assertThat(cluster.json("/mesos/slaves").path("slaves")).isEmpty();
        assertThat(master.terminate()).isZero();
    }

    @Test
    void anAgentIsReadyWithoutItsMasterAndNotifiesSystemd() throws IOException {
        Path notifications = folder.resolve("notifications");
        Path program = Files.writeString(
                Files.createDirectory(folder.resolve("bin")).resolve("systemd-notify"),
                "#!/bin/sh\n[ \"$1\" != --version ] || exit 0\nprintf '%s|' \"$@\" >>" + notifications + "\n");
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwxr-xr-x"));
        first.with("NOTIFY_SOCKET", "/run/systemd/notify")
                .with("PATH", program.getParent() + ":" + System.getenv("PATH"))
                .start();
        Await.until("READY=1", () -> Files.exists(notifications) && Files.size(notifications) > 0);

        assertThat(first.terminate()).isZero();

        assertThat(notifications)
                .content()
                .startsWith("READY=1|STATUS=serving http://127.0.0.2:")
                .endsWith("|STOPPING=1|");
    }

    @Test
    void reportsAllErrorsOfAConfiguration() {
        RoleProcess wrong = new RoleProcess(
                "agent",
                folder,
                "wrong",
                new TreeMap<>(Map.of(
                        "host", "127.0.0.5",
                        "join-token", "short",
                        "masters", "127.0.0.1:7070",
                        "prot", "1",
                        "resources", "cpus",
                        "sandbox-max-age", "forever")));
        try (wrong) {
            wrong.launch();
            assertThat(wrong.awaitEnd()).isEqualTo(2);
            assertThat(wrong.output().lines().filter(line -> line.startsWith("slipway agent: ")))
                    .hasSize(5);

            Slipway.Outcome check = Slipway.run(
                    Map.of(),
                    SOON,
                    "config",
                    "check",
                    "--role",
                    "agent",
                    wrong.file().toString());
            assertThat(check.exitCode()).isEqualTo(2);
            assertThat(check.err())
                    .contains(
                            "join-token = (hidden)",
                            "masters = 127.0.0.1:7070: expected the address",
                            "did you mean port?",
                            "resources = cpus: expected",
                            "sandbox-max-age = forever: expected a time span");
        }
        assertThat(folder.resolve("wrong")).doesNotExist();
        Slipway.Outcome right = Slipway.run(
                Map.of("SLIPWAY_PING_INTERVAL", "3s"),
                SOON,
                "config",
                "check",
                master.file().toString());
        assertThat(right.exitCode()).as(right.err()).isZero();
        assertThat(right.out())
                .contains("is valid for a master", "3s  [SLIPWAY_PING_INTERVAL]")
                .doesNotContain(TOKEN);
    }

    private void awaitAgents(int count) {
        Slipway.await(count + " agents", SOON, () -> {
            int active = 0;
            try {
                for (JsonNode agent : cluster.json("/mesos/slaves").path("slaves")) {
                    active += agent.path("active").asBoolean() ? 1 : 0;
                }
            } catch (AssertionError | java.io.UncheckedIOException e) {
                return null; // the master is starting
            }
            return active == count ? true : null;
        });
    }
}
