package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.Commands;
import io.slipway.testing.LongTest;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.PreviousRelease;
import io.slipway.testing.SystemTest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three masters and an agent go from a real build of the last release to this one, back, and forward again.
 * Finalizing then ends the way back, unless both releases have the same format level.
 */
@Needs(Need.HISTORY)
@SystemTest(failover = true)
@LongTest(guards = {"replication", "node"})
class UpgradeSystemTest {
    private static final PreviousRelease RELEASE = PreviousRelease.LAST;
    private static final Duration SOON = Duration.ofMinutes(4);
    private static final String FORMAT = "/system/v1/format";
    private static final String TASK = "{\"cmd\":\"sleep 3600\",\"cpus\":0.01,\"mem\":32,\"disk\":0}";

    @TempDir
    private Path folder;

    private final List<String> written = new ArrayList<>();
    private final Set<String> answers = new HashSet<>();
    private final int level = RELEASE.formatLevel();
    private final Path previous = RELEASE.unpacked().resolve("bin/slipway");
    private MasterFleet fleet;
    private Map<String, Long> tasks;

    @Test
    void rollbackWorksUntilTheUpgradeIsFinalized() {
        try (MasterFleet started = previousFleet()) {
            started.start();
            startsATask();
            upgradesOneMasterWhichLeads();
            takesASnapshotAndABackup();
            failsOverToThePreviousReleaseAndRollsBack();
            upgradesAllAndFinalizes();
            if (RELEASE.hasLowerFormatLevel()) {
                previousReleaseRefusesTheFinalizedLog();
            } else {
                previousReleaseStillLeads();
            }
        }
        upFinalizesAnOlderHomeAfterABackup();
    }

    /** Release 0.4.0 wrote the backup at format level 3, on a cluster that 0.3.0 had founded. */
    @Test
    void aClusterThatWasNeverFinalizedIsRaisedAndCanStillGoBack() {
        try (MasterFleet started = previousFleet()) {
            restoresOnThreeMasters(Path.of("src/test/resources/unfinalized-0.4.0.backup"));
            startsATask();
            assertThat(leader().json(FORMAT).path("level").asInt()).isEqualTo(3);

            upgradesOneMasterWhichLeads();
            assertThat(started.master(0).home().resolve("backups/format-level-3.backup"))
                    .isNotEmptyFile();
            takesASnapshotAndABackup();
            failsOverToThePreviousReleaseAndRollsBack();
            assertThat(leader().json(FORMAT).path("level").asInt()).isEqualTo(4);
            assertThat(leader().json("/v2/apps/three/db").at("/app/cmd").asText())
                    .isEqualTo("exec sleep 600");
        }
    }

    private MasterFleet previousFleet() {
        fleet = new MasterFleet(folder, MasterFleet.Site.LOOPBACK, 1, Map.of("max-pings", "120"));
        Stream.of(fleet.master(0), fleet.master(1), fleet.master(2), fleet.agent("a1"))
                .forEach(node -> node.from(previous));
        return fleet;
    }

    private void restoresOnThreeMasters(Path backup) {
        Commands.run(
                previous.toString(),
                "restore",
                backup.toAbsolutePath().toString(),
                "--config",
                fleet.master(0).file().toString());
        fleet.master(0).start();
        fleet.agent("a1").start();
        for (int index = 1; index < MasterFleet.SIZE; index++) {
            String member = fleet.member(index);
            RoleProcess joining = fleet.master(index, "joining-" + index, Map.of("join", "true"));
            fleet.replace(index, joining.from(previous));
            joining.start();
            Slipway.await(
                    "the new master to be added",
                    SOON,
                    () -> fleet.cli("master", "add", member).exitCode() == 0 ? true : null);
        }
    }

    private void startsATask() {
        put("/v2/apps/web?force=true", TASK);
        tasks = TaskProcesses.of(leader().awaitRunning("web", 1, SOON));
    }

    private void upgradesOneMasterWhichLeads() {
        restart(fleet.master(0), Slipway.LAUNCHER);
        makeFirstMasterLead();
        writesAndHasLostNothing("mixed");
        if (!RELEASE.hasLowerFormatLevel()) {
            restart(fleet.agent("a1"), Slipway.LAUNCHER);
            assertThat(fleet.run("master", "list").err()).doesNotContain("finalize");
            return;
        }
        awaitRefusal("runs " + RELEASE.version() + ", the leader");
        restart(fleet.agent("a1"), Slipway.LAUNCHER);
        awaitRefusal("reads up to format level " + level);
        assertThat(fleet.run("master", "list").err())
                .contains("Format level " + level + " of", "slipway master finalize");
    }

    /** Leadership goes to the follower with the longest log, so the third master is paused meanwhile. */
    private void makeFirstMasterLead() {
        Slipway.await("the first master to lead", SOON, () -> {
            int leader = fleet.awaitLeader();
            if (leader == 0) {
                return true;
            }
            RoleProcess third = fleet.master(fleet.other(0, leader));
            third.signal("STOP");
            try {
                fleet.frontDoor(leader)
                        .send(
                                "PUT",
                                "/v2/apps/idle?force=true",
                                "{\"cmd\":\"echo " + System.nanoTime() + "\",\"instances\":0}");
                fleet.frontDoor(leader).send("DELETE", "/v2/leader", "");
            } finally {
                third.signal("CONT");
            }
            return null;
        });
    }

    private void takesASnapshotAndABackup() {
        String filler = "{\"id\":\"filler\",\"description\":\"" + "x".repeat(200_000) + "\",\"run\":" + TASK + "}";
        Slipway.await("a snapshot", SOON, () -> {
            fleet.frontDoor(0).send("POST", "/v1/jobs", filler);
            fleet.frontDoor(0).send("DELETE", "/v1/jobs/filler", "");
            return fleet.master(0).output().contains("wrote a snapshot") ? true : null;
        });
        makeFirstMasterLead();
        writesAndHasLostNothing("snapshot");
        fleet.run("backup", folder.resolve("backup").toString());
    }

    private void failsOverToThePreviousReleaseAndRollsBack() {
        fleet.master(0).kill();
        writesAndHasLostNothing("failover");
        fleet.master(0).from(previous).start();
        restart(fleet.agent("a1"), previous);
        makeFirstMasterLead();
        writesAndHasLostNothing("rollback");
    }

    private void upgradesAllAndFinalizes() {
        Stream.of(fleet.master(2), fleet.master(1), fleet.agent("a1")).forEach(node -> restart(node, Slipway.LAUNCHER));
        fleet.master(0).terminate();
        if (RELEASE.hasLowerFormatLevel()) {
            Slipway.await(
                    "the refusal",
                    SOON,
                    () -> finalizeUpgrade().matches(".*master 'm1' at \\S+ does not answer.*") ? true : null);
        }
        assertThat(leader().json(FORMAT).path("level").asInt()).isEqualTo(level);
        fleet.master(0).from(Slipway.LAUNCHER).start();
        Slipway.await(
                "the upgrade to be finalized",
                SOON,
                () -> finalizeUpgrade().contains("\"finalized\":true") ? true : null);
        assertThat(fleet.run("master", "finalize").out()).contains("Nothing to finalize");
    }

    private void previousReleaseRefusesTheFinalizedLog() {
        RoleProcess master = fleet.master(fleet.awaitLeader());
        master.kill();
        assertThat(master.from(previous).launch().awaitEnd()).isOne();
        assertThat(master.output()).contains("start the version that wrote it");
        writesAndHasLostNothing("finalized");
        assertThat(leader().json(FORMAT).path("finalized").asBoolean()).isTrue();
    }

    private void previousReleaseStillLeads() {
        restart(fleet.master(0), previous);
        makeFirstMasterLead();
        writesAndHasLostNothing("finalized");
    }

    private void upFinalizesAnOlderHomeAfterABackup() {
        Path home = folder.resolve("up");
        Commands.run(previous.toString(), "restore", folder.resolve("backup").toString(), "--home", home.toString());
        try (Slipway up = Slipway.up(home)) {
            assertThat(up.json(FORMAT).path("finalized").asBoolean()).isTrue();
            assertThat(up.json("/v2/groups/written").path("apps")).hasSize(2);
            Path backup = home.resolve("backups/format-level-" + level + ".backup");
            if (RELEASE.hasLowerFormatLevel()) {
                assertThat(backup).isNotEmptyFile();
            } else {
                assertThat(backup).doesNotExist();
            }
        }
    }

    private Slipway leader() {
        return fleet.frontDoor(Slipway.await(
                "a running leader",
                SOON,
                () -> fleet.leader()
                        .filter(index -> fleet.master(index).isAlive())
                        .orElse(null)));
    }

    private String finalizeUpgrade() {
        String answer = leader().send("POST", FORMAT + "/finalize", "{}").body();
        if (answers.add(answer)) {
            System.out.println("finalize: " + answer);
        }
        return answer;
    }

    private void awaitRefusal(String reason) {
        Slipway.await("the refusal '" + reason + "'", SOON, () -> {
            makeFirstMasterLead();
            return finalizeUpgrade().contains(reason) ? true : null;
        });
    }

    private static void restart(RoleProcess node, Path launcher) {
        node.terminate();
        node.from(launcher).start();
    }

    private void put(String path, String body) {
        Slipway.await(
                "PUT " + path, SOON, () -> leader().send("PUT", path, body).statusCode() < 300 ? true : null);
    }

    private void writesAndHasLostNothing(String stage) {
        written.add("/written/" + stage);
        put("/v2/apps/written/" + stage + "?force=true", TASK);
        fleet.awaitAgents();
        leader().awaitRunning("written/" + stage, 1, SOON);
        assertThat(leader().json("/v2/groups/written").path("apps"))
                .extracting(app -> app.path("id").asText())
                .containsExactlyInAnyOrderElementsOf(written);
        assertThat(TaskProcesses.of(leader().awaitRunning("web", 1, SOON)))
                .as(stage)
                .isEqualTo(tasks);
    }
}
