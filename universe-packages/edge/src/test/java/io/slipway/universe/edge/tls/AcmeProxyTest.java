package io.slipway.universe.edge.tls;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.slipway.runtime.web.Proxies;
import io.slipway.runtime.web.WebClient;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.Test;

class AcmeProxyTest {
    @Test
    void readsTheDirectoryThroughAProxyWithAPassword() throws Exception {
        HttpServer proxy = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        proxy.createContext("/", exchange -> {
            boolean known =
                    WebClient.basic("me:pw").equals(exchange.getRequestHeaders().getFirst("Proxy-Authorization"));
            exchange.getResponseHeaders().add("Proxy-Authenticate", "Basic realm=\"office\"");
            exchange.getResponseHeaders().add("Content-Type", "application/json");
            exchange.sendResponseHeaders(known ? 200 : 407, 0);
            exchange.getResponseBody()
                    .write("{\"meta\":{\"caaIdentities\":[\"ca\"]}}".getBytes(StandardCharsets.UTF_8));
            exchange.close();
        });
        proxy.start();
        try {
            Proxies proxies = new Proxies(
                    Map.of("http_proxy", "me:pw@127.0.0.1:" + proxy.getAddress().getPort()), null);
            assertThat(Acme.session("http://acme.invalid/directory", proxies)
                            .getMetadata()
                            .getCaaIdentities())
                    .containsExactly("ca");
        } finally {
            proxy.stop(0);
        }
    }
}
