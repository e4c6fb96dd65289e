package io.slipway.universe.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.zip.ZipEntry;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PluginsTest {
    @TempDir
    Path folder;

    static void write(OutputStream out, String name, String version, String needs) throws IOException {
        Manifest manifest = new Manifest();
        Attributes main = manifest.getMainAttributes();
        main.put(Attributes.Name.MANIFEST_VERSION, "1.0");
        main.putValue("Short-Name", name);
        main.putValue("Plugin-Version", version);
        if (!needs.isEmpty()) {
            main.putValue("Plugin-Dependencies", needs);
        }
        new JarOutputStream(out, manifest).close();
    }

    private Path source(String file, String name, String version, String needs) throws IOException {
        Path source = Files.createDirectories(folder.resolve("source"));
        try (OutputStream out = Files.newOutputStream(source.resolve(file))) {
            write(out, name, version, needs);
        }
        return source;
    }

    private final Map<String, String> checksums = new HashMap<>();

    private Plugins plugins(String source) {
        return new Plugins(
                folder.resolve("plugins"),
                source,
                "2.479.1",
                checksums,
                new PrintStream(OutputStream.nullOutputStream()));
    }

    @Test
    void installsDependenciesInTheHighestRequiredVersion() throws IOException {
        source("git.hpi", "git", "5.7.0", "scm-api:1.9,credentials:1.0,matrix:9;resolution:=optional");
        source("credentials.hpi", "credentials", "1.2", "scm-api:2.10");
        Path source = source("scm-api.hpi", "scm-api", "2.10", "");
        assertThat(plugins(source.toString()).install(List.of("git:5.7.0")))
                .containsExactlyInAnyOrder("git", "credentials", "scm-api");
        assertThat(folder.resolve("plugins")).isDirectoryContaining("glob:**/scm-api.jpi");

        // The source is not used if everything is installed.
        assertThat(plugins("/nowhere").install(List.of("git:5.7.0"))).hasSize(3);
    }

    @Test
    void upgradesAPluginToTheVersionOfAnOptionalDependency() throws IOException {
        source("git.hpi", "git", "5.7.0", "matrix:9;resolution:=optional,absent:1;resolution:=optional");
        source("matrix-9.hpi", "matrix", "9", "");
        source("matrix-3.hpi", "matrix", "3", "");
        Path source = source("flow.hpi", "flow", "1", "matrix:3");
        assertThat(plugins(source.toString()).install(List.of("git:5.7.0", "flow:1")))
                .containsExactlyInAnyOrder("git", "flow", "matrix");
        assertThat(version("matrix")).isEqualTo("9");
    }

    private String version(String name) throws IOException {
        try (JarFile jar =
                new JarFile(folder.resolve("plugins/" + name + ".jpi").toFile())) {
            return jar.getManifest().getMainAttributes().getValue("Plugin-Version");
        }
    }

    @Test
    void rejectsAPluginForANewerJenkins() throws IOException {
        Path source = Files.createDirectories(folder.resolve("source"));
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().putValue("Short-Name", "git");
        manifest.getMainAttributes().putValue("Plugin-Version", "6");
        manifest.getMainAttributes().putValue("Jenkins-Version", "2.504");
        new JarOutputStream(Files.newOutputStream(source.resolve("git.hpi")), manifest).close();
        assertThatThrownBy(() -> plugins(source.toString()).install(List.of("git:6")))
                .hasMessageContaining("needs Jenkins 2.504 and does not load in 2.479.1");
        assertThat(folder.resolve("plugins/git.jpi")).doesNotExist();
    }

    @Test
    void installsPluginsOfTheWarWithTheirDependencies() throws IOException {
        Path war = folder.resolve("jenkins.war");
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(war))) {
            for (String[] plugin :
                    new String[][] {{"instance-identity", "bouncycastle-api:2"}, {"bouncycastle-api", ""}}) {
                ByteArrayOutputStream bytes = new ByteArrayOutputStream();
                write(bytes, plugin[0], "2", plugin[1]);
                out.putNextEntry(new ZipEntry("WEB-INF/detached-plugins/" + plugin[0] + ".hpi"));
                out.write(bytes.toByteArray());
            }
        }
        plugins("/nowhere").installFromWar(war, "instance-identity");
        assertThat(version("instance-identity")).isEqualTo("2");
        assertThat(version("bouncycastle-api")).isEqualTo("2");
        Files.delete(folder.resolve("plugins/bouncycastle-api.jpi"));
        plugins("/nowhere").installFromWar(war, "instance-identity");
        assertThat(version("bouncycastle-api"))
                .as("missing after an interrupted start")
                .isEqualTo("2");
        plugins("/nowhere").installFromWar(war, "not-in-it");
        assertThat(folder.resolve("plugins/not-in-it.jpi")).doesNotExist();
    }

    @Test
    void rejectsAnUnexpectedVersion() throws IOException {
        Path source = source("git.hpi", "git", "5.6.0", "");
        assertThatThrownBy(() -> plugins(source.toString()).install(List.of("git:5.7.0")))
                .hasMessageContaining("returned the plugin git:5.6.0, expected git:5.7.0");
        assertThatThrownBy(() -> plugins(source.toString()).install(List.of("mailer:1")))
                .hasMessageContaining("expected mailer-1.hpi or mailer.hpi");
        assertThatThrownBy(() -> plugins(source.toString()).install(List.of("mailer")))
                .hasMessageContaining("expected name:version");
    }

    @Test
    void downloadsFromAnUpdateCentre() throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/plugins/git/5.7.0/git.hpi", exchange -> {
            ByteArrayOutputStream plugin = new ByteArrayOutputStream();
            write(plugin, "git", "5.7.0", "");
            exchange.sendResponseHeaders(200, plugin.size());
            exchange.getResponseBody().write(plugin.toByteArray());
            exchange.close();
        });
        server.start();
        try {
            String source = "http://127.0.0.1:" + server.getAddress().getPort() + "/plugins/";
            assertThat(plugins(source).install(List.of("git:5.7.0"))).containsExactly("git");
            assertThatThrownBy(() -> plugins(source).install(List.of("got:1"))).hasMessageContaining("status 404");
        } finally {
            server.stop(0);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "2.9, 2.10, true",
        "2.10, 2.9, false",
        "608.v67378e9d3db_1, 608.v67378e9d3db_1, false",
        "1.2, 1.2.1, true",
        "1.2-beta-1, 1.2, true",
        "1.2, 1.2-beta-1, false",
        "1.2-beta-1, 1.2-beta-2, true",
        "1.2-alpha-3, 1.2-beta-1, true",
        "2.479, 2.479.1, true",
        "1.0, 1, false",
        "'', 1, true"
    })
    void comparesVersionsNumberByNumber(String version, String other, boolean older) {
        assertThat(Versions.isOlder(version, other)).isEqualTo(older);
    }
}
