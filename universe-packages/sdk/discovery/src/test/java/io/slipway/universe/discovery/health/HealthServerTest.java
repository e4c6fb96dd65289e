package io.slipway.universe.discovery.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.testing.Ports;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class HealthServerTest {

    @Test
    void servesAdditionalPaths() throws Exception {
        int port = Ports.free();
        HealthServer.start(
                "127.0.0.1",
                port,
                Optional::empty,
                Map.of("/ring", body -> "{\"members\":3" + body + "}", "/bad", body -> {
                    throw new IllegalStateException("not yet");
                }));
        URI server = URI.create("http://127.0.0.1:" + port);
        HttpClient client = HttpClient.newHttpClient();
        HttpResponse<String> ring = client.send(
                HttpRequest.newBuilder(server.resolve("/ring")).build(), HttpResponse.BodyHandlers.ofString());
        assertThat(ring.body()).isEqualTo("{\"members\":3}\n");
        HttpResponse<String> bad = client.send(
                HttpRequest.newBuilder(server.resolve("/bad")).build(), HttpResponse.BodyHandlers.ofString());
        assertThat(bad.statusCode()).isEqualTo(503);
        assertThat(bad.body()).contains("not yet");
    }

    @Test
    void returnsTheResultOfTheProbe() throws Exception {
        AtomicReference<Supplier<Optional<String>>> probe = new AtomicReference<>(Optional::empty);
        int port = Ports.free();
        HealthServer.start("127.0.0.1", port, () -> probe.get().get());
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/health"))
                .build();
        HttpClient client = HttpClient.newHttpClient();
        HttpResponse<String> healthy = client.send(request, HttpResponse.BodyHandlers.ofString());
        assertThat(healthy.statusCode()).isEqualTo(200);
        assertThat(healthy.body()).isEqualTo("{\"healthy\":true}\n");
        probe.set(() -> Optional.of("no \"quorum\""));
        HttpResponse<String> unhealthy = client.send(request, HttpResponse.BodyHandlers.ofString());
        assertThat(unhealthy.statusCode()).isEqualTo(503);
        assertThat(unhealthy.body()).isEqualTo("{\"healthy\":false,\"reason\":\"no \\\"quorum\\\"\"}\n");
        probe.set(() -> {
            throw new IllegalStateException("broken");
        });
        assertThat(client.send(request, HttpResponse.BodyHandlers.ofString()).body())
                .contains("the health check failed");
        assertThatThrownBy(() -> HealthServer.start("127.0.0.1", port, Optional::empty))
                .hasMessageContaining("cannot listen on 127.0.0.1:" + port);
    }
}
