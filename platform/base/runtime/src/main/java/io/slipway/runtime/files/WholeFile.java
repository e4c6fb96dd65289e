package io.slipway.runtime.files;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/** Writes files completely or not at all: an existing file is only replaced when the new content is on disk. */
public final class WholeFile {
    private WholeFile() {}

    /** Writes the content of a file. */
    @FunctionalInterface
    public interface Content {
        /** Writes everything to {@code out}, which the caller closes. */
        void writeTo(OutputStream out) throws IOException;
    }

    /**
     * Writes a file. Devices and pipes, such as {@code /dev/stdout}, are not replaced but written to.
     *
     * @return the number of bytes
     * @throws IOException with a message for users, if the file cannot be written; an existing one is unchanged
     */
    public static long write(Path file, Content content) throws IOException {
        if (Files.isDirectory(file)) {
            throw new IOException("it is a folder; expected the name of a file");
        }
        if (Files.exists(file) && !Files.isRegularFile(file)) {
            try (CountingStream out = new CountingStream(Files.newOutputStream(file))) {
                content.writeTo(out);
                return out.written;
            }
        }
        Path target = Files.exists(file) ? file.toRealPath() : file.toAbsolutePath();
        Path folder = target.getParent();
        if (folder == null || !Files.isDirectory(folder)) {
            throw new IOException("there is no folder " + folder + "; create it first");
        }
        Path part = target.resolveSibling(target.getFileName() + ".part");
        try {
            long bytes = writePart(part, content);
            Files.move(part, target, StandardCopyOption.REPLACE_EXISTING);
            return bytes;
        } catch (AccessDeniedException e) {
            throw new IOException("there is no permission to write in " + folder, e);
        } finally {
            Files.deleteIfExists(part);
        }
    }

    private static long writePart(Path part, Content content) throws IOException {
        try (FileChannel channel = FileChannel.open(
                        part,
                        StandardOpenOption.CREATE,
                        StandardOpenOption.WRITE,
                        StandardOpenOption.TRUNCATE_EXISTING);
                CountingStream out = new CountingStream(Channels.newOutputStream(channel))) {
            content.writeTo(out);
            out.flush();
            channel.force(true);
            return out.written;
        }
    }

    private static final class CountingStream extends BufferedOutputStream {
        private long written;

        CountingStream(OutputStream out) {
            super(out);
        }

        @Override
        public synchronized void write(int one) throws IOException {
            super.write(one);
            written++;
        }

        @Override
        public synchronized void write(byte[] bytes, int offset, int length) throws IOException {
            super.write(bytes, offset, length);
            written += length;
        }
    }
}
