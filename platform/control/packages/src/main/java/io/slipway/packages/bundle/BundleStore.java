package io.slipway.packages.bundle;

import io.slipway.artifacts.bundle.Manifest;
import io.slipway.artifacts.cache.ArtifactCache;
import io.slipway.artifacts.cache.StoredFile;
import io.slipway.artifacts.transfer.ArtifactException;
import io.slipway.artifacts.transfer.ArtifactException.Code;
import io.slipway.artifacts.transfer.Cancellation;
import io.slipway.runtime.time.Clock;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The files of bundles on this master, each named by its content. They arrive in parts, and are only visible when they
 * are complete and have the right SHA-256. Blocks; thread-safe.
 */
public final class BundleStore {
    /** Space on the disk that bundles leave free for the log. */
    static final long RESERVED_BYTES = 512L << 20;

    private final Path folder;
    private final Clock clock;
    private volatile @Nullable ArtifactCache files;

    /** Creates nothing before the first bundle. */
    public BundleStore(Path folder, Clock clock) {
        this.folder = folder;
        this.clock = clock;
    }

    private synchronized ArtifactCache files() {
        ArtifactCache opened = files;
        if (opened == null) {
            opened = ArtifactCache.open(folder, clock);
            files = opened;
        }
        return opened;
    }

    /** A complete file. */
    public Optional<StoredFile> find(String sha256) {
        return files == null && Files.notExists(folder) ? Optional.empty() : files().find(sha256);
    }

    /** The manifest of a bundle; empty if this master does not have it yet. */
    public Optional<Manifest> manifest(String id) {
        return find(id).map(file -> {
            try {
                return Manifest.parse(Files.readAllBytes(file.path()));
            } catch (IOException e) {
                throw ArtifactException.local("read", file.path(), e);
            }
        });
    }

    /** The files of a bundle that this master does not have. */
    public List<Manifest.Item> missing(Manifest manifest) {
        return manifest.files().stream()
                .filter(file -> find(file.sha256()).isEmpty())
                .toList();
    }

    /** How much of an incomplete file has arrived, in bytes. */
    public long received(String sha256) {
        try {
            Path partial = files().partial(sha256);
            return Files.exists(partial) ? Files.size(partial) : 0;
        } catch (IOException e) {
            throw ArtifactException.local("read the size of", folder, e);
        }
    }

    /** @throws ArtifactException DISK_FULL if there is not enough space for {@code bytes} more */
    public void requireSpace(long bytes) {
        try {
            long free = Files.getFileStore(files().directory()).getUsableSpace() - RESERVED_BYTES;
            if (bytes > free) {
                throw new ArtifactException(
                        Code.DISK_FULL,
                        "the bundle needs " + (bytes >> 20) + " MiB more on the disk of " + folder + ", which has space"
                                + " for " + Math.max(0, free >> 20) + " MiB (" + (RESERVED_BYTES >> 20)
                                + " MiB stay reserved for the log); free some space there, or remove a bundle");
            }
        } catch (IOException e) {
            throw ArtifactException.local("read the free space of", folder, e);
        }
    }

    /**
     * Adds the next part of a file.
     *
     * @param offset the position of the part
     * @param size the size of the whole file
     * @return how much has arrived; if that is not the end of this part, it has to be continued from there
     * @throws ArtifactException CHECKSUM_MISMATCH if the complete file has another SHA-256; it has to be sent again
     */
    public long add(String sha256, long offset, long size, byte[] part) {
        return files().holding(sha256, new Cancellation(), () -> {
            if (files().find(sha256).isPresent()) {
                return size;
            }
            Path partial = files().partial(sha256);
            long received = received(sha256);
            if (offset != received && offset != 0) {
                return received;
            }
            try {
                Files.write(
                        partial,
                        part,
                        StandardOpenOption.CREATE,
                        StandardOpenOption.WRITE,
                        offset == 0 ? StandardOpenOption.TRUNCATE_EXISTING : StandardOpenOption.APPEND);
            } catch (IOException e) {
                throw ArtifactException.local("write", partial, e);
            }
            long now = offset + part.length;
            if (now >= size) {
                StoredFile unused = files().adopt(partial, sha256, "file " + sha256 + " of a bundle");
            }
            return now;
        });
    }

    /** A part of a complete file; shorter at its end. */
    static byte[] read(StoredFile file, long from, int length) throws IOException {
        ByteBuffer part = ByteBuffer.allocate((int) Math.max(0, Math.min(length, file.size() - from)));
        try (SeekableByteChannel channel = Files.newByteChannel(file.path())) {
            channel.position(from);
            int read = 0;
            while (part.hasRemaining() && read >= 0) {
                read = channel.read(part);
            }
        }
        return part.array();
    }

    /** Deletes the files of all other bundles, except those used within the last hour. */
    void retain(Collection<String> ids) {
        if (files == null && Files.notExists(folder)) {
            return;
        }
        Set<String> keep = new HashSet<>(ids);
        for (String id : ids) {
            Optional<Manifest> manifest = manifest(id);
            if (manifest.isEmpty()) {
                return; // its files are not known yet
            }
            manifest.get().files().forEach(file -> keep.add(file.sha256()));
        }
        int unused = files().retain(keep);
    }
}
