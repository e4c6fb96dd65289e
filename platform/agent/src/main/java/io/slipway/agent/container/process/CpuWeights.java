package io.slipway.agent.container.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Divides processor time between the processes and the containers of a machine by the sums of their {@code cpus}.
 * Weights only count among siblings, and both kinds cannot have one parent: an engine that uses systemd needs a slice,
 * in which others may not create cgroups. The sums are read from the cgroups, so several agents agree. Blocks.
 */
public final class CpuWeights {
    /** How often the weights are to be corrected. */
    public static final Duration PERIOD = Duration.ofSeconds(2);

    private static final String SLICE = Cgroups.TOP + ".slice";
    private static final String LENT_SLICE = Cgroups.LENT + ".slice";
    private static final String IDLE = "cpu.idle";

    /** By at most this factor, or the number of processors, tasks outweigh the services of the machine. */
    private static final int LEAD = 4;

    private final Path root;
    private final Scale scale;
    private final String agent;
    private final int processors;
    private final Optional<Systemd> systemd;

    /** @param usual the default weight, and that of one processor */
    private record Scale(String file, long least, long usual, long most) {
        static final Scale V1 = new Scale("cpu.shares", 2, 1024, 262_144);
        static final Scale V2 = new Scale("cpu.weight", 1, 100, 10_000);
    }

    /** @param root of the hierarchy with the controller {@code cpu} */
    CpuWeights(Path root, boolean unified, String agent, int processors, Optional<Systemd> systemd) {
        this.systemd = systemd;
        this.root = root;
        this.scale = unified ? Scale.V2 : Scale.V1;
        this.agent = agent;
        this.processors = processors;
    }

    /** The parent of an agent's containers, as an engine with this cgroup driver wants it; empty without a driver. */
    public static String parent(String driver, String agent) {
        return switch (driver) {
            case "systemd" -> Cgroups.TOP + "-" + agent + ".slice";
            case "cgroupfs" -> "/" + SLICE + "/" + agent;
            default -> "";
        };
    }

    /**
     * Call it regularly: tasks come and go, and in version 1 systemd resets the weights of slices when it reloads.
     *
     * @param cpuMilli of all containers of this agent that do not borrow
     */
    public void balance(long cpuMilli) throws IOException {
        makeIdle(root.resolve(LENT_SLICE), systemd);
        Path slice = root.resolve(SLICE);
        double own = cpuMilli == 0 ? 1 : cpuMilli / 1000.0; // the next container must be able to start
        set(slice.resolve(agent), own);
        set(slice.resolve(parent("systemd", agent)), own);
        balanceKinds();
    }

    /** Weighs containers, processes in scopes and processes outside them against each other. */
    void balanceKinds() throws IOException {
        Map<Path, Long> sums = new TreeMap<>(Map.of(root.resolve(SLICE), sumBelow(root.resolve(SLICE))));
        for (Path top : List.of(root.resolve(Cgroups.TOP), root.resolve(Cgroups.slice(Cgroups.TOP)))) {
            sums.put(top, Cgroups.below(top).stream().mapToLong(this::sumBelow).sum());
        }
        LongSummaryStatistics busy = sums.values().stream()
                .mapToLong(sum -> sum)
                .filter(sum -> sum > 0)
                .summaryStatistics();
        double unit = Math.max((double) busy.getMin(), (double) busy.getMax() / Math.max(LEAD, processors));
        for (Map.Entry<Path, Long> kind : sums.entrySet()) {
            set(kind.getKey(), kind.getValue() == 0 ? 1 : kind.getValue() / unit);
        }
    }

    /** Whether the agent can weigh an engine's slices. Without root it has at most a subtree that was delegated. */
    public boolean reachesEngine() {
        return Files.isWritable(root) && !Files.exists(root.resolveSibling("cgroup.procs"));
    }

    /** The parent of borrowers' containers, given that of the others. */
    public static String parentOfBorrowers(String parent) {
        return parent.replaceFirst(Cgroups.TOP, Cgroups.LENT);
    }

    /** Gives a cgroup only the time that its siblings leave; before Linux 5.15, the lowest weight. */
    static void makeIdle(Path group, Optional<Systemd> systemd) throws IOException {
        if (systemd.isPresent() && Systemd.isSlice(group)) {
            makeSliceIdle(group, systemd.get());
        } else if (!Files.exists(group.resolve(IDLE))) {
            for (Scale scale : List.of(Scale.V1, Scale.V2)) {
                CgroupFiles.writeIfThere(group, scale.file(), Long.toString(scale.least()));
            }
        } else if (CgroupFiles.number(group.resolve(IDLE)) != 1) {
            CgroupFiles.write(group, IDLE, "1");
        }
    }

    private static void makeSliceIdle(Path slice, Systemd systemd) throws IOException {
        if (CgroupFiles.number(slice.resolve(IDLE)) == 1 || CgroupFiles.number(slice.resolve(Scale.V2.file())) == 1) {
            return;
        }
        try {
            systemd.weigh(slice, Files.exists(slice.resolve(IDLE)) ? "idle" : "1");
        } catch (IOException e) {
            systemd.weigh(slice, "1"); // systemd before 252
        }
    }

    private long sumBelow(Path parent) {
        return Cgroups.below(parent).stream()
                .filter(group -> !Cgroups.isEmpty(group))
                .mapToLong(group -> CgroupFiles.number(group.resolve(scale.file())))
                .sum();
    }

    private void set(Path group, double factor) throws IOException {
        long weight = Math.max(scale.least(), Math.min(scale.most(), Math.round(factor * scale.usual())));
        if (CgroupFiles.number(group.resolve(scale.file())) == weight) {
            return;
        }
        if (systemd.isPresent() && Systemd.isSlice(group)) {
            systemd.get().weigh(group, Long.toString(weight));
        } else {
            CgroupFiles.writeIfThere(group, scale.file(), Long.toString(weight));
        }
    }

    /** Removes the parent that an engine without systemd has created in each hierarchy, unless it has containers. */
    public void removeIfUnused() {
        for (Path hierarchy : scale.equals(Scale.V2) ? List.of(root) : Cgroups.below(root.resolve(".."))) {
            CgroupFiles.removeIfUnused(hierarchy.resolve(SLICE).resolve(agent));
            Path lent = hierarchy.resolve(LENT_SLICE);
            if (systemd.isEmpty() || !Systemd.isSlice(lent)) {
                CgroupFiles.removeIfUnused(lent.resolve(agent));
                CgroupFiles.removeIfUnused(lent);
            }
        }
    }
}
