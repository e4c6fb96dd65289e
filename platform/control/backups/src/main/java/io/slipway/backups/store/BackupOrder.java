package io.slipway.backups.store;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The order of the backups in a location. An empty file {@code NAME.at-EPOCH-INDEX} beside each backup has its position
 * in the log; the backup's own name stays one that every release reads. Pure.
 */
public final class BackupOrder {
    /** An empty file with this after the name of a backup takes that out of the order. */
    public static final String DAMAGED = ".damaged";

    private static final Pattern MARK = Pattern.compile("(.+)\\.at-(\\d{1,18})-(\\d{1,18})");
    private static final Position LAST = new Position(Long.MAX_VALUE, 0);

    private final List<StoredBackup> backups = new ArrayList<>();
    private final Map<String, Position> positions = new TreeMap<>();

    /** An entry of the log. Its index begins anew in each epoch. */
    public record Position(long epoch, long index) implements Comparable<Position> {
        /** Before every entry. */
        public static final Position FIRST = new Position(0, 0);

        /** The name of the file that gives a backup this position. */
        public String mark(String backup) {
            return backup + ".at-" + epoch + "-" + index;
        }

        @Override
        public int compareTo(Position other) {
            return epoch == other.epoch ? Long.compare(index, other.index) : Long.compare(epoch, other.epoch);
        }
    }

    /** @param files the sizes of all files by name */
    public BackupOrder(Map<String, Long> files) {
        files.forEach((name, bytes) -> {
            StoredBackup.parse(name, bytes)
                    .filter(backup -> !files.containsKey(name + DAMAGED))
                    .ifPresent(backups::add);
            Matcher mark = MARK.matcher(name);
            if (mark.matches()) {
                positions.put(
                        mark.group(1), new Position(Long.parseLong(mark.group(2)), Long.parseLong(mark.group(3))));
            }
        });
    }

    /** All backups, series by series, each with its newest first. */
    public List<StoredBackup> newestFirst() {
        return backups.stream()
                .sorted(Comparator.comparing(StoredBackup::time).reversed())
                .map(StoredBackup::series)
                .distinct()
                .flatMap(series -> newestFirst(series).stream())
                .toList();
    }

    /**
     * The backups of one cluster. Those without a position go by their time: they are the oldest, unless a cluster that
     * went back to an earlier release has written them after all others.
     */
    public List<StoredBackup> newestFirst(String series) {
        Instant latest = highest(series).map(StoredBackup::time).orElse(Instant.MAX);
        Comparator<StoredBackup> byPosition = Comparator.comparing(
                backup -> position(backup).orElse(backup.time().isAfter(latest) ? LAST : Position.FIRST));
        return of(series)
                .sorted(byPosition.thenComparing(StoredBackup::time).reversed())
                .toList();
    }

    /** The position for a new backup. It follows all others also if a restore without an epoch began the log anew. */
    public Position next(String series, Position inLog) {
        return highest(series)
                .flatMap(this::position)
                .filter(taken -> taken.compareTo(inLog) >= 0)
                .map(taken -> new Position(taken.epoch(), taken.index() + 1))
                .orElse(inLog);
    }

    /** Empty for a backup from before format level 3. */
    public Optional<Position> position(StoredBackup backup) {
        return Optional.ofNullable(positions.get(backup.name()));
    }

    private Optional<StoredBackup> highest(String series) {
        return of(series)
                .filter(backup -> position(backup).isPresent())
                .max(Comparator.comparing(backup -> position(backup).orElseThrow()));
    }

    private Stream<StoredBackup> of(String series) {
        return backups.stream().filter(backup -> backup.series().equals(series));
    }

    /** The marks of a series that come before {@code verified}, and whose backups are not among these files. */
    public List<String> unusedMarks(StoredBackup verified, Set<String> files) {
        Position limit = position(verified).orElse(Position.FIRST);
        return positions.entrySet().stream()
                .filter(mark ->
                        !files.contains(mark.getKey()) && mark.getValue().compareTo(limit) <= 0)
                .filter(mark -> StoredBackup.parse(mark.getKey(), 0)
                        .filter(backup -> backup.series().equals(verified.series()))
                        .isPresent())
                .map(mark -> mark.getValue().mark(mark.getKey()))
                .toList();
    }
}
