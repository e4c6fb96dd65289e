package io.slipway.agent.container.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.agent.container.ContainerExit.OutOfMemory;
import io.slipway.agent.container.ContainerLimits;
import io.slipway.mesosapi.ContainerId;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** On plain folders: which settings are written where. What the kernel makes of them, ProcessContainerizerTest tells. */
class CgroupsTest {
    private static final ContainerId ID = new ContainerId("c1");

    @TempDir
    Path root;

    private Path mountInfo;
    private Path own;

    @BeforeEach
    void files() throws Exception {
        mountInfo = root.resolve("mountinfo");
        own = Files.writeString(root.resolve("own"), "0::/user.slice/user-1000.slice/session-1.scope\n");
    }

    private Cgroups discover() {
        return new CgroupDiscovery(own, "me", Optional.empty()).discover(mountInfo);
    }

    private void mount(String type, String name, String options) throws Exception {
        Path folder = Files.createDirectories(root.resolve(name));
        String line = "30 23 0:26 / " + folder + " rw,relatime shared:9 - " + type + " cgroup rw," + options + "\n";
        Files.writeString(
                mountInfo, line, java.nio.file.StandardOpenOption.CREATE, java.nio.file.StandardOpenOption.APPEND);
    }

    private void settings(Path folder, String... names) throws Exception {
        Files.createDirectories(folder);
        for (String name : names) {
            Files.writeString(folder.resolve(name), "");
        }
    }

    private String value(Path folder, String name) throws Exception {
        return Files.readString(folder.resolve(name));
    }

    @Test
    void writesTheLimitsOfVersionTwo() throws Exception {
        mount("cgroup2", "unified", "nsdelegate");
        Path base = root.resolve("unified/slipway/me");
        settings(base, "cgroup.subtree_control");
        Files.writeString(base.resolve("cgroup.subtree_control"), "cpu memory pids\n");
        Cgroups cgroups = discover();
        Path folder = base.resolve("c1");
        settings(folder, "memory.max", "memory.swap.max", "memory.oom.group", "cpu.weight", "cpu.max", "pids.max");
        Cgroup cgroup = cgroups.create(ID, new ContainerLimits(1500, 64 << 20), true, 99);
        assertThat(value(folder, "memory.max")).isEqualTo("67108864");
        assertThat(value(folder, "memory.swap.max")).isEqualTo("0");
        assertThat(value(folder, "memory.oom.group")).isEqualTo("1");
        assertThat(value(folder, "cpu.weight")).isEqualTo("150");
        assertThat(value(folder, "cpu.max")).isEqualTo("150000 100000");
        assertThat(value(folder, "pids.max")).isEqualTo("99");
        assertThat(cgroup.joinFiles()).containsExactly(folder.resolve("cgroup.procs"));
        assertThat(cgroup.outOfMemory()).isNull();
        Files.writeString(folder.resolve("memory.events"), "low 0\noom 1\noom_kill 2\n");
        Files.writeString(folder.resolve("memory.peak"), "67108864\n");
        assertThat(cgroup.outOfMemory()).isEqualTo(new OutOfMemory(67108864, 67108864, 2, false));
        Files.writeString(folder.resolve("memory.events"), "low 0\noom 0\noom_kill 1\n");
        assertThat(cgroup.outOfMemory()).isEqualTo(new OutOfMemory(67108864, 67108864, 1, true));
        settings(folder, "cgroup.kill");
        cgroup.killAll();
        assertThat(value(folder, "cgroup.kill")).isEqualTo("1");
    }

    @Test
    void keepsTheProcessorWeightWithinTheKernelsBounds() {
        assertThat(CgroupV2.weight(1000)).isEqualTo(100);
        assertThat(CgroupV2.weight(1)).isEqualTo(1);
        assertThat(CgroupV2.weight(500_000)).isEqualTo(10_000);
    }

    @Test
    void prefersVersionOneWhereItHasTheControllers() throws Exception {
        mount("cgroup2", "unified", "");
        mount("cgroup", "memory", "memory");
        mount("cgroup", "cpu,cpuacct", "cpu,cpuacct");
        Cgroups cgroups = discover();
        assertThat(cgroups.describe()).isEqualTo("control groups v1 (cpu, cpuacct, memory)");
        settings(root.resolve("memory/slipway/me/c1"), "memory.limit_in_bytes");
        settings(root.resolve("cpu,cpuacct/slipway/me/c1"), "cpu.shares", "cpu.cfs_quota_us", "cpu.cfs_period_us");
        Cgroup cgroup = cgroups.create(ID, new ContainerLimits(500, 64 << 20), false, 99);
        assertThat(value(root.resolve("memory/slipway/me/c1"), "memory.limit_in_bytes"))
                .isEqualTo("67108864");
        assertThat(value(root.resolve("cpu,cpuacct/slipway/me/c1"), "cpu.shares"))
                .isEqualTo("512");
        assertThat(value(root.resolve("cpu,cpuacct/slipway/me/c1"), "cpu.cfs_quota_us"))
                .isEmpty();
        assertThat(cgroup.joinFiles()).as("a shared hierarchy is joined once").hasSize(2);
    }

    @Test
    void reportsMissingControllers() throws Exception {
        assertThat(discover().describe())
                .isEqualTo("no control groups, so no limit on memory, processor or processes "
                        + "(this machine has no control groups)");
        mount("cgroup2", "unified", "");
        assertThat(discover().describe()).contains("controllers not enabled in", "all controllers");
    }

    @Test
    void removesTheCgroupsOfUnknownContainers() throws Exception {
        mount("cgroup", "pids", "pids");
        Cgroups cgroups = discover();
        Path base = root.resolve("pids/slipway/me");
        Files.createDirectories(base.resolve("c1"));
        Files.createDirectories(base.resolve("gone/below"));
        cgroups.removeOrphans(Set.of(ID));
        assertThat(base.resolve("c1")).exists();
        assertThat(base.resolve("gone")).doesNotExist();
        cgroups.removeIfUnused();
        assertThat(base).exists();
        cgroups.removeOrphans(Set.of());
        cgroups.removeIfUnused();
        assertThat(root.resolve("pids/slipway")).doesNotExist();
    }

    @Test
    void removesTheEmptyCgroupsOfFormerAgents() throws Exception {
        mount("cgroup2", "unified", "");
        Cgroups cgroups = discover();
        Path top = root.resolve("unified/slipway");
        settings(top.resolve("lost/task/below"));
        settings(top.resolve("other/task"), "cgroup.procs");
        settings(top.resolve("other/late"));
        Files.writeString(top.resolve("other/task/cgroup.procs"), "4242\n");
        settings(top.resolve("me/mine"));
        Set<Path> left = cgroups.emptyOfOtherAgents();
        assertThat(left).containsExactly(top.resolve("lost/task"), top.resolve("other/late"));
        settings(top.resolve("other/late"), "cgroup.procs");
        Files.writeString(top.resolve("other/late/cgroup.procs"), "4243\n");
        Cgroups.removeIfStillEmpty(left);
        assertThat(top.resolve("lost")).doesNotExist();
        assertThat(top.resolve("other/late")).exists();
        assertThat(top.resolve("me/mine")).exists();
    }

    @Test
    void recreatesItsPartWhenAnotherAgentHasRemovedIt() throws Exception {
        mount("cgroup2", "unified", "");
        Cgroups cgroups = discover();
        Path top = root.resolve("unified/slipway");
        settings(top, "cgroup.subtree_control");
        Files.delete(top.resolve("me"));
        assertThat(cgroups.create(ID, new ContainerLimits(500, 0), false, 99)).isNotNull();
        assertThat(top.resolve("me/c1")).exists();
        assertThat(value(top, "cgroup.subtree_control")).startsWith("+pids");
    }

    @Test
    void readsProcessLines() {
        String line = "4242 (a) b (c) S 1 4240 4239 0 -1 4194304 100 0 0 0 250 150 0 0 20 0 1 0 777 1000 25 0 0";
        ProcessTable.Entry entry = ProcessTable.parse(4242, line).orElseThrow();
        assertThat(entry).isEqualTo(new ProcessTable.Entry(4242, 4240, 4239, "777", 2.5, 1.5, 25 * 4096L));
        assertThat(ProcessTable.parse(1, line.replace(") S", ") Z"))).isEmpty();
        byte[] environ = "A=1\0SLIPWAY_CONTAINER_ID=x\0B=2\0".getBytes();
        assertThat(ProcessTable.contains(environ, "SLIPWAY_CONTAINER_ID=x".getBytes()))
                .isTrue();
        assertThat(ProcessTable.contains(environ, "SLIPWAY_CONTAINER_ID=".getBytes()))
                .isFalse();
        assertThat(ProcessTable.contains(environ, "CONTAINER_ID=x".getBytes())).isFalse();
    }

    @Test
    void quotesForTheShell() {
        assertThat(ShellText.exports(Map.of("A", "it's"))).isEqualTo("export A='it'\\''s'\n");
        assertThat(ShellText.exports(Map.of("a.b", "$x"))).isEqualTo("set -- /usr/bin/env 'a.b=$x' \"$@\"\n");
    }

    @ParameterizedTest
    @CsvSource({
        "cgroup,cpu.shares,1024,me",
        "cgroup,cpu.shares,1024,slipway-me.slice",
        "cgroup2,cpu.weight,100,me",
        "cgroup2,cpu.weight,100,slipway-me.slice"
    })
    void processesAndContainersWeighAsMuchAsTheirCpus(String type, String file, int one, String parent)
            throws Exception {
        mount(type, "cpu", "cpu");
        CpuWeights weights = discover().cpuWeights(8).orElseThrow();
        Path processes = root.resolve("cpu/slipway");
        Path containers = root.resolve("cpu/slipway.slice");
        for (String task : List.of("me/kafka", "other/cassandra", "me/ended")) {
            Path group = Files.createDirectories(processes.resolve(task));
            Files.writeString(group.resolve(file), String.valueOf(2 * one));
            Files.writeString(group.resolve("cgroup.procs"), task.endsWith("ended") ? "" : "7\n");
        }
        Path members =
                Files.createDirectories(containers.resolve(parent).resolve("c")).resolve("cgroup.procs");

        // The cpus of the containers, then both weights, in thousandths.
        for (int[] row : new int[][] {{2000, 2000, 1000}, {12_000, 1000, 3000}, {250, 8000, 500}, {0, 1000, 1000}}) {
            for (Path group : List.of(processes, containers, containers.resolve(parent))) {
                settings(group, file);
            }
            Files.writeString(members, row[0] == 0 ? "" : "8\n");
            weights.balance(row[0]);
            assertThat(value(processes, file)).isEqualTo(String.valueOf(row[1] * one / 1000));
            assertThat(value(containers, file)).isEqualTo(String.valueOf(row[2] * one / 1000));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"cpu.idle", "cpu.weight"})
    void borrowersOfVersionTwoHaveAnIdleTreeThatTheyLeaveToBeKilled(String file) throws Exception {
        mount("cgroup2", "unified", "");
        Path lent = root.resolve("unified/slipway_lent");
        Path slice = root.resolve("unified/slipway_lent.slice");
        settings(lent, file);
        settings(slice, file);
        settings(lent.resolve("me"), "cgroup.subtree_control"); // as a launch at the same time has just made it
        Cgroups cgroups = discover();

        Cgroup cgroup = cgroups.create(ID, new ContainerLimits(500, 64 << 20, null, true), false, 99);
        cgroups.cpuWeights(8).orElseThrow().balance(0);
        assertThat(cgroup.joinFiles()).containsExactly(lent.resolve("me/c1/cgroup.procs"));
        assertThat(value(lent, "me/cgroup.subtree_control")).startsWith("+pids");
        assertThat(List.of(value(lent, file), value(slice, file))).containsOnly("1");

        Path ordinary = root.resolve("unified/slipway/me/c1");
        settings(ordinary, "cgroup.procs", "cgroup.kill");
        settings(lent.resolve("me/c1"), "cgroup.kill");
        Files.writeString(lent.resolve("me/c1/cgroup.procs"), "99999999\n");
        discover().of(ID).killAll();
        assertThat(value(ordinary, "cgroup.procs")).isEqualTo("99999999");
        assertThat(value(ordinary, "cgroup.kill")).isEqualTo("1");
    }

    @Test
    void aDelegatedSubtreeDoesNotReachTheEngine() throws Exception {
        settings(root.resolve("unified"), "cgroup.procs");
        settings(root.resolve("unified/user"), "cgroup.procs");
        assertThat(new CpuWeights(root.resolve("unified"), true, "me", 2, Optional.empty()).reachesEngine())
                .isTrue();
        assertThat(new CpuWeights(root.resolve("unified/user"), true, "me", 2, Optional.empty()).reachesEngine())
                .isFalse();
    }

    @Test
    void sharedMemoryIsHeldAndOtherCachesAreNot() throws Exception {
        settings(root, "memory.current");
        Files.writeString(
                root.resolve("memory.stat"),
                "anon 1\nfile 900\nshmem 20\ntotal_rss 3\ntotal_cache 900\ntotal_shmem 40\n");
        assertThat(new CgroupV2(root).usage().heldBytes()).isEqualTo(21);
        assertThat(new CgroupV1(Map.of("memory", root, "cpuacct", root)).usage().heldBytes())
                .isEqualTo(43);
    }

    @Test
    void aGroupWithProcessesPassesOnNoController() throws Exception {
        mount("cgroup2", "unified", "");
        settings(root.resolve("unified"), "cgroup.type", "cgroup.subtree_control");
        Files.writeString(root.resolve("unified/cgroup.procs"), "7\n");
        assertThat(discover().describe()).contains("has processes", "DelegateSubgroup");
        assertThat(value(root, "unified/cgroup.subtree_control")).isEmpty();
    }
}
