package io.slipway.installer.rollout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.installer.host.HostException;
import io.slipway.installer.inventory.HostSpec;
import io.slipway.installer.inventory.Inventory;
import io.slipway.installer.inventory.Role;
import io.slipway.installer.plan.Node;
import io.slipway.runtime.time.Clock;
import io.slipway.testing.SlowTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Replaces a master by another host, or by itself: real steps on folders, with scripted masters. */
@SlowTest
class MasterReplacementTest {
    private static final HostSpec OLD = HostSpec.of("10.0.0.1", Role.MASTER);

    @TempDir
    private Path folder;

    private final ScriptedMaster master = new ScriptedMaster().members("m-10-0-0-1");
    private final List<String> told = new ArrayList<>();
    private FolderCluster cluster;

    private void lay(String yaml, String... hosts) throws IOException {
        cluster = new FolderCluster(folder, master, hosts);
        assertThat(cluster.deploy(yaml)).isNotEmpty();
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    private MasterReplacement replacement(Inventory after, String fresh, boolean gone) {
        return new MasterReplacement(
                new MasterReplacement.Setting(cluster.fleet, after, cluster.state, master, Clock.system(), told::add),
                OLD,
                HostSpec.of(fresh, Role.MASTER),
                gone);
    }

    private void run(Inventory after, MasterReplacement replacement, String fresh) {
        replacement.check();
        Node joining = cluster.rollout(after).join(HostSpec.of(fresh, Role.MASTER), replacement::begin);
        replacement.exchange(joining);
        replacement.removeOld();
    }

    @Test
    void newMasterJoinsBeforeTheOldOneLeaves() throws IOException {
        lay("masters: [10.0.0.1]", "10.0.0.1", "10.0.0.2");
        Inventory after = FolderCluster.inventory("masters: [10.0.0.2]");
        MasterReplacement replacement = replacement(after, "10.0.0.2", false);

        run(after, replacement, "10.0.0.2");

        assertThat(master.orders).first().isEqualTo("add m-10-0-0-2");
        assertThat(master.orders).last().isEqualTo("replace m-10-0-0-1 by m-10-0-0-2");
        assertThat(cluster.machine("10.0.0.2").read("/etc/slipway/master.conf"))
                .contains("join = true\n", "members = m-10-0-0-2@10.0.0.2:7071\n");
        assertThat(cluster.machine("10.0.0.1").root().resolve("etc/slipway")).doesNotExist();
        assertThat(new MasterHistory(cluster.state).former()).isEmpty();
        assertThat(cluster.deploy("masters: [10.0.0.2]"))
                .as("there are no more steps")
                .isEmpty();

        master.isGoneFrom("10.0.0.1");
        assertThat(replacement.nonMembers()).isEmpty();
        int asked = master.orders.size();
        run(after, replacement, "10.0.0.2");
        assertThat(master.orders).as("repeated calls change nothing").hasSize(asked);
    }

    @Test
    void keepsTheAgentOnTheHostOfAnOldMaster() throws IOException {
        master.with("10.0.0.1", "slaves");
        lay("masters: [10.0.0.1]\nagents: [10.0.0.1]", "10.0.0.1", "10.0.0.2");
        Inventory after = FolderCluster.inventory("masters: [10.0.0.2]\nagents: [10.0.0.1]");

        run(after, replacement(after, "10.0.0.2", false), "10.0.0.2");

        Path root = cluster.machine("10.0.0.1").root();
        assertThat(root.resolve("etc/slipway/master.conf")).doesNotExist();
        assertThat(root.resolve("var/lib/slipway/master")).doesNotExist();
        assertThat(root.resolve("etc/slipway/agent.conf")).exists();
        assertThat(cluster.machine("10.0.0.1").known().resolve("active-slipway-agent.service"))
                .exists();
    }

    @Test
    void masterWithANewDiskJoinsAgain() throws IOException {
        master.members("m-10-0-0-2", "m-10-0-0-3");
        String yaml = "masters: [10.0.0.1, 10.0.0.2, 10.0.0.3]";
        lay(yaml, "10.0.0.1", "10.0.0.2", "10.0.0.3");
        Path lib = cluster.machine("10.0.0.1").root().resolve("var/lib/slipway");
        Files.writeString(lib.resolve("master/log"), "stale");
        Inventory after = FolderCluster.inventory(yaml);
        MasterReplacement replacement = replacement(after, "10.0.0.1", false);

        Node joining = cluster.rollout(after).join(OLD, replacement::begin);
        assertThat(lib.resolve("master")).isEmptyDirectory();
        assertThat(lib.resolve("master.replaced/log")).hasContent("stale");
        assertThat(MasterReplacement.pending(cluster.state)).contains("10.0.0.1");

        Files.writeString(lib.resolve("master/log"), "fresh");
        replacement.begin(); // like the same command after a kill
        assertThat(lib.resolve("master/log")).hasContent("fresh");
        replacement.exchange(joining);
        replacement.removeOld();
        assertThat(master.orders).containsExactly("replace m-10-0-0-1 by m-10-0-0-1");
        assertThat(MasterReplacement.pending(cluster.state)).isEmpty();
    }

    @Test
    void doesNotResetAMasterThatIsNeededForTheMajority() throws IOException {
        lay("masters: [10.0.0.1]", "10.0.0.1", "10.0.0.2", "10.0.0.3");
        Inventory alone = FolderCluster.inventory("masters: [10.0.0.1]");
        assertThatThrownBy(() -> replacement(alone, "10.0.0.1", false).check())
                .hasMessageContaining("it is the only master");

        master.members("m-10-0-0-2", "m-10-0-0-3");
        Inventory three = FolderCluster.inventory("masters: [10.0.0.1, 10.0.0.2, 10.0.0.3]");
        master.silent("m-10-0-0-2", 1);
        assertThatThrownBy(() -> replacement(three, "10.0.0.1", false).check())
                .isInstanceOf(RolloutException.class)
                .hasMessageContaining("1 of 3 masters do not respond: m-10-0-0-2");
        replacement(three, "10.0.0.1", false).check();
    }

    @Test
    void lostMastersAreSavedForTheUninstallation() throws IOException {
        master.members("m-10-0-0-4", "m-10-0-0-3");
        lay("masters: [10.0.0.2, 10.0.0.3, 10.0.0.4]", "10.0.0.2", "10.0.0.3", "10.0.0.4");
        Inventory after = FolderCluster.inventory("masters: [10.0.0.2, 10.0.0.3, 10.0.0.4]");

        assertThatThrownBy(() -> replacement(after, "10.0.0.2", false).check())
                .isInstanceOfSatisfying(
                        HostException.class, e -> assertThat(e.remedy()).contains("--gone"));
        run(after, replacement(after, "10.0.0.2", true), "10.0.0.2");

        assertThat(master.orders).contains("replace m-10-0-0-1 by m-10-0-0-2");
        assertThat(new MasterHistory(cluster.state).former())
                .singleElement()
                .satisfies(former -> assertThat(former.host().address()).isEqualTo("10.0.0.1"))
                .satisfies(former -> assertThat(former.gone()).isTrue());
    }

    private void grow(String... hosts) {
        Inventory after = FolderCluster.inventory("masters: [10.0.0.1, " + String.join(", ", hosts) + "]");
        new MasterGrowth(
                        new MasterReplacement.Setting(
                                cluster.fleet, after, cluster.state, master, Clock.system(), told::add),
                        after.masters().subList(1, 3))
                .run(cluster.rollout(after));
    }

    @Test
    void growthAddsNoMasterUntilAllRunAndCanBeRepeated() throws IOException {
        lay("masters: [10.0.0.1]", "10.0.0.1", "10.0.0.2", "10.0.0.3", "10.0.0.4");
        cluster.machine("10.0.0.4").breakUnits();
        assertThatThrownBy(() -> grow("10.0.0.2", "10.0.0.4")).hasMessageContaining("does not start");
        assertThat(master.orders).isEmpty();

        grow("10.0.0.2", "10.0.0.3");
        grow("10.0.0.2", "10.0.0.3");

        assertThat(master.orders).containsExactly("add m-10-0-0-2", "add m-10-0-0-3");
        assertThat(cluster.machine("10.0.0.3").read("/etc/slipway/master.conf")).contains("join = true\n");
        assertThat(cluster.starts()).containsOnlyOnce("10.0.0.1 master restart");
        assertThat(new MasterHistory(cluster.state).former())
                .anyMatch(one -> one.host().address().equals("10.0.0.4"));
    }

    @Test
    void keepsTheVolumesOfAHostThatWasDroppedFromTheAgents() throws IOException {
        master.with("10.0.0.1", "slaves");
        lay("masters: [10.0.0.1]\nagents: [10.0.0.1]", "10.0.0.1", "10.0.0.2");
        Path volume = Files.createDirectories(
                cluster.machine("10.0.0.1").root().resolve("var/lib/slipway/agent/agents/0/volumes/f/db"));
        MasterReplacement replacement = replacement(FolderCluster.inventory("masters: [10.0.0.2]"), "10.0.0.2", false);

        assertThatThrownBy(replacement::check).hasMessageContaining("volumes/f/db");
        assertThatThrownBy(replacement::removeOld).hasMessageContaining("volumes/f/db");
        assertThat(volume).exists();
    }
}
