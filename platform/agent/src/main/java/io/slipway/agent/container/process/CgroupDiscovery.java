package io.slipway.agent.container.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Detects which cgroups the machine has and who manages them, and creates an agent's part. For one use; blocks. */
final class CgroupDiscovery {
    private static final Logger LOG = LoggerFactory.getLogger(CgroupDiscovery.class);
    private static final List<String> CONTROLLERS = List.of("memory", "cpu", "cpuacct", "pids", "freezer");

    private final Path ownGroups;
    private final String name;
    private final Optional<Systemd> systemd;
    private final List<String> notes = new ArrayList<>();

    /** @param ownGroups {@code /proc/self/cgroup} */
    CgroupDiscovery(Path ownGroups, String name, Optional<Systemd> systemd) {
        this.ownGroups = ownGroups;
        this.name = name;
        this.systemd = systemd;
    }

    /** @param mountInfo {@code /proc/self/mountinfo} */
    Cgroups discover(Path mountInfo) {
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
        hierarchies.values().removeIf(mount -> !createV1(mount));
        if (!hierarchies.isEmpty()) {
            var place = new Cgroups.Place(v1(hierarchies, Cgroups.TOP), v1(hierarchies, Cgroups.LENT));
            return new Cgroups(name, List.of(place), Optional.empty(), notes);
        }
        try {
            if (unified != null) {
                return unified(unified);
            }
        } catch (IOException e) {
            notes.add("cannot create a control group in " + unified + ": " + e.getMessage());
        }
        return Cgroups.none(notes.isEmpty() ? "this machine has no control groups" : String.join("; ", notes));
    }

    private boolean createV1(Path mount) {
        Path base = mount.resolve(Cgroups.TOP).resolve(name);
        try {
            Files.createDirectories(base);
            return true;
        } catch (IOException e) {
            notes.add("cannot create " + base + ": " + e.getMessage());
            return false;
        }
    }

    private CgroupTree v1(Map<String, Path> hierarchies, String top) {
        Map<String, Path> folders = new TreeMap<>(hierarchies);
        folders.replaceAll((controller, mount) -> mount.resolve(top).resolve(name));
        return new CgroupTree(folders, null, null);
    }

    private Cgroups unified(Path mount) throws IOException {
        Path root = Files.isWritable(mount) ? mount : delegated(mount);
        Optional<Systemd> manager = root.equals(mount) ? systemd : systemd.flatMap(machine -> machine.inside(root));
        var plain = new Cgroups.Place(plain(root, Cgroups.TOP), plain(root, Cgroups.LENT));
        List<Cgroups.Place> places = List.of(plain);
        if (manager.isPresent()) {
            var scopes = new Cgroups.Place(
                    scope(manager.get(), root, Cgroups.TOP), scope(manager.get(), root, Cgroups.LENT));
            places = start(scopes) ? List.of(scopes, plain) : List.of(plain, scopes);
        }
        CgroupTree tree = places.get(0).ordinary();
        tree.prepare();
        List<String> missing = CgroupTree.missing(tree.bases().get(0));
        if (!missing.isEmpty()) {
            notes.add("controllers not enabled in " + tree.v2() + ": " + String.join(", ", missing));
            if (CgroupTree.isLeaf(root)) {
                notes.add(root + " has processes: start the agent in a group below it, as DelegateSubgroup=agent does");
            }
        }
        return new Cgroups(name, places, manager, notes);
    }

    /** Also that of borrowers: in an idle slice of a busy machine a scope is slow to start. */
    private boolean start(Cgroups.Place scopes) {
        try {
            scopes.ordinary().prepare();
            scopes.lent().prepare();
            return true;
        } catch (IOException e) {
            LOG.warn("tasks get control groups that systemd does not know, to keep their limits: {}", e.getMessage());
            notes.add("not delegated: " + e.getMessage());
            return false;
        }
    }

    private CgroupTree plain(Path root, String top) {
        return new CgroupTree(Map.of(), root.resolve(top).resolve(name), null);
    }

    private CgroupTree scope(Systemd manager, Path root, String top) throws IOException {
        Path folder = root.resolve(Cgroups.slice(top)).resolve(top + "-" + name + ".scope");
        Optional<String> unit = ownGroup().stream()
                .filter(part -> part.matches("[\\w@.:-]+\\.(service|scope)"))
                .skip(manager.ofUser() ? 1 : 0)
                .findFirst();
        return new CgroupTree(Map.of(), folder, new DelegatedScope(manager, folder, unit));
    }

    /** The highest parent of our own cgroup that we can write to; desktop sessions have one. */
    private Path delegated(Path mount) throws IOException {
        Path at = mount;
        for (String part : ownGroup()) {
            at = at.resolve(part);
            if (Files.isWritable(at) && Files.isWritable(at.resolve("cgroup.procs"))) {
                return at;
            }
        }
        throw new IOException("it is not writable, and no part of it is delegated to this user");
    }

    private List<String> ownGroup() throws IOException {
        return Files.readAllLines(ownGroups).stream()
                .filter(line -> line.startsWith("0::/"))
                .flatMap(line -> Stream.of(line.substring(4).split("/")))
                .toList();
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
