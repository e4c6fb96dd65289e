package io.slipway.cli.connection;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.testing.Await;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UrlTransportTest {
    /** The JDK's {@code HttpURLConnection} refuses PATCH. */
    @ParameterizedTest
    @ValueSource(strings = {"GET", "POST", "PUT", "PATCH", "DELETE"})
    void sendsEachMethodThatCommandsUse(String method) throws Exception {
        CompletableFuture<String> received = new CompletableFuture<>();
        HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext("/", exchange -> {
            received.complete(exchange.getRequestMethod());
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        server.start();
        try {
            var transport = new UrlTransport(
                    URI.create("http://127.0.0.1:" + server.getAddress().getPort()), Optional.empty());

            assertThat(Await.get(transport.send(HttpRequest.of(method, "/a", Headers.NONE, new byte[0])))
                            .status())
                    .isEqualTo(204);
            assertThat(received).isCompletedWithValue(method);
        } finally {
            server.stop(0);
        }
    }
}
