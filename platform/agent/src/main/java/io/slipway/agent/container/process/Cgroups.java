package io.slipway.agent.container.process;

import io.slipway.agent.container.ContainerLimits;
import io.slipway.mesosapi.ContainerId;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The part of the machine's cgroups that belongs to one agent: {@code slipway/NAME} in the hierarchies of version 1 or
 * 2, or nothing when the agent has no permission. Thread-safe.
 */
final class Cgroups {
    /** The parent cgroup of all agents of a machine. */
    static final String TOP = "slipway";

    /**
     * The same for borrowers. Weights only count among siblings, so below {@link #TOP} they would take time from
     * containers, the agent and the machine's services. It has no dash, which in a slice's name means a parent.
     */
    static final String LENT = "slipway_lent";

    private static final Logger LOG = LoggerFactory.getLogger(Cgroups.class);
    private static final List<String> CONTROLLERS = List.of("memory", "cpu", "cpuacct", "pids", "freezer");

    private final Map<String, Path> v1;
    private final @Nullable Path v2;
    private final List<String> notes;

    private Cgroups(Map<String, Path> v1, @Nullable Path v2, List<String> notes) {
        this.v1 = v1;
        this.v2 = v2;
        this.notes = List.copyOf(notes);
    }

    /** No cgroups, for the given reason. */
    static Cgroups none(String reason) {
        return new Cgroups(Map.of(), null, List.of(reason));
    }

    /**
     * Detects which cgroups the machine has, and creates the agent's part {@code name}.
     *
     * @param mountInfo {@code /proc/self/mountinfo}
     * @param ownGroups {@code /proc/self/cgroup}
     */
    static Cgroups discover(Path mountInfo, Path ownGroups, String name) {
        List<String> notes = new ArrayList<>();
        Map<String, Path> hierarchies = new TreeMap<>();
        @Nullable Path unified = null;
        for (Mount mount : Mount.read(mountInfo)) {
            if (mount.type.equals("cgroup2")) {
                unified = mount.folder;
            } else if (mount.type.equals("cgroup")) {
                CONTROLLERS.stream()
                        .filter(mount.options::contains)
                        .forEach(controller -> hierarchies.putIfAbsent(controller, mount.folder));
            }
        }
        Map<String, Path> usable = usableV1(hierarchies, name, notes);
        if (!usable.isEmpty()) {
            return new Cgroups(usable, null, notes);
        }
        @Nullable Path base = unified == null ? null : usableV2(unified, ownGroups, name, notes);
        if (base == null && notes.isEmpty()) {
            notes.add("this machine has no control groups");
        }
        return new Cgroups(Map.of(), base, notes);
    }

    /** The cgroups of a container, whether they exist or not; null when the agent has none. */
    @Nullable
    Cgroup of(ContainerId id) {
        Cgroups lent = lent();
        boolean borrows = lent.bases().stream().anyMatch(base -> Files.isDirectory(base.resolve(id.value())));
        return borrows ? borrower(id) : group(id);
    }

    private Cgroup borrower(ContainerId id) {
        return new BorrowerCgroup(Objects.requireNonNull(lent().group(id)), Objects.requireNonNull(group(id)));
    }

    /** The agent's part of {@link #LENT}, which is created with its first borrower. */
    private Cgroups lent() {
        UnaryOperator<Path> beside =
                base -> base.resolve("../..").normalize().resolve(LENT).resolve(base.getFileName());
        Map<String, Path> folders = new TreeMap<>(v1);
        folders.replaceAll((controller, base) -> beside.apply(base));
        return new Cgroups(folders, v2 == null ? null : beside.apply(v2), notes);
    }

    private List<Path> bases() {
        return v2 == null ? List.copyOf(v1.values()) : List.of(v2);
    }

    /** The agent's parts for ordinary tasks, and for borrowers if the machine has had any. */
    private List<Path> allBases() {
        return Stream.concat(
                        bases().stream(),
                        lent().bases().stream()
                                .filter(base -> Files.isDirectory(Objects.requireNonNull(base.getParent()))))
                .toList();
    }

    private @Nullable Cgroup group(ContainerId id) {
        if (v2 != null) {
            return new CgroupV2(v2.resolve(id.value()));
        }
        return v1.isEmpty() ? null : v1Group(id);
    }

    /** Creates the cgroups of a container; null when the agent has none. */
    @Nullable
    Cgroup create(ContainerId id, ContainerLimits limits, boolean capCpu, long maxProcesses) throws IOException {
        if (!limits.borrowed() || bases().isEmpty()) {
            return createHere(id, limits, capCpu, maxProcesses);
        }
        Cgroups lent = lent();
        lent.createHere(id, limits, capCpu, maxProcesses);
        @Nullable Path cpu = lent.v2 == null ? lent.v1.get("cpu") : lent.v2;
        if (cpu != null) {
            CpuWeights.makeIdle(Objects.requireNonNull(cpu.getParent()));
        }
        return borrower(id);
    }

    private @Nullable Cgroup createHere(ContainerId id, ContainerLimits limits, boolean capCpu, long maxProcesses)
            throws IOException {
        if (v2 != null) {
            if (!missing(v2).isEmpty()) {
                prepareV2(v2); // it is new, another launch is still preparing it, or another agent has removed it
            }
            CgroupV2 group = new CgroupV2(v2.resolve(id.value()));
            group.create(limits, capCpu, maxProcesses);
            return group;
        }
        if (v1.isEmpty()) {
            return null;
        }
        CgroupV1 group = v1Group(id);
        group.create(limits, capCpu, maxProcesses);
        return group;
    }

    /** Empty without the controller {@code cpu}. */
    Optional<CpuWeights> cpuWeights(int processors) {
        return Optional.ofNullable(v2 == null ? v1.get("cpu") : v2)
                .map(base -> new CpuWeights(
                        base.resolve("../..").normalize(),
                        v2 != null,
                        base.getFileName().toString(),
                        processors));
    }

    /** Which cgroups are used, or why none are; for people. */
    String describe() {
        String why = notes.isEmpty() ? "" : " (" + String.join("; ", notes) + ")";
        if (v2 != null) {
            return "control groups v2 in " + v2 + why;
        }
        return v1.isEmpty()
                ? "no control groups, so no limit on memory, processor or processes" + why
                : "control groups v1 (" + String.join(", ", v1.keySet()) + ")" + why;
    }

    /** Removes the cgroups of containers other than {@code known}, unless they still have a process. */
    void removeOrphans(Set<ContainerId> known) {
        for (Path base : allBases()) {
            for (Path group : below(base)) {
                if (!known.contains(new ContainerId(group.getFileName().toString()))) {
                    removeQuietly(group);
                }
            }
        }
    }

    /**
     * The empty cgroups in the parts of other agents. Those agents may still remove them, so only the ones that are
     * still empty after a while are orphans.
     */
    Set<Path> emptyOfOtherAgents() {
        Set<Path> empty = new TreeSet<>();
        for (Path base : allBases()) {
            for (Path other : below(Objects.requireNonNull(base.getParent()))) {
                List<Path> groups = other.equals(base) ? List.of() : below(other);
                groups.stream().filter(Cgroups::isEmpty).forEach(empty::add);
            }
        }
        return empty;
    }

    /** Removes those of {@code groups} that still have no process, and the parts of agents that get empty by that. */
    static void removeIfStillEmpty(Set<Path> groups) {
        for (Path group : groups) {
            if (isEmpty(group)) {
                removeQuietly(group);
                CgroupFiles.removeIfUnused(Objects.requireNonNull(group.getParent()));
            }
        }
    }

    static boolean isEmpty(Path group) {
        try {
            return CgroupFiles.processes(group).isEmpty()
                    && below(group).stream().allMatch(Cgroups::isEmpty);
        } catch (IOException e) {
            return false; // it cannot be read, so it may be in use
        }
    }

    static List<Path> below(Path folder) {
        List<Path> folders = new ArrayList<>();
        try (DirectoryStream<Path> found = Files.newDirectoryStream(folder, Files::isDirectory)) {
            found.forEach(folders::add);
        } catch (IOException e) {
            LOG.debug("cannot list the control groups in {}", folder, e); // it was removed at the same time
        }
        return folders;
    }

    private static void removeQuietly(Path group) {
        try {
            CgroupFiles.remove(group);
        } catch (IOException e) {
            LOG.warn("cannot remove the control group {} of an unknown container: {}", group, e.getMessage());
        }
    }

    /** Removes the agent's part unless it has containers. */
    void removeIfUnused() {
        for (Path base : allBases()) {
            CgroupFiles.removeIfUnused(base);
            @Nullable Path top = base.getParent();
            if (top != null && (top.endsWith(TOP) || top.endsWith(LENT))) {
                CgroupFiles.removeIfUnused(top);
            }
        }
    }

    private CgroupV1 v1Group(ContainerId id) {
        Map<String, Path> folders = new TreeMap<>();
        v1.forEach((controller, base) -> folders.put(controller, base.resolve(id.value())));
        return new CgroupV1(folders);
    }

    private static Map<String, Path> usableV1(Map<String, Path> hierarchies, String name, List<String> notes) {
        Map<String, Path> usable = new TreeMap<>();
        hierarchies.forEach((controller, mount) -> {
            Path base = mount.resolve(TOP).resolve(name);
            try {
                Files.createDirectories(base);
                usable.put(controller, base);
            } catch (IOException e) {
                notes.add("cannot create " + base + ": " + e.getMessage());
            }
        });
        return usable;
    }

    private static @Nullable Path usableV2(Path mount, Path ownGroups, String name, List<String> notes) {
        Path parent = mount.resolve(TOP);
        try {
            Files.createDirectories(parent);
        } catch (IOException e) {
            @Nullable Path delegated = delegated(mount, ownGroups);
            if (delegated == null) {
                notes.add("cannot create " + parent + ": " + e.getMessage());
                return null;
            }
            parent = delegated.resolve(TOP);
        }
        Path base = parent.resolve(name);
        try {
            prepareV2(base);
        } catch (IOException e) {
            notes.add("cannot create " + base + ": " + e.getMessage());
            return null;
        }
        List<String> missing = missing(base);
        if (!missing.isEmpty()) {
            notes.add("controllers not enabled in " + base + ": " + String.join(", ", missing));
        }
        return base;
    }

    /** Creates an agent's part and enables the controllers in it. */
    private static void prepareV2(Path base) throws IOException {
        Files.createDirectories(base);
        Path parent = Objects.requireNonNull(base.getParent());
        passOn(Objects.requireNonNull(parent.getParent()));
        passOn(parent);
        passOn(base);
    }

    /** The highest parent of our own cgroup that we can write to; desktop sessions have one. */
    private static @Nullable Path delegated(Path mount, Path ownGroups) {
        @Nullable Path highest = null;
        try {
            for (String line : Files.readAllLines(ownGroups)) {
                if (line.startsWith("0::/")) {
                    Path at = mount;
                    for (Path part : Path.of(line.substring(4))) {
                        at = at.resolve(part);
                        boolean ours = Files.isWritable(at) && Files.isWritable(at.resolve("cgroup.procs"));
                        highest = highest == null && ours ? at : highest;
                    }
                }
            }
        } catch (IOException e) {
            return null; // this machine has no cgroups
        }
        return highest;
    }

    private static void passOn(Path folder) {
        for (String controller : List.of("memory", "cpu", "pids")) {
            try {
                CgroupFiles.writeIfThere(folder, "cgroup.subtree_control", "+" + controller);
            } catch (IOException e) {
                LOG.debug("cannot enable {} below {}", controller, folder, e); // missing() reports it
            }
        }
    }

    private static List<String> missing(Path base) {
        try {
            List<String> has = List.of(Files.readString(base.resolve("cgroup.subtree_control"))
                    .trim()
                    .split("\\s+"));
            return List.of("memory", "cpu", "pids").stream()
                    .filter(controller -> !has.contains(controller))
                    .toList();
        } catch (IOException e) {
            return List.of("all controllers");
        }
    }

    private record Mount(String type, Path folder, List<String> options) {
        /** The mounts; none when the file does not exist. */
        static List<Mount> read(Path mountInfo) {
            List<Mount> mounts = new ArrayList<>();
            try {
                for (String line : Files.readAllLines(mountInfo)) {
                    // 36 35 98:0 /root /mount-point options [tags...] - type source super-options
                    int dash = line.indexOf(" - ");
                    String[] left = line.split(" ");
                    String[] right =
                            dash < 0 ? new String[0] : line.substring(dash + 3).split(" ");
                    if (left.length > 4 && right.length > 2) {
                        mounts.add(new Mount(right[0], Path.of(left[4]), List.of(right[2].split(","))));
                    }
                }
            } catch (IOException e) {
                return List.of(); // not Linux
            }
            return mounts;
        }
    }
}
