package io.slipway.pipeline.timeseries.query.promql;

import static io.slipway.pipeline.timeseries.query.promql.RemoteWriteApiTest.STALE;
import static io.slipway.pipeline.timeseries.query.promql.RemoteWriteApiTest.series;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.slipway.pipeline.timeseries.http.Request;
import io.slipway.pipeline.timeseries.ingest.remotewrite.RemoteWriteApi;
import io.slipway.pipeline.timeseries.testing.ChildProcess;
import io.slipway.pipeline.timeseries.testing.HttpJson;
import io.slipway.pipeline.timeseries.testing.MemoryStore;
import io.slipway.testing.Await;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.Ports;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.xerial.snappy.Snappy;

/** The same remote write and the same queries for the pipeline and for a real Prometheus. */
class PrometheusParityTest {
    private static final JsonMapper JSON = new JsonMapper();

    /** Between the samples: Prometheus 2 and 3 differ in whether a range includes its start. */
    private static final Map<String, String> RANGE =
            Map.of("start", "1700000000.5", "end", "1700000007.5", "step", "1");

    private static final List<String> QUERIES = List.of(
            "busy",
            "sum(busy)",
            "SUM(busy @ 1700000001.5) + sum(gap @ start())",
            "count((gap - gap) / 0)",
            "absent(gap)",
            "gap offset 2s",
            "timestamp(gap)",
            "count_over_time(gap[3s])",
            "last_over_time(gap[3s])",
            "rate(gap[5s])",
            "absent_over_time(gap[1s])",
            "gap or vector(0)",
            "{job='j'}",
            "busy{job=~'[[:alpha:]]+'}",
            "busy{job='\\u006a'}",
            "busy{job='\\x6a',job='\\152'}",
            "gap{path=~'/u/{id}'}",
            "busy{pod!~`(?i)P\\d`} or gap",
            "label_replace(busy, 'n', '${h}-$1', 'pod', 'p(?P<h>.*)')",
            "busy / on(pod, __name__) busy",
            "busy >= ignoring(job) busy",
            "busy >= on(pod) busy",
            "gap * on(job) group_left(pod) busy");

    private final MemoryStore store = new MemoryStore();
    private byte[] samples = {};

    @BeforeEach
    void write() throws IOException {
        samples = Snappy.compress(RemoteWriteApiTest.message(out -> {
                    out.writeBytes(1, series(List.of("__name__", "busy", "job", "j", "pod", "p1"), 10, 10, STALE));
                    out.writeBytes(
                            1,
                            series(List.of("__name__", "busy", "job", "j", "pod", "p2"), STALE, STALE, 7, 7, 7, STALE));
                    out.writeBytes(
                            1,
                            series(
                                    List.of("__name__", "gap", "job", "j", "path", "/u/{id}"),
                                    100,
                                    102,
                                    STALE,
                                    STALE,
                                    108,
                                    110));
                })
                .toByteArray());
        new RemoteWriteApi(store, new LongAdder()).respond(new Request("POST", RemoteWriteApi.PATH, Map.of(), samples));
    }

    private JsonNode answer(String query) throws IOException {
        Map<String, String> parameters = new HashMap<>(RANGE);
        parameters.put("query", query);
        var out = new ByteArrayOutputStream();
        new PrometheusApi(store, () -> Instant.EPOCH, 1000)
                .respond(new Request("GET", "/api/v1/query_range", parameters, new byte[0]))
                .body()
                .writeTo(out);
        return JSON.readTree(out.toByteArray());
    }

    private static Map<JsonNode, List<String>> values(JsonNode answer) {
        assertThat(answer.path("data").path("result")).as("%s", answer).isNotEmpty();
        return answer.path("data")
                .path("result")
                .valueStream()
                .collect(Collectors.toMap(
                        one -> one.path("metric"),
                        one -> one.path("values")
                                .valueStream()
                                .map(value -> String.format(
                                        Locale.ROOT,
                                        "%d=%.6f",
                                        value.path(0).asLong() % 100,
                                        value.path(1).asDouble()))
                                .toList()));
    }

    @Test
    void aStaleMarkerEndsASeries() throws IOException {
        assertThat(values(answer("sum(busy)")).values())
                .containsExactly(List.of("0=10.000000", "1=10.000000", "2=7.000000", "3=7.000000", "4=7.000000"));
    }

    @ParameterizedTest
    @CsvSource({"gap offset 0s, gap", "count_over_time(gap[2]), count_over_time(gap[2s])", "gap * 1h30m, gap * 5400"})
    void durationsAreNumbersAsInPrometheus3(String query, String same) throws IOException {
        assertThat(values(answer(query))).isEqualTo(values(answer(same)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"gap{job=~'(?=j)j'}", "gap{job=~'\\d'}", "rate(gap[0])"})
    void refusesWhatPrometheusRefuses(String query) throws IOException {
        assertThat(answer(query).path("errorType").asText()).isEqualTo("bad_data");
    }

    @Test
    @Needs(Need.PROMETHEUS)
    void answersAsARealPrometheus(@TempDir Path folder) throws Exception {
        String address = "127.0.0.1:" + Ports.free();
        var real = new HttpJson("http://" + address);
        Files.writeString(folder.resolve("empty.yml"), "");
        ChildProcess prometheus = ChildProcess.start(
                folder,
                folder.resolve("prometheus.log"),
                Map.of(),
                List.of(
                        "prometheus",
                        "--config.file=empty.yml",
                        "--storage.tsdb.path=data",
                        "--web.enable-remote-write-receiver",
                        "--web.listen-address=" + address));
        try (prometheus) {
            HttpClient client = HttpClient.newHttpClient();
            HttpRequest write = HttpRequest.newBuilder(URI.create(real.root() + RemoteWriteApi.PATH))
                    .POST(HttpRequest.BodyPublishers.ofByteArray(samples))
                    .build();
            Await.despiteErrors("Prometheus takes the samples", Duration.ofMinutes(1), () -> {
                HttpResponse<String> answer = client.send(write, HttpResponse.BodyHandlers.ofString());
                if (answer.statusCode() != 204) {
                    throw new IOException(answer.statusCode() + " " + answer.body());
                }
                return true;
            });
            String range = RANGE.entrySet().stream()
                    .map(one -> one.getKey() + "=" + one.getValue())
                    .collect(Collectors.joining("&"));
            for (String query : QUERIES) {
                JsonNode expected = real.get(
                        "/api/v1/query_range?" + range + "&query=" + URLEncoder.encode(query, StandardCharsets.UTF_8));
                assertThat(values(answer(query))).as(query).isEqualTo(values(expected));
            }
        }
    }
}
