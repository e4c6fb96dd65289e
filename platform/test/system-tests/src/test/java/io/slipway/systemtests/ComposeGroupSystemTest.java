package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.LongTest;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The daily work with a Compose application as a whole, and an engine that stops. */
@Needs({Need.NAMESPACES, Need.NETWORK_TOOLS, Need.DOCKER, Need.IMAGES})
@LongTest(guards = {"deploy", "definitions", "compose", "cli"})
@SystemTest
class ComposeGroupSystemTest {
    private static final String BLOG = """
            name: blog
            x-small: &small {image: "nginx:1.9.14", mem_limit: 64m, stop_grace_period: 0s, secrets: [word]}
            services:
              web:
                <<: *small
                restart: on-failure
                entrypoint: [sh, -c, 'echo web has $$(cat /run/secrets/word); until rm /host/stop 2>/dev/null; do sleep 0.2; done']
                volumes: ["%s:/host"]
              fixtures: {<<: *small, restart: "no", entrypoint: [sh, -c, 'echo loaded']}
              migrate: {<<: *small, entrypoint: [sh, -c, 'echo migrated']}
            secrets: {word: {environment: WORD}}
            """;
    private static final Duration SOON = Duration.ofMinutes(2);

    private static String type(Slipway slipway, String command) {
        Slipway.Outcome outcome = Slipway.run(Map.of("SLIPWAY_URL", slipway.url()), SOON, command.split(" "));
        assertThat(outcome.exitCode())
                .as(command + ": " + outcome.out() + outcome.err())
                .isZero();

        return outcome.err() + outcome.out();
    }

    private static void awaitText(Slipway slipway, String path, String text) {
        Slipway.await(text, SOON, () -> slipway.get(path).body().contains(text) ? true : null);
    }

    @Test
    void isRolledBackAsAWholeAndWhatHasEndedStaysSo(@TempDir Path folder) throws IOException {
        try (ContainerCluster cluster = new ContainerCluster(folder)) {
            Slipway slipway = cluster.slipway;
            Path host = Files.createDirectory(folder.resolve("host"));
            Path file = Files.writeString(
                    Files.createDirectory(folder.resolve("blog")).resolve("compose.yaml"), BLOG.formatted(host));
            type(slipway, "deploy -f " + file + " --var WORD=one");
            type(slipway, "deploy -f " + file + " --var WORD=two");
            assertThat(type(slipway, "app status /blog/fixtures")).contains("1 of 1 instance ended", "State: ended");
            assertThat(type(slipway, "app log /blog/fixtures")).contains("loaded");
            assertThat(type(slipway, "group history /blog")).contains("web: secrets", "web: first version");
            assertThat(type(slipway, "group rollback /blog"))
                    .contains("/blog/fixtures stays as it is", "Released /blog/web");
            assertThat(type(slipway, "node show --usage")).contains("The whole machine now uses", "CPUS USED");
            outlivesItsEngine(cluster, host.resolve("stop"));
            List<String> lines =
                    type(slipway, "group log /blog --since 1h").lines().toList();
            assertThat(lines).filteredOn(line -> line.endsWith("| loaded")).hasSize(2);
            assertThat(lines).filteredOn(line -> line.endsWith("| migrated")).hasSize(2);
            assertThat(lines)
                    .filteredOn(line -> line.contains("web has"))
                    .last()
                    .asString()
                    .endsWith("one");
            assertThat(slipway.get("/slipway/v1/problems").body()).doesNotContain("fixtures");
        }
    }

    /** The server ends with 0 while the engine is down, which must not count as done. */
    private static void outlivesItsEngine(ContainerCluster cluster, Path stop) throws IOException {
        Slipway slipway = cluster.slipway;

        cluster.engine.stopDaemon();
        awaitText(slipway, "/slipway/v1/problems", "until you start Docker or Podman");
        Files.createFile(stop);
        Slipway.await("the end of the server", SOON, () -> Files.exists(stop) ? null : true);
        assertThat(type(slipway, "app scale /blog/web 2")).contains("warning", "engine that does not answer");
        awaitText(slipway, "/v2/queue", "engine that does not answer");
        slipway.send("POST", "/v2/apps", "{\"id\":\"/plain\",\"cmd\":\"sleep 900\",\"cpus\":0.1,\"mem\":32}");
        slipway.awaitRunning("plain", 1, SOON);
        cluster.engine.startDaemon();
        awaitText(slipway, "/v2/apps/blog/web", "lastTaskFailure");
        slipway.awaitRunning("blog/web", 2, SOON);
    }
}
