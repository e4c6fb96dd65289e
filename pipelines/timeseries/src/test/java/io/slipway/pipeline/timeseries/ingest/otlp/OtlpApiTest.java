package io.slipway.pipeline.timeseries.ingest.otlp;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.TextFormat;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.metrics.Meter;
import io.opentelemetry.exporter.otlp.http.metrics.OtlpHttpMetricExporter;
import io.opentelemetry.proto.collector.metrics.v1.ExportMetricsServiceRequest;
import io.opentelemetry.proto.collector.metrics.v1.ExportMetricsServiceResponse;
import io.opentelemetry.proto.metrics.v1.ScopeMetrics;
import io.opentelemetry.sdk.metrics.SdkMeterProvider;
import io.opentelemetry.sdk.metrics.export.PeriodicMetricReader;
import io.opentelemetry.sdk.resources.Resource;
import io.slipway.pipeline.timeseries.http.ProgramStatus;
import io.slipway.pipeline.timeseries.http.Request;
import io.slipway.pipeline.timeseries.http.Response;
import io.slipway.pipeline.timeseries.http.WebServer;
import io.slipway.pipeline.timeseries.testing.MemoryStore;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.LongAdder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OtlpApiTest {
    private static final String PROTOBUF = "application/x-protobuf";

    private final MemoryStore store = new MemoryStore();
    private final OtlpApi api = new OtlpApi(store, new LongAdder());

    private Set<String> points() {
        var points = new TreeSet<String>();
        for (String metric : store.metricNames()) {
            store.read(
                    metric,
                    1,
                    Long.MAX_VALUE / 2,
                    tags -> true,
                    (series, detail, atMs, value) -> points.add(metric + "{" + series + "} " + value));
        }
        return points;
    }

    private Response post(String type, byte[] body) {
        return api.respond(new Request("POST", "/v1/metrics", Map.of(), body, type, Map.of()));
    }

    private ExportMetricsServiceResponse export(String metrics) throws IOException {
        var request = ExportMetricsServiceRequest.newBuilder();
        request.addResourceMetricsBuilder().addScopeMetrics(TextFormat.parse(metrics, ScopeMetrics.class));
        var out = new ByteArrayOutputStream();
        post(PROTOBUF, request.build().toByteArray()).body().writeTo(out);
        return ExportMetricsServiceResponse.parseFrom(out.toByteArray());
    }

    @ParameterizedTest
    @ValueSource(strings = {"none", "gzip"})
    void storesWhatTheJavaSdkSends(String compression) {
        var address = new WebServer.Address("127.0.0.1", 0, List.of());
        try (WebServer server =
                        WebServer.start(address, new ProgramStatus("test", InstantSource.system()), Map::of, api);
                SdkMeterProvider sdk = SdkMeterProvider.builder()
                        .setResource(Resource.builder()
                                .put("service.name", "shop")
                                .put("process.command_line", "run --password x")
                                .build())
                        .registerMetricReader(PeriodicMetricReader.create(OtlpHttpMetricExporter.builder()
                                .setEndpoint("http://127.0.0.1:" + server.port() + "/v1/metrics")
                                .setCompression(compression)
                                .build()))
                        .build()) {
            Meter meter = sdk.get("cart");
            meter.counterBuilder("orders")
                    .build()
                    .add(
                            9_007_199_254_740_993L,
                            io.opentelemetry.api.common.Attributes.of(AttributeKey.booleanKey("paid"), true));
            meter.gaugeBuilder("load").build().set(0.25);
            var duration = meter.histogramBuilder("http.duration")
                    .setExplicitBucketBoundariesAdvice(List.of(0.5, 10.0))
                    .build();
            List.of(0.25, 2.0, 4.0, 50.0).forEach(duration::record);
        }

        String tags = "otel.scope.name=cart,service.name=shop} ";
        assertThat(points())
                .containsExactly(
                        "http.duration_bucket{le=+Inf," + tags + 4,
                        "http.duration_bucket{le=0.5," + tags + 1,
                        "http.duration_bucket{le=10," + tags + 3,
                        "http.duration_count{" + tags + 4,
                        "http.duration_sum{" + tags + 56.25,
                        "load{" + tags + 0.25,
                        "orders{otel.scope.name=cart,paid=true,service.name=shop} 9007199254740993");
    }

    @Test
    void keepsVersionsOfALibraryApartAndRejectsWhatStillMerges() throws IOException {
        String sum = """
                scope {name: "lib" version: "%s"} metrics {name: "sent" sum {
                  data_points {time_unix_nano: 60000000000 as_int: 3 attributes {key: "code" value {int_value: 200}}}
                  %s}}
                """;
        export(sum.formatted("1", ""));
        assertThat(export(sum.formatted("1", "")).hasPartialSuccess())
                .as("after a repetition")
                .isFalse();

        var answer = export(sum.formatted("2", """
                data_points {time_unix_nano: 60000000000 as_int: 3 attributes {key: "code" value {string_value: "200"}}}
                """));

        assertThat(points()).hasSize(2);
        assertThat(answer.getPartialSuccess().getRejectedDataPoints()).isOne();
        assertThat(answer.getPartialSuccess().getErrorMessage()).contains("replaces another value of this request");
    }

    @Test
    void keepsPointsOfOneMillisecondApart() throws IOException {
        String delta = "metrics {name: 'sent' sum {aggregation_temporality: AGGREGATION_TEMPORALITY_DELTA"
                + " data_points {time_unix_nano: 6000000000%d as_int: %<d}}}";
        export(delta.formatted(1));
        export(delta.formatted(2));
        var answer = export("""
                metrics {name: "shake" gauge {
                  data_points {time_unix_nano: 60000000100 as_int: 1}
                  data_points {time_unix_nano: 60000000200 as_int: 2}}}
                """);

        assertThat(answer.hasPartialSuccess()).isFalse();
        assertThat(points()).hasSize(4);
    }

    @Test
    void storesWhatItCanAndNamesTheRest() throws IOException {
        ExportMetricsServiceResponse answer = export("""
                metrics {name: "sent" sum {aggregation_temporality: AGGREGATION_TEMPORALITY_DELTA
                  data_points {time_unix_nano: 1000000 as_int: 3} data_points {as_int: 4}}}
                metrics {name: "gone" gauge {data_points {time_unix_nano: 1000000 flags: 1}
                  data_points {time_unix_nano: 2000000 as_double: nan} data_points {time_unix_nano: 3000000}}}
                metrics {name: "wait" summary {data_points {time_unix_nano: 1000000 count: 2 sum: 1.5
                  quantile_values {quantile: 0.99 value: 1.25}}}}
                metrics {name: "size" exponential_histogram {data_points {time_unix_nano: 1000000 count: 7}}}
                metrics {name: "odd" histogram {data_points {time_unix_nano: 1000000 explicit_bounds: 1 bucket_counts: 1}}}
                """);

        assertThat(points())
                .containsExactly(
                        "gone{} NaN",
                        "sent{temporality=delta} 3",
                        "size_count{} 7",
                        "wait_count{} 2",
                        "wait_sum{} 1.5",
                        "wait{quantile=0.99} 1.25");
        assertThat(answer.getPartialSuccess().getRejectedDataPoints()).isEqualTo(4);
        assertThat(answer.getPartialSuccess().getErrorMessage())
                .contains(
                        "sent: a data point has no time",
                        "gone: a data point has no value",
                        "size: only count",
                        "odd: a histogram");
    }

    @Test
    void storesEachPointOfSeveralBatches() throws IOException {
        StringBuilder points = new StringBuilder();
        for (int i = 1; i <= 5_001; i++) {
            points.append("data_points {time_unix_nano: ")
                    .append(i)
                    .append("000000 as_int: ")
                    .append(i)
                    .append("} ");
        }

        assertThat(export("metrics {name: 'many' gauge {" + points + "}}").hasPartialSuccess())
                .isFalse();
        assertThat(points()).hasSize(5_001);
    }

    @Test
    void storesJson() throws IOException {
        var out = new ByteArrayOutputStream();
        post("application/json", """
                {"resourceMetrics": [{"later": {"a": [1]}, "scopeMetrics": [{"scope": null, "metrics": [
                  {"name": "sent", "sum": {"aggregationTemporality": 1, "isMonotonic": true, "dataPoints": [
                    {"asInt": "-9007199254740993", "timeUnixNano": "60000000000",
                     "attributes": [{"key": "code", "value": {"intValue": 200}}],
                     "exemplars": [{"traceId": "5B8EFFF798038103D269B633813FC60C", "spanId": "EEE19B7EC3C1B174"}]},
                    {"asDouble": 1}]}},
                  {"name": "wait", "histogram": {"dataPoints": [{"timeUnixNano": 60000000000, "count": 3,
                    "sum": 2.5, "bucketCounts": [1, "2"], "explicitBounds": [0.5]}]}}]}]}]}
                """.getBytes(UTF_8)).body().writeTo(out);

        assertThat(points())
                .containsExactly(
                        "sent{code=200,temporality=delta} -9007199254740993",
                        "wait_bucket{le=+Inf} 3",
                        "wait_bucket{le=0.5} 1",
                        "wait_count{} 3",
                        "wait_sum{} 2.5");
        assertThat(out.toString(UTF_8)).contains("\"rejectedDataPoints\":\"1\"", "a data point has no time");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "[]", "{} {}", "{'resourceMetrics':[", "{'resourceMetrics':[{'schemaUrl':{}}]}"})
    void refusesInvalidJson(String body) {
        assertThat(post("application/json", body.replace('\'', '"').getBytes(UTF_8))
                        .status())
                .isEqualTo(400);
    }

    @Test
    void refusesOtherBodies() {
        assertThat(post("text/plain", new byte[] {'{', '}'}).status()).isEqualTo(415);
        assertThat(post(PROTOBUF, new byte[] {10, 9, 1}).status()).isEqualTo(400);
    }
}
