package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.runtime.files.FileTree;
import io.slipway.testing.DockerEngine;
import io.slipway.testing.LongTest;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three masters and an agent on a network that has nothing else: no Maven repository, no name server, no route. The
 * bundle is created outside of it.
 */
@LongTest(guards = {"artifacts", "control/packages", "distribution"})
@SystemTest
class AirGapSystemTest {
    private static final Duration SOON = Duration.ofMinutes(2);
    private static final String PROGRAM = "org.wiremock:wiremock-standalone:3.9.1";

    @TempDir
    Path folder;

    private HostNetwork network;
    private MasterFleet fleet;
    private Path bundle;

    private void createBundle() {
        Path packages = folder.resolve("packages");
        local(
                "package",
                "new",
                "wiremock",
                "--folder",
                packages.toString(),
                "--maven",
                PROGRAM,
                "--cmd",
                "exec java -Xmx100m -cp 'program/*' wiremock.Run --port $PORT0");
        local("package", "lock", packages.toString());
        bundle = folder.resolve("tools.bundle");
        local(
                "bundle",
                "create",
                "--packages",
                "wiremock",
                "--repository",
                packages.toString(),
                "-o",
                bundle.toString());
    }

    @BeforeEach
    void start() throws IOException {
        network = new HostNetwork(Files.createDirectory(folder.resolve("hosts")));
        fleet = new MasterFleet(folder, network, 1, Map.of());
        fleet.start();
    }

    @AfterEach
    void stop() {
        if (fleet != null) {
            fleet.close();
        }
        if (network != null) {
            network.close();
        }
    }

    private static void local(String... arguments) {
        Slipway.Outcome outcome = Slipway.run(Map.of(), SOON, arguments);
        assertThat(outcome.exitCode()).as(outcome.out() + outcome.err()).isZero();
    }

    private Slipway.Outcome cli(String... arguments) {
        Slipway.Outcome outcome = fleet.cli(arguments);
        assertThat(outcome.exitCode()).as(outcome.out() + outcome.err()).isZero();
        return outcome;
    }

    private void installAndRemove() throws IOException {
        cli("package", "install", "wiremock", "--set", "node.mem=200", "--wait", "--timeout", "2m");
        cli("package", "uninstall", "wiremock", "--wait");
        FileTree.delete(fleet.agent("a1").home().resolve("cache").resolve("sha256"));
        Files.createDirectory(fleet.agent("a1").home().resolve("cache").resolve("sha256"));
    }

    @Test
    @Needs({Need.NAMESPACES, Need.NETWORK_TOOLS, Need.DOCKER, Need.IMAGES})
    void runsTheImagesOfABundle() throws IOException {
        Path images = bundleOfImages();
        Path spec = Files.writeString(
                folder.resolve("early.json"),
                "{\"id\":\"early\",\"container\":{\"docker\":{\"image\":\"web\"}},\"mem\":32}");
        assertThat(fleet.cli("app", "add", spec.toString()).err()).contains("has no container engine");
        fleet.frontDoor(fleet.awaitLeader()).send("POST", "/v2/apps", Files.readString(spec));
        Slipway.await(
                "the reason",
                SOON,
                () -> fleet.cli("app", "status", "early").out().contains("has no container engine") ? true : null);
        fleet.frontDoor(fleet.awaitLeader()).send("DELETE", "/v2/apps/early?force=true", "");

        try (DockerEngine engine = DockerEngine.inNetworkOf(network.host("a1").pid())) {
            engine.start();
            fleet.agent("a1").kill();
            fleet.agent("a1").with("DOCKER_HOST", "unix://" + engine.socket()).start();
            cli("bundle", "import", images.toString());
            for (String name : List.of("by-tag", "by-digest")) {
                cli("package", "install", name, "--wait", "--timeout", "2m");
                JsonNode task =
                        fleet.frontDoor(fleet.awaitLeader()).running(name).get(0);
                String url = "http://" + network.address("a1") + ":" + task.at("/ports/0");
                assertThat(Slipway.at(url).get("/").body()).isEqualTo("in the image\n");
            }
        }
    }

    /** Creates it on a host with a private registry, which is gone afterwards. */
    private Path bundleOfImages() throws IOException {
        Path packages = folder.resolve("with-images");
        Path images = folder.resolve("images.bundle");
        try (Host outside = new Host("outside", folder)) {
            outside.boot();
            outside.run("ip", "link", "set", "lo", "up");
            TestImages.registry(outside, folder, 5001, true);
            try (DockerEngine engine = DockerEngine.inNetworkOf(outside.pid())) {
                engine.start();
                TestImages.build(engine);
                String digest = TestImages.push(engine, "127.0.0.1:5001/web:1");
                writePackage(packages, "by-tag", "127.0.0.1:5001/web:1");
                writePackage(packages, "by-digest", "127.0.0.1:5001/web@" + digest);
            }
            Path login = Files.writeString(folder.resolve("login.json"), TestImages.LOGIN.formatted("127.0.0.1:5001"));
            String cpu = System.getProperty("os.arch").replace("aarch64", "arm64");
            outside.run(
                    Slipway.LAUNCHER.toString(),
                    "bundle",
                    "create",
                    "--packages=by-tag,by-digest",
                    "--repository=" + packages,
                    "--platform=linux/" + cpu,
                    "--docker-config=" + login,
                    "--cache=" + folder.resolve("cache"),
                    "--output=" + images);
        }
        return images;
    }

    private static void writePackage(Path packages, String name, String image) throws IOException {
        local("package", "new", name, "--folder", packages.toString());
        Files.writeString(packages.resolve("B/" + name + "/0/marathon.json.mustache"), """
            {"id": "{{service.name}}", "cpus": 0.1, "mem": 32, "networks": [{"mode": "container/bridge"}],
             "container": {"docker": {"image": "%s", "forcePullImage": true}, "portMappings": [{"containerPort": 80}]},
             "healthChecks": [{"protocol": "HTTP", "intervalSeconds": 2}]}
            """.formatted(image));
    }

    @Test
    void installsFromABundleAlsoAfterAFailover() throws IOException {
        createBundle();
        Path damaged = Files.copy(bundle, folder.resolve("cut.bundle"));
        try (FileChannel channel = FileChannel.open(damaged, StandardOpenOption.WRITE)) {
            channel.truncate(Files.size(damaged) / 2);
        }
        Slipway.Outcome refused = fleet.cli("bundle", "import", damaged.toString());
        assertThat(refused.exitCode()).isEqualTo(1);
        assertThat(refused.err()).contains("Nothing was changed");
        assertThat(cli("package", "repo", "list", "--json").json()).hasSize(1);

        cli("bundle", "import", bundle.toString());
        assertThat(cli("bundle", "import", bundle.toString()).out()).contains("was imported before");
        JsonNode imported = cli("bundle", "list", "--json").json();
        assertThat(imported).hasSize(1);
        assertThat(imported.at("/0/masters"))
                .hasSize(MasterFleet.SIZE)
                .allMatch(state -> state.asText().equals("complete"));

        installAndRemove();
        int leader = fleet.awaitLeader();
        fleet.master(leader).kill();
        Slipway.await("another leader", SOON, () -> fleet.leader(leader).orElse(null));
        installAndRemove();
    }
}
