package io.slipway.installerchecks;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpServer;
import io.slipway.installer.release.Compatibility;
import io.slipway.installer.release.ReleaseArchive;
import io.slipway.testing.Checkout;
import io.slipway.testing.Commands;
import io.slipway.testing.LongTest;
import io.slipway.testing.Part;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The archive runs wherever it is unpacked, and the build is reproducible. */
@SystemTest(part = Part.INSTALLER, shares = "release-and-hosts")
class ReleaseTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Duration SOON = Duration.ofMinutes(2);
    private static final String APP = "{\"id\":\"/here\",\"cmd\":\"sleep 600\",\"cpus\":0.01,\"mem\":16}";

    private final Release release = Release.toInstall();

    /** The same sources, built in another folder and at another time. */
    @Test
    void buildIsReproducible(@TempDir Path folder) {
        Path built = Checkout.path("distribution/target/slipway");
        String list = "find bin lib universe repository -type f ! -name _remote.repositories"
                + " ! -name 'maven-metadata-*' -print0 | LC_ALL=C sort -z | xargs -0 sha256sum";
        String released = Commands.run("sh", "-c", "cd '" + release.unpack(folder) + "' && " + list);
        assertThat(released)
                .hasLineCount(Commands.run("sh", "-c", "cd '" + built + "' && " + list)
                        .lines()
                        .toList()
                        .size());
        assertThat(released.lines())
                .containsExactlyElementsOf(Commands.run("sh", "-c", "cd '" + built + "' && " + list)
                        .lines()
                        .toList());
        Commands.run("sh", "-c", "cd '" + release.sums().getParent() + "' && sha256sum -c SHA256SUMS");
    }

    @Test
    void theInstallerReadsItsVersionFormatLevelAndSupersededPackages() throws IOException {
        int level = Integer.parseInt(
                Files.readString(Checkout.path("distribution/format-level")).strip());
        Compatibility read = Compatibility.of(ReleaseArchive.of(release.archive()));

        assertThat(read.formatLevel()).isEqualTo(level);
        assertThat(read.version()).isEqualTo(Release.version());
        assertThat(read.superseded()).contains("kafka 4.3.1-0.2.0");
    }

    @Test
    void listsAllContents(@TempDir Path folder) throws IOException {
        namesAllThatIsInIt(release, release.unpack(folder));
    }

    /** The installer has a list of what belongs to a release, because it must not publish a stray key. */
    @Test
    void theInstallerLetsAllUsersOfAHostReadAllContents(@TempDir Path folder) throws IOException {
        Path steps = Checkout.path("installer/program/src/main/resources/io/slipway/installer/steps/steps.sh");
        String open = "cd \"$1\"; touch stray.key; chmod -R go= .; eval \"$(sed -n '/^open_release()/,/^}/p' \"$2\")\";"
                + " open_release .; find . -mindepth 1 -name cds -prune -o ! -perm -o=r -prune -print";

        String closed =
                Commands.run("sh", "-ec", open, "sh", release.unpack(folder).toString(), steps.toString());

        assertThat(closed.lines()).containsExactly("./stray.key");
    }

    @Test
    void runsWhereverItIsUnpacked(@TempDir Path folder) throws IOException {
        runsAnApp(release.unpack(folder.resolve("some where/else")), folder.resolve("home"));
    }

    @Test
    @LongTest(guards = "distribution")
    void createsClassData(@TempDir Path folder) throws IOException {
        makesClassData(release.unpack(folder.resolve("elsewhere")), folder);
    }

    @Test
    void itsInstallerHasTheLibrariesForS3(@TempDir Path folder) throws IOException {
        List<String> signatures = new CopyOnWriteArrayList<>();
        HttpServer bucket = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        bucket.createContext("/", exchange -> {
            signatures.add(exchange.getRequestHeaders().getFirst("Authorization"));
            exchange.sendResponseHeaders(403, -1);
            exchange.close();
        });
        bucket.start();
        try {
            String restore = "cd \"$1\"; echo tester:secret >s3; \"$2\" install restore --dry-run --from s3://backups/a"
                    + " --s3-endpoint http://127.0.0.1:" + bucket.getAddress().getPort()
                    + " --s3-credentials-file s3 --key-file \"$3\"";
            String launcher = release.unpack(folder).resolve("bin/slipway").toString();
            String key = Checkout.path("platform/node/src/test/resources/encrypted-3.key")
                    .toString();

            Commands.Outcome refused = Commands.attempt(
                    List.of("sh", "-ec", restore, "sh", folder.toString(), launcher, key), "", Map.of());

            assertThat(signatures).as(refused.said()).anyMatch(header -> header.contains("Credential=tester/"));
            assertThat(refused.err()).contains("403");
        } finally {
            bucket.stop(0);
        }
    }

    private static void namesAllThatIsInIt(Release release, Path unpacked) throws IOException {
        JsonNode bill = JSON.readTree(release.billOfMaterials().toFile());
        List<String> components = bill.path("components").findValuesAsText("purl");
        try (Stream<Path> jars = Files.walk(unpacked)) {
            for (Path jar :
                    jars.filter(file -> file.toString().endsWith(".jar")).toList()) {
                String name = jar.getFileName().toString().replace(".jar", "");
                assertThat(components).as(name).anyMatch(purl -> {
                    String[] parts = purl.replaceAll("\\?.*", "").split("/");
                    String[] artifact = parts[parts.length - 1].split("@");
                    return name.startsWith(artifact[0] + "-" + artifact[1]);
                });
            }
        }
        assertThat(unpacked.resolve("packages")).isDirectory();
        assertThat(unpacked.resolve("release")).content().matches("slipway \\S+ sha256:[0-9a-f]{64}\n");
    }

    private static void runsAnApp(Path unpacked, Path home) throws IOException {
        String launcher = unpacked.resolve("bin/slipway").toString();
        Process up = new ProcessBuilder(launcher, "up", "--home", home.toString(), "--port", "0", "--stop-tasks")
                .redirectErrorStream(true)
                .redirectOutput(home.resolveSibling("up.out").toFile())
                .start();
        try {
            Path note = home.resolve("up.json");
            String url = Commands.await("up to be ready", SOON, () -> {
                assertThat(up.isAlive()).isTrue();
                try {
                    return JSON.readTree(note.toFile()).path("url").asText(null);
                } catch (IOException e) {
                    return null; // not there yet, or incomplete
                }
            });
            List<String> add = List.of(launcher, "app", "add", "-f", "/dev/stdin", "--wait", "--url", url);
            Commands.attempt(add, APP, Map.of()).orFail();
            assertThat(Commands.run(launcher, "app", "list", "--url", url)).contains("/here", "1/1");
        } finally {
            up.destroy();
            assertThat(up.onExit()
                            .orTimeout(60, java.util.concurrent.TimeUnit.SECONDS)
                            .join()
                            .isAlive())
                    .isFalse();
        }
    }

    /** Class data is only created on request or at a terminal, and again if the folder was moved. */
    private static void makesClassData(Path unpacked, Path folder) throws IOException {
        assertThat(unpacked.resolve("cds")).doesNotExist();
        Commands.run(unpacked.resolve("bin/slipway").toString(), "class-data");
        assertThat(usesClassData(unpacked)).isTrue();
        Path moved = Files.move(unpacked, folder.resolve("moved"));
        assertThat(usesClassData(moved)).isFalse();
        assertThat(Commands.run("script", "-qec", "'" + moved.resolve("bin/slipway") + "' version", "/dev/null"))
                .contains("first start", "slipway " + Release.version());
        assertThat(usesClassData(moved)).isTrue();
    }

    private static boolean usesClassData(Path unpacked) {
        Commands.Outcome version = Commands.attempt(
                List.of(unpacked.resolve("bin/slipway").toString(), "version"),
                "",
                Map.of("SLIPWAY_JAVA_OPTS", "-Xlog:class+load:stdout"));
        return version.orFail().contains("io.slipway.node.Main source: shared objects file");
    }
}
