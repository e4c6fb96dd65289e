package io.slipway.agent.sandbox;

import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.ContainerId;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.TaskId;
import io.slipway.runtime.files.WholeFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The paths of sandboxes: {@code slaves/AGENT/frameworks/FRAMEWORK/executors/TASK/runs/CONTAINER} in the work folder.
 * {@code runs/latest} links to the latest.
 *
 * @param work the agent's work folder
 * @see <a href="https://mesos.apache.org/documentation/latest/sandbox/">Mesos: sandbox</a>
 */
public record Sandboxes(Path work) {
    private static final String LATEST = "latest";
    private static final String GROUP = "shared";

    /** The folder of all sandboxes. */
    public Path root() {
        return work.resolve("slaves");
    }

    /** The sandboxes on the disk, also those of ended tasks. Blocks. */
    public List<Path> all() {
        return folders(root())
                .flatMap(agent -> folders(agent.resolve("frameworks")))
                .flatMap(framework -> folders(framework.resolve("executors")))
                .flatMap(task -> folders(task.resolve("runs")))
                .toList();
    }

    /** The id of the task of a sandbox; empty for the folder of a group, and for a name that was shortened. */
    public static Optional<String> taskOf(Path sandbox) {
        return sandbox.endsWith(GROUP)
                ? Optional.empty()
                : PathNames.decode(sandbox.getName(sandbox.getNameCount() - 3).toString());
    }

    /** None if the parent has just been cleaned up. */
    private static Stream<Path> folders(Path parent) {
        return Stream.ofNullable(parent.toFile().list())
                .flatMap(Stream::of)
                .map(parent::resolve)
                .filter(child -> Files.isDirectory(child, LinkOption.NOFOLLOW_LINKS));
    }

    /** The sandbox of a container. */
    public Path of(AgentId agent, FrameworkId framework, TaskId task, ContainerId container) {
        return runs(agent, framework, task).resolve(container.value());
    }

    /** The folder with all that the tasks of a group share. */
    public Path ofGroup(AgentId agent, FrameworkId framework, String group) {
        return runs(agent, framework, new TaskId(group)).resolve(GROUP);
    }

    /**
     * Links {@code target} into a sandbox, with the folders above the link.
     *
     * @param path of the link, relative to the sandbox
     * @throws IllegalArgumentException when the path leads out of the sandbox or exists; the message is for the task's
     *     owner and starts with {@code what}
     */
    public static void link(Path sandbox, String path, Path target, String what) throws IOException {
        Path link = sandbox.resolve(path);
        boolean inside = createParent(sandbox, link);
        if (inside && Files.isSymbolicLink(link) && Files.readSymbolicLink(link).equals(target)) {
            return; // from an earlier agent process that died during the launch
        }
        if (!inside || Files.exists(link, LinkOption.NOFOLLOW_LINKS)) {
            throw new IllegalArgumentException(
                    what + " cannot be created: the path exists already in the sandbox; use another containerPath");
        }
        Files.createSymbolicLink(link, target);
    }

    /**
     * Makes room for a new file in a sandbox that no task has had yet, and returns its place. What is there is deleted
     * and not overwritten, because it may be a link, or shared with the cache.
     *
     * @throws IllegalArgumentException when the path leads out of the sandbox or is a folder; the message is for users
     */
    public static Path clear(Path sandbox, String path) throws IOException {
        Path file = sandbox.resolve(path);
        if (!createParent(sandbox, file) || Files.isDirectory(file)) {
            throw new IllegalArgumentException("the file '" + path
                    + "' cannot be created: it is a folder, or is not in a folder of the sandbox; use another path");
        }
        Files.deleteIfExists(file);
        return file;
    }

    /** Returns false if that would be no folder of the sandbox: a fetched link can lead out of it. */
    private static boolean createParent(Path sandbox, Path file) throws IOException {
        Path parent = Objects.requireNonNull(file.getParent());
        Path existing = parent;
        while (!Files.exists(existing, LinkOption.NOFOLLOW_LINKS)) {
            existing = Objects.requireNonNull(existing.getParent());
        }
        boolean inside = Files.isDirectory(existing) && existing.toRealPath().startsWith(sandbox.toRealPath());
        if (inside) {
            Files.createDirectories(parent);
        }
        return inside;
    }

    /**
     * Creates a sandbox and links {@code latest} to it.
     *
     * @param user the user the task runs as. Null for the agent's own: such a task may switch users itself, so others
     *     can then pass through the sandbox
     */
    public void create(Path sandbox, @Nullable String user) throws IOException {
        Files.createDirectories(sandbox);
        // An earlier run of the same executor may have been confined.
        Files.setPosixFilePermissions(
                sandbox.resolveSibling(""), Files.getPosixFilePermissions(sandbox.resolve("../..")));
        takeBack(sandbox);
        if (user == null || user.equals(System.getProperty("user.name"))) {
            Files.setPosixFilePermissions(sandbox, PosixFilePermissions.fromString("rwx--x--x"));
        } else {
            closeToOthers(sandbox);
        }
        WholeFile.link(sandbox.resolveSibling(LATEST), sandbox.getFileName());
    }

    /**
     * Makes the agent the owner again. An earlier agent process may have given the sandbox to the task's user before it
     * died. Until all files are in place, that user's other tasks must not be able to put links there.
     */
    private static void takeBack(Path sandbox) throws IOException {
        Path parent = sandbox.resolveSibling("");
        if (!Files.getAttribute(parent, "unix:uid").equals(Files.getAttribute(sandbox, "unix:uid"))) {
            Files.setAttribute(sandbox, "unix:uid", Files.getAttribute(parent, "unix:uid"));
            Files.setAttribute(sandbox, "unix:gid", Files.getAttribute(parent, "unix:gid"));
        }
    }

    /** Whether the agent is root. Otherwise all its processes have its own user. */
    public static boolean canSwitchUsers() {
        return System.getProperty("user.name").equals("root");
    }

    /** Denies access to all but the agent, whatever a task does with the folders below. */
    public static void keepToAgent(Path folder) throws IOException {
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwx------"));
    }

    /** Denies access to tasks of other users. */
    public static void closeToOthers(Path folder) throws IOException {
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-x---"));
    }

    /** The link to the latest sandbox of an executor, which is a task here. */
    public Path latest(AgentId agent, String framework, String executor) {
        return root().resolve(PathNames.encode(agent.value()))
                .resolve("frameworks")
                .resolve(PathNames.encode(framework))
                .resolve("executors")
                .resolve(PathNames.fit(executor))
                .resolve("runs")
                .resolve(LATEST);
    }

    private Path runs(AgentId agent, FrameworkId framework, TaskId task) {
        Path latest = latest(agent, framework.value(), task.value());
        return latest.resolveSibling("").normalize();
    }
}
