package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.testing.Checkout;
import io.slipway.testing.Commands;
import io.slipway.testing.LongTest;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.Part;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Packages that the catalogue no longer has, as 0.4.0 saved them. {@code home-0.4.0.tar.gz} has a stopped home and its
 * backup, with the first releases of Kafka, which has two records, and of edge. {@code all-0.4.0.backup.gz} has every
 * superseded release: the first with {@code --app-id}, the second in a team. They are never replaced.
 */
@SystemTest(part = Part.SERVICES)
class SavedPackagesSystemTest {
    private static final Path SAVED = Checkout.path("platform/test/system-tests/src/test/resources/saved-packages");
    private static final String OUTDATED = "package-outdated:";

    /** Kafka's node has reserved some of these ports. */
    private static final String RESOURCES = "cpus:4;mem:4096;disk:20480;ports:[11900-11999]";

    @TempDir
    Path folder;

    @Test
    @Needs(Need.HAPROXY)
    void oneUpdateBringsEachServiceOfAHomeBack() {
        unpack();
        updatesBringTheDataBack();
    }

    @Test
    @Needs(Need.HAPROXY)
    @LongTest(guards = {"kafka", "edge", "packages"})
    void oneUpdateBringsEachServiceOfABackupBack() {
        unpack();
        new TypedCommands(folder, Map.of()).run("rm -r ../home/log; slipway restore ../home.backup --home ../home");
        updatesBringTheDataBack();
    }

    private void unpack() {
        Commands.run("tar", "-xzf", SAVED.resolve("home-0.4.0.tar.gz").toString(), "-C", folder.toString());
    }

    private void updatesBringTheDataBack() {
        try (Slipway cluster = Slipway.up(folder.resolve("home"), "--resources", RESOURCES)) {
            TypedCommands shell = cluster.shell(folder);
            update(cluster, "/kafka");
            assertThat(shell.run("slipway export saved && grep -r version saved && slipway apply saved --dry-run"))
                    .as("the superseded edge")
                    .contains("0.1.0");
            update(cluster, "/front/door");

            assertThat(shell.run("slipway service kafka topic consume orders").lines())
                    .containsExactly("first", "second");
            assertThat(cluster.get("http://127.0.0.1:11880/").statusCode())
                    .as("edge has no routes")
                    .isEqualTo(404);
            assertThat(cluster.get("/service/edge/status").statusCode()).isEqualTo(200);
        }
    }

    private void update(Slipway cluster, String app) {
        TypedCommands shell = cluster.shell(folder);
        shell.await("slipway app status " + app, "lock file");
        shell.run(cluster.awaitProblem(OUTDATED + app).path("next").asText() + " --wait --timeout 5m");
    }

    /** The agent is too small for any task. */
    @Test
    void everySupersededReleaseTakesTheUpdateThatItsProblemNames() throws IOException {
        new TypedCommands(folder, Map.of())
                .run("gunzip <'%s' >all.backup; slipway restore all.backup --home ../home"
                        .formatted(SAVED.resolve("all-0.4.0.backup.gz")));
        try (Slipway cluster = Slipway.up(folder.resolve("home"), "--resources", "cpus:0.01;mem:16;disk:16")) {
            TypedCommands shell = cluster.shell(folder);
            assertThat(releases(cluster).values()).containsExactlyInAnyOrderElementsOf(superseded());
            assertThat(shell.run("slipway package list")).contains("update kafka --app-id /shop/kafka-1");
            assertThat(shell.run(1, "slipway package install kafka --package-version 4.3.1-0.1.0"))
                    .contains("Available versions: 4.3.1-");

            cluster.awaitProblem(OUTDATED);
            assertThat(updates(cluster))
                    .hasSameSizeAs(superseded())
                    .contains("slipway package update timeseries --app-id /shop/timeseries-1");
            shell.run("slipway package uninstall spark --app-id /spark-2");
            createMissingSecrets(cluster, shell);
            String output = shell.run(updates(cluster).stream()
                    .filter(update -> !update.endsWith("/spark-2"))
                    .collect(Collectors.joining("\n")));

            assertThat(output).contains("to keep the earlier one, set node.count=1");
            assertThat(releases(cluster).values()).isNotEmpty().doesNotContainAnyElementsOf(superseded());
            JsonNode sink = cluster.json("/v2/apps/timeseries-0/query").at("/app/env");
            assertThat(sink.path("CASSANDRA_KEYSPACE").asText()).isEqualTo("timeseries");
            assertThat(sink.path("OWN_NAMES").asText())
                    .as("it does not choose a keyspace, and the group follows that one")
                    .isEqualTo("group");
            assertThat(cluster.json("/v2/apps/edge-0").at("/app/everyNode").asBoolean())
                    .isTrue();
        }
    }

    /** The saved services have never started, so nobody has given them their secrets. An update refuses that. */
    private static void createMissingSecrets(Slipway cluster, TypedCommands shell) {
        List<String> present = List.of(shell.run("slipway secret list").split("\\s+"));
        cluster.json("/v2/apps")
                .path("apps")
                .valueStream()
                .flatMap(app -> app.path("secrets").findValuesAsText("source").stream())
                .distinct()
                .filter(path -> !present.contains(path))
                .forEach(path -> shell.run("echo -n value | slipway secret create " + path));
    }

    private static List<String> superseded() throws IOException {
        return Files.readAllLines(Checkout.path("universe-packages/packages/superseded.txt")).stream()
                .filter(line -> !line.startsWith("#"))
                .toList();
    }

    /** Name and version of the installed packages, by their ids. */
    private static Map<String, String> releases(Slipway cluster) {
        Map<String, String> releases = new TreeMap<>();
        for (JsonNode app : cluster.json("/v2/apps").path("apps")) {
            JsonNode labels = app.path("labels");
            releases.put(
                    labels.path("SLIPWAY_PACKAGE_GROUP").asText(app.path("id").asText()),
                    labels.path("DCOS_PACKAGE_NAME").asText() + " "
                            + labels.path("DCOS_PACKAGE_VERSION").asText());
        }
        return releases;
    }

    private static List<String> updates(Slipway cluster) {
        return cluster.json("/slipway/v1/problems")
                .path("problems")
                .valueStream()
                .filter(problem -> problem.path("id").asText().startsWith(OUTDATED))
                .map(problem -> problem.path("next").asText())
                .distinct()
                .toList();
    }
}
