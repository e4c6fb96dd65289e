package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.testing.Checkout;
import io.slipway.testing.LongTest;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.Part;
import io.slipway.testing.Ports;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * {@code slipway demo} as the README shows it, with real Kafka and Cassandra. The tests share the cluster that it
 * starts and depend on each other, since starting it takes longer than all of them.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@SystemTest(part = Part.SERVICES)
class PipelineSystemTest {
    private static final Duration LONG = Duration.ofMinutes(10);
    private static final Path SAMPLE = Checkout.path("pipelines/timeseries/sample/crimes-1000.csv");

    private static final String ROLLUPS = "/service/timeseries/api/v1/rollups?metric=crimes";

    @TempDir
    static Path folder;

    private static Slipway slipway;
    private static Map<String, String> environment;
    private static TreeMap<String, String> expected;
    private static Slipway.Outcome first;

    @BeforeAll
    static void start() {
        expected = CrimeRows.ofCsv(SAMPLE);
        assertThat(expected).hasSizeGreaterThan(900);
        slipway = Slipway.at("http://127.0.0.1:" + Ports.free());
        environment = Map.of(
                "SLIPWAY_URL", slipway.url(),
                "SLIPWAY_CONFIG", folder.resolve("config").toString(),
                "SLIPWAY_HOME", folder.resolve("home").toString(),
                "SLIPWAY_RESOURCES", "cpus:4;mem:10240;disk:30000;" + Ports.forTasks());
        first = succeeds("demo");
        slipway.logInAsOwner(environment);
    }

    @AfterAll
    static void stop() {
        if (Files.exists(folder.resolve("home/demo-cluster.json"))) {
            succeeds("demo", "--stop", "--yes");
        }
    }

    private static Slipway.Outcome succeeds(String... command) {
        Slipway.Outcome outcome = Slipway.run(environment, LONG, command);
        assertThat(outcome.exitCode()).as(outcome.out() + outcome.err()).isZero();
        return outcome;
    }

    @Test
    @Order(1)
    void theDemoStartsAClusterAndStoresEveryRowOfTheSampleInChunks() throws IOException {
        assertThat(first.err()).contains("cluster: started at " + slipway.url());
        assertThat(link()).startsWith(slipway.url() + "/login?token=").endsWith("&to=/service/timeseries/");
        assertThat(rowsOfQuery()).isEqualTo(expected);
        Slipway.await(
                "a partition for each process",
                LONG,
                () -> slipway.json("/service/timeseries/storage")
                                .path("spreadLog")
                                .asBoolean()
                        ? true
                        : null);
    }

    /** The table of SECURITY.md for a laptop. Each port that is open is in docs/reference/data-services.md. */
    @Test
    @Order(2)
    void anotherUserOfTheMachineNeedsALogin() throws IOException {
        assertThat(Slipway.at(slipway.url()).get("/service/timeseries/").statusCode())
                .isEqualTo(401);
        assertThat(Stranger.reach(slipway).entrySet().stream().map(port -> port.getKey() + ": " + port.getValue()))
                .containsExactly(
                        "/cassandra cql: login",
                        "/cassandra health: open",
                        "/cassandra metrics: open",
                        "/cassandra storage: login",
                        "/kafka broker: login",
                        "/kafka controller: login",
                        "/kafka health: open",
                        "/kafka metrics: open",
                        "/kafka named: login",
                        "/timeseries/query health: open",
                        "/timeseries/query http: login",
                        "/timeseries/query metrics: open");
    }

    @Test
    @Order(2)
    void allPartsExportMetrics() {
        StringBuilder metrics = new StringBuilder();
        for (JsonNode task : slipway.json("/slipway/v1/discovery/tasks")) {
            metrics.append(Slipway.at("http://" + task.at("/targets/0").asText())
                    .get("/metrics")
                    .body());
        }
        assertThat(metrics)
                .contains(
                        "kafka_messages_in_total",
                        "cassandra_requests_total",
                        "timeseries_points_stored_total",
                        "timeseries_queries_total");
        assertThat(slipway.cli("pipeline", "dead-letters", "list").out()).contains("no open dead letters");
        assertThat(slipway.json("/service/timeseries-sink/dead-letters/open")
                        .path("open")
                        .asInt(-1))
                .isZero();
    }

    @Test
    @Order(3)
    @Needs(Need.CHROMIUM)
    void thePageShowsTheChart() throws Exception {
        Path profile = Files.createDirectories(folder.resolve("chromium"));
        Path output = folder.resolve("page.html");
        Process browser = new ProcessBuilder(
                        Checkout.path("platform/test/testing/browser/chromium").toString(),
                        "--headless",
                        "--no-sandbox",
                        "--disable-gpu",
                        "--disable-quic",
                        "--no-first-run",
                        "--disable-background-networking",
                        "--disable-component-update",
                        "--disable-sync",
                        "--user-data-dir=" + profile,
                        "--window-size=1280,1600",
                        "--virtual-time-budget=20000",
                        "--dump-dom",
                        link())
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .redirectOutput(output.toFile())
                .start();
        boolean ended = browser.waitFor(120, TimeUnit.SECONDS);
        browser.descendants().forEach(ProcessHandle::destroyForcibly);
        browser.destroyForcibly();
        String dom = Files.readString(output);
        assertThat(ended).as("chromium ends within two minutes; it said " + dom).isTrue();

        assertThat(dom).contains("crimes").contains(">%,d</span>points".formatted(expected.size()));
    }

    @Test
    @Order(4)
    @Needs(Need.LINUX)
    void aKilledBrokerRestartsWithItsDataAndNoStoredPointIsLost() throws IOException {
        JsonNode before =
                slipway.awaitRunning("kafka", 1, Duration.ofMinutes(1)).get(0);
        javaOf(before).destroyForcibly();

        JsonNode after = Slipway.await(
                "the broker to come back",
                Duration.ofMinutes(2),
                () -> slipway.running("kafka").stream()
                        .filter(task -> !task.path("id").equals(before.path("id")))
                        .filter(task -> task.path("healthCheckResults")
                                .path(0)
                                .path("alive")
                                .asBoolean())
                        .findFirst()
                        .orElse(null));
        assertThat(after.path("ports")).isEqualTo(before.path("ports"));
        assertThat(rowsOfQuery()).isEqualTo(expected);
    }

    @Test
    @Order(5)
    void aSecondReplayStoresNoDuplicates() throws IOException {
        JsonNode result =
                succeeds("demo", "--json", "--file", SAMPLE.toString()).json();

        assertThat(result.path("rowsSent").asInt()).as("%s", result).isEqualTo(expected.size());
        assertThat(result.path("rowsStored").asInt()).isEqualTo(expected.size());
        assertThat(result.path("rowsDeadLettered").asInt()).isZero();
        assertThat(rowsOfQuery()).isEqualTo(expected);
    }

    @Test
    @Order(6)
    @LongTest(guards = {"batch", "spark"})
    void theBatchJobCountsEveryRowAndAnotherRunReplacesItsResult() {
        JsonNode before = succeeds("demo", "--batch", "--json").json().path("batch");
        assertThat(before.at("/run/points").asInt()).isEqualTo(expected.size());
        assertThat(batchCounts(before)).isEqualTo(CrimeRows.counts(SAMPLE));

        succeeds("job", "run", "demo-batch", "--wait");

        JsonNode after = slipway.json(ROLLUPS);
        assertThat(after.at("/run/started").asLong())
                .isGreaterThan(before.at("/run/finished").asLong());
        assertThat(after.path("days")).isEqualTo(before.path("days"));
        assertThat(after.path("hotSpots")).isNotEmpty().isEqualTo(before.path("hotSpots"));
        assertThat(batchCounts(after)).isEqualTo(CrimeRows.counts(SAMPLE));
    }

    /** The stored counts of all days, as {@link CrimeRows#counts} has them. */
    private static TreeMap<String, Long> batchCounts(JsonNode result) {
        TreeMap<String, Long> counts = new TreeMap<>();
        for (JsonNode day : result.path("days")) {
            String date = day.path("day").asText();
            for (JsonNode cell : slipway.json(ROLLUPS + "&day=" + date).path("cells")) {
                String corner = cell.has("south")
                        ? String.format(
                                Locale.ROOT,
                                " %.2f %.2f",
                                cell.path("south").asDouble(),
                                cell.path("west").asDouble())
                        : "";
                counts.put(
                        date + " " + cell.path("type").asText() + corner,
                        cell.path("points").asLong());
            }
        }
        return counts;
    }

    @Test
    @Order(7)
    void stopKeepsDataOfOthersAndOtherwiseEndsAllThatTheDemoStarted() {
        cql("CREATE KEYSPACE shop WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1}");
        Slipway.Outcome refused = Slipway.run(environment, LONG, "demo", "--stop");
        assertThat(refused.exitCode()).as(refused.out() + refused.err()).isEqualTo(2);
        assertThat(refused.err()).contains("shop", "--yes");
        cql("DROP KEYSPACE shop");

        Slipway.Outcome stop = succeeds("demo", "--stop", "--yes");

        assertThat(stop.err()).contains("stopped the cluster that the demo had started");
        assertThat(Slipway.run(environment, LONG, "status").exitCode()).isNotZero();
    }

    private static void cql(String statement) {
        succeeds("service", "cassandra", "shell", "--", "-e", statement);
    }

    private static TreeMap<String, String> rowsOfQuery() throws IOException {
        HttpResponse<String> response =
                slipway.send("POST", "/service/timeseries/api/v1/datapoints/query", CrimeRows.query());
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return CrimeRows.ofQuery(Slipway.JSON.readTree(response.body()));
    }

    private static String link() {
        return first.out().replaceFirst("(?s).*Chart: +(\\S+).*", "$1");
    }

    private static ProcessHandle javaOf(JsonNode task) {
        String taskId = task.path("id").asText();
        return ProcessHandle.allProcesses()
                .filter(handle ->
                        handle.info().command().map(c -> c.endsWith("/java")).orElse(false))
                .filter(handle -> {
                    try {
                        return Files.readString(
                                        Path.of("/proc/" + handle.pid() + "/environ"),
                                        java.nio.charset.StandardCharsets.ISO_8859_1)
                                .contains("MESOS_TASK_ID=" + taskId);
                    } catch (IOException e) {
                        return false;
                    }
                })
                .findFirst()
                .orElseThrow();
    }
}
