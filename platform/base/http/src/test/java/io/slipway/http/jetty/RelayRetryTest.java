package io.slipway.http.jetty;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.NetworkTransport;
import io.slipway.http.Servers;
import io.slipway.runtime.loop.Blocking;
import io.slipway.testing.Await;
import io.slipway.testing.Ports;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Proxied requests to servers that do not respond. */
class RelayRetryTest {
    private final HttpServer well = HttpServer.start(
            HttpServerConfig.loopback(0),
            request -> CompletableFuture.completedStage(
                    HttpResponse.text(200, request.method() + " " + request.body().length)));
    private final HttpServer proxy = HttpServer.start(
            HttpServerConfig.loopback(0).withRelayed(path -> true),
            request -> CompletableFuture.completedStage(new HttpResponse.Relay(
                    Headers.NONE, servers(), 0, request.headers(), (name, value) -> Optional.of(value))));
    private final List<URI> targets = new ArrayList<>();

    /** The events of the attempts, in order. */
    private final ConcurrentLinkedQueue<String> events = new ConcurrentLinkedQueue<>();

    @AfterEach
    void close() {
        proxy.close();
        well.close();
    }

    private Servers servers() {
        var left = targets.iterator();
        return () -> left.hasNext() ? Optional.of(new RecordedAttempt(left.next())) : Optional.empty();
    }

    private final class RecordedAttempt implements Servers.Attempt {
        private final URI server;

        RecordedAttempt(URI server) {
            this.server = server;
        }

        @Override
        public URI server() {
            return server;
        }

        @Override
        public void answered(int status) {
            events.add(server.getPort() + " answered " + status);
        }

        @Override
        public void failed() {
            events.add(server.getPort() + " failed");
        }

        @Override
        public void ended() {
            events.add(server.getPort() + " ended");
        }
    }

    private HttpResponse.Full ask(String method, int bytes) {
        return new NetworkTransport(URI.create("http://127.0.0.1:" + proxy.port()))
                .send(HttpRequest.of(method, "/a", Headers.NONE, new byte[bytes]))
                .orTimeout(Await.seconds(), TimeUnit.SECONDS)
                .join();
    }

    private static URI at(int port) {
        return URI.create("http://127.0.0.1:" + port);
    }

    private static URI nobody() throws IOException {
        return at(Ports.free());
    }

    /** Accepts one request and closes the connection without a response. */
    private static CompletableFuture<Void> hangUp(ServerSocket server) {
        return CompletableFuture.runAsync(
                () -> {
                    try (Socket socket = server.accept()) {
                        InputStream in = socket.getInputStream();
                        StringBuilder head = new StringBuilder();
                        while (head.indexOf("\r\n\r\n") < 0) {
                            head.append((char) in.read());
                        }
                        in.readNBytes(head.indexOf("Content-Length: 5") > 0 ? 5 : 0);
                    } catch (IOException e) {
                        throw new IllegalStateException(e);
                    }
                },
                Blocking.THREADS);
    }

    @ValueSource(strings = {"GET", "POST", "DELETE"})
    @ParameterizedTest
    void triesTheNextServerIfOneRefusesTheConnection(String method) throws IOException {
        URI first = nobody();
        URI second = nobody();
        targets.addAll(List.of(first, second, at(well.port())));
        int body = method.equals("POST") ? 3_000_000 : 0;

        assertThat(ask(method, body).text()).isEqualTo(method + " " + body);
        await(well.port() + " ended");
        assertThat(events)
                .containsExactly(
                        first.getPort() + " failed",
                        first.getPort() + " ended",
                        second.getPort() + " failed",
                        second.getPort() + " ended",
                        well.port() + " answered 200",
                        well.port() + " ended");
    }

    private void await(String event) {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(20);
        while (!events.contains(event) && System.nanoTime() < end) {
            Thread.onSpinWait();
        }
        assertThat(events).contains(event);
    }

    @Test
    void repeatsOnlySafeRequestsWithoutAResponse() throws Exception {
        try (ServerSocket broken = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            targets.addAll(List.of(at(broken.getLocalPort()), at(well.port())));

            CompletableFuture<Void> first = hangUp(broken);
            assertThat(ask("GET", 0).text()).isEqualTo("GET 0");
            first.get(Await.seconds(), TimeUnit.SECONDS);
            for (String method : List.of("POST", "DELETE")) {
                CompletableFuture<Void> next = hangUp(broken);
                HttpResponse.Full lost = ask(method, 5);
                next.get(Await.seconds(), TimeUnit.SECONDS);
                assertThat(lost.status()).isEqualTo(502);
                assertThat(lost.text())
                        .contains("the service at " + at(broken.getLocalPort()) + " did not respond: it closed the"
                                + " connection without a response");
            }
        }
    }

    @Test
    void explainsThatNoServerResponds() throws IOException {
        URI last = nobody();
        targets.addAll(List.of(nobody(), nobody(), last));

        HttpResponse.Full answer = ask("POST", 100_000);
        assertThat(answer.status()).isEqualTo(502);
        assertThat(answer.text())
                .isEqualTo("{\"message\":\"the service at " + last + " did not respond: it refused the connection;"
                        + " 2 others did not respond either\",\"code\":\"bad-gateway\"}");
        targets.clear();
        assertThat(ask("GET", 0).status()).isEqualTo(503);
    }

    @Test
    void anAttemptEndsWithItsWebSocket() throws Exception {
        try (ServerSocket server = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            targets.add(at(server.getLocalPort()));
            try (Socket client = new Socket(InetAddress.getLoopbackAddress(), proxy.port())) {
                client.getOutputStream()
                        .write(("GET /ws HTTP/1.1\r\nHost: localhost:" + proxy.port()
                                        + "\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n\r\n")
                                .getBytes(StandardCharsets.UTF_8));
                try (Socket accepted = server.accept()) {
                    assertThat(accepted.getInputStream().read())
                            .as("a server answers after a request")
                            .isEqualTo('G');
                    accepted.getOutputStream()
                            .write(("HTTP/1.1 101 Switching Protocols\r\nConnection: Upgrade\r\nUpgrade:"
                                            + " websocket\r\n\r\n!")
                                    .getBytes(StandardCharsets.UTF_8));
                    client.setSoTimeout(20_000);
                    int next = client.getInputStream().read();
                    while (next != '!') {
                        assertThat(next).as("the end").isNotNegative();
                        next = client.getInputStream().read();
                    }
                    assertThat(events).containsExactly(server.getLocalPort() + " answered 101");
                }
            }
            await(server.getLocalPort() + " ended");
        }
    }
}
