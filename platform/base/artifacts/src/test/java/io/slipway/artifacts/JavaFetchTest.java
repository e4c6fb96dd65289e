package io.slipway.artifacts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.artifacts.testing.Fetchers;
import io.slipway.artifacts.testing.ScriptedServer;
import io.slipway.artifacts.transfer.Cancellation;
import io.slipway.runtime.files.Sha256;
import io.slipway.runtime.jdk.JavaBuild;
import io.slipway.runtime.jdk.JavaSource;
import io.slipway.runtime.loop.Blocking;
import io.slipway.testing.Commands;
import io.slipway.testing.JavaMirror;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JavaFetchTest {
    private static final JavaBuild LINUX = new JavaBuild(17, "Linux", "amd64");

    @TempDir
    Path folder;

    private final ScriptedServer server = new ScriptedServer();
    private final JavaSource mirror =
            JavaSource.parse(server.uri("/java").toString()).orElseThrow();
    private Fetcher fetcher;
    private Path archive;

    @BeforeEach
    void fillMirror() throws IOException {
        fetcher = Fetchers.patientAt(folder.resolve("cache"));
        archive = JavaMirror.add(folder, 17, "linux", "x64");
        for (Path file : List.of(archive, JavaMirror.add(folder, 17, "mac", "aarch64"), folder.resolve("SHA256SUMS"))) {
            server.file("/java/" + file.getFileName(), Files.readAllBytes(file), "\"1\"");
        }
    }

    @AfterEach
    void close() {
        fetcher.close();
        server.close();
    }

    private Path fetch(JavaSource source, JavaBuild... builds) {
        FetchRequest cluster = new FetchRequest(List.of(), folder, server.uri("/package/locks/"));
        return fetcher.fetchJava(List.of(builds), source, cluster, FetchListener.SILENT, new Cancellation());
    }

    private void serve(String path, String text) {
        server.file(path, text.getBytes(StandardCharsets.UTF_8), "\"2\"");
    }

    @Test
    void fetchesTheFirstVersionOfAMirrorOnceAndKeepsItWhenTheCacheIsPruned() {
        var other = CompletableFuture.supplyAsync(() -> fetch(mirror, LINUX), Blocking.THREADS);
        Path home = fetch(mirror, new JavaBuild(21, "linux", "x64"), LINUX);
        assertThat(other.join()).isEqualTo(home);
        assertThat(server.count("/java/" + archive.getFileName())).isEqualTo(1);
        int requests = server.asked().size();

        fetcher.prune(() -> Long.MAX_VALUE);

        assertThat(Commands.run(fetch(mirror, LINUX) + "/bin/java")).isEqualTo("fetched Java 17\n");
        assertThat(server.asked()).hasSize(requests);
    }

    @Test
    void findsTheHomeInAnArchiveForMacOsInAFolder() {
        assertThat(fetch(JavaSource.parse(folder.toString()).orElseThrow(), new JavaBuild(17, "Mac OS X", "aarch64"))
                        .toString())
                .endsWith("17-mac-aarch64/Contents/Home");
    }

    @Test
    void followsTheLinkOfAdoptiumsApi() throws IOException {
        JavaSource api = new JavaSource(JavaSource.Kind.ADOPTIUM, server.uri("/"));
        serve("/v3/assets/latest/17/hotspot", "<html>Log in to use this network");
        assertThatThrownBy(() -> fetch(api, LINUX)).hasMessageContaining("did not respond with a list of archives");

        serve("/v3/assets/latest/17/hotspot", """
        [{"binary": {"package": {"name": "%s", "link": "%s", "checksum": "%s"}}}]
        """.formatted(
                        archive.getFileName(), server.uri("/java/" + archive.getFileName()), Sha256.of(archive)));
        assertThat(fetch(api, LINUX).resolve("bin/java")).isExecutable();
    }

    @Test
    void prefersAnImportedBundleToTheSource() throws IOException {
        byte[] content = Files.readAllBytes(archive);
        serve("/package/runtimes", Files.readString(folder.resolve("SHA256SUMS")));
        server.at("/package/files/" + Sha256.of(archive), exchange -> {
            exchange.getResponseHeaders()
                    .set("Content-Range", "bytes 0-" + (content.length - 1) + "/" + content.length);
            ScriptedServer.send(exchange, 206, content);
        });

        assertThat(fetch(mirror, LINUX).resolve("bin/java")).isExecutable();
        assertThat(server.count("/java/SHA256SUMS")).isZero();
    }

    @Test
    void refusesAChangedArchive() {
        serve("/java/" + archive.getFileName(), "changed");

        assertThatThrownBy(() -> fetch(mirror, LINUX)).hasMessageContaining("has SHA-256 " + Sha256.of("changed"));
        assertThat(fetcher.cachedJava(List.of(LINUX))).isEmpty();
    }

    @Test
    void namesTheBuildThatAMirrorLacks() {
        assertThatThrownBy(() -> fetch(mirror, new JavaBuild(17, "linux", "arm64")))
                .hasMessageEndingWith("lists no archive of Java 17 for linux/aarch64");
    }
}
