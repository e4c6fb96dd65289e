package io.slipway.installer.rollout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.installer.release.ReleaseArchive;
import io.slipway.installer.testing.FolderMachine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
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
    private ReleaseArchive first;
    private ReleaseArchive second;

    @BeforeEach
    void create() throws IOException {
        cluster = new FolderCluster(folder, master, HOST);
        first = release("0.4.0", 4, "");
        second = release("0.10.0", 5, "# Not in the catalogue.\n\nkafka 4.3.1-0.2.0\n");
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    private ReleaseArchive release(String version, int level, String superseded) throws IOException {
        Path distribution = FolderMachine.distribution(folder, version);
        write(distribution.resolve("lib/client/slipway-replication-" + version + ".jar"), "");
        write(distribution.resolve("format-level"), level + "\n");
        write(distribution.resolve("universe/superseded.txt"), superseded);
        return ReleaseArchive.pack(distribution, folder.resolve("archives"));
    }

    private static void write(Path file, String text) throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }

    private ReleaseChange changeTo(ReleaseArchive release) {
        return changeTo(release, false);
    }

    private ReleaseChange changeTo(ReleaseArchive release, boolean repairs) {
        return cluster.rollout(FolderCluster.inventory(YAML), release).releaseChange(repairs);
    }

    @Test
    void refusesAReleaseThatCannotReadTheLogAlsoWhileMastersAreDown() throws IOException {
        Path format = cluster.machine(HOST).root().resolve("var/lib/slipway/master/log/format");
        master.isGoneFrom(HOST);
        write(format, "slipway-log 4");
        changeTo(first).checkLog();

        write(format, "slipway-log 5");
        changeTo(second).checkLog();
        assertThatThrownBy(changeTo(first)::checkLog)
                .hasMessageContainingAll("reads up to format level 4", "finalized at level 5");
    }

    @Test
    void namesEachNodeThatIsTooOld() {
        master.members("m-old", "m-silent").with("a-old", "slaves").with("a-last", "slaves");
        master.versions.putAll(Map.of("m-silent", "", "a-last", "0.4.0"));
        changeTo(second).checkNodes();

        master.versions.putAll(Map.of("m-old", "0.3.0+9603ca02", "a-old", "0.2.0"));
        assertThatThrownBy(changeTo(second)::checkNodes)
                .hasMessageContainingAll(
                        "master m-old runs Slipway 0.3.0", "agent a-old runs Slipway 0.2.0", "the command of 0.4.0")
                .hasMessageNotContainingAny("a-last", "m-silent");
    }

    @Test
    void namesTheUpdateOfEachSupersededPackage() {
        String kafka = """
            {"appId": "%s", "packageInformation": {"packageDefinition": {"name": "kafka", "version": "%s"}}}""";
        master.packages = List.of(kafka.formatted("/shop/bus", "4.3.1-0.2.0"), kafka.formatted("/kafka", "4.3.1-0.4.0"))
                .toString();
        changeTo(first).checkPrograms();
        assertThatThrownBy(changeTo(second)::checkPrograms)
                .hasMessageContaining("slipway package update kafka --app-id /shop/bus")
                .hasMessageNotContaining("/kafka");
    }

    @Test
    void aQuestionWithoutAnAnswerStopsTheChangeUnlessItRepairsSilentMasters() {
        master.packages = "";
        assertThatThrownBy(changeTo(second, true)::checkPrograms)
                .hasMessageContaining("cannot check the installed packages");

        master.isGoneFrom(HOST);
        assertThatThrownBy(changeTo(second)::checkNodes).hasMessageContainingAll("no master responds", "--no-backup");
        changeTo(second, true).checkNodes();
        changeTo(second, true).checkPrograms();
    }

    @Test
    void refusesAReleaseWithoutTheProgramsOfInstalledPackages() {
        master.apps = """
    {"id": "/kafka", "fetch": [{"uri": "mvn:io.slipway:package-kafka:0.5.0"}]},
    {"id": "/edge", "fetch": [{"uri": "mvn:io.slipway:package-edge:0.4.0"}]}
    """;
        changeTo(second).checkPrograms();
        assertThatThrownBy(changeTo(first)::checkPrograms)
                .hasMessageContaining("/kafka needs io.slipway:package-kafka:0.5.0")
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
