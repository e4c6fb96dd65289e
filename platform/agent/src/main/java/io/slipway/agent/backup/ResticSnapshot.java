package io.slipway.agent.backup;

import io.slipway.mesosapi.agent.BackupCalls;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A snapshot as restic lists it. Restic also saves one of files that changed or were unreadable, so a snapshot is only
 * a backup once it has the tag {@code good}. Pure.
 *
 * @param excludes the patterns with which it was taken
 */
record ResticSnapshot(String id, String time, List<String> tags, List<String> excludes) {
    private static final int SHRUNK = 10;

    static final String GOOD = "good";

    /** Marks all snapshots of agents; others are never deleted. */
    static final String OWN = "slipway";

    /** Marks a placeholder for an empty volume, of which restic takes no snapshot. */
    static final String EMPTY = "empty";

    /** Returns the value of a tag {@code name=value}. */
    Optional<String> value(String name) {
        return tags.stream()
                .filter(tag -> tag.startsWith(name + "="))
                .map(tag -> tag.substring(name.length() + 1))
                .findFirst();
    }

    private long whole(String name) {
        return value(name)
                .filter(text -> text.matches("\\d{1,18}"))
                .map(Long::valueOf)
                .orElse(0L);
    }

    long number() {
        return whole("number");
    }

    BackupCalls.Snapshot shown() {
        return new BackupCalls.Snapshot(number(), OffsetDateTime.parse(time).toInstant(), whole("bytes"));
    }

    /** Returns the backups among these, newest first. */
    static List<ResticSnapshot> good(List<ResticSnapshot> all) {
        return all.stream()
                .filter(one -> one.tags.contains(OWN) && one.tags.contains(GOOD))
                .sorted(Comparator.comparingLong(ResticSnapshot::number).reversed())
                .toList();
    }

    /** Returns the last backup of the same dump that was ten times as large, unless it is older than this. */
    static Optional<ResticSnapshot> muchLarger(
            List<ResticSnapshot> earlier, List<String> only, long bytes, Instant oldest) {
        return good(earlier).stream()
                .filter(one -> Selection.onlyOf(one.excludes).equals(only) && one.whole("bytes") / SHRUNK > bytes)
                .findFirst()
                .filter(one -> one.shown().time().isAfter(oldest));
    }

    /** Returns the ids of those that are not needed once a further good backup was taken at this time. */
    static List<String> expired(List<ResticSnapshot> earlier, Instant taken, BackupCalls.Keep keep) {
        Set<Instant> days = new HashSet<>(Set.of(taken.truncatedTo(ChronoUnit.DAYS)));
        Set<ResticSnapshot> kept = new HashSet<>();
        int seen = 1;
        for (ResticSnapshot one : good(earlier)) {
            boolean lastOfDay = days.add(one.shown().time().truncatedTo(ChronoUnit.DAYS)) && days.size() <= keep.days();
            if (++seen <= keep.newest() || lastOfDay || one.number() == keep.readBack()) {
                kept.add(one);
            }
        }
        return earlier.stream()
                .filter(one -> one.tags.contains(OWN) && !kept.contains(one))
                .map(ResticSnapshot::id)
                .toList();
    }
}
