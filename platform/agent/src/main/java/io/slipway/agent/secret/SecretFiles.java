package io.slipway.agent.secret;

import io.slipway.agent.sandbox.SandboxCollector;
import io.slipway.agent.sandbox.Sandboxes;
import io.slipway.mesosapi.ContainerId;
import io.slipway.mesosapi.TaskFile;
import io.slipway.runtime.files.WholeFile;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The secrets that tasks get as files. They are in {@code secrets/CONTAINER} in the agent's work folder while the task
 * runs, and linked into its sandbox: the sandbox itself can be read by others. Config files for an image are in
 * {@code secrets/CONTAINER.mounted}. No task can reach that folder, so none can put a link there for the engine to
 * follow. Every method blocks.
 *
 * @param work the agent's work folder
 */
public record SecretFiles(Path work) {
    private static final Logger LOG = LoggerFactory.getLogger(SecretFiles.class);
    private static final String MOUNTED = ".mounted";
    private static final String NEXT = ".next";

    /** The folder of a container's files; the task's user must own it. */
    public Path folder(ContainerId container) {
        return root().resolve(container.value());
    }

    /** Where the files are that a container mounts. */
    public Map<Path, TaskFile> mounted(ContainerId container, List<TaskFile> files) {
        Map<Path, TaskFile> places = new LinkedHashMap<>();
        for (TaskFile file : files) {
            if (file.isMounted()) {
                places.put(mountedFolder(container).resolve(String.valueOf(places.size())), file);
            }
        }
        return places;
    }

    private Path mountedFolder(ContainerId container) {
        return root().resolve(container.value() + MOUNTED);
    }

    private Path root() {
        return work.resolve("secrets");
    }

    /**
     * Writes the files and links them into the sandbox. Only the agent's user can read them until the container starts.
     *
     * @param values by paths below the sandbox
     * @throws IllegalArgumentException when a path exists already; the message is for the task's owner
     */
    public void write(ContainerId container, Path sandbox, Map<String, String> values) throws IOException {
        Path folder = folder(container);
        makeRoot();
        remove(container);
        Files.createDirectory(folder, only("rwx------"));
        int number = 0;
        for (Map.Entry<String, String> secret : new TreeMap<>(values).entrySet()) {
            Path file = folder.resolve(String.valueOf(number++));
            create(file, secret.getValue().getBytes(StandardCharsets.UTF_8), 0600);
            Sandboxes.link(sandbox, secret.getKey(), file, "the file '" + secret.getKey() + "' of a secret");
        }
    }

    /**
     * Gives one of the files of {@link #write} a new value, in one step. The task owns its folder, so the new file is
     * made outside of that.
     *
     * @param names all that were written
     */
    public void replace(ContainerId container, Set<String> names, String name, String value) throws IOException {
        Path file = folder(container)
                .resolve(String.valueOf(new TreeSet<>(names).headSet(name).size()));
        Path next = root().resolve(container.value() + NEXT);
        PosixFileAttributes old = Files.readAttributes(file, PosixFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
        Files.deleteIfExists(next);
        try {
            create(next, value.getBytes(StandardCharsets.UTF_8), 0600);
            PosixFileAttributeView view = Files.getFileAttributeView(next, PosixFileAttributeView.class);
            view.setPermissions(old.permissions());
            view.setOwner(old.owner());
            view.setGroup(old.group());
            WholeFile.commit(next, file);
        } finally {
            Files.deleteIfExists(next);
        }
    }

    /**
     * Writes config files, after {@link #write}. In the sandbox they replace fetched files. Those without secrets are
     * no links, because interpreters look for the neighbours of a script where it really is.
     *
     * @throws IllegalArgumentException with a message for the task's owner
     */
    public void writeConfig(ContainerId container, Path sandbox, List<TaskFile> files, FileContents contents)
            throws IOException {
        for (Map.Entry<Path, TaskFile> file : mounted(container, files).entrySet()) {
            Files.createDirectories(mountedFolder(container), only("rwx------"));
            create(file.getKey(), contents.of(file.getValue()), file.getValue().mode());
        }
        int number = 0;
        for (TaskFile file : files.stream().filter(one -> !one.isMounted()).toList()) {
            Path place = Sandboxes.clear(sandbox, file.path());
            if (file.secrets().isEmpty()) {
                create(place, contents.of(file), file.mode());
            } else {
                Path hidden = folder(container).resolve("file" + number++ + "-" + place.getFileName());
                create(hidden, contents.of(file), file.mode());
                Files.createSymbolicLink(place, hidden);
            }
        }
    }

    private static void create(Path file, byte[] content, int mode) throws IOException {
        try (var out = Channels.newOutputStream(Files.newByteChannel(
                file, Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE), only("rw-------")))) {
            out.write(content);
        }
        Set<PosixFilePermission> permissions = EnumSet.noneOf(PosixFilePermission.class);
        int bit = 0400;
        for (PosixFilePermission permission : PosixFilePermission.values()) {
            if ((mode & bit) != 0) {
                permissions.add(permission);
            }
            bit >>= 1;
        }
        Files.setPosixFilePermissions(file, permissions);
    }

    /** Processes of other users, if there can be any, can reach their own folders in it, but cannot list it. */
    private void makeRoot() throws IOException {
        Files.createDirectories(root());
        Files.setPosixFilePermissions(
                root(), PosixFilePermissions.fromString(Sandboxes.canSwitchUsers() ? "rwx--x--x" : "rwx------"));
    }

    /** Deletes the files of a container, if there are any. */
    public void remove(ContainerId container) throws IOException {
        for (Path folder : List.of(folder(container), mountedFolder(container))) {
            if (Files.isDirectory(folder, LinkOption.NOFOLLOW_LINKS)) {
                SandboxCollector.deleteTree(folder);
            }
        }
    }

    /** Deletes the files of containers other than {@code known}. */
    public void removeOrphans(Set<ContainerId> known) {
        if (!Files.isDirectory(root())) {
            return;
        }
        try (DirectoryStream<Path> folders = Files.newDirectoryStream(root())) {
            for (Path folder : folders) {
                ContainerId container =
                        new ContainerId(folder.getFileName().toString().replace(MOUNTED, ""));
                if (!known.contains(container)) {
                    remove(container);
                }
            }
        } catch (IOException e) {
            LOG.warn("cannot delete secrets of ended tasks in {}; the agent retries at its next start", root(), e);
        }
    }

    private static FileAttribute<Set<PosixFilePermission>> only(String permissions) {
        return PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions));
    }
}
