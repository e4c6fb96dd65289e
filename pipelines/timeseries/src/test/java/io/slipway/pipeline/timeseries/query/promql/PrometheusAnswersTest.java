package io.slipway.pipeline.timeseries.query.promql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.slipway.pipeline.timeseries.http.Request;
import io.slipway.pipeline.timeseries.http.Response;
import io.slipway.pipeline.timeseries.ingest.remotewrite.WriteMessage;
import io.slipway.pipeline.timeseries.model.Layouts;
import io.slipway.pipeline.timeseries.model.Point;
import io.slipway.pipeline.timeseries.model.StoredPoint;
import io.slipway.pipeline.timeseries.model.Tags;
import io.slipway.pipeline.timeseries.model.Value;
import io.slipway.pipeline.timeseries.testing.MemoryStore;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The expected results are those of Prometheus 2.42.0 for the same queries and samples. The queries have every function
 * and operator that Grafana's query builder offers.
 */
class PrometheusAnswersTest {
    private static final long START = 1_700_000_000L;
    private static final JsonNode RECORDED = recorded();
    private static final MemoryStore STORE = new MemoryStore();

    private static JsonNode recorded() {
        try (InputStream in = PrometheusAnswersTest.class.getResourceAsStream("answers.json")) {
            return new JsonMapper().readTree(Objects.requireNonNull(in));
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }

    @BeforeAll
    static void store() {
        for (JsonNode series : RECORDED.path("samples")) {
            Map<String, String> labels = labels(series.path("labels"));
            String name = Objects.requireNonNull(labels.remove(WriteMessage.NAME));
            for (JsonNode sample : series.path("values")) {
                STORE.write(List.of(StoredPoint.of(
                        new Point(
                                name,
                                Tags.of(labels),
                                sample.path(0).asLong() * 1000,
                                Value.of(sample.path(1).asDouble())),
                        Layouts.DEFAULTS)));
            }
        }
    }

    private static Stream<JsonNode> answers() {
        return RECORDED.path("answers").valueStream();
    }

    @ParameterizedTest
    @MethodSource("answers")
    void returnsTheSameAsPrometheus(JsonNode expected) throws IOException {
        String path = expected.path("path").asText();
        Map<String, List<String>> parameters = new HashMap<>(
                path.equals("query")
                        ? Map.of("time", List.of("" + (START + 907)))
                        : Map.of(
                                "start",
                                List.of("" + (START + 367)),
                                "end",
                                List.of("" + (START + 1087)),
                                "step",
                                List.of("120")));
        parameters.put("query", List.of(expected.path("query").asText()));
        var api = new PrometheusApi(STORE, () -> Instant.ofEpochSecond(START), 1_000_000);

        Response response = api.respond(new Request("GET", "/api/v1/" + path, Map.of(), new byte[0], "", parameters));

        var out = new ByteArrayOutputStream();
        response.body().writeTo(out);
        JsonNode answer = new JsonMapper().readTree(out.toByteArray());
        assertThat(response.status()).as("%s", answer).isEqualTo(200);
        JsonNode data = answer.path("data");
        assertThat(data.path("resultType")).isEqualTo(expected.path("type"));
        Map<String, Double> values = values(data);
        Map<String, Double> others = values(expected);
        assertThat(values.keySet()).as(parameters.toString()).isEqualTo(others.keySet());
        others.forEach((key, value) -> {
            if (!Double.isFinite(value)) {
                assertThat(values.get(key)).as(key).isEqualTo(value);
            } else {
                assertThat(values.get(key)).as(key).isCloseTo(value, within(1e-9 * Math.max(1, Math.abs(value))));
            }
        });
        if (path.equals("query") && data.path("resultType").asText().equals("vector")) {
            assertThat(data.path("result").findValuesAsText("metric"))
                    .isEqualTo(expected.path("result").findValuesAsText("metric"));
        }
    }

    /** Each value by its labels and time. */
    private static Map<String, Double> values(JsonNode data) {
        JsonNode result = data.has("result") ? data.path("result") : data;
        Map<String, Double> values = new TreeMap<>();
        if (result.path(0).isNumber()) {
            put(values, "", result);
            return values;
        }
        for (JsonNode series : result) {
            String labels = labels(series.path("metric")).toString();
            series.path("values").forEach(value -> put(values, labels, value));
            if (series.has("value")) {
                put(values, labels, series.path("value"));
            }
        }
        return values;
    }

    private static void put(Map<String, Double> values, String labels, JsonNode value) {
        String text = value.path(1).asText();
        values.put(labels + " at " + value.path(0).asLong(), Double.parseDouble(text.replace("Inf", "Infinity")));
    }

    private static Map<String, String> labels(JsonNode metric) {
        Map<String, String> labels = new TreeMap<>();
        metric.properties()
                .forEach(label -> labels.put(label.getKey(), label.getValue().asText()));
        return labels;
    }
}
