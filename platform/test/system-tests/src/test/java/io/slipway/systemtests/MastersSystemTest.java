package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.runtime.loop.Blocking;
import io.slipway.testing.SystemTest;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URLConnection;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three masters and two agents with running tasks: stops, kills and replacements of masters. All tests share one
 * cluster.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(OrderAnnotation.class)
@SystemTest(failover = true)
class MastersSystemTest {
    private static final Duration SOON = Duration.ofMinutes(4);
    private static final Duration LONG = Duration.ofMinutes(5);
    private static final String APP =
            "{\"id\":\"/web\",\"cmd\":\"sleep 3600\",\"cpus\":0.01,\"mem\":16,\"instances\":4,\"backoffSeconds\":1}";

    private final FaultTable faults = new FaultTable();
    private MasterFleet fleet;
    private Map<String, Long> tasks;
    private int writes;

    @BeforeAll
    void start(@TempDir Path folder) {
        fleet = new MasterFleet(folder);
        fleet.start();
        assertThat(fleet.frontDoor(fleet.other(fleet.awaitLeader()))
                        .send("POST", "/v2/apps", APP)
                        .statusCode())
                .as("a follower takes writes in")
                .isEqualTo(201);
        tasks = TaskProcesses.of(fleet.frontDoor(0).awaitRunning("web", 4, SOON));
    }

    @AfterAll
    void stop() {
        faults.print();
        fleet.close();
        FaultTable.assertNothingWasEverLost();
    }

    private static String app(int number) {
        return "{\"id\":\"/write/w" + number + "\",\"cmd\":\"true\",\"instances\":0}";
    }

    /** Sends writes through this master until one is acknowledged, and returns the seconds that took. */
    private double secondsUntilAWrite(int through) {
        long begin = System.nanoTime();
        String body = app(++writes);
        Slipway.await("an acknowledged write", SOON, () -> {
            try {
                int status = fleet.frontDoor(through)
                        .send("PUT", "/v2/apps/write/w" + writes + "?force=true", body)
                        .statusCode();
                return status == 200 || status == 201 ? true : null;
            } catch (UncheckedIOException e) {
                return null;
            }
        });
        return (System.nanoTime() - begin) / 1e9;
    }

    private long writesLost() {
        JsonNode apps =
                fleet.frontDoor(fleet.awaitLeader()).json("/v2/groups/write").path("apps");
        long there = 0;
        for (int number = 1; number <= writes; number++) {
            String id = "/write/w" + number;
            for (JsonNode app : apps) {
                there += app.path("id").asText().equals(id) ? 1 : 0;
            }
        }
        return writes - there;
    }

    private void assertNothingIsLost(String fault, String seen, double seconds) {
        fleet.awaitAgents();
        Map<String, Long> after =
                TaskProcesses.of(fleet.frontDoor(fleet.awaitLeader()).awaitRunning("web", 4, SOON));
        faults.row(fault, seen, seconds, TaskProcesses.lost(tasks), writesLost());
        assertThat(after).as(fault).isEqualTo(tasks);
        assertThat(writesLost()).as(fault).isZero();
    }

    @Test
    @Order(1)
    void anyMasterForwardsToTheLeader() throws Exception {
        int leader = fleet.awaitLeader();
        int follower = fleet.other(leader);
        String address = fleet.url(leader);

        for (JsonNode master :
                fleet.frontDoor(follower).json("/system/v1/masters").path("masters")) {
            String id = master.path("id").asText();
            Slipway.await(
                    "the log of " + id,
                    Duration.ofSeconds(60),
                    () -> fleet.frontDoor(follower)
                                            .get("/system/v1/master-logs/" + id + "/files/read?path=/master/log")
                                            .statusCode()
                                    == 200
                            ? id
                            : null);
        }
        HttpResponse<String> read = fleet.frontDoor(follower).get("/v2/apps/web");
        assertThat(read.statusCode()).isEqualTo(200);
        assertThat(read.headers().firstValue("X-Marathon-Leader")).contains(address);
        assertThat(read.headers().firstValue("X-Slipway-Stale")).isEmpty();
        HttpResponse<String> old = fleet.frontDoor(follower).get("/v2/apps/web", "Cache-Control", "max-stale");
        assertThat(old.statusCode()).isEqualTo(200);
        assertThat(old.headers().firstValue("X-Slipway-Stale")).isPresent();
        HttpResponse<String> events = fleet.frontDoor(follower).get("/v2/events", "Accept", "text/event-stream");
        assertThat(events.statusCode()).isEqualTo(302);
        assertThat(events.headers().firstValue("Location")).contains(address + "/v2/events");
        assertThat(fleet.frontDoor(follower)
                        .json("/mesos/state")
                        .path("leader_info")
                        .path("port")
                        .asInt())
                .isEqualTo(URI.create(address).getPort());
        assertThat(fleet.frontDoor(follower)
                        .get("/mesos/master/redirect")
                        .headers()
                        .firstValue("Location"))
                .contains("//" + URI.create(address).getAuthority() + "/mesos");
        HttpResponse<String> subscribe =
                fleet.frontDoor(follower).send("POST", "/mesos/api/v1/scheduler", "{\"type\":\"SUBSCRIBE\"}");
        assertThat(subscribe.statusCode()).isEqualTo(307);
        assertThat(subscribe.headers().firstValue("Location"))
                .contains("//" + URI.create(address).getAuthority() + "/mesos/api/v1/scheduler");

        Slipway.Outcome list = fleet.cli("master", "list", "--json");
        assertThat(list.exitCode()).as(list.err()).isZero();
        assertThat(list.json()).hasSize(3);
        assertThat(list.json().findValuesAsText("role")).containsOnlyOnce("leader");
    }

    @Test
    @Order(1)
    void aFollowerServesTheWebUiAndItsStream() throws Exception {
        int follower = fleet.other(fleet.awaitLeader());
        assertThat(fleet.frontDoor(follower).get("/ui/nodes").body()).contains("importmap");
        assertThat(fleet.frontDoor(follower).json("/slipway/v1/overview/nodes").path("items"))
                .isNotEmpty();

        URLConnection stream = URI.create(fleet.url(follower) + "/slipway/v1/overview/stream")
                .toURL()
                .openConnection();
        stream.setReadTimeout((int) SOON.toMillis());
        try (BufferedReader events =
                new BufferedReader(new InputStreamReader(stream.getInputStream(), StandardCharsets.UTF_8))) {
            assertThat(events.readLine()).isEqualTo("event: changed");
            fleet.frontDoor(follower).send("POST", "/v2/apps", "{\"id\":\"/seen\",\"cmd\":\"true\",\"instances\":0}");
            assertThat(events.lines().limit(40).anyMatch(line -> line.contains("\"/seen\"")))
                    .isTrue();
            assertThat(stream.getURL()).asString().as("it is not redirected").startsWith(fleet.url(follower));
        }
    }

    @Test
    @Order(1)
    void aLargeFileOfATaskArrivesThroughAFollower() throws IOException {
        Slipway follower = fleet.frontDoor(fleet.other(fleet.awaitLeader()));
        String agent =
                "/agent/" + follower.running("web").get(0).path("slaveId").asText();
        Path file =
                Path.of(follower.json(agent + "/state").findValue("directory").asText(), "heap");
        Files.write(file, new byte[40 << 20]);
        try (InputStream in = URI.create(follower.url() + agent + "/files/download?path=" + file)
                .toURL()
                .openStream()) {
            assertThat(in.transferTo(OutputStream.nullOutputStream())).isEqualTo(Files.size(file));
        }
        Files.delete(file);
    }

    @Test
    @Order(2)
    void aNewLeaderGetsABundleFromTheOnlyMasterThatHasIt(@TempDir Path folder) throws IOException {
        Path bundle = folder.resolve("hello.bundle");
        fleet.run("package", "new", "hello", "--folder=" + folder.resolve("packages"));
        fleet.run(
                "bundle",
                "create",
                "--packages=hello",
                "--repository=" + folder.resolve("packages"),
                "--cache=" + folder.resolve("cache"),
                "--output=" + bundle);
        fleet.run("bundle", "import", bundle.toString());
        int first = fleet.awaitLeader();
        for (int other : List.of(fleet.other(first), fleet.other(first, fleet.other(first)))) {
            Path files = fleet.master(other).home().resolve("bundles/sha256");
            Files.move(files, files.resolveSibling("lost"));
            Files.createDirectory(files);
        }

        fleet.failOver();

        JsonNode copied = Slipway.await(
                "the bundle on the next leader",
                SOON,
                () -> fleet.leader(first)
                        .filter(next -> next != first)
                        .map(next ->
                                fleet.frontDoor(next).json("/package/bundles").at("/bundles/0"))
                        .filter(one -> one.has("files")
                                && one.path("masters")
                                        .valueStream()
                                        .allMatch(state -> state.asText().equals("complete")))
                        .orElse(null));
        fleet.run("package", "describe", "hello");
        fleet.run("package", "repo", "remove", copied.path("name").asText());
    }

    @Test
    @Order(2)
    void theLeaderIsKilled() {
        int leader = fleet.awaitLeader();
        int through = fleet.other(leader);
        long measured = Slipway.await(
                "a round of the history",
                SOON,
                () -> measuredTimes(through).stream().findFirst().orElse(null));
        fleet.master(leader).kill();

        double seconds = secondsUntilAWrite(through);

        assertNothingIsLost("kill -9 of the leader", "a write through a follower waited", seconds);
        tasksStillReachTheApi();
        fleet.master(leader).start();
        Slipway.await(
                "the old leader's history", SOON, () -> measuredTimes(through).contains(measured) ? measured : null);
    }

    private List<Long> measuredTimes(int master) {
        JsonNode chart = fleet.frontDoor(master).json("/slipway/v1/history/services/web");
        return IntStream.range(0, chart.path("times").size())
                .filter(i -> chart.at("/series/ready/" + i).isNumber())
                .mapToObj(i -> chart.path("times").path(i).asLong())
                .toList();
    }

    private void tasksStillReachTheApi() {
        for (long task : tasks.values()) {
            String url = TaskProcesses.variable(task, "SLIPWAY_URL");
            assertThat(fleet.urls()).doesNotContain(url);
            assertThat(Slipway.at(url).get("/v2/apps/web").statusCode()).as(url).isEqualTo(200);
        }
    }

    @Test
    @Order(3)
    void theLeaderIsStopped() {
        int leader = fleet.awaitLeader();
        int through = fleet.other(leader);
        CompletableFuture<Integer> exit =
                CompletableFuture.supplyAsync(() -> fleet.master(leader).terminate(), Blocking.THREADS);

        double seconds = secondsUntilAWrite(through);

        assertThat(exit.join()).isZero();
        assertNothingIsLost("SIGTERM of the leader", "a write through a follower waited", seconds);
        fleet.master(leader).start();
    }

    @Test
    @Order(3)
    void aRestartedMasterNeverDeniesThatAServiceExists() {
        int leader = fleet.awaitLeader();
        int follower = fleet.other(leader);
        fleet.master(follower).terminate();
        String app = """
    {"id": "/late", "cmd": "true", "instances": 0, "labels":
     {"DCOS_SERVICE_NAME": "late", "DCOS_SERVICE_SCHEME": "http", "DCOS_SERVICE_PORT_INDEX": "0"}}""";
        assertThat(fleet.frontDoor(leader).send("POST", "/v2/apps", app).statusCode())
                .isEqualTo(201);

        fleet.master(follower).start();
        Slipway.await("the service at the restarted master", SOON, () -> {
            HttpResponse<String> answer = fleet.frontDoor(follower).send("POST", "/service/late/write", "{}");
            assertThat(answer.statusCode()).as(answer.body()).isEqualTo(503);
            return answer.body().contains("no instance of the service") ? true : null;
        });
        Slipway.await(
                "a final refusal",
                SOON,
                () -> fleet.frontDoor(follower).get("/service/none/").statusCode() == 404 ? true : null);
    }

    @Test
    @Order(4)
    void theLeaderIsAskedToStepDown() {
        AtomicInteger asked = new AtomicInteger();

        HttpResponse<String> answer = Slipway.await("a hand-over within its time limit", SOON, () -> {
            asked.set(fleet.awaitLeader());
            HttpResponse<String> reply =
                    fleet.frontDoor(fleet.other(asked.get())).send("DELETE", "/v2/leader", "");
            return reply.headers().firstValue("Retry-After").isPresent()
                            || reply.body().contains("TIMED_OUT")
                    ? null
                    : reply;
        });

        int leader = asked.get();
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
        assertThat(answer.body()).isEqualTo("{\"message\":\"Leadership abdicated\"}");
        double seconds = secondsUntilAWrite(fleet.other(leader));
        assertThat(fleet.awaitLeader()).isNotEqualTo(leader);
        assertNothingIsLost("DELETE /v2/leader", "a write through a follower waited", seconds);
    }

    @Test
    @Order(5)
    void aPausedLeaderAcknowledgesNothingAfterwards() throws Exception {
        int leader = fleet.awaitLeader();
        int through = fleet.other(leader);
        fleet.master(leader).signal("STOP");
        CompletableFuture<HttpResponse<String>> meanwhile = HttpClient.newHttpClient()
                .sendAsync(
                        HttpRequest.newBuilder(URI.create(fleet.url(leader) + "/v2/apps"))
                                .header("Content-Type", "application/json")
                                .POST(HttpRequest.BodyPublishers.ofString(
                                        "{\"id\":\"/doubtful\",\"cmd\":\"true\",\"instances\":0}"))
                                .build(),
                        HttpResponse.BodyHandlers.ofString());
        double seconds;
        try {
            seconds = secondsUntilAWrite(through);
            assertThat(meanwhile).isNotDone();
        } finally {
            fleet.master(leader).signal("CONT");
        }

        HttpResponse<String> answer = meanwhile.get(SOON.toSeconds(), TimeUnit.SECONDS);

        boolean acknowledged = answer.statusCode() == 201;
        boolean there = fleet.frontDoor(through).get("/v2/apps/doubtful").statusCode() == 200;
        assertThat(acknowledged && !there)
                .as("acknowledged with %s, there: %s", answer.body(), there)
                .isFalse();
        assertNothingIsLost(
                "SIGSTOP of the leader, then SIGCONT",
                "writes through others waited; its own got " + answer.statusCode(),
                seconds);
    }

    @Test
    @Order(6)
    void aMasterRestartsWithAnEmptyDisk() {
        int lost = fleet.other(fleet.awaitLeader());
        String id = MasterFleet.id(lost);
        assertThat(fleet.master(lost).terminate()).isZero();
        RoleProcess fresh = fleet.master(lost, "replaced-" + lost, Map.of("join", "true"));
        fleet.replace(lost, fresh);
        fresh.start();

        add(fleet.member(lost), "--replace", id);

        Slipway.await("the new member to catch up", SOON, () -> {
            for (JsonNode master : fleet.cli("master", "list", "--json").json()) {
                if (master.path("id").asText().equals(id) && master.path("lag").asLong(-1) == 0) {
                    return true;
                }
            }
            return null;
        });
        int third = fleet.other(lost, fleet.awaitLeader());
        fleet.master(third).kill();
        double seconds = secondsUntilAWrite(lost);
        assertNothingIsLost(
                "a follower with an empty disk, then another killed", "writes went on: the new one votes", seconds);
        fleet.master(third).start();
    }

    @Test
    @Order(7)
    void refusesToRemoveAMemberNeededForTheMajority() {
        int leader = fleet.awaitLeader();
        int silent = fleet.other(leader);
        int third = fleet.other(leader, silent);
        fleet.master(silent).kill();
        Slipway.await("the leader to notice", SOON, () -> {
            for (JsonNode master : fleet.cli("master", "list", "--json").json()) {
                if (master.path("id").asText().equals(MasterFleet.id(silent))
                        && master.path("silent_ms").asLong() > 5_000) {
                    return true;
                }
            }
            return null;
        });

        Slipway.Outcome refused = fleet.cli("master", "remove", MasterFleet.id(third));

        assertThat(refused.exitCode()).isEqualTo(1);
        assertThat(refused.err()).contains("no majority");
        fleet.master(silent).start();
    }

    @Test
    @Order(8)
    void restoresABackupToANewClusterThatTheAgentsJoin(@TempDir Path folder) throws IOException {
        Path backup = folder.resolve("slipway.backup");
        Slipway.Outcome written = fleet.cli("backup", backup.toString());
        assertThat(written.exitCode()).as(written.err()).isZero();
        for (int index = 0; index < MasterFleet.SIZE; index++) {
            assertThat(fleet.master(index).terminate()).isZero();
        }
        RoleProcess first = fleet.master(0, "restored-0", Map.of("cluster-id", "second"));
        Path damaged = folder.resolve("damaged.backup");
        byte[] bytes = Files.readAllBytes(backup);
        bytes[bytes.length / 2] ^= 1;
        Files.write(damaged, bytes);
        Slipway.Outcome refused = restore(damaged, first);
        assertThat(refused.exitCode()).isEqualTo(1);
        assertThat(refused.err()).contains("its checksum is wrong", "Nothing was restored");

        long begin = System.nanoTime();
        Slipway.Outcome restored = restore(backup, first);
        assertThat(restored.exitCode()).as(restored.err()).isZero();
        fleet.replace(0, first);
        first.start();
        double seconds = secondsUntilAWrite(0) + (System.nanoTime() - begin) / 1e9;
        assertNothingIsLost("all masters lost, one restored from a backup", "no writes until it served", seconds);

        for (int index = 1; index < MasterFleet.SIZE; index++) {
            RoleProcess more = fleet.master(index, "restored-" + index, Map.of("cluster-id", "second", "join", "true"));
            fleet.replace(index, more);
            more.start();
            add(fleet.member(index));
        }
        fleet.master(0).kill();
        assertNothingIsLost("kill -9 of the one that was restored", "as above", secondsUntilAWrite(1));
    }

    /** On a busy machine the leader may give up on a new member and ask to try again. */
    private void add(String... member) {
        List<String> command = new ArrayList<>(List.of("master", "add"));
        command.addAll(List.of(member));
        Slipway.await("the new member to be added", LONG, () -> {
            Slipway.Outcome added = fleet.cli(command.toArray(String[]::new));
            if (added.exitCode() == 0) {
                return true;
            }
            assertThat(added.err()).as(fleet.output()).contains("try again");
            return null;
        });
    }

    private static Slipway.Outcome restore(Path backup, RoleProcess into) {
        return Slipway.run(
                Map.of(),
                LONG,
                "restore",
                backup.toString(),
                "--config",
                into.file().toString());
    }
}
