package io.slipway.agent.container.process;

import io.slipway.agent.container.ContainerExit.OutOfMemory;
import io.slipway.agent.container.ContainerLimits;
import io.slipway.agent.container.ContainerUsage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A container's cgroups of version 1, where each controller has its own hierarchy.
 *
 * <p>Processor time is shared, not capped: {@code cpu.shares} is 1024 per processor, so a task can use idle processors,
 * as in Mesos without {@code --cgroups_enable_cfs}. With a cap, {@code cpu.cfs_quota_us} is set too. Memory has a hard
 * limit, swap included.
 */
final class CgroupV1 implements Cgroup {
    private static final long MIN_SHARES = 2;
    private static final int FREEZE_POLLS = 200;
    private static final double TICKS_PER_SECOND = 100;

    private final Map<String, Path> folders;

    /** @param folders controller to this container's folder in its hierarchy */
    CgroupV1(Map<String, Path> folders) {
        this.folders = new TreeMap<>(folders);
    }

    /** Creates the cgroups and sets the limits. */
    void create(ContainerLimits limits, boolean capCpu, long maxProcesses) throws IOException {
        for (Path folder : folders.values()) {
            Files.createDirectories(folder);
        }
        @Nullable Path memory = folders.get("memory");
        if (memory != null && limits.memoryBytes() > 0) {
            CgroupFiles.write(memory, "memory.limit_in_bytes", Long.toString(limits.memoryBytes()));
            CgroupFiles.writeIfThere(memory, "memory.memsw.limit_in_bytes", Long.toString(limits.memoryBytes()));
        }
        @Nullable Path cpu = folders.get("cpu");
        if (cpu != null) {
            CgroupFiles.write(cpu, "cpu.shares", Long.toString(Math.max(MIN_SHARES, limits.cpuMilli() * 1024 / 1000)));
            OptionalLong quota = limits.cpuQuotaUs(capCpu);
            if (quota.isPresent()) {
                CgroupFiles.writeIfThere(cpu, "cpu.cfs_period_us", Long.toString(ContainerLimits.CPU_PERIOD_US));
                CgroupFiles.writeIfThere(cpu, "cpu.cfs_quota_us", Long.toString(quota.getAsLong()));
            }
        }
        @Nullable Path pids = folders.get("pids");
        if (pids != null) {
            CgroupFiles.write(pids, "pids.max", Long.toString(maxProcesses));
        }
    }

    @Override
    public List<Path> joinFiles() {
        return folders.values().stream()
                .distinct()
                .map(folder -> folder.resolve("cgroup.procs"))
                .toList();
    }

    @Override
    public List<Long> processes() throws IOException {
        @Nullable
        Path folder =
                folders.getOrDefault("freezer", folders.values().iterator().next());
        return folder == null ? List.of() : CgroupFiles.processes(folder);
    }

    @Override
    public void killAll() throws IOException {
        @Nullable Path freezer = folders.get("freezer");
        if (freezer != null && Files.isDirectory(freezer)) {
            freeze(freezer);
        }
        try {
            for (long pid : processes()) {
                ProcessHandle.of(pid).ifPresent(ProcessHandle::destroyForcibly);
            }
        } finally {
            if (freezer != null && Files.isDirectory(freezer)) {
                CgroupFiles.write(freezer, "freezer.state", "THAWED");
            }
        }
    }

    /**
     * Freezes all processes, so that none forks while they are killed. A process in a system call can prevent it for a
     * while.
     */
    private static void freeze(Path freezer) throws IOException {
        CgroupFiles.write(freezer, "freezer.state", "FROZEN");
        Path state = freezer.resolve("freezer.state");
        for (int i = 0; i < FREEZE_POLLS; i++) {
            if (Files.readString(state).trim().equals("FROZEN")) {
                return;
            }
            Thread.onSpinWait();
        }
    }

    @Override
    public @Nullable OutOfMemory outOfMemory() {
        @Nullable Path memory = folders.get("memory");
        if (memory == null) {
            return null;
        }
        long kills = CgroupFiles.keyed(memory.resolve("memory.oom_control"), "oom_kill");
        long limit = CgroupFiles.number(memory.resolve("memory.limit_in_bytes"));
        long peak = CgroupFiles.number(memory.resolve("memory.max_usage_in_bytes"));
        // The limit with swap is hit first. It has its own counter, which some kernels never raise.
        long hits = CgroupFiles.number(memory.resolve("memory.failcnt"))
                + CgroupFiles.number(memory.resolve("memory.memsw.failcnt"));
        return kills == 0 ? null : new OutOfMemory(limit, peak, kills, hits == 0 && peak < limit);
    }

    @Override
    public @Nullable ContainerUsage usage() {
        @Nullable Path memory = folders.get("memory");
        @Nullable Path cpu = folders.get("cpuacct");
        if (memory == null || cpu == null) {
            return null;
        }
        Path times = cpu.resolve("cpuacct.stat");
        try {
            return new ContainerUsage(
                    processes().size(),
                    CgroupFiles.keyed(times, "user") / TICKS_PER_SECOND,
                    CgroupFiles.keyed(times, "system") / TICKS_PER_SECOND,
                    CgroupFiles.keyed(memory.resolve("memory.stat"), "total_rss"),
                    CgroupFiles.number(memory.resolve("memory.limit_in_bytes")),
                    CgroupFiles.keyed(memory.resolve("memory.stat"), "total_cache"),
                    CgroupFiles.keyed(memory.resolve("memory.stat"), "total_shmem"),
                    CgroupFiles.keyed(folders.getOrDefault("cpu", cpu).resolve("cpu.stat"), "throttled_time") / 1e9);
        } catch (IOException e) {
            return null; // the container is ending
        }
    }

    @Override
    public void remove() throws IOException {
        List<IOException> failures = new ArrayList<>();
        for (Path folder : folders.values()) {
            try {
                CgroupFiles.remove(folder);
            } catch (IOException e) {
                failures.add(e);
            }
        }
        if (!failures.isEmpty()) {
            throw failures.get(0);
        }
    }

    @Override
    public void raise(ContainerLimits limits) throws IOException {
        @Nullable Path memory = folders.get("memory");
        if (memory != null) { // the limit with swap must never be the smaller one
            CgroupFiles.raise(memory, "memory.memsw.limit_in_bytes", limits.memoryBytes());
            CgroupFiles.raise(memory, "memory.limit_in_bytes", limits.memoryBytes());
        }
        @Nullable Path cpu = folders.get("cpu");
        if (cpu != null) {
            CgroupFiles.raise(cpu, "cpu.shares", limits.cpuMilli() * 1024 / 1000);
            CgroupFiles.raise(cpu, "cpu.cfs_quota_us", limits.cpuQuotaUs(true).orElse(0));
        }
    }
}
