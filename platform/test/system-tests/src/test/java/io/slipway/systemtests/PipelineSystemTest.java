package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.testing.Checkout;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.Part;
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
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * {@code slipway demo} with real Kafka and Cassandra. The tests share one cluster and depend on each other, since
 * starting it takes longer than all of them.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@SystemTest(part = Part.SERVICES, seconds = 240, journey = true)
class PipelineSystemTest {
    private static final Duration LONG = Duration.ofMinutes(10);
    private static final Path SAMPLE = Checkout.path("pipelines/timeseries/sample/crimes-1000.csv");

    private static final String ROLLUPS = "/service/timeseries/api/v1/rollups?metric=crimes";

    @TempDir
    static Path folder;

    private static Slipway slipway;
    private static TreeMap<String, String> expected;

    @BeforeAll
    static void start() {
        slipway = Slipway.up(folder.resolve("home"), "--resources", "cpus:4;mem:10240;disk:30000");
        expected = CrimeRows.ofCsv(SAMPLE);
        assertThat(expected).hasSizeGreaterThan(900);
    }

    @AfterAll
    static void stop() {
        slipway.close();
    }

    @Test
    @Order(1)
    void theDemoStoresEveryRowOfTheFile() throws IOException {
        Slipway.Outcome demo =
                Slipway.run(Map.of("SLIPWAY_URL", slipway.url()), LONG, "demo", "--json", "--file", SAMPLE.toString());

        assertThat(demo.exitCode()).as(demo.out() + demo.err()).isZero();
        JsonNode result = demo.json();
        assertThat(result.path("rowsSent").asInt()).as(demo.out()).isEqualTo(expected.size());
        assertThat(result.path("rowsStored").asInt()).isEqualTo(expected.size());
        assertThat(result.path("rowsDeadLettered").asInt()).isZero();
        assertThat(rowsOfQuery()).isEqualTo(expected);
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
    }

    @Test
    @Order(2)
    void aSecondReplayStoresNoDuplicates() throws IOException {
        Slipway.Outcome demo =
                Slipway.run(Map.of("SLIPWAY_URL", slipway.url()), LONG, "demo", "--json", "--file", SAMPLE.toString());

        assertThat(demo.exitCode()).as(demo.out() + demo.err()).isZero();
        assertThat(rowsOfQuery()).isEqualTo(expected);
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
                        queryUrl() + "/")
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
        long pid = brokerPid(before.path("id").asText());
        ProcessHandle.of(pid).orElseThrow().destroyForcibly();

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

        Slipway.Outcome demo =
                Slipway.run(Map.of("SLIPWAY_URL", slipway.url()), LONG, "demo", "--json", "--file", SAMPLE.toString());
        assertThat(demo.exitCode()).as(demo.out() + demo.err()).isZero();
        assertThat(rowsOfQuery()).isEqualTo(expected);
    }

    @Test
    @Order(5)
    void kairosDbReturnsTheSameForTheSamePoints() throws IOException {
        Slipway.Outcome install = slipway.cli("package", "install", "kairosdb", "--wait");
        assertThat(install.exitCode()).as(install.out() + install.err()).isZero();
        String kairos = endpoint("kairosdb");
        String points = "[{\"name\":\"steps\",\"datapoints\":[[1000,1],[61000,2.5],[62000,4],[200000,-3]],"
                + "\"tags\":{\"host\":\"a\"}},{\"name\":\"steps\",\"datapoints\":[[1000,10],[150000,20]],"
                + "\"tags\":{\"host\":\"b\"}}]";
        for (String url : new String[] {kairos, queryUrl()}) {
            assertThat(slipway.send("POST", url + "/api/v1/datapoints", points).statusCode())
                    .isEqualTo(204);
        }
        for (String aggregator : new String[] {"sum", "avg", "min", "max", "count"}) {
            for (String group : new String[] {"", ",\"group_by\":[{\"name\":\"tag\",\"tags\":[\"host\"]}]"}) {
                String query = "{\"start_absolute\":0,\"end_absolute\":300000,\"metrics\":[{\"name\":\"steps\","
                        + "\"aggregators\":[{\"name\":\"" + aggregator
                        + "\",\"sampling\":{\"value\":1,\"unit\":\"minutes\"}}]" + group + "}]}";
                JsonNode theirs = kairosAnswer(kairos, query);
                assertThat(results(ask(queryUrl(), query))).as(query).isEqualTo(results(theirs));
            }
        }
        assertThat(slipway.cli("package", "uninstall", "kairosdb", "--wipe").exitCode())
                .isZero();
    }

    @Test
    @Order(6)
    void theBatchJobCountsEveryRowOfTheFile() {
        Slipway.Outcome demo = Slipway.run(
                Map.of("SLIPWAY_URL", slipway.url()), LONG, "demo", "--batch", "--json", "--file", SAMPLE.toString());

        assertThat(demo.exitCode()).as(demo.out() + demo.err()).isZero();
        JsonNode first = demo.json().path("batch");
        assertThat(first.at("/run/points").asInt()).isEqualTo(expected.size());
        assertThat(batchCounts(first)).isEqualTo(CrimeRows.counts(SAMPLE));

        Slipway.Outcome again = slipway.cli("job", "run", "demo-batch", "--wait");

        assertThat(again.exitCode()).as(again.out() + again.err()).isZero();
        JsonNode second = slipway.json(ROLLUPS);
        assertThat(second.at("/run/started").asLong())
                .isGreaterThan(first.at("/run/finished").asLong());
        assertThat(second.path("days")).isEqualTo(first.path("days"));
        assertThat(second.path("hotSpots")).isNotEmpty().isEqualTo(first.path("hotSpots"));
        assertThat(batchCounts(second)).isEqualTo(CrimeRows.counts(SAMPLE));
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
    void stopRemovesDataOfOthersOnlyOnRequest() {
        Slipway.Outcome refused = Slipway.run(Map.of("SLIPWAY_URL", slipway.url()), LONG, "demo", "--stop");
        assertThat(refused.exitCode()).as(refused.out() + refused.err()).isEqualTo(2);
        assertThat(refused.err())
                .as("KairosDB's keyspace stays when it is removed")
                .contains("kairosdb", "--yes");

        Slipway.Outcome stop = Slipway.run(Map.of("SLIPWAY_URL", slipway.url()), LONG, "demo", "--stop", "--yes");

        assertThat(stop.exitCode()).as(stop.out() + stop.err()).isZero();
        Slipway.await(
                "every task to end",
                Duration.ofMinutes(1),
                () -> slipway.json("/v2/tasks").path("tasks").isEmpty() ? true : null);
        assertThat(slipway.json("/v2/apps").path("apps")).isEmpty();
    }

    private static TreeMap<String, String> rowsOfQuery() throws IOException {
        HttpResponse<String> response =
                slipway.send("POST", queryUrl() + "/api/v1/datapoints/query", CrimeRows.query());
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return CrimeRows.ofQuery(Slipway.JSON.readTree(response.body()));
    }

    /** KairosDB's results for all six points. It accepts them at once, but writes them later. */
    private static JsonNode kairosAnswer(String kairos, String query) {
        AtomicReference<String> last = new AtomicReference<>();
        try {
            return Slipway.await("KairosDB to have the points", Duration.ofMinutes(1), () -> {
                last.set(slipway.send("POST", kairos + "/api/v1/datapoints/query", query)
                        .body());
                try {
                    JsonNode answer = Slipway.JSON.readTree(last.get());
                    return answer.path("queries").path(0).path("sample_size").asInt() == 6 ? answer : null;
                } catch (IOException e) {
                    return null;
                }
            });
        } catch (AssertionError e) {
            throw new AssertionError(
                    last + "\n" + slipway.cli("app", "log", "/kairosdb").out(), e);
        }
    }

    private static JsonNode ask(String url, String query) {
        HttpResponse<String> response = slipway.send("POST", url + "/api/v1/datapoints/query", query);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        try {
            return Slipway.JSON.readTree(response.body());
        } catch (IOException e) {
            throw new AssertionError(response.body(), e);
        }
    }

    /** Group and tags to values, whatever the order of the results. */
    private static TreeMap<String, String> results(JsonNode answer) {
        TreeMap<String, String> results = new TreeMap<>();
        for (JsonNode result : answer.path("queries").path(0).path("results")) {
            StringBuilder values = new StringBuilder();
            for (JsonNode value : result.path("values")) {
                values.append(value.get(0).asLong())
                        .append('=')
                        .append(value.get(1).asDouble())
                        .append(' ');
            }
            results.put(result.path("tags").toString(), values.toString());
        }
        return results;
    }

    private static String queryUrl() {
        return endpoint("timeseries/query");
    }

    private static String endpoint(String app) {
        JsonNode task = slipway.awaitRunning(app, 1, Duration.ofMinutes(2)).get(0);
        return "http://" + task.path("host").asText() + ":"
                + task.path("ports").get(0).asInt();
    }

    private static long brokerPid(String taskId) {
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
                .map(ProcessHandle::pid)
                .findFirst()
                .orElseThrow();
    }
}
