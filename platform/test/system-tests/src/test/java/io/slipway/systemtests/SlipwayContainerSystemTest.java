package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.client.SlipwayClient;
import io.slipway.testcontainers.SlipwayContainer;
import io.slipway.testing.Checkout;
import io.slipway.testing.Commands;
import io.slipway.testing.DockerEngine;
import io.slipway.testing.LongTest;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Users' tests with {@link SlipwayContainer}, on an engine with its own network. */
@Needs({Need.NAMESPACES, Need.NETWORK_TOOLS, Need.DOCKER, Need.IMAGES})
@LongTest(guards = "testcontainers")
@SystemTest
class SlipwayContainerSystemTest {
    /** Pipes an archive with this machine's Java, Docker and basic programs into a command. */
    private static final String PACK = """
            mkdir -p "$2/etc" "$2/run" "$2/var" "$2/root" && cd "$2" && mkdir -m 1777 tmp && ln -s /run var/run
            for top in bin sbin lib lib64; do mkdir -p usr/$top && ln -s usr/$top $top; done
            files=$(dpkg -L coreutils dash grep sed findutils util-linux mount procps docker.io containerd runc iptables |
              grep -E 'bin/|xtables/'; for name in sh awk iptables; do command -v $name; done)
            files="$files $(ldd $files "$1"/lib/*.so 2>/dev/null | grep -o '[[:space:]]/[^ ]*' | grep -v "$1" | sort -u)"
            cp -L --parents -t . /etc/passwd /etc/group $(ls -d $files 2>/dev/null)
            tar -ch --exclude=jmods --exclude=src.zip --exclude=docs --ignore-failed-read "$1" | tar -x
            shift 2
            tar -c . | "$@"
            """;

    @TempDir
    static Path folder;

    private static HostNetwork network;
    private static DockerEngine engine;

    private final Path distribution = Checkout.path("distribution/target/slipway");

    @BeforeAll
    static void startEngine() {
        network = new HostNetwork(folder);
        engine = DockerEngine.inNetworkOf(network.host("engine").pid());
        engine.start();
        OwnEngine.use(engine, network.address("engine"));
        String java = System.getProperty("java.home");
        List<String> pack = new ArrayList<>(List.of("sh", "-ec", PACK, "pack", java, folder + "/root"));
        pack.addAll(
                engine.command("import", "-c", "ENV JAVA_HOME=" + java, "-", "eclipse-temurin:25.0.5.1_2-jdk-noble"));
        Commands.run(pack, "");
    }

    @AfterAll
    static void stopEngine() {
        engine.close();
        network.close();
    }

    @Test
    void theExampleOfTheManualRunsAnImageOfTheBuild() throws IOException {
        TestImages.build(engine);
        engine.docker("tag", TestImages.NAME, "shop:test");
        String expected = "in the image";
        Path definition = Files.writeString(folder.resolve("shop.json"), """
                {"id":"/shop","instances":2,"cpus":0.1,"mem":32,"networks":[{"mode":"container/bridge"}],
                 "container":{"docker":{"image":"shop:test"},"portMappings":[{"containerPort":80,"hostPort":0}]},
                 "healthChecks":[{"protocol":"MESOS_HTTP","portIndex":0,"delaySeconds":0,"intervalSeconds":1}],
                 "labels":{"DCOS_SERVICE_NAME":"shop","DCOS_SERVICE_SCHEME":"http","DCOS_SERVICE_PORT_INDEX":"0"}}""");

        try (SlipwayContainer slipway = new SlipwayContainer(distribution).withEngine("shop:test")) {
            slipway.start();
            slipway.run("deploy", "-f", definition.toString());

            SlipwayClient client = slipway.client();
            assertThat(client.apps().get("/shop").running()).isEqualTo(2);
            URL page = slipway.url().resolve("/service/shop/").toURL();
            assertThat(page.openStream()).hasContent(expected);
        }

        assertThat(engine.docker("ps", "-aq") + engine.docker("volume", "ls", "-q"))
                .isBlank();
        String page = Files.readString(Checkout.path("docs/reference/apps.md"));
        String example = page.split("```java", -1)[1].split("```", -1)[0];
        String source = "platform/test/system-tests/src/test/java/"
                + getClass().getName().replace('.', '/') + ".java";
        assertThat(Files.readString(Checkout.path(source))).containsIgnoringWhitespaces(example);
    }

    @Test
    void withoutPrivilegesItRunsProcessesAndReportsAFailedDeployment() throws IOException {
        Path file = Files.writeString(folder.resolve("app.json"), """
                {"id":"/app","cpus":0.1,"mem":32,"cmd":"${command}",
                 "healthChecks":[{"protocol":"COMMAND","command":{"value":"test -e up"},"delaySeconds":0,"intervalSeconds":1}]}""");
        try (SlipwayContainer slipway = new SlipwayContainer(distribution).withOptions("--agents", "2")) {
            slipway.start();
            slipway.run("deploy", "-f", file.toString(), "--var", "command=touch up; sleep 1000");

            assertThat(slipway.client().nodes().list()).hasSize(2);
            assertThat(slipway.client().apps().get("/app").running()).isOne();
            assertThatThrownBy(() -> slipway.run("deploy", "-f", file.toString(), "--var", "command=nosuch"))
                    .hasMessageContainingAll("exit code 1", "127");
        }
    }
}
