package io.slipway.packages.repository;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.SimpleFileServer;
import io.slipway.cosmosapi.CosmosException;
import io.slipway.cosmosapi.PackageDefinition;
import io.slipway.cosmosapi.Repository;
import io.slipway.json.Json;
import io.slipway.packages.render.Rendering;
import io.slipway.packages.source.ComposeCheck;
import io.slipway.runtime.loop.Blocking;
import io.slipway.testing.Commands;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TemplateFolderTest {
    private static final String CACHE = """
            # slogan: Keeps things.
            # tags: Cache, memory
            services:
              cache:
                image: cache:${TAG:-7.2}
                environment: [SERVICE_URL_CACHE_80, "PORT=${PORT:-80}", "P=${SMTP_PASSWORD}", K=$SERVICE_PASSWORD_A]
                volumes: ["data:/data"]
            """;

    @TempDir
    Path folder;

    private void write(String path, String text) throws IOException {
        Files.createDirectories(folder.resolve(path + "/..").normalize());
        Files.writeString(folder.resolve(path), text);
    }

    private static List<String> names(Catalog catalog) {
        return catalog.entries().stream().map(entry -> entry.stored().name()).toList();
    }

    private static ObjectNode render(Catalog catalog, String name, String options) {
        return Rendering.render(new Rendering.Order(
                catalog.get(name, null).definition(), "file:///", (ObjectNode) Json.parse(options), null));
    }

    @Test
    void aTemplateIsAPackageWithOptions() throws IOException {
        write("My_Cache.yaml", "\uFEFF" + CACHE.replace("\n", "\r\n"));
        write("old.yaml", "# ignore: true\n" + CACHE);
        write("notes.yaml", "a: 1\n");

        Catalog catalog = LocalCatalog.read(List.of(folder));

        assertThat(names(catalog)).containsExactly("my-cache");
        PackageDefinition cache = catalog.get("my-cache", "7.2").definition();
        assertThat(cache.description()).isEqualTo("Keeps things.");
        assertThat(cache.tags()).containsExactly("cache", "memory");
        assertThat(cache.json().at("/config/properties/env/properties").fieldNames())
                .toIterable()
                .containsExactly("TAG", "PORT");
        assertThat(cache.json().at("/config/properties/secrets/properties").fieldNames())
                .toIterable()
                .containsExactly("SMTP_PASSWORD", "SERVICE_PASSWORD_A");
        JsonNode app = render(catalog, "my-cache", "{\"service\":{\"name\":\"shop/c\"},\"env\":{\"PORT\":81}}")
                .at("/apps/0");
        assertThat(app.at("/env/PORT").textValue()).isEqualTo("81");
        assertThat(app.at("/labels/SLIPWAY_PACKAGE_GROUP").asText()).isEqualTo("/shop/c");
        assertThatThrownBy(() -> render(catalog, "my-cache", "{\"env\":{\"SMTP_PASSWORD\":\"plain\"}}"))
                .isInstanceOf(CosmosException.class);
        assertThatThrownBy(() -> render(catalog, "my-cache", "{\"env\":{\"TAG\":7.10}}"))
                .isInstanceOf(CosmosException.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"main.zip", "main.tar.gz"})
    void anArchiveOfCoolifyOnlyGivesItsTemplates(String name) throws IOException {
        write("coolify-main/templates/compose/cache.yaml", CACHE);
        write("coolify-main/docker-compose.prod.yml", CACHE);
        Path archive = folder.resolve(name);
        if (name.endsWith(".zip")) {
            ToolProvider.findFirst("jar")
                    .orElseThrow()
                    .run(System.out, System.err, "-cMf", archive.toString(), "-C", folder.toString(), "coolify-main");
        } else {
            Commands.run("tar", "-czf", archive.toString(), "-C", folder.toString(), "coolify-main");
        }
        HttpServer server = SimpleFileServer.createFileServer(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), folder, SimpleFileServer.OutputLevel.NONE);
        server.start();
        try {
            Repository remote = new Repository(
                    "coolify", "http://127.0.0.1:" + server.getAddress().getPort() + "/" + name);

            assertThat(names(LocalCatalog.read(List.of(archive)))).containsExactly("cache");
            assertThat(new RemoteRepository(Duration.ofMinutes(1), "test", Blocking.THREADS)
                            .fetch(remote, "", _ -> {})
                            .join()
                            .content()
                            .packages())
                    .extracting(StoredPackage::name)
                    .containsExactly("cache");
        } finally {
            server.stop(0);
        }
    }

    @Test
    void aTeamsFileBringsTheFilesThatItMounts() throws IOException {
        write("site/compose.yaml", "services: {web: {image: nginx, volumes: ['./conf:/conf:ro', './link:/link:ro']}}");
        write("site/conf/a.conf", "listen 80;");
        write("private", "not of the package");
        Files.createSymbolicLink(folder.resolve("site/link"), folder.resolve("private"));

        JsonNode files =
                render(LocalCatalog.read(List.of(folder)), "site", "{}").at("/apps/0/files");

        assertThat(files.findValuesAsText("path")).containsExactly("/conf/a.conf");
        assertThat(files.findValuesAsText("content")).containsExactly("listen 80;");
    }

    @Test
    void whatCannotRunIsListedAndNamesItsCause() throws IOException {
        write("broken.yaml", "services:\n  a: b: c\n");
        write("cache.yaml", CACHE);
        write("large/compose.yaml", "services: {web: {image: nginx, volumes: ['./big:/big']}}");
        write("large/big", "x".repeat(300_000));
        write("shared.yaml", "services:\n  a:\n    image: a\n    volumes_from: [b]\n");

        ComposeCheck check = ComposeCheck.run(folder);

        assertThat(check.templates()).isEqualTo(4);
        assertThat(check.findings())
                .extracting(one -> folder.relativize(one.file()) + ":" + one.line())
                .containsExactly("broken.yaml:2", "large/compose.yaml:1", "shared.yaml:4");
        assertThatThrownBy(() -> render(LocalCatalog.read(List.of(folder)), "large", "{}"))
                .hasMessageContaining("it mounts big, but a package can only have 256 KiB");
    }
}
