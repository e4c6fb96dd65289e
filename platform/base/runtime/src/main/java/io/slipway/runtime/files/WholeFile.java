package io.slipway.runtime.files;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Replaces files durably: write beside the file, flush, rename, flush the folder. After a crash a file has its old
 * content or the new one. A file has one writer at a time.
 */
public final class WholeFile {
    /** The ending of a file that is being written. A crash can leave one; the next write removes it. */
    public static final String UNFINISHED = ".part";

    /** The mode of a file with secrets. */
    public static final String PRIVATE = "rw-------";

    /** Shared file systems that may refuse to flush a folder. */
    private static final String WITHOUT_FOLDER_FLUSH = "cifs|smb.*|vboxsf|9p|fuse.*";

    private static final int NAME_BYTES_MAX = 255;

    private WholeFile() {}

    /** Writes the content of a file. */
    @FunctionalInterface
    public interface Content {
        /** Writes everything to {@code out}. */
        void writeTo(OutputStream out) throws IOException;
    }

    /**
     * Writes a file that a user has named. Links and the mode of an existing file are kept. Devices and pipes, such as
     * {@code /dev/stdout}, are not replaced but written to.
     *
     * @return the number of bytes
     * @throws IOException with a message for users, if the file cannot be written; an existing one is unchanged
     */
    public static long write(Path file, Content content) throws IOException {
        return write(file, null, content);
    }

    /** The same for secrets: only its owner can read the file afterwards. */
    public static long writePrivate(Path file, Content content) throws IOException {
        return write(file, PRIVATE, content);
    }

    private static long write(Path file, @Nullable String wanted, Content content) throws IOException {
        if (Files.isDirectory(file)) {
            throw new IOException("it is a folder; expected the name of a file");
        }
        if (Files.exists(file) && !Files.isRegularFile(file)) {
            try (OutputStream device = Files.newOutputStream(file);
                    CountingStream out = new CountingStream(device)) {
                content.writeTo(out);
                return out.written;
            }
        }
        Path target = Files.exists(file) ? file.toRealPath() : file.toAbsolutePath();
        Path folder = target.getParent();
        if (folder == null || !Files.isDirectory(folder)) {
            throw new IOException("there is no folder " + folder + "; create it first");
        }
        try {
            String mode = wanted == null && Files.exists(target)
                    ? PosixFilePermissions.toString(Files.getPosixFilePermissions(target))
                    : wanted;
            return replace(target, mode, content);
        } catch (AccessDeniedException e) {
            throw new IOException("there is no permission to write in " + folder, e);
        }
    }

    /** {@link #write(Path, Content)} for text in UTF-8; fails with an {@link UncheckedIOException}. */
    public static void writeText(Path file, String text) {
        try {
            write(file, out -> out.write(text.getBytes(StandardCharsets.UTF_8)));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + file, e);
        }
    }

    /** Replaces a file with text in UTF-8. */
    public static void replace(Path file, String text) throws IOException {
        replace(file, text.getBytes(StandardCharsets.UTF_8));
    }

    /** Replaces a file. */
    public static void replace(Path file, byte[] bytes) throws IOException {
        replace(file, null, out -> out.write(bytes));
    }

    /** Replaces a file with text that only its owner may read. */
    public static void replacePrivate(Path file, String text) throws IOException {
        replace(file, PRIVATE, out -> out.write(text.getBytes(StandardCharsets.UTF_8)));
    }

    /**
     * Replaces a file. A link in its place is replaced, not followed.
     *
     * @param mode such as {@code rwxr-xr-x}; null for the default of the process
     * @return the number of bytes
     */
    public static long replace(Path file, @Nullable String mode, Content content) throws IOException {
        Path part = unfinished(file);
        Set<PosixFilePermission> permissions = PosixFilePermissions.fromString(mode == null ? "rw-rw-rw-" : mode);
        try (FileChannel channel = FileChannel.open(
                part,
                Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
                PosixFilePermissions.asFileAttribute(permissions))) {
            if (mode != null && !Files.getPosixFilePermissions(part).containsAll(permissions)) {
                Files.setPosixFilePermissions(part, permissions); // the umask has removed some
            }
            CountingStream out = new CountingStream(Channels.newOutputStream(channel));
            content.writeTo(out);
            out.flush();
            channel.force(true);
            rename(part, file);
            return out.written;
        } finally {
            Files.deleteIfExists(part);
        }
    }

    /** Puts a finished file, or a folder with its content, in the place of {@code target} on the same file system. */
    public static void commit(Path finished, Path target) throws IOException {
        for (Path path : FileTree.deepestFirst(finished)) {
            if (!Files.isSymbolicLink(path)) {
                flush(path);
            }
        }
        rename(finished, target);
    }

    /** Creates or changes a symbolic link, which is never missing meanwhile. Does not wait for the disk. */
    public static void link(Path link, Path target) throws IOException {
        Files.move(Files.createSymbolicLink(unfinished(link), target), link, StandardCopyOption.ATOMIC_MOVE);
    }

    private static Path unfinished(Path file) throws IOException {
        String name = file.getFileName() + UNFINISHED;
        boolean fits = name.getBytes(StandardCharsets.UTF_8).length <= NAME_BYTES_MAX;
        Path part = file.resolveSibling(fits ? name : "." + Sha256.of(name) + UNFINISHED);
        Files.deleteIfExists(part);
        return part;
    }

    /**
     * Renames a file or a folder, and waits for the disk. Unlike {@link Files#move}, it needs no right to write to a
     * renamed folder that keeps its parent.
     */
    public static void rename(Path from, Path to) throws IOException {
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
        Path folder = to.resolveSibling(".");
        try {
            flush(folder);
        } catch (IOException e) {
            if (Files.isReadable(folder) && !Files.getFileStore(folder).type().matches(WITHOUT_FOLDER_FLUSH)) {
                throw e;
            }
        }
    }

    private static void flush(Path path) throws IOException {
        try (FileChannel channel = FileChannel.open(path)) {
            channel.force(true);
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

        /** Content may close a stream that it has put around this one; the file is still needed then. */
        @Override
        public void close() throws IOException {
            flush();
        }
    }
}
