package io.slipway.universe.kafka.backup;

import io.slipway.runtime.files.FileTree;
import io.slipway.runtime.files.WholeFile;
import io.slipway.runtime.loop.Daemons;
import io.slipway.runtime.time.Pause;
import io.slipway.universe.kafka.operation.KeptRetention;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * The folder {@code copy} in the first node's volume, which is all that a backup of several nodes saves:
 *
 * <pre>
 * TOPIC-ID-PARTITION/   see {@link PartitionFiles}
 * access                identifies the first password of the service, if it has a login
 * slipway-retention     see {@link KeptRetention}
 * metadata              see {@link MetadataCopy}; it is missing while the copy is incomplete
 * </pre>
 *
 * <p>It stays for the next backup, but gives way as soon as the broker needs the room. Thread-safe; its monitor is held
 * while it is written.
 */
public final class CopyFolder {
    static final String NAME = "copy";
    static final String METADATA = "metadata";
    static final String ACCESS = "access";

    private final Path folder;
    private final String access;
    private final BooleanSupplier room;

    /**
     * @param data the folder of the node's volume
     * @param access the fingerprint of the nodes' password; empty without a login
     * @param room whether the disk has more free space than the broker is to keep
     */
    public CopyFolder(Path data, String access, BooleanSupplier room) {
        this.folder = data.resolve(NAME);
        this.access = access;
        this.room = room;
    }

    /** Watches the free space until the process ends. */
    public void watch() {
        Daemons.start("copy-room", () -> {
            while (!Thread.currentThread().isInterrupted()) {
                Pause.unlessInterrupted(Duration.ofSeconds(2));
                try {
                    yieldRoom();
                } catch (IOException e) {
                    System.err.println("cannot delete the copy for backups: " + e);
                }
            }
        });
    }

    boolean hasRoom() {
        return room.getAsBoolean();
    }

    void requireRoom() {
        if (!hasRoom()) {
            throw new IllegalStateException("the disk of node 0 has no room for a copy of all topics. Make room there,"
                    + " move the volume with 'slipway volume move', or shorten the retention of topics");
        }
    }

    void yieldRoom() throws IOException {
        if (!hasRoom()) {
            delete();
        }
    }

    /** Deletes the copy. It is renamed first, so that no backup saves a part of it. */
    public synchronized void delete() throws IOException {
        Path trash = folder.resolveSibling(NAME + ".deleted");
        FileTree.delete(trash);
        if (Files.exists(folder)) {
            WholeFile.rename(folder, trash);
            FileTree.delete(trash);
        }
    }

    /** Marks it as incomplete, and deletes all partitions but these. */
    void begin(Set<String> partitions) throws IOException {
        requireRoom();
        Files.deleteIfExists(Files.createDirectories(folder).resolve(METADATA));
        try (Stream<Path> all = Files.list(folder)) {
            for (Path one : all.toList()) {
                if (!partitions.contains(one.getFileName().toString())) {
                    FileTree.delete(one);
                }
            }
        }
    }

    Path of(MetadataCopy.Partition partition) {
        return folder.resolve(partition.folder());
    }

    void complete(MetadataCopy metadata) throws IOException {
        WholeFile.replace(folder.resolve(ACCESS), access);
        copyRetention(folder.resolve(".."), folder);
        metadata.write(folder.resolve(METADATA));
    }

    static void copyRetention(Path from, Path to) throws IOException {
        if (Files.exists(from.resolve(KeptRetention.FILE))) {
            WholeFile.replace(to.resolve(KeptRetention.FILE), Files.readString(from.resolve(KeptRetention.FILE)));
        }
    }
}
