package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.runtime.time.Clock;
import io.slipway.runtime.time.Retry;
import io.slipway.testing.Await;
import io.slipway.testing.Commands;
import io.slipway.testing.LongTest;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.PreviousRelease;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a container writes to a {@code VOLUME} of its image is kept, with a real engine. */
@Needs({Need.NAMESPACES, Need.NETWORK_TOOLS, Need.DOCKER, Need.IMAGES})
@SystemTest
@LongTest(guards = {"agent", "volumes"})
class ImageVolumesSystemTest {
    private static final Duration SOON = Duration.ofMinutes(2);

    /** Each task adds a line to a file in each of the image's volumes. */
    private static final String COUNTS = "echo x >>/db/starts; echo x >>/tmp/starts;"
            + " echo starts $(wc -l </db/starts) $(wc -l </tmp/starts) $(stat -c %u /db); exec sleep 1000";

    @TempDir
    private Path folder;

    private ContainerCluster cluster;
    private Path archive;

    private void start(Path program) throws IOException {
        cluster = new ContainerCluster(folder, program);
        archive = TestImages.pack(folder.resolve("store"));
        Commands.run("sh", "-ec", "cd \"${0%/*}/root\"; mkdir db; chown 101 db; tar -cf \"$0\" .", archive.toString());
        cluster.engine.docker("import", "--change", "VOLUME /db /tmp", archive.toString(), "store:1");
    }

    @AfterEach
    void down() {
        cluster.close();
    }

    private String cli(String line) {
        Slipway.Outcome outcome = cluster.slipway.cli(line.split(" "));
        assertThat(outcome.exitCode()).as(outcome.out() + outcome.err()).isZero();
        return outcome.out();
    }

    private Slipway.Outcome attempt(String id, String more) throws IOException {
        Path file = Files.writeString(
                folder.resolve("app.yaml"),
                "id: %s\nimage: store:1\ncpus: 0.1\nmem: 32Mi\ntaskKillGracePeriodSeconds: 1\ncmd: %s\n%s"
                        .formatted(id, COUNTS, more));
        return cluster.slipway.cli("deploy", "-f", file.toString());
    }

    private void deploy(String id, String more) throws IOException {
        Slipway.Outcome outcome = attempt(id, more);
        assertThat(outcome.exitCode()).as(outcome.out() + outcome.err()).isZero();
    }

    /** Waits for the task that is the given one to have the volume, and the first to have the temporary folder. */
    private void awaitStart(String id, int number) {
        String expected = "starts " + number + " 1 101";
        assertThat(Retry.every(Duration.ofMillis(300))
                        .within(Clock.system(), SOON)
                        .poll(() -> cluster.slipway.cli("app", "log", id).out(), out -> out.contains(expected)))
                .contains(expected);
    }

    private List<String> engineVolumes() {
        return cluster.engine.docker("volume", "ls", "-q").lines().toList();
    }

    @Test
    void itOutlivesTasksAndDeclarationsUntilItIsWiped() throws IOException {
        start(Slipway.LAUNCHER);
        deploy("/db", "");
        awaitStart("/db", 1);
        assertThat(cli("volume list"))
                .contains("db#image:store:~db#0-", "in-use")
                .doesNotContain("tmp");

        deploy("/db", "env: {A: b}");
        awaitStart("/db", 2);
        Slipway.Outcome hidden = attempt("/db", "volumes: [\"part:/db/part\"]");
        assertThat(hidden.err()).contains("hides what the volume /db of /db has there");

        deploy("/db", "container: {volumes: [{containerPath: /db, mode: RW, persistent: {size: 5}}]}");
        awaitStart("/db", 3);
        assertThat(engineVolumes()).as("its data is in a folder now").noneMatch(name -> name.startsWith("slipway_"));

        deploy("/other", "");
        cli("app remove /other --wipe --yes --wait");
        cli("app remove /db --wait");
        Await.until("no volume in the engine", () -> engineVolumes().isEmpty());
    }

    @Test
    void itIsBackedUpRestoredAndNamed() throws IOException {
        start(Slipway.LAUNCHER);
        deploy("/db", "backup: {before: 'echo x >>/db/starts'}");
        awaitStart("/db", 1);
        cli("backup schedule --cron @yearly --key-file " + folder.resolve("key") + " --to "
                + folder.resolve("backups"));
        cli("app restart /db --wait");
        awaitStart("/db", 3);
        cli("app restart /db --wait");
        awaitStart("/db", 4);

        cli("backup volume restore /db --snapshot 1 --yes");
        awaitStart("/db", 3);
        deploy("/db", "volumes: [\"rows:/db\"]");
        awaitStart("/db", 4);
        assertThat(cli("volume list")).contains("named /rows");
        deploy("/db", "scratch: [/db]");
        awaitStart("/db", 1);

        deploy("/moved", "");
        Slipway.Outcome rehearsal = cluster.slipway.cli(
                "backup", "rehearse", "--key-file", folder.resolve("key").toString());
        assertThat(rehearsal.exitCode()).isEqualTo(1);
        assertThat(rehearsal.out()).containsPattern("/moved.*it has no backup yet");
        cluster.engine.docker("import", "--change", "VOLUME /new", archive.toString(), "store:1");
        String running = cluster.engine.docker("ps", "--quiet");
        assertThat(attempt("/moved", "env: {A: b}").err())
                .contains("a new, empty VOLUME at /new, and none at /db", "the previous version keeps running");
        assertThat(cluster.engine.docker("ps", "--quiet")).isEqualTo(running);
    }

    @Test
    @Needs(Need.HISTORY)
    void theUpgradeKeepsWhatContainersOfTheLastReleaseHaveWritten() throws IOException {
        start(PreviousRelease.LAST.unpacked().resolve("bin/slipway"));
        for (String id : List.of("/db", "/named")) {
            deploy(id, "");
            awaitStart(id, 1);
        }

        Stream.of(cluster.master, cluster.agent).forEach(node -> {
            node.terminate();
            node.from(Slipway.LAUNCHER).start();
        });
        Await.until("both volumes", () -> cli("volume list").split("in-use", -1).length == 3);
        deploy("/named", "volumes: [\"rows:/db\"]");
        awaitStart("/named", 2);
        for (int start = 2; start <= 3; start++) {
            cli("app restart /db --wait");
            awaitStart("/db", start);
        }

        cli("app remove /db --wipe --yes --wait");
        cli("app remove /named --wipe --yes --wait");
        Await.until("no volume in the engine", () -> engineVolumes().isEmpty());
    }
}
