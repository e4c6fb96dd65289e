package io.slipway.universe.postgresql;

import io.slipway.runtime.files.FileTree;
import io.slipway.runtime.files.WholeFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** PostgreSQL's folders on the volume, one for each {@link History}. */
record DataFolders(NodeSettings node, Programs programs) {
    private static final String PREFIX = "pg-";
    private static final int STATUS_LINE = 7;
    private static final int CHECKSUMS_BY_DEFAULT = 18;

    /** Has the data that a restore has replaced before all of it was archived. */
    static final String REPLACED = "replaced";

    Path of(History history) {
        return node.volume().resolve(PREFIX + history.id());
    }

    /** A copy gets this file last. */
    boolean has(History history) {
        return Files.exists(of(history).resolve(ControlFile.PATH));
    }

    boolean isStandby(History history) {
        return Files.exists(of(history).resolve("standby.signal"));
    }

    /** Whether a server accepts connections, found as {@code pg_ctl} does. */
    boolean serves(History history) {
        return serves(of(history));
    }

    static boolean serves(Path data) {
        List<String> lines = lockFile(data);
        return lines.size() > STATUS_LINE && lines.get(STATUS_LINE).startsWith("ready");
    }

    /** Stops the server if it runs, in this mode of {@code pg_ctl}. */
    void stop(History history, String mode) {
        if (!lockFile(of(history)).isEmpty()) {
            programs.run(
                    programs.server(history.version()) + "/pg_ctl",
                    "stop",
                    "--timeout=600",
                    "--mode=" + mode,
                    "--pgdata=" + of(history));
        }
    }

    boolean isShutDown(History history) {
        return has(history)
                && !isStandby(history)
                && control(history).filter(ControlFile::shutDown).isPresent();
    }

    /** Empty if the file is damaged. */
    private Optional<ControlFile> control(History history) {
        try {
            return Optional.of(ControlFile.read(programs, history.version(), of(history)));
        } catch (IllegalStateException e) {
            return Optional.empty();
        }
    }

    long freeBytes() throws IOException {
        return Files.getFileStore(node.volume()).getUsableSpace();
    }

    /** Empty without a server. After a power cut the file is still there, and another program may have its pid. */
    private static List<String> lockFile(Path data) {
        try {
            List<String> lines = Files.readAllLines(data.resolve("postmaster.pid"));
            boolean alive = lines.stream()
                    .limit(1)
                    .filter(pid -> pid.matches("[0-9]+"))
                    .flatMap(pid -> ProcessHandle.of(Long.parseLong(pid)).stream())
                    .anyMatch(server -> server.info().command().orElse("").matches(".*/postgres[^/]*"));
            return alive ? lines : List.of();
        } catch (IOException e) {
            return List.of();
        }
    }

    /** The history that this node has last run, if it has its data. */
    Optional<History> last() throws IOException {
        return recorded().filter(this::has);
    }

    /** The history that this node has last run, even if its data is damaged or gone. */
    Optional<History> recorded() throws IOException {
        return History.in(node.volume());
    }

    void use(History history) throws IOException {
        WholeFile.replace(node.volume().resolve(History.FILE), history.text());
        // Patroni recovers a crashed primary with these options, but each task may see the volume at another path.
        Path options = of(history).resolve("postmaster.opts");
        if (Files.exists(options)) {
            WholeFile.replacePrivate(options, Files.readString(options).replaceAll(" \"--config-file=[^\"]*\"", ""));
        }
    }

    /** Creates empty data. Only the node's own user can reach the socket, which needs no password. */
    void create(History history, String password, boolean checksums, int segmentMb) throws IOException {
        WholeFile.replacePrivate(node.file("password"), password);
        List<String> command = new ArrayList<>(List.of(
                programs.server(history.version()) + "/initdb",
                "--pgdata=" + of(history),
                "--username=postgres",
                "--pwfile=" + node.file("password"),
                "--auth-host=scram-sha-256",
                "--auth-local=trust",
                "--encoding=UTF8",
                "--locale=C.UTF-8",
                "--wal-segsize=" + segmentMb));
        if (checksums) {
            command.add("--data-checksums");
        } else if (history.version() >= CHECKSUMS_BY_DEFAULT) {
            command.add("--no-data-checksums");
        }
        programs.run(command, Map.of(), "");
    }

    /** Sorts higher for newer data: by history, timeline, having been its primary, and position. Empty without data. */
    String rank() throws IOException {
        History history = last().orElse(null);
        ControlFile control = history == null ? null : control(history).orElse(null);
        if (history == null || control == null || !Files.isDirectory(of(history).resolve("pg_wal"))) {
            return "";
        }
        return String.format(
                Locale.ROOT,
                "%s %s %d %016X",
                history.id(),
                lastWalFile(of(history)).substring(0, 8),
                isStandby(history) ? 0 : 1,
                control.position());
    }

    static String lastWalFile(Path data) throws IOException {
        return names(data.resolve("pg_wal")).stream()
                .filter(name -> name.matches("[0-9A-F]{24}"))
                .max(Comparator.naturalOrder())
                .orElse("0".repeat(24));
    }

    /** Deletes the data of earlier histories, except that of the one whose end may not be in the archive. */
    void retire(History present, String unarchived) throws IOException {
        Path kept = node.volume().resolve(PREFIX + unarchived);
        if (unarchived.compareTo(present.id()) < 0 && Files.exists(kept)) {
            FileTree.delete(node.volume().resolve(REPLACED));
            WholeFile.commit(kept, node.volume().resolve(REPLACED));
        }
        delete(id -> id.compareTo(present.id()) < 0);
    }

    /** Deletes what an unfinished restore or upgrade has left. */
    void deleteAfter(History present) throws IOException {
        delete(id -> id.compareTo(present.id()) > 0);
    }

    void delete(Predicate<String> historyId) throws IOException {
        for (String name : names(node.volume())) {
            if (name.startsWith(PREFIX) && historyId.test(name.substring(PREFIX.length()))) {
                FileTree.delete(node.volume().resolve(name));
            }
        }
    }

    static List<String> names(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(file -> String.valueOf(file.getFileName())).toList();
        }
    }
}
