package io.slipway.universe.sparkmanager;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.slipway.testing.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ServiceClientTest {
    private HttpServer server = create();
    private int status = 200;
    private String body = "{\"version\":3}";

    private static HttpServer create() {
        try {
            return HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    @BeforeEach
    void start() {
        server.createContext("/", exchange -> {
            byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(status, bytes.length);
            exchange.getResponseBody().write(bytes);
            exchange.close();
        });
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private URI address() {
        return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
    }

    @Test
    void usesTheNextMasterAfterAFailure() throws Exception {
        URI closed = URI.create("http://127.0.0.1:" + Ports.free());
        ServiceClient client = new ServiceClient(List.of(closed, address()), Map.of());

        assertThatThrownBy(() -> client.send("GET", "/a", null))
                .isInstanceOf(IOException.class)
                .hasMessageContaining(closed + " does not respond");
        assertThat(client.send("GET", "/a", null).path("version").asInt()).isEqualTo(3);
    }

    @Test
    void distinguishesRefusalsFromAMissingService() {
        ServiceClient client = new ServiceClient(List.of(address()), Map.of());
        status = 400;
        body = "{\"message\":\"cores is 0\"}";
        assertThatThrownBy(() -> client.send("PUT", "/a", null))
                .isInstanceOf(ServiceException.class)
                .hasMessage("cores is 0");
        status = 404;
        body = "404 Not Found: service not found.";
        assertThatThrownBy(() -> client.send("PUT", "/a", null))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("slipway package install spark");
    }
}
