package io.slipway.installer.rollout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.installer.fleet.Fleet;
import io.slipway.installer.host.HostException;
import io.slipway.installer.inventory.HostSpec;
import io.slipway.installer.inventory.Inventory;
import io.slipway.installer.inventory.InventoryReader;
import io.slipway.installer.plan.Node;
import io.slipway.installer.state.StateFolder;
import io.slipway.installer.testing.ScriptedHost;
import io.slipway.runtime.time.Clock;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Removes an agent from a cluster with scripted masters and hosts. */
class NodeRemovalTest {
    private static final String RUNNING = "own-unit=slipway-agent";

    @TempDir
    private Path folder;

    private final Inventory inventory = InventoryReader.read(
                    "cluster-name: plant\nmasters: [10.0.0.1]\nagents: [a1.example, 10.0.0.3]")
            .inventory()
            .orElseThrow();
    private final HostSpec spec = inventory.agents().get(0);
    private final ScriptedHost host = new ScriptedHost("a1.example", "detected=10.0.0.2\n" + RUNNING);
    private final ScriptedMaster master =
            new ScriptedMaster().with("10.0.0.2", "slaves").with("10.0.0.3", "slaves");
    private final List<String> told = new ArrayList<>();
    private StateFolder state;
    private Fleet fleet;
    private boolean deleteVolumes;

    @BeforeEach
    void lay() {
        state = StateFolder.of(folder.resolve("cluster.yaml"), "plant", Clock.system())
                .locked();
        state.write("cluster-id", "plant-1");
        host.installed("plant-1");
        fleet = ScriptedHost.fleet(Map.of("a1.example", host));
    }

    @AfterEach
    void close() {
        fleet.close();
        state.close();
    }

    private NodeRemoval removal(Duration drainLimit) {
        return new NodeRemoval(new NodeRemoval.Setting(
                fleet,
                inventory,
                state,
                master,
                Clock.system(),
                drainLimit,
                Duration.ofHours(1),
                deleteVolumes,
                told::add));
    }

    private NodeRemoval removal() {
        return removal(Duration.ofSeconds(30));
    }

    @Test
    void drainsTheAgentBeforeItIsRemoved() {
        removal().remove(spec);

        assertThat(master.orders).containsExactly("drain 10.0.0.2", "forget 10.0.0.2");
        assertThat(host.isCleared()).isTrue();
    }

    @Test
    void waitsForARunBeforeTheDrainLimitBegins() {
        master.looksAtRun = 3;

        removal(Duration.ZERO).remove(spec);

        assertThat(master.orders).containsExactly("drain 10.0.0.2", "forget 10.0.0.2");
        assertThat(told).containsOnlyOnce("10.0.0.2  waiting: run 7");
    }

    @Test
    void survivesTheRestartOfAMaster() {
        master.failing = 2;

        removal().remove(spec);

        assertThat(master.orders).containsExactly("drain 10.0.0.2", "forget 10.0.0.2");
    }

    @Test
    void keepsTheHostWhenTheDrainTimesOut() {
        master.drains = false;

        assertThatThrownBy(() -> removal(Duration.ZERO).remove(spec))
                .isInstanceOf(RolloutException.class)
                .hasMessageContaining("the node is draining");
        assertThat(host.isCleared()).isFalse();
    }

    /** The installer was killed after the agent had been stopped, so the end of its tasks would never be reported. */
    @Test
    void continuesWithAStoppedAgent() {
        host.facts("detected=10.0.0.2");
        master.drains = false;

        removal(Duration.ZERO).remove(spec);

        assertThat(master.orders).containsExactly("forget 10.0.0.2");
        assertThat(host.isCleared()).isTrue();
    }

    @Test
    void continuesWithAnUnknownAgent() {
        master.with("10.0.0.2", "unreachable");

        removal().remove(spec);

        assertThat(master.orders).containsExactly("forget 10.0.0.2");
    }

    @Test
    void repeatedRemovalChangesNothing() {
        removal().remove(spec);
        removal().remove(spec);

        assertThat(master.orders).containsExactly("drain 10.0.0.2", "forget 10.0.0.2");
        assertThat(told).last().asString().contains("the masters did not know the agent");
    }

    @Test
    void doesNotChangeHostsOfOtherClusters() {
        host.installed("other-7");

        assertThatThrownBy(() -> removal().remove(spec))
                .isInstanceOf(HostException.class)
                .hasMessageContaining("a1.example: the host belongs to the cluster other-7")
                .hasMessageContaining("expected plant-1");
        assertThat(master.orders).isEmpty();
        assertThat(host.isCleared()).isFalse();
    }

    @Test
    void explainsHowToRemoveALostMachine() {
        assertThatThrownBy(() -> removal().remove(inventory.agents().get(1)))
                .isInstanceOfSatisfying(HostException.class, e -> {
                    assertThat(e.found()).startsWith("10.0.0.3: ");
                    assertThat(e.remedy()).contains("--gone");
                });
        assertThat(master.orders).isEmpty();
    }

    @Test
    void removesALostMachineByItsLastAddress() {
        KnownAddresses.save(state, List.of(new Node(spec, "10.0.0.2", "")));

        assertThat(removal().forget(spec)).isEmpty();

        assertThat(master.orders).containsExactly("forget 10.0.0.2");
        assertThat(host.isCleared()).isFalse();
    }

    @Test
    void reportsAnUnknownAgent() {
        assertThat(removal().forget(spec))
                .get()
                .asString()
                .contains("do not know an agent a1.example", "they know 10.0.0.2, 10.0.0.3");
        assertThat(master.orders).isEmpty();
    }

    private void record(String address, String path) {
        master.volumes = """
            {"id": "db#0", "app": "/db", "instance": 0, "state": "kept", "host": "%s", "folder": "%s"}""".formatted(address, path);
    }

    @Test
    void refusesVolumesUnlessTheyAreToBeDeleted() {
        record("10.0.0.2", "/v/db");
        host.volumes("HOME /v/db\nDISK /mnt/other\nENGINE orders\n");

        assertThatThrownBy(() -> removal().check(List.of(spec), false))
                .hasMessageContainingAll(
                        "/db, instance 0: db#0 (kept)",
                        "/mnt/other",
                        "orders",
                        "volume move",
                        "SERVICE replace",
                        "--delete-volumes")
                .hasMessageNotContaining("/v/db");
        assertThat(master.orders).isEmpty();

        deleteVolumes = true;
        assertThat(removal().check(List.of(spec), false)).hasSize(1);
        removal().remove(spec);
        assertThat(host.isCleared()).isTrue();
    }

    @Test
    void keepsAVolumeThatCameAfterTheCheckAndThatTheMastersDoNotList() {
        assertThat(removal().check(List.of(spec), false)).isEmpty();
        host.volumes("HOME /v/late\n");

        assertThatThrownBy(() -> removal().remove(spec)).hasMessageContaining("/v/late");
        assertThat(master.orders).containsExactly("drain 10.0.0.2");
        assertThat(host.isCleared()).isFalse();
    }

    @Test
    void refusesAVolumeThatOnlyTheMastersKnowButNotOneOfAnotherNode() {
        record("10.0.0.2", "");
        assertThatThrownBy(() -> removal().check(List.of(spec), false)).hasMessageContaining("db#0");

        record("10.0.0.3", "");
        assertThat(removal().check(List.of(spec), false)).isEmpty();
    }

    @Test
    void listsTheVolumesOfALostMachineAndRefusesIfItStillAnswers() {
        List<HostSpec> lost = inventory.agents().subList(1, 2);
        record("10.0.0.3", "");
        assertThat(removal().check(lost, true)).singleElement().asString().contains("db#0");

        record("10.0.0.3", "/v/db");
        assertThatThrownBy(() -> removal().check(lost, true)).hasMessageContaining("is not gone");
    }
}
