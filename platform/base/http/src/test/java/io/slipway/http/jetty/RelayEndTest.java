package io.slipway.http.jetty;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.http.Headers;
import io.slipway.http.HttpResponse;
import io.slipway.http.Servers;
import io.slipway.runtime.loop.Blocking;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Proxied requests can be cancelled. */
class RelayEndTest {
    private static final int SILENT_MS = 20_000;

    private final CompletableFuture<Runnable> end = new CompletableFuture<>();
    private final CompletableFuture<Boolean> ended = new CompletableFuture<>();

    /** A server that records how to end the request. */
    private final class Ending implements Servers.Attempt {
        private final URI server;

        Ending(URI server) {
            this.server = server;
        }

        @Override
        public URI server() {
            return server;
        }

        @Override
        public void begun(Runnable action) {
            end.complete(action);
        }

        @Override
        public void answered(int status) {}

        @Override
        public void failed() {}

        @Override
        public void ended() {
            ended.complete(true);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "HTTP/1.1 101 Switching Protocols\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n\r\nhello",
                "HTTP/1.1 200 OK\r\nContent-Type: text/event-stream\r\n\r\nhello"
            })
    void closesBothConnections(String answer) throws Exception {
        try (ServerSocket service = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                HttpServer proxy = proxy(URI.create("http://127.0.0.1:" + service.getLocalPort()));
                Socket caller = new Socket(InetAddress.getLoopbackAddress(), proxy.port())) {
            CompletableFuture<Boolean> served =
                    CompletableFuture.supplyAsync(() -> serve(service, answer), Blocking.THREADS);
            caller.setSoTimeout(SILENT_MS);
            String request = "GET /s/a HTTP/1.1\r\nHost: 127.0.0.1:" + proxy.port()
                    + (answer.contains(" 101 ") ? "\r\nConnection: Upgrade\r\nUpgrade: websocket" : "") + "\r\n\r\n";
            write(caller.getOutputStream(), request);
            readUntil(caller.getInputStream(), "hello");

            end.join().run();
            assertThat(isOver(caller.getInputStream())).isTrue();
            assertThat(served.join()).isTrue();
            assertThat(ended.join()).isTrue();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"GET", "POST"})
    void endsARequestWhoseClientHasGivenUp(String method) throws Exception {
        try (ServerSocket service = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                HttpServer proxy = proxy(URI.create("http://127.0.0.1:" + service.getLocalPort()))) {
            Socket hanging;
            try (Socket caller = new Socket(InetAddress.getLoopbackAddress(), proxy.port())) {
                String end = method.equals("GET") ? "\r\n\r\n" : "\r\n\r\nbody";
                write(
                        caller.getOutputStream(),
                        method + " /s/a HTTP/1.1\r\nHost: 127.0.0.1:" + proxy.port() + "\r\nContent-Length: "
                                + end.strip().length() + end);
                hanging = service.accept();
                hanging.setSoTimeout(SILENT_MS);
                readUntil(hanging.getInputStream(), end);
            }
            try (hanging) {
                assertThat(isOver(hanging.getInputStream())).isTrue();
            }
            assertThat(ended.join()).isTrue();
        }
    }

    private HttpServer proxy(URI server) {
        return HttpServer.start(
                HttpServerConfig.loopback(0).withRelayed(path -> path.startsWith("/s/")),
                request -> CompletableFuture.completedStage(new HttpResponse.Relay(
                        Headers.NONE,
                        () -> Optional.of(new Ending(server)),
                        1,
                        request.headers(),
                        (name, value) -> Optional.of(value))));
    }

    /** Responds, and returns whether the other side closed the connection. */
    private static boolean serve(ServerSocket server, String answer) {
        try (Socket socket = server.accept()) {
            socket.setSoTimeout(SILENT_MS);
            readUntil(socket.getInputStream(), "\r\n\r\n");
            write(socket.getOutputStream(), answer);
            return isOver(socket.getInputStream());
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    /** A closed connection can end with a reset; a time-out does not count. */
    private static boolean isOver(InputStream in) throws IOException {
        try {
            return in.read() < 0;
        } catch (SocketTimeoutException e) {
            return false;
        } catch (SocketException e) {
            return true;
        }
    }

    private static void write(OutputStream out, String text) throws IOException {
        out.write(text.getBytes(StandardCharsets.ISO_8859_1));
        out.flush();
    }

    private static void readUntil(InputStream in, String end) throws IOException {
        StringBuilder seen = new StringBuilder();
        while (seen.indexOf(end) < 0) {
            int next = in.read();
            assertThat(next).as("after: " + seen).isNotNegative();
            seen.append((char) next);
        }
    }
}
