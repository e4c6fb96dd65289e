package io.slipway.http.jetty;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.HttpTransport;
import io.slipway.http.NetworkTransport;
import io.slipway.http.Servers;
import io.slipway.runtime.loop.Blocking;
import io.slipway.testing.Ports;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Proxied requests over real connections. */
class RelayHandlerTest {
    private static final int LONG = 40 << 20;

    @TempDir
    Path folder;

    private Path file = Path.of("/dev/null");
    private final HttpServer service = HttpServer.start(HttpServerConfig.loopback(0), this::serve);
    private URI target = URI.create("http://127.0.0.1:" + service.port());
    private final HttpServer proxy = HttpServer.start(
            HttpServerConfig.loopback(0).withRelayed(path -> path.startsWith("/s/")), request -> done(relay(request)));

    @AfterEach
    void close() {
        proxy.close();
        service.close();
    }

    private HttpResponse relay(HttpRequest request) {
        assertThat(request.body()).isEmpty();
        return request.path().equals("/s/refused")
                ? HttpResponse.message(403, "no")
                : new HttpResponse.Relay(
                        Headers.of("X-Door", "1"),
                        Servers.only(target),
                        1,
                        request.headers().with("X-Forwarded-For", "1.2.3.4"),
                        (name, value) -> name.equalsIgnoreCase("X-Private") ? Optional.empty() : Optional.of(value));
    }

    private CompletionStage<HttpResponse> serve(HttpRequest request) {
        if (request.path().equals("/long")) {
            return done(new HttpResponse.File(200, Headers.NONE, file));
        }
        String seen =
                request.method() + " " + request.path() + " " + request.query().values() + " "
                        + request.headers().first("X-Forwarded-For").orElse("") + " "
                        + request.headers().first("Host").orElse("") + " " + request.body().length;
        return done(new HttpResponse.Full(
                201, Headers.of("X-Private", "x", "X-Kept", "y"), seen.getBytes(StandardCharsets.UTF_8)));
    }

    private static CompletionStage<HttpResponse> done(HttpResponse response) {
        return CompletableFuture.completedStage(response);
    }

    private HttpResponse.Full ask(HttpRequest request) {
        return new NetworkTransport(URI.create("http://127.0.0.1:" + proxy.port()))
                .send(request)
                .join();
    }

    @Test
    void proxiesRequestsAndResponses() {
        HttpResponse.Full answer = ask(HttpRequest.of("POST", "/s/a/b?c=d", Headers.NONE, new byte[100]));

        assertThat(answer.status()).isEqualTo(201);
        assertThat(answer.text()).isEqualTo("POST /a/b {c=[d]} 1.2.3.4 127.0.0.1:" + proxy.port() + " 100");
        assertThat(answer.headers().first("X-Door")).contains("1");
        assertThat(answer.headers().first("X-Kept")).contains("y");
        assertThat(answer.headers().first("X-Private")).isEmpty();
        assertThat(answer.headers().all("Date")).hasSize(1);
    }

    @Test
    void aRefusalBeforeTheBodyHasArrivedSaysThatTheConnectionEnds() throws IOException {
        try (Socket socket = new Socket("127.0.0.1", proxy.port())) {
            String request = "POST /s/refused HTTP/1.1\r\nHost: localhost\r\nContent-Length: 1\r\n\r\n";
            write(socket.getOutputStream(), request.getBytes(StandardCharsets.US_ASCII));

            assertThat(head(socket.getInputStream())).contains("403 Forbidden", "Connection: close");
        }
    }

    @Test
    void refusesWithoutReadingTheBody() {
        assertThat(ask(HttpRequest.of("POST", "/s/refused", Headers.NONE, new byte[100]))
                        .status())
                .isEqualTo(403);
        assertThat(ask(HttpRequest.get("/s/a")).status()).isEqualTo(201);
    }

    @Test
    void explainsThatTheServiceIsDown() throws IOException {
        target = URI.create("http://127.0.0.1:" + Ports.free());
        HttpResponse.Full answer = ask(HttpRequest.get("/s/a"));
        assertThat(answer.status()).isEqualTo(502);
        assertThat(answer.text())
                .isEqualTo("{\"message\":\"the service at " + target
                        + " did not respond: it refused the connection\",\"code\":\"bad-gateway\"}");
    }

    /** Neither the limit for bodies nor the one for slow readers applies to proxied requests. */
    @Test
    void streamsLargeBodies() throws Exception {
        AtomicLong got = new AtomicLong();
        try (ServerSocket sink = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            target = URI.create("http://127.0.0.1:" + sink.getLocalPort());
            CompletableFuture<Long> read = CompletableFuture.supplyAsync(
                    () -> {
                        try (Socket socket = sink.accept()) {
                            InputStream in = socket.getInputStream();
                            head(in);
                            long bytes = in.readNBytes(LONG).length;
                            socket.getOutputStream()
                                    .write("HTTP/1.1 204 No Content\r\n\r\n".getBytes(StandardCharsets.UTF_8));
                            return bytes;
                        } catch (IOException e) {
                            throw new IllegalStateException(e);
                        }
                    },
                    Blocking.THREADS);
            assertThat(ask(HttpRequest.of("PUT", "/s/a", Headers.NONE, new byte[LONG]))
                            .status())
                    .isEqualTo(204);
            assertThat(read.join()).isEqualTo(LONG);
        }
        file = Files.write(folder.resolve("long"), new byte[LONG]);
        target = URI.create("http://127.0.0.1:" + service.port());
        CompletableFuture<String> ended = new CompletableFuture<>();
        new NetworkTransport(URI.create("http://127.0.0.1:" + proxy.port()))
                .stream(HttpRequest.get("/s/long"), new HttpTransport.StreamListener() {
                    @Override
                    public void onHeaders(int status, Headers headers) {
                        assertThat(status).isEqualTo(200);
                    }

                    @Override
                    public void onBytes(byte[] piece) {
                        got.addAndGet(piece.length);
                    }

                    @Override
                    public void onEnd(String failure) {
                        ended.complete(failure);
                    }
                });
        assertThat(ended.join()).isEmpty();
        assertThat(got.get()).isEqualTo(LONG);
    }

    /** The first lines, up to the empty one. */
    private static String head(InputStream in) throws IOException {
        StringBuilder head = new StringBuilder();
        while (head.indexOf("\r\n\r\n") < 0) {
            int next = in.read();
            if (next < 0) {
                throw new IOException("the connection ended after: " + head);
            }
            head.append((char) next);
        }
        return head.toString();
    }

    @Test
    void joinsWebSockets() throws Exception {
        byte[] many = new byte[300_000];
        new Random(7).nextBytes(many);
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            target = URI.create("http://127.0.0.1:" + server.getLocalPort());
            CompletableFuture<String> asked = CompletableFuture.supplyAsync(() -> echo(server), Blocking.THREADS);
            try (Socket client = new Socket(InetAddress.getLoopbackAddress(), proxy.port())) {
                client.setSoTimeout((int) Duration.ofSeconds(20).toMillis());
                OutputStream out = client.getOutputStream();
                out.write(("GET /s/ws?x=1 HTTP/1.1\r\nHost: 127.0.0.1:" + proxy.port()
                                + "\r\nConnection: keep-alive, Upgrade\r\nUpgrade: websocket\r\n"
                                + "Sec-WebSocket-Key: k\r\n\r\n")
                        .getBytes(StandardCharsets.UTF_8));
                String answer = head(client.getInputStream()).toLowerCase(Locale.ROOT);
                assertThat(answer).startsWith("http/1.1 101").contains("upgrade: websocket", "sec-websocket-accept: a");
                assertThat(new String(client.getInputStream().readNBytes(5), StandardCharsets.UTF_8))
                        .isEqualTo("hello");
                CompletableFuture<Void> sent = CompletableFuture.runAsync(() -> write(out, many), Blocking.THREADS);
                assertThat(client.getInputStream().readNBytes(many.length)).isEqualTo(many);
                sent.join();
                client.shutdownOutput();
                assertThat(client.getInputStream().read())
                        .as("the end is forwarded too")
                        .isEqualTo(-1);
            }
            assertThat(asked.join().toLowerCase(Locale.ROOT))
                    .startsWith("get /ws?x=1 http/1.1")
                    .contains("sec-websocket-key: k", "upgrade: websocket", "connection: upgrade");
        }
    }

    private static void write(OutputStream out, byte[] bytes) {
        try {
            out.write(bytes);
            out.flush();
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Sends a greeting first, then echoes everything. */
    private static String echo(ServerSocket server) {
        try (Socket socket = server.accept()) {
            socket.setSoTimeout((int) Duration.ofSeconds(20).toMillis());
            String head = head(socket.getInputStream());
            write(
                    socket.getOutputStream(),
                    ("HTTP/1.1 101 Switching Protocols\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n"
                                    + "Sec-WebSocket-Accept: a\r\n\r\nhello")
                            .getBytes(StandardCharsets.UTF_8));
            socket.getInputStream().transferTo(socket.getOutputStream());
            return head;
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void aServiceCanRefuseAWebSocket() throws Exception {
        assertThat(lines("websocket")).startsWith("HTTP/1.1 201");
    }

    @Test
    void refusesOtherUpgrades() throws Exception {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            target = URI.create("http://127.0.0.1:" + server.getLocalPort());
            CompletableFuture<String> asked = CompletableFuture.supplyAsync(() -> echo(server), Blocking.THREADS);
            assertThat(lines("h2c")).as("the service upgrades nevertheless").startsWith("HTTP/1.1 502");
            assertThat(asked.join().toLowerCase(Locale.ROOT)).doesNotContain("upgrade");
        }
    }

    private String lines(String protocol) throws IOException {
        try (Socket client = new Socket(InetAddress.getLoopbackAddress(), proxy.port())) {
            client.setSoTimeout((int) Duration.ofSeconds(20).toMillis());
            write(
                    client.getOutputStream(),
                    ("GET /s/x HTTP/1.1\r\nHost: localhost:" + proxy.port() + "\r\nConnection: Upgrade\r\nUpgrade: "
                                    + protocol + "\r\n\r\n")
                            .getBytes(StandardCharsets.UTF_8));
            BufferedReader answer =
                    new BufferedReader(new InputStreamReader(client.getInputStream(), StandardCharsets.UTF_8));
            return answer.readLine();
        }
    }

    @CsvSource({
        "2, /service/x/a%2Fb, /a%2Fb",
        "2, //service//x//a, //a",
        "2, /service/x, /",
        "2, /service/x/, /",
        "0, /service/x/, /service/x/",
        "3, /a, /"
    })
    @ParameterizedTest
    void removesTheFirstSegmentsAndKeepsTheRest(int segments, String path, String rest) {
        assertThat(RelayHandler.without(segments, path)).isEqualTo(rest);
    }
}
