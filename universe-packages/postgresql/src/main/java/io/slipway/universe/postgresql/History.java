package io.slipway.universe.postgresql;

import io.slipway.client.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Optional;

/**
 * The life of the data from its creation or a restore until the next restore. Each history has its own folder on the
 * nodes, its own scope in Patroni and its own stanza in pgBackRest. So a restore is prepared beside the running
 * database, takes effect by one write to etcd, and never mixes its WAL with that of an earlier attempt.
 *
 * @param id the time of its beginning; later ones sort higher
 * @param version the major version of PostgreSQL
 */
record History(String id, int version) {
    static final String KEY = "/history";
    static final String FILE = "history.json";

    private static final DateTimeFormatter ID =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);

    static History first(Instant now, int version) {
        return new History(ID.format(now), version);
    }

    History next(Instant now, int nextVersion) {
        Instant earliest = began().plusSeconds(1);
        return first(now.isBefore(earliest) ? earliest : now, nextVersion);
    }

    static History parse(String text) {
        Json json = Json.parse(text);
        return new History(json.get("id").text(""), (int) json.get("version").number(0));
    }

    String text() {
        return Json.object().with("id", id).with("version", version).toString();
    }

    /** A key of Patroni. */
    String key(String name) {
        return key(id, name);
    }

    static String key(String id, String name) {
        return "/service/" + id + "/" + name;
    }

    Instant began() {
        return ID.parse(id, Instant::from);
    }

    /** Reads the file of a volume or of a copy. */
    static Optional<History> in(Path folder) throws IOException {
        Path file = folder.resolve(FILE);
        return Files.exists(file) ? Optional.of(parse(Files.readString(file))) : Optional.empty();
    }
}
