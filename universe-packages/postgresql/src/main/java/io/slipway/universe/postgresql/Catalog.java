package io.slipway.universe.postgresql;

import io.slipway.client.json.Json;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The backups of a service, oldest first. Pure. */
record Catalog(List<Backup> backups) {
    private static final Duration FULL_EVERY = Duration.ofDays(7).minusHours(1);
    private static final int UNREADABLE = 99;
    private static final DateTimeFormatter TARGET =
            DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss.SSSSSS'+00'").withZone(ZoneOffset.UTC);

    /**
     * Its times are whole seconds.
     *
     * @param bytes what it has added to the location
     * @param dataBytes its size after a restore
     */
    record Backup(
            String name, History history, boolean full, Instant started, Instant finished, long bytes, long dataBytes) {
        Json json() {
            return Json.object()
                    .with("backup", name)
                    .with("history", history.id())
                    .with("type", full ? "full" : "differential")
                    .with("finished", finished.toString())
                    .with("bytes", bytes);
        }
    }

    /** @param settings tell PostgreSQL where to end the recovery */
    record Target(Backup base, List<String> settings) {}

    /** Reads the output of {@code pgbackrest info}, which also succeeds if it cannot reach the repository. */
    static Catalog of(Json stanzas) {
        List<Backup> all = new ArrayList<>();
        for (Json stanza : stanzas.items()) {
            for (Json repository : stanza.get("repo").items()) {
                if (repository.at("status", "code").number(0) == UNREADABLE) {
                    throw new IllegalStateException("cannot read the backups: "
                            + repository
                                    .at("status", "message")
                                    .text("")
                                    .lines()
                                    .findFirst()
                                    .orElse(""));
                }
            }
            for (Json backup : stanza.get("backup").items()) {
                int version = Integer.parseInt(
                        stanza.get("db").items().get(0).get("version").text(""));
                all.add(new Backup(
                        backup.get("label").text(""),
                        new History(stanza.get("name").text(""), version),
                        backup.get("type").text("").equals("full"),
                        Instant.ofEpochSecond(backup.at("timestamp", "start").number(0)),
                        Instant.ofEpochSecond(backup.at("timestamp", "stop").number(0)),
                        backup.at("info", "repository", "delta").number(0),
                        backup.at("info", "size").number(0)));
            }
        }
        return new Catalog(
                all.stream().sorted(Comparator.comparing(Backup::finished)).toList());
    }

    Optional<Backup> last(Predicate<Backup> which) {
        return backups.stream().filter(which).reduce((earlier, later) -> later);
    }

    boolean needsFull(History history, Instant now) {
        return last(one -> one.history.equals(history)
                        && one.full
                        && one.started.plus(FULL_EVERY).isAfter(now))
                .isEmpty();
    }

    /** What the values of the plan {@code restore} ask for. */
    Target target(Map<String, String> values, Instant now) {
        List<String> given = Stream.of("time", "backup", "history")
                .filter(values::containsKey)
                .toList();
        if (given.isEmpty() && values.containsKey("from")) {
            return new Target(base(any -> true, "of " + values.get("from")), List.of());
        } else if (given.size() != 1) {
            throw new IllegalArgumentException(
                    "expected one of -p time=2026-03-01T14:30:00Z, -p backup=NAME and -p history=ID");
        }
        String value = values.getOrDefault(given.get(0), "");
        if (given.contains("backup")) {
            return new Target(
                    base(one -> one.name.equals(value), "named '" + value + "'"),
                    List.of("recovery_target=immediate", "recovery_target_timeline=current"));
        } else if (given.contains("history")) {
            return new Target(base(one -> one.history.id().equals(value), "of the history '" + value + "'"), List.of());
        }
        Instant time = time(value);
        if (time.isAfter(now)) {
            throw new IllegalArgumentException("the time " + time + " is in the future; it is " + now + " now");
        }
        Backup base = base(one -> !one.finished.plusSeconds(1).isAfter(time), "from before " + time);
        return new Target(base, List.of("recovery_target_time=" + TARGET.format(time)));
    }

    private Backup base(Predicate<Backup> which, String described) {
        return last(which)
                .orElseThrow(() -> new IllegalArgumentException("there is no backup " + described + "; "
                        + (backups.isEmpty()
                                ? "the location has none of that service"
                                : "'slipway service SERVICE show backups' lists them")));
    }

    private static Instant time(String text) {
        try {
            return OffsetDateTime.parse(text.strip().replace(' ', 'T')).toInstant();
        } catch (DateTimeParseException e) {
            throw new IllegalArgumentException(
                    "time is '" + text + "', expected one with its zone, such as 2026-03-01T14:30:00Z", e);
        }
    }
}
