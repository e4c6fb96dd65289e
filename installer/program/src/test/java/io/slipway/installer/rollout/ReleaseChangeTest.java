package io.slipway.installer.rollout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.installer.release.ReleaseArchive;
import io.slipway.installer.testing.FolderMachine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What is checked and saved before a cluster gets another release. */
class ReleaseChangeTest {
    private static final String HOST = "10.0.0.1";
    private static final String YAML = "masters: [10.0.0.1]\n";

    @TempDir
    private Path folder;

    private final ScriptedMaster master = new ScriptedMaster().members("m-10-0-0-1");
    private FolderCluster cluster;
    private ReleaseArchive early;
    private ReleaseArchive first;
    private ReleaseArchive second;

    @BeforeEach
    void create() throws IOException {
        cluster = new FolderCluster(folder, master, HOST);
        early = release("early", "lib/client/slipway-replication-0.1.0.jar");
        first = release("first", "lib/client/slipway-replication-0.1.0.jar", "lib/slipway-jobs-0.1.0.jar");
        second = release("second", "lib/client/slipway-replication-0.10.0.jar", "format-level");
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    private ReleaseArchive release(String name, String... files) throws IOException {
        Path distribution = FolderMachine.distribution(folder, name);
        for (String file : files) {
            write(distribution.resolve(file), "2\n");
        }
        return ReleaseArchive.pack(distribution, folder.resolve("archives"));
    }

    private static void write(Path file, String text) throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }

    private ReleaseChange changeTo(ReleaseArchive release) {
        return cluster.rollout(FolderCluster.inventory(YAML), release).releaseChange();
    }

    @Test
    void refusesAReleaseThatCannotReadTheLogAlsoWhileMastersAreDown() throws IOException {
        Path format = cluster.machine(HOST).root().resolve("var/lib/slipway/master/log/format");
        master.isGoneFrom(HOST);
        write(format, "slipway-log 1");
        changeTo(first).checkLog(() -> Optional.of(second));
        changeTo(early).checkLog(() -> Optional.of(early));
        assertThatThrownBy(() -> changeTo(early).checkLog(() -> Optional.of(first)))
                .hasMessageContaining("an early build of 0.1.0");

        write(format, "slipway-log 2");
        changeTo(second).checkLog(() -> Optional.of(second));
        assertThatThrownBy(() -> changeTo(first).checkLog(() -> Optional.of(second)))
                .hasMessageContainingAll("reads up to format level 1", "finalized at level 2");
    }

    @Test
    void refusesAReleaseWithoutTheProgramsOfInstalledPackages() {
        master.apps = """
    {"id": "/kafka", "fetch": [{"uri": "mvn:io.slipway:package-kafka:0.2.0"}]},
    {"id": "/edge", "fetch": [{"uri": "mvn:io.slipway:package-edge:0.1.0"}]}
    """;
        changeTo(second).checkPrograms();
        assertThatThrownBy(changeTo(first)::checkPrograms)
                .hasMessageContaining("/kafka needs io.slipway:package-kafka:0.2.0")
                .hasMessageNotContaining("/edge");
    }

    @Test
    void takesABackupOrNamesTheOptionToDoWithout() {
        assertThat(changeTo(second).backUp()).hasContent("the state");
        master.isGoneFrom(HOST);
        assertThatThrownBy(changeTo(second)::backUp).hasMessageContainingAll("no master responds", "--no-backup");
    }

    @Test
    void refusedRolloutSavesNoReleaseAndLeavesTheHostAsItWas() throws IOException {
        cluster.deploy(YAML);
        String refused = YAML + "dns: true\nhttp-proxy: http://proxy.example:3128\nmaster-settings: {allow-host: "
                + FolderMachine.REFUSED + "}";
        AtomicBoolean begun = new AtomicBoolean();

        assertThatThrownBy(() -> cluster.rollout(FolderCluster.inventory(refused), second)
                        .deploy(() -> begun.set(true)))
                .hasMessageContaining("would not start");

        assertThat(begun).isFalse();
        assertThat(cluster.machine(HOST).root().resolve("etc/resolv.conf")).doesNotExist();
        assertThat(cluster.deploy(YAML)).isEmpty();
    }

    @Test
    void reportsAMasterThatStartsAndEndsAgain() throws IOException {
        cluster.deploy(YAML);
        cluster.machine(HOST)
                .replaceTool(
                        "systemctl",
                        "case $1 in is-active) echo active ;; is-enabled) echo enabled ;; show) echo 3 ;; esac");
        master.isGoneFrom(HOST);

        assertThatThrownBy(() ->
                        cluster.rollout(FolderCluster.inventory(YAML), second).deploy(() -> {}))
                .hasMessageContainingAll("does not stay up", "slipway daemon: why it does not start")
                .hasMessageNotContaining("timed out");
    }
}
