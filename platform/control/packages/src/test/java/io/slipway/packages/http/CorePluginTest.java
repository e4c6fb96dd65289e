package io.slipway.packages.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.slipway.cosmosapi.PackageDefinition;
import io.slipway.runtime.time.Clock;
import io.slipway.testing.Await;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class CorePluginTest {
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final CountDownLatch release = new CountDownLatch(1);
    private HttpServer server;

    /** It sends the beginning of an archive, and nothing more. */
    @BeforeEach
    void serve() throws IOException {
        server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.setExecutor(threads);
        server.createContext("/", exchange -> {
            exchange.sendResponseHeaders(200, 1000);
            exchange.getResponseBody().write('P');
            exchange.getResponseBody().flush();
            try {
                release.await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            exchange.close();
        });
        server.start();
    }

    @AfterEach
    void stop() {
        release.countDown();
        server.stop(0);
        threads.shutdownNow();
    }

    @Test
    void aServerThatStopsInTheMiddleHoldsNobodyUp() throws Exception {
        String address = "http://127.0.0.1:" + server.getAddress().getPort() + "/%s";
        CorePlugin plugin = new CorePlugin(address, Duration.ofSeconds(1), threads, Clock.system());

        CompletableFuture<PackageDefinition> definition = plugin.definition();

        assertThat(definition
                        .handle((found, failure) -> String.valueOf(failure))
                        .get(Await.seconds(), TimeUnit.SECONDS))
                .contains("received nothing for 1000 ms");
    }
}
