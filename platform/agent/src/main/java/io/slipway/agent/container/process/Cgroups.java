package io.slipway.agent.container.process;

import io.slipway.agent.container.ContainerLimits;
import io.slipway.mesosapi.ContainerId;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The part of the machine's cgroups that belongs to one agent: two {@link DelegatedScope}s where systemd manages
 * version 2, else {@code slipway/NAME} and {@code slipway_lent/NAME} in each hierarchy, or nothing when the agent has
 * no permission. Thread-safe.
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

    /** Where tasks can be. */
    record Place(CgroupTree ordinary, CgroupTree lent) {
        Stream<CgroupTree> trees() {
            return Stream.of(ordinary, lent);
        }
    }

    private final String name;
    private final List<Place> places;
    private final Optional<Systemd> systemd;
    private final List<String> notes;

    /**
     * @param places the first gets new tasks. Those that an earlier agent process has put into another stay there,
     *     because the kernel does not move the memory of a process with it
     */
    Cgroups(String name, List<Place> places, Optional<Systemd> systemd, List<String> notes) {
        this.name = name;
        this.places = List.copyOf(places);
        this.systemd = systemd;
        this.notes = List.copyOf(notes);
    }

    /** No cgroups, for the given reason. */
    static Cgroups none(String reason) {
        return new Cgroups("", List.of(), Optional.empty(), List.of(reason));
    }

    /** Creates the part of this machine's agent {@code name}. */
    static Cgroups discover(String name) {
        return new CgroupDiscovery(Path.of("/proc/self/cgroup"), name, Systemd.ofMachine())
                .discover(Path.of("/proc/self/mountinfo"));
    }

    /** The slice that stands for {@link #TOP} or {@link #LENT} with systemd. */
    static String slice(String top) {
        return top + "_processes.slice";
    }

    /** The cgroups of a container, whether they exist or not; null when the agent has none. */
    @Nullable
    Cgroup of(ContainerId id) {
        if (places.isEmpty()) {
            return null;
        }
        Cgroup ordinary = places.stream()
                .map(Place::ordinary)
                .filter(tree -> tree.has(id))
                .findFirst()
                .orElse(places.get(0).ordinary())
                .group(id);
        return places.stream()
                .map(Place::lent)
                .filter(tree -> tree.has(id))
                .findFirst()
                .<Cgroup>map(lent -> new BorrowerCgroup(lent.group(id), ordinary))
                .orElse(ordinary);
    }

    /** Creates the cgroups of a container; null when the agent has none. */
    @Nullable
    Cgroup create(ContainerId id, ContainerLimits limits, boolean capCpu, long maxProcesses) throws IOException {
        if (places.isEmpty()) {
            return null;
        }
        Place place = places.get(0);
        if (!limits.borrowed()) {
            return place.ordinary().create(id, limits, capCpu, maxProcesses);
        }
        Cgroup own = place.lent().create(id, limits, capCpu, maxProcesses);
        Optional<Path> parent = place.lent().cpuParent();
        if (parent.isPresent()) {
            CpuWeights.makeIdle(parent.get(), systemd);
        }
        return new BorrowerCgroup(own, place.ordinary().group(id));
    }

    /** Empty without the controller {@code cpu}. */
    Optional<CpuWeights> cpuWeights(int processors) {
        return places.stream()
                .findFirst()
                .map(Place::ordinary)
                .flatMap(tree -> tree.cpuParent()
                        .map(Path::getParent)
                        .map(root -> new CpuWeights(root, tree.v2() != null, name, processors, systemd)));
    }

    /** Which cgroups are used, or why none are; for people. */
    String describe() {
        String why = notes.isEmpty() ? "" : " (" + String.join("; ", notes) + ")";
        if (places.isEmpty()) {
            return "no control groups, so no limit on memory, processor or processes" + why;
        }
        CgroupTree tree = places.get(0).ordinary();
        return tree.v2() != null
                ? "control groups v2 in " + tree.v2() + why
                : "control groups v1 (" + String.join(", ", tree.v1().keySet()) + ")" + why;
    }

    private Stream<CgroupTree> trees() {
        return places.stream().flatMap(Place::trees);
    }

    private List<Path> allBases() {
        return trees().flatMap(tree -> tree.bases().stream()).toList();
    }

    /** Removes the places that get no new tasks, unless they have containers. Returns whether any of them existed. */
    boolean leaveFormerPlaces() {
        List<CgroupTree> former = places.stream()
                .skip(1)
                .flatMap(Place::trees)
                .filter(tree -> tree.bases().stream().anyMatch(Files::isDirectory))
                .toList();
        former.forEach(CgroupTree::removeIfUnused);
        return !former.isEmpty();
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

    /** The cgroups in a folder, without the keeper of a scope. */
    static List<Path> below(Path folder) {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        List<Path> folders = new ArrayList<>();
        try (DirectoryStream<Path> found = Files.newDirectoryStream(folder, Files::isDirectory)) {
            found.forEach(folders::add);
        } catch (IOException e) {
            LOG.debug("cannot list the control groups in {}", folder, e); // it was removed at the same time
        }
        folders.remove(folder.resolve(DelegatedScope.KEEPER));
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
        trees().forEach(CgroupTree::removeIfUnused);
    }
}
