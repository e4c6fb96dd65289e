package io.slipway.backups;

import io.slipway.backups.file.BackupException;
import io.slipway.backups.file.BackupFile;
import io.slipway.backups.store.BackupLocation;
import io.slipway.backups.store.BackupOrder;
import io.slipway.backups.store.BackupStore;
import io.slipway.backups.store.StoredBackup;
import io.slipway.membership.epoch.Epoch;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes one backup, reads it back, and only then deletes expired ones. Blocks. */
final class BackupRun {
    private static final Logger LOG = LoggerFactory.getLogger(BackupRun.class);

    private BackupRun() {}

    /** Has a backup and a failure if the backup is good, and old ones could not be deleted. */
    record Outcome(Optional<StoredBackup> backup, Optional<String> failure, List<BackupRecord.Gap> gaps) {}

    /** @throws BackupException if there is no good backup afterwards */
    static Outcome take(BackupStore store, BackupState state, byte[] plain, Instant time, Optional<Epoch> epoch) {
        BackupSchedule schedule = state.schedule().orElseThrow();
        BackupFile file =
                new BackupFile(schedule.key(), time.truncatedTo(ChronoUnit.MILLIS), plain, state.installerFiles());
        StoredBackup backup =
                StoredBackup.of(time, state.settings().series(), schedule.key().id(), file.bytes().length);
        BackupOrder before = new BackupOrder(store.list());
        Optional<String> mark = epoch.map(
                own -> place(store, before, backup, new BackupOrder.Position(own.number(), BackupFile.index(plain))));
        try {
            store.put(backup.name(), file.bytes());
            verify(file, store.get(backup.name()), schedule.location());
        } catch (BackupException e) {
            discard(store, backup.name()); // it must not pass for the newest backup
            mark.ifPresent(name -> discard(store, name));
            throw e;
        }
        List<BackupRecord.Gap> gaps = new ArrayList<>(state.results().gaps());
        unrecorded(before.newestFirst(backup.series()), state.results().last(), time).stream()
                .filter(other ->
                        state.results().gaps().stream().noneMatch(gap -> gap.has(other.name(), other.series())))
                .forEach(other -> gaps.add(new BackupRecord.Gap(
                        other.time().minusMillis(1), other.time().plusMillis(1))));
        try {
            deleteExpired(store, schedule, backup, gaps);
            return new Outcome(Optional.of(backup), Optional.empty(), gaps);
        } catch (BackupException e) {
            return new Outcome(
                    Optional.of(backup),
                    Optional.of("the backup is good, but old ones remain: " + e.getMessage()),
                    gaps);
        }
    }

    /** Writes the mark of a new backup, and returns its name. No earlier file may pass for a later one by its time. */
    private static String place(BackupStore store, BackupOrder order, StoredBackup backup, BackupOrder.Position inLog) {
        order.newestFirst(backup.series()).stream()
                .filter(other -> order.position(other).isEmpty() && other.time().isAfter(backup.time()))
                .forEach(other -> store.put(BackupOrder.Position.FIRST.mark(other.name()), new byte[0]));
        String mark = order.next(backup.series(), inLog).mark(backup.name());
        store.put(mark, new byte[0]);
        return mark;
    }

    /** The backups after the last one that the log knows of. If that one is gone, only their times can tell. */
    private static List<StoredBackup> unrecorded(
            List<StoredBackup> newestFirst, Optional<StoredBackup> last, Instant now) {
        int known = newestFirst.stream()
                .map(StoredBackup::name)
                .toList()
                .indexOf(last.map(StoredBackup::name).orElse(""));
        Instant after = last.map(StoredBackup::time).filter(now::isAfter).orElse(Instant.MIN);
        return known >= 0
                ? newestFirst.subList(0, known)
                : newestFirst.stream()
                        .filter(other -> other.time().isAfter(after))
                        .toList();
    }

    /** Also drops the gaps that have no file any more. */
    private static void deleteExpired(
            BackupStore store, BackupSchedule schedule, StoredBackup backup, List<BackupRecord.Gap> gaps) {
        Map<String, Long> files = store.list();
        Set<String> names = new HashSet<>(files.keySet());
        gaps.removeIf(gap -> names.stream().noneMatch(name -> gap.has(name, backup.series())));
        List<String> recorded = names.stream()
                .filter(name ->
                        name.equals(backup.name()) || gaps.stream().noneMatch(gap -> gap.has(name, backup.series())))
                .toList();
        for (String name : schedule.retention().expired(recorded, backup)) {
            store.delete(name);
            names.remove(name);
        }
        new BackupOrder(files).unusedMarks(backup, names).forEach(store::delete);
    }

    private static void verify(BackupFile file, byte[] copy, BackupLocation location) {
        if (!Arrays.equals(file.bytes(), copy)) {
            throw new BackupException(location + " returned other bytes than were written; check that storage");
        }
        file.verify(copy, "in " + location);
    }

    /** @throws BackupException unless a file can be written, read and listed */
    static void probe(BackupStore store, String name) {
        store.put(name, new byte[1]);
        try {
            store.get(name);
            store.list();
        } finally {
            discard(store, name);
        }
    }

    private static void discard(BackupStore store, String name) {
        try {
            store.delete(name);
        } catch (BackupException e) {
            LOG.warn("a file that is no good backup remains: {}", e.getMessage());
        }
    }
}
