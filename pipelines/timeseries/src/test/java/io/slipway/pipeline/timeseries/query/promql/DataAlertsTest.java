package io.slipway.pipeline.timeseries.query.promql;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.pipeline.timeseries.http.ProgramStatus;
import io.slipway.pipeline.timeseries.http.Request;
import io.slipway.pipeline.timeseries.http.Response;
import io.slipway.pipeline.timeseries.http.WebServer;
import io.slipway.pipeline.timeseries.ingest.PointWriter;
import io.slipway.pipeline.timeseries.model.Point;
import io.slipway.pipeline.timeseries.model.Tags;
import io.slipway.pipeline.timeseries.model.Value;
import io.slipway.pipeline.timeseries.testing.ChildProcess;
import io.slipway.pipeline.timeseries.testing.HttpJson;
import io.slipway.pipeline.timeseries.testing.MemoryStore;
import io.slipway.testing.Await;
import io.slipway.testing.Checkout;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.Ports;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A real Prometheus, started by the scripts of the package monitoring, evaluates the rules of the manual. */
@SystemTest
@Needs(Need.PROMETHEUS)
class DataAlertsTest {
    private static final Path FILES = Checkout.path("universe-packages/packages/M/monitoring/2/files");
    private static final String INVALID = "ALERTS{alertname='SlipwayDataRulesInvalid'}";

    @TempDir
    private Path sandbox;

    private final long nowMs = System.currentTimeMillis();
    private final MemoryStore store = new MemoryStore();
    private final PointWriter writer = new PointWriter(store);
    private final int port = Ports.free();
    private final HttpJson http = new HttpJson("http://127.0.0.1:" + port + "/service/monitoring/prometheus");
    private final WebServer door = WebServer.start(
            new WebServer.Address("127.0.0.1", 0, List.of(), "token"),
            new ProgramStatus("door", InstantSource.system()),
            Map::of,
            this::respond);
    private volatile boolean down;
    private ChildProcess prometheus;

    private Response respond(Request request) {
        return !down && request.path().equals("/service/timeseries/api/v1/read")
                ? new RemoteReadApi(store, 100_000).respond(request)
                : Response.error(503, "no instance is ready");
    }

    @AfterEach
    void stop() {
        door.close();
        prometheus.kill();
    }

    @Test
    void alertsFireAndEndAndAnOutageIsReported() throws IOException {
        writer.write(List.of(temp("warm", 600, 31), temp("silent", 3700, 20), temp("fine", 600, 20)));
        start(documentedRules());
        await("ALERTS{alertname='TooWarm', alertstate='firing', site='warm', pipeline='timeseries'}");
        await("ALERTS{alertname='Silent', alertstate='firing', site='silent'}");
        await("count(ALERTS) == 2");

        writer.write(List.of(temp("warm", 0, 20), temp("silent", 0, 20)));
        await("absent(ALERTS)");

        down = true;
        await("ALERTS{alertname='SlipwayDataAlertsBlind', pipeline='timeseries'}");
        assertThat(query("temp{pipeline='timeseries'}").path("warnings").toString())
                .contains("no instance");
        assertThat(query("up").has("warnings")).isFalse();
        down = false;
        await("absent(ALERTS)");
    }

    @Test
    void onlyTheInstallationOfTheSamplesShortensTheirRetention() throws IOException {
        start("");
        prometheus.kill();

        launch("", "second", "23h");
        assertThat(prometheus.exitCode(Duration.ofMinutes(1))).isEqualTo(1);
        assertThat(prometheus.output())
                .contains("update monitoring --app-id /monitoring --set prometheus.retention=1d");

        for (String retention : List.of("1w", "2h")) {
            Files.delete(sandbox.resolve("log"));
            launch("", "second", retention);
            prometheus.awaitOutput("Server is ready", Duration.ofMinutes(1));
            prometheus.kill();
        }
    }

    @Test
    void aTypoIsReportedAndTheLastValidRulesStay() throws IOException {
        start(documentedRules());
        await("slipway:data_rules_valid == 1");
        prometheus.kill();
        writer.write(List.of(temp("warm", 0, 31)));

        start(documentedRules().replace("> 30", ">> 30"));

        await(INVALID);
        await("ALERTS{alertname='TooWarm'}");
        assertThat(prometheus.output()).contains("parse error", "last valid rules");
    }

    @ParameterizedTest
    @CsvSource({"pipeline=\"other\",is not in data.pipelines", "site=\"a\",no selector names", "=,not loaded"})
    void reportsRulesThatCanNeverFire(String matcher, String message) throws IOException {
        start(documentedRules().replace("pipeline=\"timeseries\"", matcher));

        await(INVALID);
        assertThat(prometheus.output()).contains(message);
    }

    @Test
    void readsLongSeriesEndsAndAnyNames() throws IOException {
        writer.write(
                IntStream.range(0, 20_000).mapToObj(i -> temp("long", i, i)).toList());
        writer.write(List.of(
                temp("ended", 20, 1),
                new Point(
                        "cpu.usage", Tags.of(Map.of("place.city", "Köln", "pipeline", "oil")), nowMs, Value.of(0.1))));
        writer.writeEnds(List.of(temp("ended", 10, 0), temp("long", 0, 0)));
        start("");

        await("sum_over_time(temp{pipeline='timeseries', site=~'l.*'}[1d]) == 19999 * 10000");
        await("count(temp{pipeline='timeseries'}) == 1");
        await("count(last_over_time(temp{pipeline='timeseries', site!='long', other=''}[1h])) == 1");
        await("cpu_usage{pipeline='timeseries', place_city='Köln', exported_pipeline='oil'} == 0.1");
    }

    private Point temp(String site, int secondsAgo, double value) {
        return new Point("temp", Tags.of(Map.of("site", site)), nowMs - secondsAgo * 1000L, Value.of(value));
    }

    private static String documentedRules() throws IOException {
        return Checkout.section("docs/data/timeseries-query.md", "Alert on your data")
                .split("```(yaml)?")[1]
                .replaceAll("(interval|for): \\dm", "$1: 1s");
    }

    private void start(String rules) throws IOException {
        launch(rules, "first", "1d");
        prometheus.awaitOutput("Server is ready", Duration.ofMinutes(1));
    }

    private void launch(String rules, String installation, String retention) throws IOException {
        Files.createDirectories(sandbox.resolve("data"));
        Map<String, String> environment = Map.ofEntries(
                Map.entry("MESOS_SANDBOX", sandbox.toString()),
                Map.entry("MARATHON_APP_ID", "/monitoring/prometheus"),
                Map.entry("SLIPWAY_URL", "http://127.0.0.1:" + door.port()),
                Map.entry("HOST", "127.0.0.1"),
                Map.entry("PORT0", Integer.toString(port)),
                Map.entry("PROGRAM", "prometheus"),
                Map.entry("SERVICE", "monitoring"),
                Map.entry("INTERVAL", "1s"),
                Map.entry("RETENTION", retention),
                Map.entry("SLIPWAY_INSTALLATION", installation),
                Map.entry("DISK", "100"),
                Map.entry("TASK_SAMPLES", "0"),
                Map.entry("CLUSTER_RULES", ""),
                Map.entry("OWN_RULES", ""),
                Map.entry("DATA", Files.readString(FILES.resolve("data.sh"))),
                Map.entry("PIPELINE_RULES", Files.readString(FILES.resolve("pipeline-rules.yml"))),
                Map.entry("DATA_PIPELINES", "timeseries"),
                Map.entry("DATA_TOKEN", "token\n"),
                Map.entry("DATA_RULES", rules));
        prometheus = ChildProcess.start(
                sandbox,
                sandbox.resolve("log"),
                environment,
                List.of("sh", FILES.resolve("prometheus.sh").toString()));
    }

    private JsonNode query(String text) {
        return http.get("/api/v1/query?query=" + URLEncoder.encode(text, StandardCharsets.UTF_8));
    }

    private void await(String text) {
        Await.despiteErrors(
                text,
                Duration.ofMinutes(1),
                () -> !query(text).at("/data/result").isEmpty());
    }
}
