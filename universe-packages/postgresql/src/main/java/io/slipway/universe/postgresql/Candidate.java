package io.slipway.universe.postgresql;

import io.slipway.runtime.files.FileTree;
import io.slipway.runtime.time.Retry;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Data that is to become the next history. Its server runs beside the service's own, and no client can reach it. */
record Candidate(DataFolders folders, Sql sql, History history, Path data) {
    /** This port is only in the name of a socket. */
    static final int PORT = 1;

    private static final List<String> SETTINGS = List.of(
            "listen_addresses=",
            "port=" + PORT,
            "ssl=off",
            "shared_buffers=32MB",
            "hot_standby=off",
            "archive_mode=off",
            "wal_log_hints=on",
            "max_logical_replication_workers=0",
            "logging_collector=off",
            "log_destination=stderr",
            "log_min_messages=warning",
            "lc_messages=C");

    Candidate(DataFolders folders, Sql sql, History history) {
        this(folders, sql, history, folders.of(history));
    }

    /** Starts the server, does the work and shuts it down. Returns empty if the server ends before it is ready. */
    <T> Optional<T> run(List<String> settings, Map<String, String> variables, Supplier<T> work) throws IOException {
        NodeSettings node = folders.node();
        Path access = Files.writeString(node.file("candidate-hba.conf"), "local all postgres trust\n");
        List<String> command = new ArrayList<>(List.of(
                program("postgres"),
                "-D",
                data.toString(),
                "--config_file=" + node.file("postgresql.conf"),
                "--hba_file=" + access,
                "--unix_socket_directories=" + sql.sockets()));
        Stream.concat(SETTINGS.stream(), settings.stream()).forEach(setting -> command.add("--" + setting));
        Process server = folders.programs().start(command, variables, logFile());
        try {
            Retry.every(Duration.ofMillis(100)).await(() -> !server.isAlive() || DataFolders.serves(data));
            return server.isAlive() ? Optional.of(work.get()) : Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("the plan was stopped", e);
        } finally {
            Programs.stop(server, Duration.ofMinutes(10));
            Files.copy(logFile(), System.err);
        }
    }

    /** Runs the server for some work, which first replays the WAL in the folder. */
    <T> T open(Supplier<T> work) throws IOException {
        Optional<T> result = run(List.of(), Map.of(), work);
        if (result.isEmpty()) {
            throw new IllegalStateException("PostgreSQL cannot open the data: " + failure());
        }
        return result.get();
    }

    List<String> query(String statements) {
        return sql.at(sql.sockets() + ":" + PORT, statements);
    }

    /** The first line in the log of the last run that has this pattern, from the pattern on. */
    Optional<String> logged(String pattern) throws IOException {
        Pattern wanted = Pattern.compile(pattern + ".*");
        try (Stream<String> lines = Files.lines(logFile(), StandardCharsets.ISO_8859_1)) {
            return lines.map(wanted::matcher)
                    .filter(Matcher::find)
                    .map(Matcher::group)
                    .findFirst();
        }
    }

    String failure() throws IOException {
        return logged("(FATAL|PANIC): ")
                .orElse("see the log of " + folders.node().name());
    }

    /** Reads the catalog of each database, and compares all pages with their checksums if the data has these. */
    void check() throws IOException {
        open(() ->
                query(query("SELECT datname FROM pg_database WHERE datallowconn AND datname !~ '[[:cntrl:]]'").stream()
                        .map(database -> Sql.connect(database) + "SELECT count(*) FROM pg_class;\n")
                        .collect(Collectors.joining())));
        if (control().checksums()) {
            folders.programs().run(program("pg_checksums"), "--check", data.toString());
        }
    }

    /**
     * Makes data that was shut down the beginning of its history, with the password of this service's nodes.
     *
     * @param reached see {@link Wal#firstFile}
     */
    void finish(long reached) throws IOException {
        Files.deleteIfExists(data.resolve("patroni.dynamic.json"));
        for (String slot : DataFolders.names(data.resolve("pg_replslot"))) {
            FileTree.delete(data.resolve("pg_replslot").resolve(slot));
        }
        // Without --force, the program refuses data that still needs its WAL.
        folders.programs()
                .run(program("pg_resetwal"), "-l", Wal.firstFile(history, control(), reached), data.toString());
        open(() -> query("ALTER ROLE postgres PASSWORD " + Sql.text(sql.password())));
    }

    String program(String name) {
        return folders.programs().server(history.version()).resolve(name).toString();
    }

    private ControlFile control() {
        return ControlFile.read(folders.programs(), history.version(), data);
    }

    private Path logFile() {
        return folders.node().file("candidate.log");
    }
}
