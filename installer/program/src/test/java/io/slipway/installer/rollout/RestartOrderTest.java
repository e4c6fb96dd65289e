package io.slipway.installer.rollout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.client.Master;
import io.slipway.installer.inventory.HostSpec;
import io.slipway.installer.inventory.Role;
import io.slipway.installer.testing.FolderMachine;
import io.slipway.testing.SlowTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** The order in which daemons restart, and what happens if one does not start: real steps on folders. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS) // the cluster is installed once, and each test changes it
@SlowTest
class RestartOrderTest {
    private static final String HOSTS = "masters: [10.0.0.1, 10.0.0.2, 10.0.0.3]\nagents: [10.0.0.4, 10.0.0.5]\n";

    @TempDir
    static Path folder;

    private final ScriptedMaster master = new ScriptedMaster()
            .members("m-10-0-0-2", "m-10-0-0-3", "m-10-0-0-1")
            .with("10.0.0.4", "slaves")
            .with("10.0.0.5", "slaves");
    private FolderCluster cluster;
    private int changes;

    @BeforeAll
    void lay() throws IOException {
        cluster = new FolderCluster(folder, master, "10.0.0.1", "10.0.0.2", "10.0.0.3", "10.0.0.4", "10.0.0.5");
        deploy("");
    }

    @AfterAll
    void close() {
        cluster.close();
    }

    private List<Master> members() {
        return master.at(HostSpec.of("10.0.0.1", Role.MASTER)).masters().list();
    }

    private List<String> deploy(String more) throws IOException {
        return cluster.deploy(HOSTS + more);
    }

    /** New settings for the masters. */
    private String changed() {
        changes++;
        return "master-settings: {max-pings: " + changes + "}\n";
    }

    /** Disabled units are restarted in the same order: only the need for a restart matters. */
    @Test
    void restartsMastersOneAfterTheOtherAndTheLeaderLast() throws IOException {
        String settings = changed();
        assertThat(deploy(settings))
                .containsExactly("10.0.0.2 master restart", "10.0.0.3 master restart", "10.0.0.1 master restart");
        disableMasters();
        assertThat(deploy(settings))
                .as("a disabled unit is enabled without a restart")
                .isEmpty();
        disableMasters();
        assertThat(deploy(changed()))
                .containsExactly("10.0.0.2 master restart", "10.0.0.3 master restart", "10.0.0.1 master restart");
    }

    private void disableMasters() throws IOException {
        for (FolderMachine machine : cluster.machines()) {
            Files.deleteIfExists(machine.known().resolve("enabled-slipway-master.service"));
        }
    }

    @Test
    void restartsAMasterOnlyIfTheOthersHaveAMajority() throws IOException {
        master.silent("m-10-0-0-3", 8);

        assertThat(deploy(changed())).hasSize(3);

        assertThat(master.silencesLeft()).as("it waited for the silent master").isNotPositive();
        assertThat(MasterRestarts.needed(members(), "m-10-0-0-2")).isEmpty();
        master.silent("m-10-0-0-3", 1);
        assertThat(MasterRestarts.needed(members(), "m-10-0-0-2"))
                .contains("1 of 3 masters do not respond: m-10-0-0-3");
    }

    @Test
    void changesNoDaemonIfOneWouldRefuseItsSettings() throws IOException {
        String typo =
                "master-settings: {ping-interval: 10s}\nagent-settings: {allow-host: " + FolderMachine.REFUSED + "}";

        assertThatThrownBy(() -> deploy(typo))
                .isInstanceOf(RolloutException.class)
                .hasMessageContaining("no daemon was changed")
                .hasMessageContaining("10.0.0.4: agent.conf:1: ")
                .hasMessageContaining("10.0.0.5: agent.conf:1: ")
                .hasMessageContaining("cluster.yaml");
        assertThat(cluster.starts()).isEmpty();
        assertThat(cluster.machine("10.0.0.4").read("/etc/slipway/agent.conf")).doesNotContain(FolderMachine.REFUSED);
    }

    /** An error that is only found when the daemon starts. */
    @Test
    void restoresAnAgentsConfigurationAndStopsTheRollout() throws IOException {
        String settings = changed();
        deploy(settings);
        String typo = settings + "agent-settings: {allow-host: " + FolderMachine.REFUSED_AT_START + "}";
        String before = cluster.machine("10.0.0.4").read("/etc/slipway/agent.conf");

        assertThatThrownBy(() -> deploy(typo))
                .isInstanceOf(RolloutException.class)
                .hasMessageContaining("agent 10.0.0.4 does not start with its new configuration")
                .hasMessageContaining("slipway daemon: why it does not start")
                .hasMessageContaining(
                        "It runs with its previous configuration again; correct the new one in cluster.yaml")
                .as("only one hint")
                .hasMessageNotContainingAny("on the host", "Job for", "systemctl status");

        assertThat(cluster.starts()).containsExactly("10.0.0.4 agent restart");
        assertThat(cluster.machine("10.0.0.4").read("/etc/slipway/agent.conf")).isEqualTo(before);
        assertThat(cluster.machine("10.0.0.5").read("/etc/slipway/agent.conf"))
                .isEqualTo(before.replace("10.0.0.4", "10.0.0.5"));
        assertThat(deploy(settings))
                .as("the corrected file leads to no more steps")
                .isEmpty();
    }
}
