package io.slipway.pipeline.timeseries.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.testing.Await;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.xerial.snappy.Snappy;

class WebServerTest {
    private final ProgramStatus status = new ProgramStatus("test", InstantSource.system());
    private final CompletableFuture<Response> stored = new CompletableFuture<>();
    private final WebServer server = WebServer.start(
            new WebServer.Address("127.0.0.1", 0, List.of("node.example")),
            status,
            () -> Map.of("rows", 7),
            request -> {
                if (request.path().equals("/api/v1/write")) {
                    return stored.join();
                }
                if (request.path().equals("/bad")) {
                    throw new IllegalStateException("it broke");
                }
                if (request.path().equals("/half")) {
                    return new Response(200, "text/plain", out -> {
                        out.write(new byte[1 << 17]);
                        throw new IllegalStateException("the store failed");
                    });
                }
                return Response.json(200, Map.of("path", request.path(), "query", request.query()));
            });

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void staysHealthyDuringLaterErrors() throws Exception {
        status.waiting("waiting for Cassandra");
        assertThat(get("/health").statusCode()).isEqualTo(503);
        assertThat(get("/health").body()).isEqualTo("{\"healthy\":false,\"reason\":\"waiting for Cassandra\"}");

        status.running();
        status.setError("down");

        assertThat(get("/health").statusCode()).isEqualTo(200);
        assertThat(get("/status").body())
                .contains("\"program\":\"test\"", "\"state\":\"running\"", "\"lastError\":\"down\"", "\"rows\":7");
    }

    @Test
    void passesOtherPathsToTheEndpoint() throws Exception {
        assertThat(get("/a/b?x=1%20y&z").body()).contains("\"path\":\"/a/b\"", "\"x\":\"1 y\"", "\"z\":\"\"");
        assertThat(get("/bad").statusCode()).isEqualTo(500);
        assertThat(get("/bad").body()).isEqualTo("{\"errors\":[\"it broke\"]}");
    }

    /** An incomplete export must not look complete. */
    @Test
    void breaksTheConnectionWhenAResponseIsIncomplete() {
        assertThatThrownBy(() -> get("/half")).isInstanceOf(IOException.class);
    }

    @ParameterizedTest
    @CsvSource({
        "localhost:PORT,,200",
        "127.0.0.1:PORT,,200",
        "127.0.0.7,,200",
        "node.example:80,,200",
        "NODE.example.,,200",
        "[::1]:PORT,,200",
        "evil.example,,403",
        "query-timeseries.marathon.mesos:PORT,,200",
        "query.marathon.l4lb.thisdcos.directory,,200",
        "host.docker.internal,,200",
        "a.mesos.evil.example,,403",
        "evil.example:PORT,,403",
        "127.0.0.1.evil.example,,403",
        "localhost.evil.example,,403",
        "127.0.0.1:PORT,http://127.0.0.1:PORT,200",
        "localhost:PORT,http://localhost:PORT,200",
        "127.0.0.1:PORT,http://127.0.0.1:9,403",
        "127.0.0.1:PORT,http://localhost:PORT,403",
        "127.0.0.1:PORT,https://evil.example,403",
        "127.0.0.1:PORT,null,403"
    })
    void rejectsOtherHostsAndOrigins(String host, String origin, int status) throws IOException {
        String port = Integer.toString(server.port());
        String request = "GET /x HTTP/1.1\r\nHost: " + host.replace("PORT", port) + "\r\n"
                + (origin == null ? "" : "Origin: " + origin.replace("PORT", port) + "\r\n")
                + "Connection: close\r\n\r\n";

        assertThat(exchange(request)).startsWith("HTTP/1.1 " + status);
    }

    @Test
    void rejectsRequestsWithoutHost() throws IOException {
        assertThat(exchange("GET /x HTTP/1.0\r\n\r\n")).startsWith("HTTP/1.1 403");
    }

    private String exchange(String request) throws IOException {
        try (var socket = new Socket("127.0.0.1", server.port());
                OutputStream out = socket.getOutputStream();
                InputStream in = socket.getInputStream()) {
            out.write(request.getBytes(StandardCharsets.UTF_8));
            out.flush();
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private HttpResponse<String> get(String path) throws IOException, InterruptedException {
        return HttpClient.newHttpClient()
                .send(
                        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.port() + path))
                                .build(),
                        HttpResponse.BodyHandlers.ofString());
    }

    @Test
    void refusesSurplusWritesAndAnswersEverythingElse() throws Exception {
        status.running();
        HttpClient client = HttpClient.newHttpClient();
        HttpRequest write = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.port() + "/api/v1/write"))
                .POST(HttpRequest.BodyPublishers.ofByteArray(new byte[100_000]))
                .build();
        List<CompletableFuture<Integer>> writes = Stream.generate(
                        () -> client.sendAsync(write, HttpResponse.BodyHandlers.discarding())
                                .thenApply(HttpResponse::statusCode))
                .limit(100)
                .toList();
        try {
            Await.until(
                    "all but 64 writes are refused",
                    () -> writes.stream().filter(one -> one.getNow(0) == 503).count() == 36);

            assertThat(get("/health").statusCode()).isEqualTo(200);
            assertThat(get("/api/v1/query").statusCode()).isEqualTo(200);
        } finally {
            stored.complete(Response.empty(204));
        }
        Await.until(
                "the others are stored",
                () -> writes.stream().filter(one -> one.getNow(0) == 204).count() == 64);
    }

    private CompletableFuture<Integer> post(String path, byte[] body) {
        return HttpClient.newHttpClient()
                .sendAsync(
                        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.port() + path))
                                .POST(HttpRequest.BodyPublishers.ofInputStream(() -> new ByteArrayInputStream(body)))
                                .build(),
                        HttpResponse.BodyHandlers.discarding())
                .thenApply(HttpResponse::statusCode);
    }

    @ParameterizedTest
    @CsvSource({"plain", "gzip", "snappy"})
    void admitsFewLargeBodiesAndStillSmallOnes(String form) throws Exception {
        byte[] plain = new byte[BodySize.SMALL + 1];
        var packed = new ByteArrayOutputStream();
        try (var gzip = new GZIPOutputStream(packed)) {
            gzip.write(plain);
        }
        byte[] body =
                form.equals("gzip") ? packed.toByteArray() : form.equals("snappy") ? Snappy.compress(plain) : plain;
        int admitted = BodySize.largeAtOnce(Runtime.getRuntime().maxMemory()) + 3;
        List<CompletableFuture<Integer>> writes = Stream.generate(() -> post("/api/v1/write", body))
                .limit(admitted + 2)
                .toList();
        try {
            Await.until(
                    "two are refused",
                    () -> writes.stream().filter(one -> one.getNow(0) == 503).count() == 2);
            assertThat(post("/write", new byte[BodySize.SMALL]).join()).isEqualTo(200);
        } finally {
            stored.complete(Response.empty(204));
        }
        assertThat(writes.stream().map(CompletableFuture::join).filter(code -> code == 204))
                .hasSize(admitted);
    }
}
