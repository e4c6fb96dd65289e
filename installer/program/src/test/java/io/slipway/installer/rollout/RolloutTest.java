package io.slipway.installer.rollout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.installer.fleet.Fleet;
import io.slipway.installer.inventory.HostSpec;
import io.slipway.installer.inventory.Inventory;
import io.slipway.installer.inventory.InventoryReader;
import io.slipway.installer.plan.BundledJava;
import io.slipway.installer.plan.Node;
import io.slipway.installer.plan.ReleaseId;
import io.slipway.installer.plan.Secrets;
import io.slipway.installer.release.ReleaseArchive;
import io.slipway.installer.report.ProgressListener;
import io.slipway.installer.state.StateFolder;
import io.slipway.installer.testing.ScriptedHost;
import io.slipway.runtime.time.Clock;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which hosts are refused before anything is changed. */
class RolloutTest {
    @TempDir
    private Path folder;

    private final Inventory inventory = InventoryReader.read("masters: [10.0.0.1]\nagents: [10.0.0.2, 10.0.0.3]")
            .inventory()
            .orElseThrow();
    private final Map<String, ScriptedHost> hosts = Map.of(
            "10.0.0.1", new ScriptedHost("10.0.0.1", ""),
            "10.0.0.2", new ScriptedHost("10.0.0.2", "detected=192.168.0.2"),
            "10.0.0.3", new ScriptedHost("10.0.0.3", ""));
    private StateFolder state;
    private Fleet fleet;

    @BeforeEach
    void lay() {
        state = StateFolder.of(folder.resolve("cluster.yaml"), "slipway", Clock.system())
                .locked();
        fleet = ScriptedHost.fleet(hosts);
    }

    @AfterEach
    void close() {
        fleet.close();
        state.close();
    }

    private Rollout rollout(Optional<BundledJava> java) {
        return new Rollout(new Rollout.Setting(
                fleet,
                inventory,
                state,
                new ReleaseArchive(folder.resolve("slipway.tar.gz"), new ReleaseId("0.1.0", "d1gest", java)),
                nodes -> new Secrets("slipway-1", "0123456789abcdef", Optional.empty()),
                false,
                new ScriptedMaster(),
                Clock.system(),
                false,
                line -> {},
                ProgressListener.NONE));
    }

    private List<String> worked(Rollout rollout) {
        return rollout.nodes(inventory.hosts()).stream().map(Node::address).toList();
    }

    @Test
    void doesNotChangeHostsOfAnotherCluster() {
        state.write("cluster-id", "slipway-1");
        hosts.get("10.0.0.1").installed("slipway-1");
        hosts.get("10.0.0.3").installed("other-7");
        Rollout rollout = rollout(Optional.empty());

        assertThat(worked(rollout)).containsExactly("10.0.0.1", "192.168.0.2");
        HostSpec foreign = inventory.hosts().get(2);
        assertThat(rollout.failures()).containsOnlyKeys(foreign);
        assertThat(rollout.failures().get(foreign))
                .contains("belongs to the cluster other-7", "expected slipway-1", "slipway install uninstall");
    }

    @Test
    void refusesHostsOfAnotherCluster() {
        hosts.get("10.0.0.1").installed("slipway-1");
        Rollout rollout = rollout(Optional.empty());

        assertThat(worked(rollout)).containsExactly("192.168.0.2", "10.0.0.3");
        assertThat(rollout.failures().get(inventory.hosts().get(0)))
                .contains("nothing was deployed from this folder yet");
    }

    @Test
    void savesTheAddressesOfHosts() {
        worked(rollout(Optional.empty()));

        assertThat(KnownAddresses.of(state, inventory.hosts().get(1))).contains("192.168.0.2");
        assertThat(KnownAddresses.of(state, inventory.hosts().get(2))).contains("10.0.0.3");
    }

    /** The log of a master contains its first address, and a script for ip-detect may fail or change its output. */
    @Test
    void refusesMastersWithAChangedOrMissingAddress() {
        state.write("cluster-id", "slipway-1");
        worked(rollout(Optional.empty()));
        hosts.get("10.0.0.1").installed("slipway-1");
        hosts.get("10.0.0.1").facts("master-installed=yes\ndetected=192.168.0.9");
        hosts.get("10.0.0.2").facts("detected=");
        Rollout rollout = rollout(Optional.empty());

        assertThat(worked(rollout)).containsExactly("10.0.0.3");
        assertThat(rollout.failures().get(inventory.hosts().get(0)))
                .contains("installed with the address 10.0.0.1", "now reach it at 192.168.0.9");
        assertThat(rollout.failures().get(inventory.hosts().get(1))).contains("ip-detect printed nothing");
    }

    @Test
    void refusesAnotherReleaseWhileAnAgentHasOnlyAnOlderJava() {
        rollout(Optional.empty()).checkJava();
        hosts.get("10.0.0.3").facts("os=debian 13\njava=21 /usr/lib/jvm/java-21");

        assertThatThrownBy(rollout(Optional.empty())::checkJava)
                .hasMessageContainingAll("10.0.0.3: no Java 25 or newer", "install openjdk-25-jre-headless")
                .hasMessageNotContaining("10.0.0.1");
        rollout(Optional.of(new BundledJava("Linux", "x86_64"))).checkJava();
    }

    @Test
    void refusesABundledJavaForAnotherArchitecture() {
        hosts.get("10.0.0.3").facts("arch=aarch64");
        Rollout rollout = rollout(Optional.of(new BundledJava("Linux", "x86_64")));

        assertThat(worked(rollout)).containsExactly("10.0.0.1", "192.168.0.2");
        assertThat(rollout.failures().get(inventory.hosts().get(2)))
                .contains("Java in the archive is for Linux x86_64, but the machine is Linux aarch64");
    }
}
