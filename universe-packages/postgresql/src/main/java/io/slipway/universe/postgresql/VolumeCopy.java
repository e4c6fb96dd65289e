package io.slipway.universe.postgresql;

import io.slipway.runtime.files.FileTree;
import io.slipway.runtime.files.WholeFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * Puts a consistent copy of the primary's data on the volume, for the cluster's backups of volumes. The package's
 * {@code copy.sh} asks for it with a folder, and waits for a file with the answer.
 */
record VolumeCopy(DataFolders folders, Role role, Sql sql) {
    static final String FOLDER = "copy";
    static final String DATA = "data";
    private static final String REQUEST = "copy-request-";

    void round() throws IOException {
        NodeSettings node = folders.node();
        for (String name : DataFolders.names(node.file(""))) {
            if (name.startsWith(REQUEST)) {
                Files.delete(node.file(name));
                WholeFile.replace(node.file(name.replace(REQUEST, "copy-answer-")), answer());
            }
        }
    }

    private String answer() throws IOException {
        Path copy = folders.node().volume().resolve(FOLDER);
        try {
            FileTree.delete(copy);
            write(copy);
            return "done";
        } catch (IOException | RuntimeException e) {
            FileTree.delete(copy);
            return "cannot copy the data of PostgreSQL: " + e.getMessage();
        }
    }

    private void write(Path copy) throws IOException {
        ClusterState state = role.fresh();
        RestoreRules.requireRoom(
                "the copy", Long.parseLong(sql.atPrimary(state, Sql.SIZE).get(0)), folders.freeBytes());
        folders.programs()
                .run(
                        List.of(
                                folders.programs().server(state.history().version()) + "/pg_basebackup",
                                "--pgdata=" + Files.createDirectory(copy).resolve(DATA),
                                "--checkpoint=fast",
                                "--no-sync",
                                "--no-password",
                                "--dbname=postgresql://postgres@"
                                        + state.requirePrimary().address() + "?connect_timeout=10&keepalives_idle=5"),
                        Map.of("PGPASSWORD", sql.password()),
                        "");
        WholeFile.replace(copy.resolve(History.FILE), state.history().text());
    }
}
