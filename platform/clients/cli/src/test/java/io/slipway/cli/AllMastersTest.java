package io.slipway.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.LearningTransport;
import io.slipway.http.LoopbackTransport;
import io.slipway.testing.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Commands learn the masters of a cluster, and use any. */
class AllMastersTest {
    @TempDir
    Path folder;

    private final FakeDoor first = new FakeDoor();
    private final FakeDoor second = new FakeDoor();

    @AfterEach
    void close() {
        first.close();
        second.close();
    }

    private CommandRun run(String... arguments) {
        return CommandRun.of(Map.of("SLIPWAY_CONFIG", folder.toString()), "", arguments);
    }

    private static HttpResponse naming(String... masters) {
        return new HttpResponse.Full(
                200,
                Headers.of(LearningTransport.FIELD, String.join(",", masters)),
                "{\"apps\":[]}".getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void aMasterThatWasAddedLaterTakesOverWithTheLogin() throws IOException {
        run("cluster", "add", "prod", first.url());
        Files.writeString(folder.resolve("clusters/prod/token"), "mine");
        first.on("GET /v2/apps", request -> naming(first.url(), second.url()));
        run("app", "list");
        first.close();

        assertThat(run("app", "list").exitCode()).isZero();
        assertThat(second.asked.get(0).headers().first("Authorization")).contains("token=mine");
        assertThat(run("cluster", "list").out()).contains(second.url());
        assertThat(run("cluster", "remove", "prod").exitCode()).isZero();
    }

    @Test
    void aClusterIsAddedWhileItsFirstMasterIsDownOrHangs() throws IOException {
        try (ServerSocket hanging = new ServerSocket(0, 5, InetAddress.getByName("127.0.0.1"))) {
            String urls = "http://127.0.0.1:" + Ports.free() + ",http://127.0.0.1:" + hanging.getLocalPort() + ","
                    + second.url();
            assertThat(run("cluster", "add", "prod", urls).exitCode()).isZero();
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "http://a | /v2/apps | http://a,http://b | http://a,http://b",
                "http://a | /v2/apps | http://a,? | http://old,http://a",
                "http://a | /v2/apps | http://a | ''",
                "http://tunnel | /v2/apps | http://a,http://b | http://old",
                "https://proxy | /v2/apps | https://a,http://b,https://c,https://d/x,no url | https://a,https://c",
                "https://a | /service/web/ | https://a,https://b | http://old",
                "https://a | /agent/S1/state | https://a,https://b | http://old"
            })
    void onlyAddressesOfTheClusterAreLearnt(URI address, String path, String named, String expected) {
        AtomicReference<List<URI>> known = new AtomicReference<>(List.of(URI.create("http://old")));
        new LearningTransport(
                        new LoopbackTransport(request -> CompletableFuture.completedFuture(naming(named))),
                        address,
                        known::get,
                        known::set)
                .send(HttpRequest.get(path))
                .join();
        assertThat(LearningTransport.text(known.get())).isEqualTo(expected);
    }
}
