package io.slipway.universe.framework;

import io.slipway.runtime.files.WholeFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The state of a service in one file that is replaced atomically. Only its user can read it, because configurations of
 * tasks may contain passwords. Blocks until the data is on disk.
 *
 * @param <T> the state
 */
public final class StateFile<T> implements StateStore<T> {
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
        try {
            WholeFile.replace(file, WholeFile.PRIVATE, out -> out.write(format.bytes(state)));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + file + ": " + e.getMessage(), e);
        }
    }
}
