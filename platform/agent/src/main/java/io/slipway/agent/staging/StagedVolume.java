package io.slipway.agent.staging;

import io.slipway.agent.sandbox.PathNames;
import io.slipway.agent.sandbox.SandboxCollector;
import io.slipway.runtime.files.WholeFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;

/**
 * New content for a volume. It is unpacked on the volume's disk where no task can see it, and deleted unless it is put
 * in place. Every method blocks.
 */
public final class StagedVolume implements AutoCloseable {
    /** The folder beside the volumes that has all staged content. */
    public static final String STAGING = ".staging";

    /** Held while the folder of a volume is created or exchanged. */
    public static final Object CREATING = new Object();

    /** What {@link #plant} does, with the seed, the volume and their parent. */
    private static final String PLANT = """
        find "$0" -mindepth 1 -maxdepth 1 -exec mv -t "$1" {} +
        if [ "$(stat -c %u "$1")" = "$(stat -c %u "$2")" ]; then
          chmod --reference="$0" "$1"; chown --reference="$0" "$1"
        fi
        rmdir "$0"
        """;

    private final ForeignFiles files;
    private final Path volume;
    private final Path shelter;
    private final Path content;
    private List<String> dump = List.of();

    /** @param volume its folder, which need not exist */
    public StagedVolume(ForeignFiles files, Path volume) throws IOException {
        this.files = files;
        this.volume = volume;
        this.shelter = Files.createTempDirectory(Files.createDirectories(volume.resolveSibling(STAGING)), "");
        this.content = Files.createDirectory(shelter.resolve("content"));
        Files.setPosixFilePermissions(content, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    /**
     * @param forImage whether a container will use it; a process of an agent that is not root must own its files
     * @param setuid whether programs keep the bits setuid and setgid
     */
    public void unpack(InputStream tar, boolean forImage, boolean setuid) throws IOException {
        Tar.unpack(forImage ? files.asRoot(true).orElse(FileTools.own()) : FileTools.own(), tar, content, setuid);
    }

    /** Returns the folder of the new content, for a caller that fills it by itself. */
    public Path content() {
        return content;
    }

    /** Says that the new content has only these paths of a volume; see {@link DumpMark}. */
    public void hasOnly(List<String> paths) {
        dump = paths;
    }

    /** False also for a volume that this agent may not read: a container has then taken it over. */
    public static boolean isEmpty(Path volume) throws IOException {
        try (Stream<Path> entries = Files.list(volume)) {
            return entries.findAny().isEmpty();
        } catch (AccessDeniedException e) {
            return false;
        }
    }

    /** Moves the content into the volume if that is empty. Its folder stays, as a container may have mounted it. */
    public void fill() throws IOException {
        synchronized (CREATING) {
            if (isEmpty(volume)) {
                files.move(volume.resolveSibling(""), content, beside(volume, "seed"));
                finish(files, volume);
            }
        }
    }

    /**
     * Makes the content the volume. The caller holds {@link #CREATING}, and no task may use the volume.
     *
     * @param aside where the present folder goes
     */
    public void replace(Path aside) throws IOException {
        new DumpMark(volume).prepare(dump, aside);
        files.move(volume.resolveSibling(""), content, beside(volume, "next"));
        try {
            WholeFile.rename(volume, aside);
        } finally {
            finish(files, volume);
        }
    }

    /** Completes {@link #fill} or {@link #replace}, also after a crash between their steps. */
    public static void finish(ForeignFiles files, Path volume) throws IOException {
        Path next = beside(volume, "next");
        if (Files.exists(next) && Files.exists(volume)) {
            files.delete(next);
        } else if (Files.exists(next)) {
            new DumpMark(volume).commit();
            WholeFile.rename(next, volume);
        }
        Path seed = beside(volume, "seed");
        if (Files.exists(seed)) {
            Path parent = volume.resolveSibling("");
            files.change(
                    () -> plant(seed, volume),
                    parent,
                    "sh",
                    "-ec",
                    PLANT,
                    seed.toString(),
                    volume.toString(),
                    parent.toString());
        }
    }

    /** A volume that was given to a user stays that user's: another container of its pod may run already. */
    private static void plant(Path seed, Path volume) throws IOException {
        try (Stream<Path> entries = Files.list(seed)) {
            for (Path entry : entries.toList()) {
                Path target = volume.resolve(entry.getFileName());
                if (!Files.exists(target, LinkOption.NOFOLLOW_LINKS)) {
                    Files.move(entry, target);
                }
            }
        }
        if (Files.getOwner(volume).equals(Files.getOwner(volume.resolveSibling("")))) {
            for (String attribute : List.of("unix:mode", "unix:gid", "unix:uid")) {
                Files.setAttribute(volume, attribute, Files.getAttribute(seed, attribute));
            }
        }
        SandboxCollector.deleteTree(seed);
    }

    @Override
    public void close() throws IOException {
        boolean cancelled = Thread.interrupted(); // which would end the deletion too
        try {
            files.delete(shelter);
        } finally {
            if (cancelled) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** A hidden file or folder that belongs to a volume. */
    public static Path beside(Path folder, String kind) {
        return folder.resolveSibling(PathNames.shortened("." + folder.getFileName() + "." + kind));
    }

    /** Whether a folder that the agent has provided for a task is a persistent volume, and so names its agent. */
    public static boolean isPersistent(Path folder) {
        return Files.exists(beside(folder, "agent"));
    }
}
