package io.slipway.pipeline.timeseries.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.pipeline.timeseries.http.WebServer;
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
    void everyMetricIsDocumented() throws IOException {
        String page = Files.readString(Checkout.path("docs/reference/timeseries.md"));
        assertThat(Stream.of(Metric.values()).map(Metric::exported)).allMatch(page::contains);
    }
}
