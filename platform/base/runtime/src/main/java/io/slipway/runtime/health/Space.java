package io.slipway.runtime.health;

import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * How full a disk or a persistent volume is.
 *
 * @param name the mount point of a disk, or the id of a volume
 * @param task the task that last used the volume; empty for a disk
 * @param usedBytes of a volume, this can be more than its size
 * @param remedy how to give a volume more, for people; null unless tasks are stopped at its size
 */
public record Space(
        String name,
        String task,
        long usedBytes,
        long sizeBytes,
        @Nullable String remedy) {
    private static final long RESERVE_MAX = 2L << 30;

    /** One whose size is not enforced. */
    public Space(String name, String task, long usedBytes, long sizeBytes) {
        this(name, task, usedBytes, sizeBytes, null);
    }

    /** Measures the disk that has this folder. Blocks. */
    public static Space ofDisk(Path folder) throws IOException {
        Path mount = folder.toRealPath();
        FileStore store = Files.getFileStore(mount);
        Object device = Files.getAttribute(mount, "unix:dev");
        for (Path above = mount.getParent();
                above != null && device.equals(Files.getAttribute(above, "unix:dev"));
                above = above.getParent()) {
            mount = above;
        }
        long size = store.getTotalSpace();
        return new Space(mount.toString(), "", size - store.getUsableSpace(), size);
    }

    /** Whether it is a disk, and not a volume. */
    public boolean isDisk() {
        return task.isEmpty();
    }

    /** Never negative. */
    public long freeBytes() {
        return Math.max(0, sizeBytes - usedBytes);
    }

    /** A disk with less free space than this is too full to work with: 5 %, at most 2 GiB. */
    public long reserveBytes() {
        return Math.min(sizeBytes / 20, RESERVE_MAX);
    }
}
