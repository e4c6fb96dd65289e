package io.slipway.artifacts;

import static io.slipway.artifacts.testing.MavenFolder.jarBytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import io.slipway.artifacts.testing.Fetchers;
import io.slipway.artifacts.testing.MavenFolder;
import io.slipway.artifacts.testing.ScriptedServer;
import io.slipway.artifacts.transfer.ArtifactException;
import io.slipway.artifacts.transfer.Cancellation;
import io.slipway.runtime.files.Sha256;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Files that the masters have from a bundle. The Maven repository and web server of these tests have nothing. */
class ClusterFilesTest {
    private static final String FILES = "/package/files/";

    @TempDir
    Path folder;

    private final ScriptedServer server = new ScriptedServer();
    private Path sandbox;
    private Fetcher fetcher;

    @BeforeEach
    void open() throws IOException {
        sandbox = Files.createDirectory(folder.resolve("sandbox"));
        Path settings = MavenFolder.settings(folder, server.uri("/maven/").toString(), "");
        fetcher = Fetchers.at(folder.resolve("cache"), null, settings);
    }

    @AfterEach
    void close() {
        fetcher.close();
        server.close();
    }

    /** Sends the requested range, as a master does. */
    private static void part(HttpExchange exchange, byte[] content) throws IOException {
        String[] range =
                exchange.getRequestHeaders().getFirst("Range").substring(6).split("-");
        int from = Integer.parseInt(range[0]);
        if (from >= content.length) {
            ScriptedServer.send(exchange, 416, new byte[0]);
            return;
        }
        int to = Math.min(content.length, Integer.parseInt(range[1]) + 1);
        exchange.getResponseHeaders().set("Content-Range", "bytes " + from + "-" + (to - 1) + "/" + content.length);
        ScriptedServer.send(exchange, 206, Arrays.copyOfRange(content, from, to));
    }

    private void fetch(String uri, @Nullable String sha256) {
        FetchItem item = new FetchItem(uri, false, false, false, "out", sha256);
        FetchRequest request = new FetchRequest(List.of(item), sandbox, server.uri("/package/locks/"), "secret");
        fetcher.fetch(request, FetchListener.SILENT, new Cancellation());
    }

    private static byte[] large() {
        byte[] content = new byte[(2 << 20) + 17];
        for (int i = 0; i < content.length; i++) {
            content[i] = (byte) ((i * 31) >> 3);
        }
        return content;
    }

    @Test
    void aFileWithAKnownHashComesFromTheMastersInParts() throws IOException {
        byte[] content = large();
        String sha256 = Sha256.of(content);
        AtomicInteger tokens = new AtomicInteger();
        AtomicInteger calls = new AtomicInteger();
        server.at(FILES + sha256, exchange -> {
            if ("token=secret".equals(exchange.getRequestHeaders().getFirst("Authorization"))) {
                tokens.incrementAndGet();
            }
            if (calls.incrementAndGet() == 2) {
                ScriptedServer.send(exchange, 503, new byte[0]); // the next attempt continues
            } else {
                part(exchange, content);
            }
        });
        fetch(server.uri("/gone.war").toString(), sha256);
        assertThat(sandbox.resolve("out")).hasBinaryContent(content);
        assertThat(calls).hasValue(4);
        assertThat(tokens).hasValue(4);
        assertThat(server.count("/gone.war")).isZero();
    }

    @Test
    void theSourceIsUsedWhenTheMastersDoNotHaveTheFileOrADamagedOne() {
        byte[] content = "war".getBytes(StandardCharsets.UTF_8);
        String sha256 = Sha256.of(content);
        server.file("/a.war", content, "\"1\"");
        fetch(server.uri("/a.war").toString(), sha256);
        assertThat(server.count(FILES + sha256)).isEqualTo(1);
        assertThat(sandbox.resolve("out")).hasBinaryContent(content);

        byte[] other = "other".getBytes(StandardCharsets.UTF_8);
        server.at(FILES + Sha256.of(other), exchange -> part(exchange, content)).file("/b.war", other, "\"1\"");
        fetch(server.uri("/b.war").toString(), Sha256.of(other));
        assertThat(sandbox.resolve("out")).hasBinaryContent(other);
    }

    @Test
    void whatIsLeftOfAnEarlierDownloadIsContinuedOrReplaced() throws IOException {
        byte[] content = large();
        String sha256 = Sha256.of(content);
        server.at(FILES + sha256, exchange -> part(exchange, content));
        Path partial = fetcher.cache().partial("bundle " + sha256);
        Files.write(partial, Arrays.copyOf(content, 2 << 20));
        fetch(server.uri("/a.war").toString(), sha256);
        assertThat(server.count(FILES + sha256)).isEqualTo(1);

        Path second = folder.resolve("second");
        try (Fetcher other = Fetchers.at(second)) {
            Files.write(other.cache().partial("bundle " + sha256), content);
            FetchItem item = new FetchItem("http://127.0.0.1:1/a", false, false, false, "again", sha256);
            other.fetch(
                    new FetchRequest(List.of(item), sandbox, server.uri("/package/locks/")),
                    FetchListener.SILENT,
                    new Cancellation());
        }
        assertThat(sandbox.resolve("again")).hasBinaryContent(content);
    }

    @Test
    void lockedJarsNeedNoMavenRepository() throws IOException {
        StringBuilder lock = new StringBuilder("slipway-lock 1\nmvn:org.example:a:1\n");
        for (String name : List.of("a", "b")) {
            byte[] jar = jarBytes(name);
            lock.append("org.example:" + name + ":1 " + Sha256.of(jar) + " " + jar.length + "\n");
            server.at(FILES + Sha256.of(jar), exchange -> part(exchange, jar));
        }
        String sha256 = Sha256.of(lock.toString());
        server.file("/package/locks/" + sha256, lock.toString().getBytes(StandardCharsets.UTF_8), "\"1\"");
        fetch("mvn:org.example:a:1?lock=" + sha256, null);
        assertThat(sandbox.resolve("out/a-1.jar")).hasBinaryContent(jarBytes("a"));
        assertThat(sandbox.resolve("out/b-1.jar")).exists();
        assertThat(server.asked()).noneMatch(path -> path.startsWith("/maven"));
    }

    @Test
    void anAgentWithoutEitherSaysWhatIsMissing() {
        String lock = "slipway-lock 1\nmvn:org.example:a:1\norg.example:a:1 " + "0".repeat(64) + " 3\n";
        String sha256 = Sha256.of(lock);
        server.file("/package/locks/" + sha256, lock.getBytes(StandardCharsets.UTF_8), "\"1\"");
        assertThatThrownBy(() -> fetch("mvn:org.example:a:1?lock=" + sha256, null))
                .isInstanceOf(ArtifactException.class)
                .hasMessageContaining("org.example:a:1");
    }
}
