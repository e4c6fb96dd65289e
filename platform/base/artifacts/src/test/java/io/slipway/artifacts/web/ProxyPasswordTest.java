package io.slipway.artifacts.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.artifacts.testing.ScriptedServer;
import io.slipway.artifacts.transfer.Cancellation;
import io.slipway.artifacts.transfer.TransferMeter;
import io.slipway.runtime.time.Clock;
import io.slipway.runtime.web.Proxies;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A proxy that requires a password. */
class ProxyPasswordTest {
    private static final String ME =
            "Basic " + Base64.getEncoder().encodeToString("me:p@ss".getBytes(StandardCharsets.UTF_8));

    @TempDir
    Path folder;

    private final ScriptedServer proxy = new ScriptedServer();

    @AfterEach
    void close() {
        proxy.close();
    }

    @Test
    void getsThePasswordOfTheVariable() {
        proxy.at("/data.bin", exchange -> {
            boolean known = ME.equals(exchange.getRequestHeaders().getFirst("Proxy-Authorization"));
            ScriptedServer.send(exchange, known ? 200 : 407, "data".getBytes(StandardCharsets.UTF_8));
        });
        String variable = "http://me:p%40ss@127.0.0.1:" + proxy.uri("/").getPort();
        DownloadLimits limits =
                new DownloadLimits(Duration.ofSeconds(30), Duration.ofSeconds(30), 1, Duration.ofMillis(1));
        Downloads downloads = new Downloads(limits, new Proxies(Map.of("http_proxy", variable), null), Clock.system());
        Path target = folder.resolve("data.bin");
        downloads.get(
                new Downloads.Request(
                        URI.create("http://repository.invalid/data.bin"), target, Validator.NONE, false, null),
                new TransferMeter(),
                new Cancellation());
        assertThat(target).hasContent("data");
    }
}
