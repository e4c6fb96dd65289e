package io.slipway.systemtests;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.regex.Pattern;

/** A pgbench that notes each acknowledged commit. It is started again when it fails, and ends with its host. */
final class Pgbench {
    static final String TABLE = "CREATE TABLE ledger (id uuid PRIMARY KEY DEFAULT gen_random_uuid())";

    private static final String SCRIPT = """
            INSERT INTO ledger DEFAULT VALUES RETURNING id, host(inet_server_addr()) AS server,
              (extract(epoch FROM clock_timestamp()) * 1000)::bigint AS millis \\gset
            \\shell echo committed :id :server :millis
            \\sleep 100 ms
            """;
    private static final String LOOP =
            "while [ -e \"$1\" ]; do pgbench -n -c 2 -T 3600 -f \"$1\" \"$2\"; sleep 1; done";
    private static final Pattern COMMIT = Pattern.compile("committed (\\S+) (\\S+) (\\d+)\n");

    private final Path log;
    private final Path script;

    /** @param server the IP address of the one that has acknowledged it */
    record Commit(String id, String server, Instant at) {}

    Pgbench(Host host, String url, Path log) {
        this.log = log;
        try {
            script = Files.writeString(Path.of(log + ".sql"), SCRIPT);
            new ProcessBuilder(host.inside(List.of("sh", "-c", LOOP, "writer", script.toString(), url)))
                    .redirectErrorStream(true)
                    .redirectOutput(log.toFile())
                    .start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    List<Commit> commits() {
        try {
            return COMMIT.matcher(Files.readString(log))
                    .results()
                    .map(line -> new Commit(
                            line.group(1), line.group(2), Instant.ofEpochMilli(Long.parseLong(line.group(3)))))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** It is not started again. */
    void retire() throws IOException {
        Files.delete(script);
    }
}
