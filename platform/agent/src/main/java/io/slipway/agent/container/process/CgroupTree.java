package io.slipway.agent.container.process;

import io.slipway.agent.container.ContainerLimits;
import io.slipway.mesosapi.ContainerId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The parent of one agent's ordinary tasks, or of its borrowers. Blocks.
 *
 * @param v1 its folder for each controller of version 1
 * @param v2 its folder in version 2
 * @param scope null if the agent creates the folders itself
 */
record CgroupTree(
        Map<String, Path> v1, @Nullable Path v2, @Nullable DelegatedScope scope) {
    private static final Logger LOG = LoggerFactory.getLogger(CgroupTree.class);
    private static final List<String> CONTROLLERS = List.of("memory", "cpu", "pids");

    List<Path> bases() {
        return v2 == null ? List.copyOf(v1.values()) : List.of(v2);
    }

    /** The parent of all agents' trees of this kind; empty without the controller {@code cpu}. */
    Optional<Path> cpuParent() {
        return Optional.ofNullable(v2 == null ? v1.get("cpu") : v2).map(Path::getParent);
    }

    boolean has(ContainerId id) {
        return bases().stream().anyMatch(base -> Files.isDirectory(base.resolve(id.value())));
    }

    Cgroup group(ContainerId id) {
        return v2 == null ? v1Group(id) : new CgroupV2(v2.resolve(id.value()));
    }

    private CgroupV1 v1Group(ContainerId id) {
        Map<String, Path> folders = new TreeMap<>();
        v1.forEach((controller, base) -> folders.put(controller, base.resolve(id.value())));
        return new CgroupV1(folders);
    }

    Cgroup create(ContainerId id, ContainerLimits limits, boolean capCpu, long maxProcesses) throws IOException {
        prepare();
        if (v2 == null) {
            v1Group(id).create(limits, capCpu, maxProcesses);
        } else {
            new CgroupV2(v2.resolve(id.value())).create(limits, capCpu, maxProcesses);
        }
        return group(id);
    }

    /** Creates a tree of version 2 and enables the controllers in it. Another agent or systemd may have removed it. */
    void prepare() throws IOException {
        if (scope != null) {
            scope.hold();
        }
        if (v2 == null || missing(v2).isEmpty()) {
            return;
        }
        if (scope == null) {
            Files.createDirectories(v2);
            Path parent = Objects.requireNonNull(v2.getParent());
            passOn(Objects.requireNonNull(parent.getParent()));
            passOn(parent);
        }
        passOn(v2);
    }

    /** Whether a cgroup has processes and is not the root, so that it cannot pass on controllers. */
    static boolean isLeaf(Path folder) throws IOException {
        return Files.exists(folder.resolve("cgroup.type"))
                && !CgroupFiles.processes(folder).isEmpty();
    }

    private static void passOn(Path folder) throws IOException {
        if (isLeaf(folder)) {
            return; // the kernel would accept cpu and pids, and then let no process enter the groups below
        }
        for (String controller : CONTROLLERS) {
            try {
                CgroupFiles.writeIfThere(folder, "cgroup.subtree_control", "+" + controller);
            } catch (IOException e) {
                LOG.debug("cannot enable {} below {}", controller, folder, e); // missing() reports it
            }
        }
    }

    static List<String> missing(Path base) {
        try {
            List<String> has = List.of(Files.readString(base.resolve("cgroup.subtree_control"))
                    .trim()
                    .split("\\s+"));
            return CONTROLLERS.stream()
                    .filter(controller -> !has.contains(controller))
                    .toList();
        } catch (IOException e) {
            return List.of("all controllers");
        }
    }

    /** Removes it unless it has containers. */
    void removeIfUnused() {
        if (scope != null) {
            scope.release();
            return;
        }
        for (Path base : bases()) {
            CgroupFiles.removeIfUnused(base);
            CgroupFiles.removeIfUnused(Objects.requireNonNull(base.getParent()));
        }
    }
}
