package io.slipway.agent.staging;

import io.slipway.agent.sandbox.PathNames;
import io.slipway.agent.sandbox.SandboxCollector;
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

    private final Path volume;
    private final Path shelter;
    private final Path content;

    /** @param volume its folder, which need not exist */
    public StagedVolume(Path volume) throws IOException {
        this.volume = volume;
        this.shelter = Files.createTempDirectory(Files.createDirectories(volume.resolveSibling(STAGING)), "");
        this.content = Files.createDirectory(shelter.resolve("content"));
        Files.setPosixFilePermissions(content, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    /** @param setuid whether programs keep the bits setuid and setgid */
    public void unpack(InputStream tar, boolean setuid) throws IOException {
        Tar.unpack(tar, content, setuid);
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
                Files.move(content, beside(volume, "seed"));
                finish(volume);
            }
        }
    }

    /**
     * Makes the content the volume. The caller holds {@link #CREATING}, and no task may use the volume.
     *
     * @param aside where the present folder goes
     */
    public void replace(Path aside) throws IOException {
        Files.move(content, beside(volume, "next"));
        try {
            Files.move(volume, aside);
        } finally {
            finish(volume);
        }
    }

    /** Completes {@link #fill} or {@link #replace}, also after a crash between their steps. */
    public static void finish(Path volume) throws IOException {
        Path next = beside(volume, "next");
        if (Files.exists(next) && Files.exists(volume)) {
            SandboxCollector.deleteTree(next);
        } else if (Files.exists(next)) {
            Files.move(next, volume);
        }
        Path seed = beside(volume, "seed");
        if (!Files.exists(seed)) {
            return;
        }
        try (Stream<Path> entries = Files.list(seed)) {
            for (Path entry : entries.toList()) {
                Path target = volume.resolve(entry.getFileName());
                if (Files.notExists(target, LinkOption.NOFOLLOW_LINKS)) {
                    Files.move(entry, target);
                }
            }
        }
        for (String attribute : List.of("unix:uid", "unix:gid", "unix:mode")) {
            Files.setAttribute(volume, attribute, Files.getAttribute(seed, attribute));
        }
        SandboxCollector.deleteTree(seed);
    }

    @Override
    public void close() throws IOException {
        SandboxCollector.deleteTree(shelter);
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
