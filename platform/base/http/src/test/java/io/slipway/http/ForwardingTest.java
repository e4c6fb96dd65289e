package io.slipway.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.http.jetty.HttpServer;
import io.slipway.http.jetty.HttpServerConfig;
import io.slipway.runtime.time.Retry;
import io.slipway.runtime.web.WebClient;
import io.slipway.testing.SlowTest;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ForwardingTest {
    private static final String DOWNLOAD = "/files/download";

    private final List<HttpServer> servers = new ArrayList<>();

    @AfterEach
    void stop() {
        servers.forEach(HttpServer::close);
    }

    private URI serve(HttpHandler handler) {
        HttpServer server = HttpServer.start(
                new HttpServerConfig(
                        "127.0.0.1", 0, Set.of(), 1000, 2500, 256 * 1024, 8, Duration.ofMinutes(1), Duration.ZERO),
                handler);
        servers.add(server);
        return URI.create("http://127.0.0.1:" + server.port());
    }

    private InputStream forwarded(HttpResponse response) throws Exception {
        HttpTransport agent = new NetworkTransport(serve(request -> CompletableFuture.completedFuture(response)));
        URI master = serve(request -> ResponseReader.forward(agent, request));
        return new WebClient(Duration.ofMinutes(1))
                .send(java.net.http.HttpRequest.newBuilder(master.resolve(DOWNLOAD))
                        .build())
                .body();
    }

    @Test
    @SlowTest
    void aDownloadFarLargerThanAllBuffersReachesASlowClient(@TempDir Path folder) throws Exception {
        byte[] content = new byte[40 << 20];
        new Random(1).nextBytes(content);
        try (InputStream in =
                forwarded(new HttpResponse.File(200, Headers.NONE, Files.write(folder.resolve("heap"), content)))) {
            int same = 0;
            while (same < content.length && in.read() == Byte.toUnsignedInt(content[same])) {
                same++;
            }
            assertThat(same).isEqualTo(content.length);
            assertThat(in.read()).isEqualTo(-1);
        }
    }

    @Test
    void aDownloadThatBreaksOffFailsAtTheClient() throws Exception {
        CompletableFuture<HttpResponse.StreamSink> agent = new CompletableFuture<>();
        try (InputStream in =
                forwarded(new HttpResponse.Stream(200, Headers.of("Content-Length", "9"), agent::complete))) {
            agent.get().send(new byte[] {7});
            assertThat(in.read()).isEqualTo(7);
            agent.get().close();
            assertThatThrownBy(in::readAllBytes).isInstanceOf(IOException.class).hasMessageNotContaining("timed out");
        }
    }

    @Test
    void aClientThatLeavesEndsTheAgentsResponse() throws Exception {
        CompletableFuture<HttpResponse.StreamSink> agent = new CompletableFuture<>();
        forwarded(new HttpResponse.Stream(200, Headers.NONE, agent::complete)).close();
        assertThat(Retry.every(Duration.ofMillis(20))
                        .attempts(3000)
                        .await(() -> !agent.join().send(new byte[1])))
                .isTrue();
    }

    @Test
    void fieldsOfAConnectionAreNotPassedOn() {
        Headers fields =
                Headers.of("Connection", "close, X-Hop", "x-hop", "1", "Proxy-Authorization", "p", "Origin", "o");
        assertThat(Forwarding.endToEnd(fields))
                .hasToString(Headers.of("Origin", "o").toString());
        assertThat(Forwarding.toNode(fields))
                .hasToString(Headers.of("x-hop", "1").toString());
    }
}
