package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.testing.Await;
import io.slipway.testing.LongTest;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.Part;
import io.slipway.testing.PreviousRelease;
import io.slipway.testing.SystemTest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * The real last release with a pipeline under load is upgraded, rolled back, and upgraded for good, and then its
 * package is updated. Every acknowledged point is there once at each stage.
 */
@Needs({Need.HISTORY, Need.LOOPBACK_ADDRESSES})
@SystemTest(part = Part.SERVICES)
@LongTest(guards = "timeseries")
class PipelineUpgradeSystemTest {
    private static final Duration LONG = Duration.ofMinutes(12);

    @TempDir
    private Path folder;

    private MasterFleet fleet;

    @Test
    @Timeout(value = 60, unit = TimeUnit.MINUTES) // the first run builds the previous release
    void fromTheLastRelease() {
        upgrade("chunks");
    }

    @Test
    @Timeout(value = 60, unit = TimeUnit.MINUTES)
    void fromTheLastReleaseWithRows() {
        upgrade("rows");
    }

    private void upgrade(String format) {
        PreviousRelease release = PreviousRelease.LAST;
        Path previous = release.unpacked().resolve("bin/slipway");
        try (var started = new MasterFleet(
                folder, MasterFleet.Site.LOOPBACK, 1, Map.of("max-pings", "120"), "cpus:8;mem:10240;disk:30000")) {
            fleet = started;
            nodes().forEach(node -> node.from(previous));
            fleet.start();
            fleet.run("package", "install", "kafka");
            fleet.run("package", "install", "cassandra", "--wait", "--set", "cassandra.ring-delay-ms=3000");
            fleet.run(
                    "package",
                    "install",
                    "timeseries",
                    "--wait",
                    "--set",
                    "storage.format=" + format,
                    "--set",
                    "sink.mem=480");
            try (var load = new PointLoad(fleet, address("kafka"))) {
                load.verify("before the upgrade");
                assertThat(storageFormat()).isEqualTo(format);
                // In this order, writers of each release meet the schema program of the other. So rows are migrated
                // by the new query program, while all three programs of the last release go on using them.
                moveTo(Slipway.LAUNCHER, "after the upgrade", load, "query", "sink", "schema");
                assertThat(versions()).doesNotContain(release.version());
                moveTo(previous, "after the rollback", load, "query", "sink", "schema");
                assertThat(versions()).containsOnly(release.version());
                assertThat(storageFormat()).isEqualTo("chunks");
                moveTo(Slipway.LAUNCHER, "after the second upgrade", load);

                Slipway.await(
                        "finalizing",
                        LONG,
                        () -> fleet.cli("master", "finalize").exitCode() == 0 ? true : null);
                runWhileReading(load, "after finalizing", "package", "update", "timeseries", "--wait");
                JsonNode apps = fleet.frontDoor(fleet.awaitLeader())
                        .json("/v2/groups/timeseries")
                        .path("apps");
                assertThat(apps).hasSize(1);
                assertThat(apps.at("/0/mem").asInt())
                        .as("that of query and sink")
                        .isEqualTo(512 + 480);
                Slipway.await(
                        "the spread log",
                        LONG,
                        () -> ask("query", "/storage").path("spreadLog").asBoolean() ? true : null);
                runWhileReading(load, "with the spread log", "app", "restart", "/timeseries/query", "--wait");
            }
        }
    }

    private List<RoleProcess> nodes() {
        return List.of(fleet.master(0), fleet.master(1), fleet.master(2), fleet.agent("a1"));
    }

    /** Restarts the nodes one by one. Tasks keep their release until they are restarted, too. */
    private void moveTo(Path launcher, String stage, PointLoad load, String... restarted) {
        for (RoleProcess node : nodes()) {
            node.terminate();
            node.from(launcher).start();
            fleet.awaitAgents();
        }
        load.verify(stage);
        for (String app : restarted) {
            runWhileReading(load, stage, "app", "restart", "/timeseries/" + app, "--wait");
        }
    }

    private void runWhileReading(PointLoad load, String when, String... command) {
        String stage = "'" + String.join(" ", command) + "' " + when;
        var running = CompletableFuture.runAsync(() -> fleet.run(command));
        Await.value(stage, LONG, () -> {
            load.read("during " + stage);
            return running.isDone() ? true : null;
        });
        running.join();
        load.verify("after " + stage);
    }

    private String storageFormat() {
        return ask("schema", "/storage").path("format").asText();
    }

    private List<String> versions() {
        return Stream.of("schema", "sink", "query")
                .map(app -> ask(app, "/status").required("version").asText())
                .toList();
    }

    private JsonNode ask(String app, String path) {
        return Slipway.at("http://" + address("timeseries/" + app)).json(path);
    }

    private String address(String app) {
        JsonNode task =
                fleet.frontDoor(fleet.awaitLeader()).awaitRunning(app, 1, LONG).get(0);
        return task.path("host").asText() + ":" + task.at("/ports/0").asInt();
    }
}
