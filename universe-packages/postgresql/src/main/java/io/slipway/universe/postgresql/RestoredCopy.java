package io.slipway.universe.postgresql;

import io.slipway.runtime.files.FileTree;
import io.slipway.runtime.files.WholeFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * A {@link VolumeCopy} that has come back as the only content of a volume. It becomes the service's data if no node has
 * live data. Otherwise it waits, with a warning, until a person uses or discards it.
 */
record RestoredCopy(DataFolders folders) {
    private static final String KEYS = "/copies/";
    private static final String UNUSED = "unused";
    private static final String RELEASED = "released";
    private static final int NODES_MAX = 3;

    private Path folder() {
        return folders.node().volume().resolve("restored");
    }

    private Path data() {
        return folder().resolve(VolumeCopy.DATA);
    }

    /** At the start of a node, moves the copy out of the way of the next backup. */
    void claim() throws IOException {
        Path copy = folders.node().volume().resolve(VolumeCopy.FOLDER);
        if (folders.recorded().isEmpty() && Files.exists(copy) && !exists()) {
            WholeFile.commit(copy, folder());
        }
    }

    boolean exists() {
        return Files.exists(folder());
    }

    History history() throws IOException {
        return History.in(folder())
                .orElseThrow(() -> new IllegalStateException(folders.node().name() + " has no complete restored copy"));
    }

    /** Sorts higher for a later copy, each of which ends with a new WAL file. Empty without one. */
    String rank() throws IOException {
        if (!exists()) {
            return "";
        }
        boolean complete = History.in(folder()).isPresent() && Files.isDirectory(data().resolve("pg_wal"));
        return Founding.COPY + (complete ? history().id() + " " + DataFolders.lastWalFile(data()) : "");
    }

    /** Compares the files with their checksums, and replays the WAL. An interrupted call can be repeated. */
    void recover(Sql sql, History next, long reached) throws IOException {
        Candidate candidate = new Candidate(folders, sql, next, data());
        Path verified = folder().resolve("verified");
        Files.setPosixFilePermissions(data(), PosixFilePermissions.fromString("rwx------"));
        if (!Files.exists(verified)) {
            String program = candidate.program("pg_verifybackup");
            try {
                folders.programs().run(program, "--exit-on-error", data().toString());
            } catch (IllegalStateException e) {
                throw new IllegalStateException(
                        "the restored copy is damaged; restore another backup. " + e.getMessage(), e);
            }
            WholeFile.replace(verified, "");
        }
        Files.deleteIfExists(data().resolve("backup_manifest"));
        candidate.open(() -> candidate.query("CHECKPOINT"));
        candidate.finish(reached);
    }

    void moveTo(History next) throws IOException {
        WholeFile.commit(data(), folders.of(next));
        FileTree.delete(folder());
    }

    /** One copy is in use, so each node may delete its own once it has caught up. */
    static void releaseAll(Etcd etcd) {
        IntStream.range(0, NODES_MAX).forEach(index -> etcd.put(KEYS + NodeSettings.nameOf(index), RELEASED));
    }

    /** The node has the present data, so it deletes a released copy and reports any other. */
    void settle(Etcd etcd) {
        if (exists() && !etcd.get(key()).equals(Optional.of(RELEASED))) {
            etcd.put(key(), UNUSED);
        } else {
            discard(etcd);
        }
    }

    /** The plan {@code discard-copies}. */
    String discard(Etcd etcd) {
        try {
            FileTree.delete(folder());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        etcd.delete(key());
        return "the node has no restored copy now";
    }

    private String key() {
        return KEYS + folders.node().name();
    }

    static boolean isUnused(Map<String, String> keys, String node) {
        return UNUSED.equals(keys.get(KEYS + node));
    }
}
