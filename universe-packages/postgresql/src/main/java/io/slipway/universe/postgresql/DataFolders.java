package io.slipway.universe.postgresql;

import io.slipway.runtime.files.FileTree;
import io.slipway.runtime.files.WholeFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** PostgreSQL's folders on the volume, one for each {@link History}. */
record DataFolders(NodeSettings node, Programs programs) {
    private static final String PREFIX = "pg-";
    private static final int STATUS_LINE = 7;
    private static final Pattern POSITION =
            Pattern.compile("(?:Latest checkpoint|Minimum recovery ending) location: +(\\w+)/(\\w+)");

    Path of(History history) {
        return node.volume().resolve(PREFIX + history.id());
    }

    /** A copy gets this file last. */
    boolean has(History history) {
        return Files.exists(of(history).resolve("global/pg_control"));
    }

    boolean isStandby(History history) {
        return Files.exists(of(history).resolve("standby.signal"));
    }

    /** Whether a server accepts connections, found as {@code pg_ctl} does. */
    boolean serves(History history) {
        List<String> lines = lockFile(history);
        return lines.size() > STATUS_LINE && lines.get(STATUS_LINE).startsWith("ready");
    }

    boolean runs(History history) {
        return !lockFile(history).isEmpty();
    }

    /** Empty without a server. After a power cut the file is still there, and another program may have its pid. */
    private List<String> lockFile(History history) {
        try {
            List<String> lines = Files.readAllLines(of(history).resolve("postmaster.pid"));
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
        Path file = node.volume().resolve("history.json");
        return Files.exists(file)
                ? Optional.of(History.parse(Files.readString(file))).filter(this::has)
                : Optional.empty();
    }

    void use(History history) throws IOException {
        WholeFile.replace(node.volume().resolve("history.json"), history.text());
        // Patroni recovers a crashed primary with these options, but each task may see the volume at another path.
        Path options = of(history).resolve("postmaster.opts");
        if (Files.exists(options)) {
            WholeFile.replacePrivate(options, Files.readString(options).replaceAll(" \"--config-file=[^\"]*\"", ""));
        }
    }

    History create(Instant now, String password) throws IOException {
        Path server = programs.server();
        History history = History.first(now, programs.version(server));
        WholeFile.replacePrivate(node.file("password"), password);
        programs.run(
                server + "/initdb",
                "-D",
                of(history).toString(),
                "--username=postgres",
                "--pwfile=" + node.file("password"),
                "--auth=scram-sha-256",
                "--encoding=UTF8",
                "--locale=C.UTF-8");
        use(history);
        return history;
    }

    /** Sorts higher for newer data: by history, timeline, having been its primary, and position. Empty without data. */
    String rank() throws IOException {
        History history = last().orElse(null);
        if (history == null) {
            return "";
        }
        String timeline = names(of(history).resolve("pg_wal")).stream()
                .filter(name -> name.matches("[0-9A-F]{24}"))
                .map(name -> name.substring(0, 8))
                .max(Comparator.naturalOrder())
                .orElse("0");
        String control = programs.run(
                programs.server(history.version()) + "/pg_controldata",
                of(history).toString());
        long position = POSITION.matcher(control)
                .results()
                .mapToLong(found -> (Long.parseLong(found.group(1), 16) << 32) + Long.parseLong(found.group(2), 16))
                .max()
                .orElse(0);
        return String.format(
                Locale.ROOT, "%s %s %d %016X", history.id(), timeline, isStandby(history) ? 0 : 1, position);
    }

    void delete(Predicate<String> historyId) throws IOException {
        for (String name : names(node.volume())) {
            if (name.startsWith(PREFIX) && historyId.test(name.substring(PREFIX.length()))) {
                FileTree.delete(node.volume().resolve(name));
            }
        }
    }

    private static List<String> names(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(file -> String.valueOf(file.getFileName())).toList();
        }
    }
}
