package io.slipway.pipeline.timeseries.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.pipeline.timeseries.core.Loss;
import io.slipway.pipeline.timeseries.core.Losses;
import io.slipway.pipeline.timeseries.serving.WebServer;
import io.slipway.pipeline.timeseries.settings.Settings;
import io.slipway.testing.Checkout;
import io.slipway.testing.Ports;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class MetricsApiTest {
    private final int port = Ports.free();

    private String get(String path) throws Exception {
        return HttpClient.newHttpClient()
                .send(
                        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                                .build(),
                        HttpResponse.BodyHandlers.ofString())
                .body();
    }

    @Test
    void itsPortHasOnlyNumbersAndNoLogin() throws Exception {
        var api = new MetricsApi(
                new Settings(new String[0], Map.of("PORT_METRICS", "" + port)),
                () -> Map.of("deadLettered", 50L, "topic", "salaries"));
        AutoCloseable server = api.listen(new WebServer.Address("127.0.0.1", 0, List.of(), "secret"));
        try (server) {
            assertThat(get("/metrics")).hasLineCount(3).endsWith("counter\ntimeseries_dead_letters_total 50\n");
            assertThat(get("/status")).doesNotContain("salaries");
            assertThat(get("/dead-letters")).contains("unknown path");
        }
    }

    @Test
    void lossesHaveALineForEachReason() {
        var losses = new Losses();
        losses.add(Loss.TEXT_FIELD, 3, () -> "door.state");

        assertThat(Metric.LOSSES.lines(Map.of("losses", losses.counts())))
                .hasLineCount(2 + Loss.values().length)
                .contains("timeseries_losses_total{reason=\"text-field\"} 3\n");
    }

    @Test
    void everyReasonIsDocumentedAndCanBeIgnored() throws IOException {
        for (String file :
                List.of("docs/reference/timeseries.md", "universe-packages/packages/T/timeseries/3/config.json")) {
            assertThat(Files.readString(Checkout.path(file)))
                    .contains(new Losses().counts().keySet());
        }
    }

    @Test
    void everyMetricIsDocumented() throws IOException {
        String page = Files.readString(Checkout.path("docs/reference/timeseries.md"));
        assertThat(Stream.of(Metric.values()).map(Metric::exported)).allMatch(page::contains);
    }
}
