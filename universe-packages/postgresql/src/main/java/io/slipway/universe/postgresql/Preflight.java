package io.slipway.universe.postgresql;

import io.slipway.client.App;
import io.slipway.runtime.files.FileTree;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Tries options and programs in a scratch folder, while the server keeps running. Each refusal names its remedy. */
record Preflight(DataFolders folders) {
    private static final List<String> CHECKED =
            List.of("POSTGRESQL_PARAMETERS", "POSTGRESQL_PROGRAMS", "POSTGRESQL_BACKUP_LOCATION");
    private static final int COMPUTES_MEMORY = 15;

    /**
     * Checks the definition with which the node would start again. The programs of another image are out of reach.
     *
     * @param environment that of the present task
     */
    static void requireStart(Map<String, String> environment, App app, History history) {
        Map<String, String> next = new HashMap<>(environment);
        CHECKED.forEach(name -> app.json().at("env", name).text().ifPresent(value -> next.put(name, value)));
        if (next.equals(environment)) {
            return;
        }
        boolean sameImage = app.json()
                .at("env", "POSTGRESQL_IMAGE")
                .text("")
                .equals(environment.getOrDefault("POSTGRESQL_IMAGE", ""));
        boolean backups = !next.getOrDefault("POSTGRESQL_BACKUP_LOCATION", "").isEmpty();
        try {
            Programs programs = new Programs(sameImage ? next : environment);
            Preflight check = new Preflight(new DataFolders(NodeSettings.read(next), programs));
            programs.requireAll(backups && sameImage);
            check.requireParameters(history.version(), sameImage ? Optional.of(history) : Optional.empty());
            if (backups && sameImage) {
                check.requireBackRest(history);
            }
        } catch (IllegalStateException | IllegalArgumentException e) {
            throw new IllegalStateException(
                    "the node keeps running, because the new options would not work: " + e.getMessage(), e);
        }
    }

    /**
     * Patroni would only warn of a wrong parameter, and leave it out.
     *
     * @param data with it, PostgreSQL also loads its libraries and compares the parameters with each other
     */
    void requireParameters(int version, Optional<History> data) {
        Path server = folders.programs().server(version);
        String asked = data.isPresent() && version >= COMPUTES_MEMORY ? "shared_memory_size" : "port";
        inScratch(data, scratch -> {
            try {
                folders.programs().run(server + "/postgres", "-D", scratch.toString(), "-C", "port");
                folders.programs().run(server + "/postgres", "-D", scratch.toString(), "-C", asked);
            } catch (IllegalStateException e) {
                throw new IllegalStateException(
                        "correct the option postgresql.parameters: " + cause(String.valueOf(e.getMessage())), e);
            }
        });
    }

    /** The first message in the output of a server, without times and files. */
    static String cause(String output) {
        return output.replaceFirst(".*?(LOG|FATAL): ", "").replaceFirst("( in file| \\d{4}-\\d\\d-\\d\\d ).*", "");
    }

    /** Each pgBackRest only knows the versions of PostgreSQL that came before it. */
    void requireBackRest(History history) {
        inScratch(Optional.of(history), scratch -> {
            try {
                folders.programs()
                        .run(
                                "pgbackrest",
                                "stanza-create",
                                "--no-config",
                                "--no-online",
                                "--stanza=trial",
                                "--log-level-file=off",
                                "--no-log-timestamp",
                                "--pg1-path=" + scratch,
                                "--repo1-path=" + scratch.resolve("repository"),
                                "--lock-path=" + scratch.resolve("locks"));
            } catch (IllegalStateException e) {
                throw new IllegalStateException(
                        "this pgBackRest cannot back up PostgreSQL " + history.version()
                                + "; install a newer one, or empty the option backup.location. " + e.getMessage(),
                        e);
            }
        });
    }

    private void inScratch(Optional<History> data, Consumer<Path> check) {
        try {
            // The folder is beside the data, so that relative paths in parameters lead to the same files.
            Path scratch = Files.createTempDirectory(folders.node().volume(), "trial");
            try {
                Files.writeString(scratch.resolve("postgresql.conf"), PatroniConfig.serverFile(folders.node()));
                Files.createFile(scratch.resolve("postgresql.auto.conf"));
                if (data.isPresent()) {
                    Files.createDirectory(scratch.resolve("global"));
                    for (String file : List.of("PG_VERSION", ControlFile.PATH)) {
                        Files.copy(folders.of(data.get()).resolve(file), scratch.resolve(file));
                    }
                }
                check.accept(scratch);
            } finally {
                FileTree.delete(scratch);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
