package io.slipway.probes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.endpoints.Prometheus;
import io.slipway.http.HttpResponse;
import io.slipway.http.LoopbackTransport;
import io.slipway.http.jetty.HttpServer;
import io.slipway.http.jetty.HttpServerConfig;
import io.slipway.runtime.web.ServiceLogin;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.Ports;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PrometheusClientTest {
    private static final Path PROGRAM = Path.of("/usr/bin/prometheus");

    @Test
    @Needs(Need.PROMETHEUS)
    void readsOneNumberFromARealPrometheus(@TempDir Path folder) throws Exception {
        String address = "127.0.0.1:" + Ports.free();
        Prometheus client = PrometheusClient.of(Optional.of("http://" + address), path -> Optional.empty());
        assertThatThrownBy(() -> client.value("1").join())
                .hasMessageContainingAll("prometheus-url", "connection refused");
        Path config = Files.writeString(folder.resolve("prometheus.yml"), "global: {}\n");
        Process server = new ProcessBuilder(
                        PROGRAM.toString(),
                        "--config.file=" + config,
                        "--storage.tsdb.path=" + folder.resolve("data"),
                        "--web.listen-address=" + address)
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("log").toFile())
                .start();
        try {
            for (int i = 0;
                    i < 600
                            && !client.value("1")
                                    .handle((value, failure) -> failure == null)
                                    .join();
                    i++) {
                LockSupport.parkNanos(50_000_000);
            }
            assertThat(client.value("1 + 1.5").join()).hasValue(2.5);
            assertThat(client.value("label_replace(vector(7), \"a\", \"ü&=%\", \"\", \"\")")
                            .join())
                    .hasValue(7);
            assertThat(client.value("no_such_series").join()).isEmpty();
            assertThat(client.value("vector(0) / 0").join()).isEmpty();
            assertThat(client.value("vector(1) / 0").join()).isEmpty();
            assertThatThrownBy(() -> client.value("sum(").join())
                    .hasMessageContainingAll("refuses the query 'sum('", "parse error");
            assertThatThrownBy(() -> client.value("up[5m]").join()).hasMessageContaining("returns a matrix");
            assertThatThrownBy(() -> client.value("vector(1) or label_replace(vector(2), \"a\", \"b\", \"\", \"\")")
                            .join())
                    .hasMessageContainingAll("2 series", "sum(...)");
            assertThatThrownBy(() -> client.value("vector(1)[10000s:1s]").join())
                    .hasMessageContaining("more than 64 KiB");
            assertThatThrownBy(() -> PrometheusClient.of(
                                    Optional.of("http://" + address + "/wrong"), path -> Optional.empty())
                            .value("1")
                            .join())
                    .hasMessageContainingAll("status 404", "prometheus-url");
        } finally {
            server.destroyForcibly().waitFor();
        }
    }

    @Test
    void givesUpOnAServerThatDoesNotAnswer() {
        Prometheus client = new PrometheusClient(
                new LoopbackTransport(request -> new CompletableFuture<>()), Duration.ofMillis(50));

        assertThatThrownBy(() -> client.value("up").join())
                .hasMessageContaining("did not answer the query 'up' within 50 ms");
    }

    @Test
    void logsInAtThePackageAsSoonAsThatHasAPassword() {
        Map<String, String> secrets = new HashMap<>();
        try (HttpServer server = HttpServer.start(
                HttpServerConfig.loopback(0),
                request -> CompletableFuture.completedStage(
                        request.headers().all("Authorization").contains(ServiceLogin.header("p"))
                                ? HttpResponse.json(
                                        200,
                                        "{\"status\":\"success\",\"data\":{\"resultType\":\"scalar\",\"result\":[0,\"7\"]}}")
                                : HttpResponse.empty(401)))) {
            Prometheus client = PrometheusClient.of(
                    Optional.of("http://127.0.0.1:" + server.port() + "/service/ops/monitoring/prometheus"),
                    path -> Optional.ofNullable(secrets.get(path)));
            assertThatThrownBy(() -> client.value("7").join()).hasMessageContaining("status 401");
            secrets.put("ops/monitoring/password", "p");
            assertThat(client.value("7").join()).hasValue(7);
        }
    }
}
