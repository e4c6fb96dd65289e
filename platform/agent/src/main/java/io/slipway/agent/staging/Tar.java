package io.slipway.agent.staging;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Packs and unpacks folders with the machine's {@code tar}. Unlike the JDK it keeps holes, named pipes and names in any
 * encoding, and follows no link that a running task plants meanwhile. Every method blocks; an interrupt ends it.
 */
public final class Tar {
    private static final boolean LINUX = System.getProperty("os.name").equals("Linux");
    private static final int BUFFER_BYTES = 1 << 16;

    private static final int MAGIC_AT = 257;
    private static final int END_BYTES = 1024;

    /** Unpacking leaves so much of the disk to the tasks. */
    private static final long RESERVE_BYTES = 64L << 20;

    /** With the folder, the bits to remove for find, and the command of tar. */
    private static final String UNPACK = """
        bits=$1; shift; "$@"
        find "$0" \\( -type b -o -type c \\) -delete
        [ -z "$bits" ] || find "$0" -type f -perm "$bits" -exec chmod ug-s {} +
        """;

    private Tar() {}

    /** Writes the folder with its content. Returns false if files changed while they were read. */
    public static boolean pack(FileTools tools, Path folder, OutputStream archive) throws IOException {
        List<String> command = tar("-c", folder, LINUX ? List.of("--format=pax", "--sparse", ".") : List.of("."));
        return tools.read(folder, command, archive).atMost(LINUX ? 1 : 0) == 0;
    }

    /**
     * Unpacks an archive, without its devices, and waits for the disk.
     *
     * @param folder empty, and inside a folder that only the agent can enter: only then tar is safe for any archive
     * @param setuid whether programs keep the bits setuid and setgid
     * @throws IOException also for an archive that is incomplete
     */
    static void unpack(FileTools tools, InputStream archive, Path folder, boolean setuid) throws IOException {
        String bits = LINUX ? "/6000" : "+6000";
        List<String> command = new ArrayList<>(List.of("sh", "-ec", UNPACK, folder.toString(), setuid ? "" : bits));
        command.addAll(tar("-x", folder, List.of("-p", "--ignore-zeros")));
        tools.write(folder, command, new Checked(archive, Files.getFileStore(folder)))
                .atMost(0);
        flush(folder.resolveSibling(""));
    }

    /** Waits until the file system of the folder has written everything. */
    public static void flush(Path folder) throws IOException {
        FileTools.own().run(folder, LINUX ? new String[] {"sync", "-f", folder.toString()} : new String[] {"sync"});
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
    private static final class Checked implements FileTools.Source {
        private final InputStream archive;
        private final FileStore disk;
        private boolean begun;
        private long zeros;

        Checked(InputStream archive, FileStore disk) {
            this.archive = archive;
            this.disk = disk;
        }

        @Override
        public byte[] next() throws IOException {
            byte[] piece = archive.readNBytes(BUFFER_BYTES);
            if (!begun
                    && (piece.length < END_BYTES
                            || !new String(piece, MAGIC_AT, 5, StandardCharsets.US_ASCII).equals("ustar"))) {
                throw new IOException("it is not a tar archive");
            }
            begun = true;
            if (disk.getUsableSpace() < Math.min(RESERVE_BYTES, disk.getTotalSpace() / 20)) {
                throw new IOException("the disk is too full for it; free some space there");
            }
            int end = piece.length;
            while (end > 0 && piece[end - 1] == 0) {
                end--;
            }
            zeros = (end == 0 ? zeros : 0) + piece.length - end;
            if (piece.length == 0 && zeros < END_BYTES) {
                throw new IOException("the end of the archive is missing");
            }
            return piece;
        }
    }
}
