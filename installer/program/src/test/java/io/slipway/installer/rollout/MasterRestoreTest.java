package io.slipway.installer.rollout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.client.Backups;
import io.slipway.client.json.Json;
import io.slipway.installer.inventory.HostSpec;
import io.slipway.installer.inventory.Role;
import io.slipway.installer.release.ReleaseArchive;
import io.slipway.installer.testing.FolderMachine;
import io.slipway.runtime.time.Clock;
import io.slipway.testing.SlowTest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Lost masters on machines that are folders. */
@SlowTest
class MasterRestoreTest {
    private static final String ONE = "masters: [m1]\nagents: [a1]\n";
    private static final String HOME = "var/lib/slipway/master/";

    /** Stands in for 'slipway restore', and for the master that then adopts the tasks. */
    private static final String PROGRAM = """
        #!/bin/sh
        [ "$1" = restore ] || exit 0
        home=${4%/etc/*}/var/lib/slipway/master
        mkdir "$home/log" && cp "$2" "$home/log/format" && echo "adopted with $5" >"$home/restore-report.txt"
        """;

    private final ScriptedMaster master =
            new ScriptedMaster().with("a1", "slaves").members("m-m1");
    private List<HostSpec> replaced = List.of();
    private RestoredSchedule access = new RestoredSchedule("", Json.object().as(Backups.ScheduleChange.class));
    private FolderCluster cluster;
    private ReleaseArchive release;

    @BeforeEach
    void install(@TempDir Path folder) throws IOException {
        cluster = new FolderCluster(folder, master, "m1", "m2", "m3", "a1");
        Path distribution = FolderMachine.distribution(folder, "restoring");
        Files.writeString(distribution.resolve("bin/slipway"), PROGRAM);
        release = ReleaseArchive.pack(distribution, folder.resolve("archives"));
        cluster.deploy(ONE);
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    private MasterReplacement.Setting setting(String yaml) {
        return new MasterReplacement.Setting(
                cluster.fleet, FolderCluster.inventory(yaml), cluster.state, master, Clock.system(), line -> {});
    }

    private List<String> restore(String yaml, boolean force) {
        MasterRestore restore = new MasterRestore(
                setting(yaml),
                cluster.rollout(FolderCluster.inventory(yaml), release),
                new MasterRestore.Order(
                        "backup".getBytes(StandardCharsets.UTF_8), Set.of("m1"), true, false, replaced, 0, access));
        restore.check(force);
        return restore.run(() -> {});
    }

    private void write(String host, String path, String text) throws IOException {
        Path file = cluster.machine(host).root().resolve(path);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }

    @Test
    void foundsNoEmptyClusterOnceAnAgentHasRegistered() throws IOException {
        LostState lost = new LostState(setting(ONE));
        lost.check();
        write("a1", "var/lib/slipway/agent/agents/0/meta/agent.json", "");
        assertThatThrownBy(lost::check).hasMessageContainingAll("none of the masters", "slipway install restore FILE");
        write("m1", HOME + "log/format", "slipway-log 1");
        lost.check();
        assertThatThrownBy(new LostState(setting(ONE.replace("m1", "m1, m2, m3")))::check)
                .hasMessageContaining("most masters");
    }

    @Test
    void mastersThatAreAboutToJoinHaveLostNothing() throws IOException {
        MasterReplacement.Setting three = setting(ONE.replace("m1", "m1, m2, m3"));
        Runnable check = () ->
                new LostState(three).checkWithout(three.inventory().masters().subList(1, 3));
        write("a1", "var/lib/slipway/agent/agents/0/meta/agent.json", "");
        assertThatThrownBy(check::run).hasMessageContaining("none of the masters");
        write("m1", HOME + "log/format", "slipway-log 1");
        check.run();
    }

    @Test
    void aMasterThatBeganAnEmptyLogIsRefusedAndRestored() throws IOException {
        write("m1", HOME + "log/format", "slipway-log 2");
        LostState lost = new LostState(setting(ONE));
        lost.remember();
        lost.check();
        master.log = "second";

        assertThatThrownBy(lost::check).hasMessageContaining("begun an empty one");
        assertThat(restore(ONE, false)).contains("adopted with --agents=a1");
    }

    @Test
    void sparesALivingClusterAndKeepsTheLogOfAStoppedOne() throws IOException {
        write("m1", HOME + "log/format", "newer");
        String moved = ONE.replace("m1", "m2");
        assertThatThrownBy(() -> restore(moved, true)).hasMessageContaining("the cluster is alive");
        Files.delete(cluster.machine("m1").known().resolve("active-slipway-master.service"));
        assertThatThrownBy(() -> restore(moved, false)).hasMessageContaining("still have their state");
        assertThat(cluster.machine("m2").root()).isEmptyDirectory();

        restore(moved, true);

        String token = cluster.state.read(MasterRestore.PENDING).orElseThrow();
        assertThat(cluster.machine("m1").read("/" + HOME + "before-" + token + "/log/format"))
                .isEqualTo("newer");
        assertThat(cluster.machine("m2").read("/" + HOME + "log/format")).isEqualTo("backup");
        assertThat(cluster.machine("a1").read("/etc/slipway/agent.conf")).contains("masters = http://m2:7070\n");
    }

    @Test
    void continuesWithTheRestoredLogAfterAnInterruption() throws IOException {
        String three = ONE.replace("m1", "m1, m2, m3");
        Files.delete(cluster.machine("m1").known().resolve("active-slipway-master.service"));
        cluster.machine("m3").breakUnits();
        assertThatThrownBy(() -> restore(three, false)).hasMessageContaining("m3");
        write("m1", HOME + "log/format", "written since");
        Files.delete(cluster.machine("m3").known().resolve("broken"));

        restore(three, false);

        assertThat(cluster.machine("m1").read("/" + HOME + "log/format")).isEqualTo("written since");
        assertThat(master.orders).containsExactly("add m-m2", "add m-m3");
        assertThat(cluster.machine("m2").read("/etc/slipway/master.conf")).contains("join = true");

        int before = cluster.starts().size();
        cluster.rollout(FolderCluster.inventory(three), release).deploy(() -> {});
        assertThat(cluster.starts().stream().skip(before))
                .as("only the restored master knows which apps it has to spread")
                .noneMatch(start -> start.startsWith("m1 master"));
    }

    @Test
    void marksReplacedAgentsAsGoneButNoneThatHasItsState() throws IOException {
        Files.delete(cluster.machine("m1").known().resolve("active-slipway-master.service"));
        write("a1", "var/lib/slipway/agent/agents/0/meta/agent.json", "");
        replaced = List.of(HostSpec.of("a1", Role.AGENT));
        assertThatThrownBy(() -> restore(ONE.replace("a1", "m3"), false)).hasMessageContaining("a1 is left out");
        master.with("burnt", "unreachable").with("away", "unreachable");
        replaced = List.of(HostSpec.of("burnt", Role.AGENT));
        assertThat(restore(ONE, false)).contains("The former agents on burnt are marked as gone.");
        assertThat(master.orders).containsExactly("forget burnt");
        master.volumes = "{\"state\":\"lost\"},{\"state\":\"in-use\"}";
        assertThat(LostAgents.adviceOnVolumes(setting(ONE)).orElseThrow())
                .contains("1 volume,")
                .endsWith("slipway backup volume restore --lost");
    }

    @Test
    void theScheduleTakesTheS3KeyOfTheRestore() throws IOException {
        Files.delete(cluster.machine("m1").known().resolve("active-slipway-master.service"));
        master.backupsTo = "s3://backups/prod";
        master.validKeys = List.of("new:key");
        access = new RestoredSchedule(
                "s3://backups/prod/",
                Json.object().with("s3Credentials", "new:key").as(Backups.ScheduleChange.class));

        assertThat(restore(ONE, false)).anyMatch(note -> note.contains("now reaches s3://backups/prod"));
        assertThat(master.s3Key).isEqualTo("new:key");
    }
}
