package io.slipway.agent.container.process;

import io.slipway.runtime.text.ShellQuote;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The mounts that hide folders from a task: an empty file system covers each, and the parts that the task needs are
 * mounted on it at their usual paths. All paths are real ones.
 *
 * @param covers parents sort before their children
 * @param links the symbolic links on the way to {@code shown}, with their targets
 */
record MountPlan(SortedSet<Path> covers, SortedSet<Path> shown, Map<Path, Path> links) {

    /**
     * Leaves out folders that do not exist. Also covers those above {@code shown} that other users cannot enter, which
     * opens the way without opening anything else in them. Blocks.
     */
    static MountPlan of(List<Path> hidden, List<Path> shown) throws IOException {
        MountPlan plan = new MountPlan(new TreeSet<>(), new TreeSet<>(), new TreeMap<>());
        for (Path folder : existing(hidden)) {
            plan.covers.add(folder.toRealPath());
        }
        for (Path folder : existing(shown)) {
            plan.shown.add(folder.toRealPath());
            plan.openWayTo(folder.toAbsolutePath());
            plan.openWayTo(folder.toRealPath());
        }
        return plan;
    }

    private static List<Path> existing(List<Path> folders) {
        return folders.stream().filter(Files::isDirectory).toList();
    }

    private void openWayTo(Path path) throws IOException {
        Path parent = path.getParent();
        if (parent == null) {
            return;
        }
        if (Files.isSymbolicLink(path)) {
            links.put(parent.toRealPath().resolve(path.getFileName()), path.toRealPath());
        }
        if (!Files.getPosixFilePermissions(parent).contains(PosixFilePermission.OTHERS_EXECUTE)) {
            covers.add(parent.toRealPath());
        }
        openWayTo(parent);
    }

    /** Commands for a shell in a new mount namespace. */
    String script() {
        StringBuilder script = new StringBuilder();
        List<Path> done = new ArrayList<>();
        for (Path cover : covers) {
            if (done.stream().noneMatch(outer -> hides(outer, cover))) {
                done.add(cover);
                cover(cover, script);
            }
        }
        return script.toString();
    }

    /** Whether the path is below the cover, and not inside a folder that is mounted on it. */
    private boolean hides(Path cover, Path path) {
        return isBelow(path, cover) && shown.stream().noneMatch(part -> isBelow(part, cover) && isBelow(path, part));
    }

    private static boolean isBelow(Path path, Path folder) {
        return path.startsWith(folder) && !path.equals(folder);
    }

    /** The shell's working folder stays the covered one, so relative paths still lead to its content. */
    private void cover(Path cover, StringBuilder script) {
        script.append("cd %1$s\nmount -n -t tmpfs -o mode=755,size=1m slipway %1$s\n".formatted(quote(cover)));
        for (Path part : shown) {
            if (hides(cover, part)) { // later checks run this too, when an old release may have been deleted
                script.append("[ ! -d ./%1$s ] || mount -n --no-canonicalize --rbind -o X-mount.mkdir ./%1$s %2$s\n"
                        .formatted(quote(cover.relativize(part)), quote(part)));
            }
        }
        links.forEach((link, target) -> {
            if (hides(cover, link)) {
                script.append("mkdir -p %s\nln -s %s %s\n"
                        .formatted(quote(link.resolveSibling("")), quote(target), quote(link)));
            }
        });
    }

    private static String quote(Path path) {
        return ShellQuote.always(path.toString());
    }
}
