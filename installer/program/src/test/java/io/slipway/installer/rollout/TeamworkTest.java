package io.slipway.installer.rollout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.installer.inventory.Inventory;
import io.slipway.installer.plan.Node;
import io.slipway.installer.state.StateFolder;
import io.slipway.installer.team.SharedState;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.time.Clock;
import io.slipway.testing.SlowTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two folders manage one cluster of three masters. */
@SlowTest
class TeamworkTest {
    private static final String YAML = "masters: [m1, m2, m3]\nagents: [a1]\n";

    private final Inventory inventory = FolderCluster.inventory(YAML);
    private FolderCluster cluster;
    private StateFolder copy;

    @BeforeEach
    void install(@TempDir Path folder) throws IOException {
        cluster = new FolderCluster(
                folder,
                new ScriptedMaster().with("a1", "slaves").members("m-m1", "m-m2", "m-m3"),
                "m1",
                "m2",
                "m3",
                "a1");
        cluster.deploy(YAML);
        copy = StateFolder.of(folder.resolve("bob/cluster.yaml"), "slipway", Clock.system())
                .locked();
        copy.write("cluster-id", cluster.state.clusterId().orElseThrow());
    }

    @AfterEach
    void close() {
        copy.close();
        cluster.close();
    }

    private SharedState run(StateFolder state, String user) {
        return new SharedState(cluster.fleet, inventory.masters(), state, user, note -> {});
    }

    @Test
    void aSecondRunIsLockedOutAndThenStaleUntilItTakesOver() {
        SharedState bob = run(copy, "bob");
        try (SharedState ann = run(cluster.state, "ann")) {
            ann.lock();
            ann.begin(Instant.EPOCH, Ids.secure());
            assertThatThrownBy(bob::lock).hasMessageContaining("another installer is working on this cluster: ann");
            assertThat(bob.staleness().orElseThrow()).contains("generation 1 (ann at", "take-over");
            ann.publish(() -> Optional.of(new byte[] {7}));
        }
        bob.lock();
        SharedState.Sealed files = bob.fetch().orElseThrow();
        assertThat(files.files()).containsExactly(7);
        bob.accept(files.generation());
        assertThat(bob.staleness()).isEmpty();
        bob.begin(Instant.EPOCH, Ids.secure());
        assertThat(run(cluster.state, "ann").staleness().orElseThrow()).contains("generation 2 (bob at");
    }

    @Test
    void aMasterThatIsDownStaysInThePlanAndAFolderOnOneDiskIsNamed() throws IOException {
        Rollout rollout = cluster.rollout(inventory);
        List<Node> reached = rollout.nodes(inventory.hosts()).stream()
                .filter(node -> !node.address().equals("m2"))
                .toList();
        assertThat(rollout.plan(reached).values()).hasSize(3).allMatch(List::isEmpty);

        BackupFolder folder = new BackupFolder(new MasterReplacement.Setting(
                cluster.fleet, inventory, cluster.state, cluster.master, Clock.system(), line -> {}));
        folder.create("/var/backups/slipway");
        Files.createFile(cluster.machine("m2").root().resolve("var/backups/slipway/one"));
        assertThat(folder.warning("/var/backups/slipway", "one").orElseThrow()).contains("missing on m1, m3");
    }
}
