package io.slipway.runtime.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The test's server is the proxy, and answers for every host. */
class WebClientTest {
    private final List<String> asked = new CopyOnWriteArrayList<>();
    private HttpServer proxy;

    @BeforeEach
    void start() throws IOException {
        proxy = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        proxy.createContext("/", exchange -> {
            URI uri = exchange.getRequestURI();
            asked.add(uri.getHost() + " " + exchange.getRequestHeaders().getFirst("Authorization"));
            boolean known =
                    WebClient.basic("me:pw").equals(exchange.getRequestHeaders().getFirst("Proxy-Authorization"));
            exchange.getResponseHeaders().add("Location", String.valueOf(uri.getQuery()));
            exchange.sendResponseHeaders(known ? Integer.parseInt(uri.getPath().substring(1)) : 407, 0);
            exchange.getResponseBody().write('x');
            exchange.getResponseBody().flush();
            if (!"stall".equals(uri.getQuery())) {
                exchange.close();
            }
        });
        proxy.start();
    }

    @AfterEach
    void stop() {
        proxy.stop(0);
    }

    private HttpResponse<InputStream> get(String path, Duration silence) throws IOException {
        Proxies proxies = new Proxies(
                Map.of("http_proxy", "me:pw@127.0.0.1:" + proxy.getAddress().getPort()), null);
        return new WebClient(proxies, silence, silence)
                .send(HttpRequest.newBuilder(URI.create("http://a.invalid" + path))
                        .header("Authorization", "secret")
                        .build());
    }

    private HttpResponse<InputStream> get(String path) throws IOException {
        return get(path, Duration.ofMinutes(1));
    }

    @Test
    void anotherServerNeverGetsTheCredentials() throws IOException {
        assertThat(get("/302?http://b.invalid/401").statusCode()).isEqualTo(401);
        assertThat(asked).containsExactly("a.invalid secret", "b.invalid null");
    }

    @Test
    void returnsTheLastOfThreeTemporaryFailures() throws IOException {
        assertThat(get("/503").body()).hasContent("x");
        assertThat(asked).hasSize(3);
    }

    @Test
    void refusesARedirectToAnotherSchemeWithoutARetry() {
        assertThatThrownBy(() -> get("/302?ftp://b.invalid/")).hasMessageContaining("unsafe address");
        assertThat(asked).hasSize(1);
    }

    @Test
    void silenceEndsABody() {
        assertThatThrownBy(() -> get("/200?stall", Duration.ofSeconds(1)).body().readAllBytes())
                .isInstanceOf(HttpTimeoutException.class);
    }
}
