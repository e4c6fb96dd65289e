package io.slipway.installer.rollout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.installer.testing.FolderMachine;
import io.slipway.testing.SlowTest;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the masters are told about restarts of agents: real steps on folders. */
@SlowTest
class AgentRestartsTest {
    private static final String HOSTS = "masters: [10.0.0.1]\nagents: [10.0.0.4, 10.0.0.5]\n";
    private static final String CHANGED = HOSTS + "agent-settings: {allow-host: other}";

    private final ScriptedMaster master = new ScriptedMaster()
            .members("m-10-0-0-1")
            .with("10.0.0.4", "slaves")
            .with("10.0.0.5", "slaves");
    private FolderCluster cluster;

    @BeforeEach
    void install(@TempDir Path folder) throws IOException {
        cluster = new FolderCluster(folder, master, "10.0.0.1", "10.0.0.4", "10.0.0.5");
        cluster.deploy(HOSTS);
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void announcesEachRestart() throws IOException {
        cluster.deploy(CHANGED);

        assertThat(master.restarts)
                .containsExactly("await 10.0.0.4", "cancel 10.0.0.4", "await 10.0.0.5", "cancel 10.0.0.5");
    }

    @Test
    void anAgentWithItsPreviousConfigurationIsAwaitedUntilItIsBack() {
        master.looksUntilBack = 4;
        String typo = HOSTS + "agent-settings: {allow-host: " + FolderMachine.REFUSED_AT_START + "}";

        assertThatThrownBy(() -> cluster.deploy(typo)).hasMessageContaining("previous configuration again");

        assertThat(master.restarts).containsExactly("await 10.0.0.4", "back 10.0.0.4", "cancel 10.0.0.4");
    }

    @Test
    void anAgentThatDoesNotStartAtAllIsNotAwaited() {
        cluster.machine("10.0.0.4").breakUnits();

        assertThatThrownBy(() -> cluster.deploy(CHANGED)).hasMessageContaining("does not start with that either");

        assertThat(master.restarts).containsExactly("await 10.0.0.4", "cancel 10.0.0.4");
    }

    @Test
    void restartsAgentsAlthoughTheMastersRefuseTheAnnouncement() throws IOException {
        master.awaits = false;

        assertThat(cluster.deploy(CHANGED)).containsExactly("10.0.0.4 agent restart", "10.0.0.5 agent restart");
    }
}
