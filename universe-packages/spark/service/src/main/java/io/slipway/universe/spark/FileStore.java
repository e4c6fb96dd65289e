package io.slipway.universe.spark;

import io.slipway.runtime.files.Sha256;
import io.slipway.runtime.files.WholeFile;
import io.slipway.universe.spark.http.UploadException;
import io.slipway.universe.spark.http.Uploads;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Uploaded jars and Python files, named by the SHA-256 of their content. They arrive in pieces; a file is complete when
 * its hash is right. When the store is full, the files that were unused for the longest time make room. Thread-safe.
 */
final class FileStore implements Uploads {
    private static final String PART = ".part";

    private final Path folder;
    private final long capacity;
    private final Predicate<String> needed;

    /**
     * @param folder created if it does not exist
     * @param capacity the maximum number of bytes
     * @param needed whether the file with this hash must be kept
     */
    FileStore(Path folder, long capacity, Predicate<String> needed) {
        try {
            this.folder = Files.createDirectories(folder);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot create the folder " + folder + ": " + e.getMessage(), e);
        }
        this.capacity = capacity;
        this.needed = needed;
    }

    @Override
    public synchronized Optional<Path> find(String sha256) {
        Path file = folder.resolve(sha256);
        if (!Files.isRegularFile(file)) {
            return Optional.empty();
        }
        try {
            Files.setLastModifiedTime(file, FileTime.fromMillis(latest() + 1));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return Optional.of(file);
    }

    @Override
    public synchronized long received(String sha256) {
        try {
            Path part = folder.resolve(sha256 + PART);
            return Files.exists(part) ? Files.size(part) : 0;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public synchronized boolean add(String sha256, long offset, long size, byte[] piece) {
        if (Files.exists(folder.resolve(sha256))) {
            return true;
        }
        Path part = folder.resolve(sha256 + PART);
        try {
            if (offset == 0) {
                Files.deleteIfExists(part);
                makeRoom(size);
            }
            long has = received(sha256);
            if (offset != has) {
                throw new UploadException("the piece starts at byte " + offset + ", but " + has
                        + " bytes have arrived; continue there, or start again at 0");
            }
            if (offset + piece.length > size) {
                throw new UploadException("the pieces are longer than the file, which has " + size + " bytes");
            }
            try (FileChannel channel = FileChannel.open(part, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
                ByteBuffer bytes = ByteBuffer.wrap(piece);
                while (bytes.hasRemaining()) {
                    channel.write(bytes);
                }
                if (offset + piece.length < size) {
                    return false;
                }
                channel.force(false);
            }
            complete(sha256, part);
            return true;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot store the file " + sha256 + ": " + e.getMessage(), e);
        }
    }

    private void complete(String sha256, Path part) throws IOException {
        String actual = Sha256.of(part);
        if (!actual.equals(sha256)) {
            Files.delete(part);
            throw new UploadException("the file has the SHA-256 " + actual + ", expected " + sha256
                    + "; it changed during the upload, so send it again");
        }
        WholeFile.commit(part, folder.resolve(sha256));
    }

    private long latest() throws IOException {
        long latest = 0;
        for (Path file : files()) {
            latest = Math.max(latest, Files.getLastModifiedTime(file).toMillis());
        }
        return latest;
    }

    private List<Path> files() throws IOException {
        try (Stream<Path> all = Files.list(folder)) {
            return all.toList();
        }
    }

    private void makeRoom(long size) throws IOException {
        long used = size;
        for (Path file : files()) {
            used += Files.size(file);
        }
        List<Path> unused = files().stream()
                .filter(file -> !needed.test(file.getFileName().toString()))
                .sorted(Comparator.comparing(FileStore::modified))
                .toList();
        for (Path file : unused) {
            if (used > capacity) {
                used -= Files.size(file);
                Files.delete(file);
            }
        }
        if (used > capacity) {
            throw new UploadException("the file has " + size + " bytes, but uploads may use only " + capacity
                    + " together; raise the option node.disk, or give the address of a file that agents can fetch");
        }
    }

    private static FileTime modified(Path file) {
        try {
            return Files.getLastModifiedTime(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
