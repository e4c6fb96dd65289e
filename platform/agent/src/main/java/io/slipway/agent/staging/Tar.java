package io.slipway.agent.staging;

import io.slipway.runtime.loop.Daemons;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Packs and unpacks folders with the machine's {@code tar}. Unlike the JDK it keeps holes, named pipes and names in any
 * encoding, and follows no link that a running task plants meanwhile. Every method blocks; an interrupt ends it.
 */
public final class Tar {
    private static final boolean LINUX = System.getProperty("os.name").equals("Linux");
    private static final int BUFFER_BYTES = 1 << 16;
    private static final int MESSAGE_BYTES = 1000;
    private static final int MAGIC_AT = 257;
    private static final int END_BYTES = 1024;

    /** Unpacking leaves so much of the disk to the tasks. */
    private static final long RESERVE_BYTES = 64L << 20;

    private Tar() {}

    /** Writes the folder with its content. Returns false if files changed while they were read. */
    public static boolean pack(Path folder, OutputStream archive) throws IOException {
        try (Program tar =
                new Program(tar("-c", folder, LINUX ? List.of("--format=pax", "--sparse", ".") : List.of(".")))) {
            tar.process.getInputStream().transferTo(archive);
            return tar.await(LINUX ? 1 : 0) == 0;
        }
    }

    /**
     * Unpacks an archive, without its devices, and waits for the disk.
     *
     * @param folder empty, and inside a folder that only the agent can enter: only then tar is safe for any archive
     * @param setuid whether programs keep the bits setuid and setgid
     * @throws IOException also for an archive that is incomplete
     */
    static void unpack(InputStream archive, Path folder, boolean setuid) throws IOException {
        try (Program tar = new Program(tar("-x", folder, List.of("-p", "--ignore-zeros")))) {
            feed(archive, tar, Files.getFileStore(folder));
            tar.await(0);
        }
        run("find", folder.toString(), "(", "-type", "b", "-o", "-type", "c", ")", "-delete");
        if (!setuid) {
            run(
                    "find",
                    folder.toString(),
                    "-type",
                    "f",
                    "-perm",
                    LINUX ? "/6000" : "+6000",
                    "-exec",
                    "chmod",
                    "ug-s",
                    "{}",
                    "+");
        }
        flush(folder);
    }

    /** Waits until the file system of the folder has written everything. */
    public static void flush(Path folder) throws IOException {
        run(LINUX ? new String[] {"sync", "-f", folder.toString()} : new String[] {"sync"});
    }

    private static List<String> tar(String mode, Path folder, List<String> more) {
        List<String> command = new ArrayList<>(List.of("tar", mode, "-f", "-", "--numeric-owner"));
        if (LINUX) {
            command.addAll(List.of("--xattrs", "--xattrs-include=user.*"));
        }
        command.addAll(List.of("-C", folder.toString()));
        command.addAll(more);
        return command;
    }

    /** Checks the beginning and the end, because tar accepts no input, and input that stops between two files. */
    private static void feed(InputStream archive, Program tar, FileStore disk) throws IOException {
        byte[] piece = archive.readNBytes(BUFFER_BYTES);
        if (piece.length < END_BYTES || !new String(piece, MAGIC_AT, 5, StandardCharsets.US_ASCII).equals("ustar")) {
            throw new IOException("it is not a tar archive");
        }
        long zeros = 0;
        for (; piece.length > 0; piece = archive.readNBytes(BUFFER_BYTES)) {
            if (disk.getUsableSpace() < Math.min(RESERVE_BYTES, disk.getTotalSpace() / 20)) {
                throw new IOException("the disk is too full for it; free some space there");
            }
            int end = piece.length;
            while (end > 0 && piece[end - 1] == 0) {
                end--;
            }
            zeros = (end == 0 ? zeros : 0) + piece.length - end;
            tar.write(piece);
        }
        if (zeros < END_BYTES) {
            throw new IOException("the end of the archive is missing");
        }
    }

    private static void run(String... command) throws IOException {
        try (Program program = new Program(List.of(command))) {
            program.await(0);
        }
    }

    /** A process, and the beginning of its error output. */
    private static final class Program implements AutoCloseable {
        private final Process process;
        private final CompletableFuture<String> errors = new CompletableFuture<>();

        Program(List<String> command) throws IOException {
            ProcessBuilder builder = new ProcessBuilder(command);
            builder.environment().remove("TAR_OPTIONS");
            process = builder.start();
            Daemons.start("tar-errors", this::readErrors);
        }

        private void readErrors() {
            try (InputStream stream = process.getErrorStream()) {
                errors.complete(new String(stream.readNBytes(MESSAGE_BYTES), StandardCharsets.UTF_8));
                stream.transferTo(OutputStream.nullOutputStream());
            } catch (IOException e) {
                errors.complete(e.toString());
            }
        }

        void write(byte[] bytes) throws IOException {
            try {
                process.getOutputStream().write(bytes);
                process.getOutputStream().flush();
            } catch (IOException e) {
                throw failure();
            }
        }

        /** Ends its input, and returns its exit code unless that is above {@code highest}. */
        int await(int highest) throws IOException {
            process.getOutputStream().close();
            try {
                if (process.waitFor() > highest) {
                    throw failure();
                }
                return process.exitValue();
            } catch (InterruptedException e) {
                throw new InterruptedIOException("it was cancelled");
            }
        }

        private IOException failure() {
            return new IOException(
                    errors.join().isBlank()
                            ? "a program was killed"
                            : errors.join().strip().replace("\n", "; "));
        }

        @Override
        public void close() {
            process.destroyForcibly().onExit().join();
        }
    }
}
