package io.slipway.pipeline.timeseries.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.opentelemetry.proto.collector.metrics.v1.ExportMetricsServiceRequest;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import io.slipway.pipeline.timeseries.testing.ProgramProcess;
import io.slipway.testing.LongTest;
import io.slipway.testing.Part;
import io.slipway.testing.SystemTest;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The program has the package's default heap. */
@ExtendWith(Servers.Extension.class)
@SystemTest(part = Part.SERVICES, shares = "timeseries-servers")
@LongTest(guards = "timeseries")
class LargeWritesTest {
    private static final long START_MS = 1_700_000_000_000L;
    private static final int LINES = 600_000;
    private static final int PAIRS = 1_500_000;

    private static String joined(int count, String separator, IntFunction<String> item) {
        return IntStream.range(0, count).mapToObj(item).collect(Collectors.joining(separator));
    }

    private static String lines(String site) {
        return joined(LINES, "\n", i -> "bulk,site=" + site + ",city=東京 value=1.125 " + (START_MS + i));
    }

    private static CompletableFuture<Integer> post(ProgramProcess query, String path, String body) {
        return post(query, path, "text/plain", body.getBytes(StandardCharsets.UTF_8));
    }

    private static byte[] otlp() {
        var request = ExportMetricsServiceRequest.newBuilder();
        var gauge = request.addResourceMetricsBuilder()
                .addScopeMetricsBuilder()
                .addMetricsBuilder()
                .setName("bulk")
                .getGaugeBuilder();
        NumberDataPoint.Builder point = NumberDataPoint.newBuilder().setAsDouble(1.5);
        point.addAttributesBuilder().setKey("site").getValueBuilder().setStringValue("d");
        point.addAttributesBuilder().setKey("city").getValueBuilder().setStringValue("Hamburg");
        for (int i = 0; i < LINES; i++) {
            gauge.addDataPoints(point.setTimeUnixNano((START_MS + i) * 1_000_000));
        }
        return request.build().toByteArray();
    }

    private static CompletableFuture<Integer> post(ProgramProcess query, String path, String type, byte[] body) {
        HttpRequest request = HttpRequest.newBuilder(URI.create(query.http().root() + path))
                .header("Content-Type", type)
                .POST(HttpRequest.BodyPublishers.ofByteArray(body))
                .build();
        return HttpClient.newHttpClient()
                .sendAsync(request, HttpResponse.BodyHandlers.discarding())
                .thenApply(HttpResponse::statusCode);
    }

    @Test
    void storesFourBodiesOf30MegabytesThatArriveTogether(Servers servers, @TempDir Path folder) {
        String json = "{\"datapoints\":[" + joined(PAIRS, ",", i -> "[" + (START_MS + i) + ",1.5]")
                + "],\"name\":\"bulk\",\"tags\":{\"site\":\"c\"}}";
        try (Pipeline pipeline =
                new Pipeline(folder, "large", "", servers.cassandra().address())) {
            ProgramProcess query = pipeline.start().awaitReady();
            List<CompletableFuture<Integer>> writes = List.of(
                    post(query, "/write?precision=ms", lines("a")),
                    post(query, "/write?precision=ms", lines("b")),
                    post(query, "/api/v1/datapoints", json),
                    post(query, "/v1/metrics", "application/x-protobuf", otlp()));

            assertThat(writes.stream().map(CompletableFuture::join)).containsExactly(204, 204, 204, 200);
            assertThat(Pipeline.counts(query, "bulk", "site"))
                    .isEqualTo(Map.of("a", (long) LINES, "b", (long) LINES, "c", (long) PAIRS, "d", (long) LINES));
        }
    }
}
