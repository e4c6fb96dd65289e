package io.slipway.universe.framework;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/**
 * The state of a service in one file that is replaced atomically. Only its user can read it, because configurations of
 * tasks may contain passwords. Blocks until the data is on disk.
 *
 * @param <T> the state
 */
public final class StateFile<T> implements StateStore<T> {
    private static final FileAttribute<Set<PosixFilePermission>> PRIVATE =
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));

    private final Path file;
    private final Format<T> format;

    /** Converts the state. */
    public interface Format<T> {
        /** The state at the first start. */
        T empty();

        /** What happens when the user moves an unreadable file away, for the message about it. */
        String withoutFile();

        /** @throws IOException if the bytes are invalid, or of an unknown version */
        T read(byte[] bytes) throws IOException;

        /** The content of the file. */
        byte[] bytes(T state) throws IOException;
    }

    /** @param folder created if it does not exist */
    public StateFile(Path folder, String name, Format<T> format) {
        this.format = format;
        try {
            this.file = Files.createDirectories(folder).resolve(name);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot create the folder " + folder + ": " + e.getMessage(), e);
        }
    }

    /** @throws UncheckedIOException if the file exists but cannot be read */
    @Override
    public T read() {
        if (!Files.exists(file)) {
            return format.empty();
        }
        try {
            return format.read(Files.readAllBytes(file));
        } catch (IOException | RuntimeException e) {
            throw new UncheckedIOException(
                    "cannot read " + file + ": " + e.getMessage() + ". Move it away to start with an empty state: "
                            + format.withoutFile(),
                    e instanceof IOException io ? io : new IOException(e));
        }
    }

    /** @throws UncheckedIOException if the state cannot be written */
    @Override
    public void write(T state) {
        Path fresh = file.resolveSibling(file.getFileName() + ".new");
        try {
            Files.deleteIfExists(fresh);
            try (FileChannel channel =
                    FileChannel.open(fresh, Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE), PRIVATE)) {
                ByteBuffer bytes = ByteBuffer.wrap(format.bytes(state));
                while (bytes.hasRemaining()) {
                    channel.write(bytes);
                }
                channel.force(false);
            }
            Files.move(fresh, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + file + ": " + e.getMessage(), e);
        }
    }
}
