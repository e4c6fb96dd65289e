package io.slipway.backups;

import io.slipway.backups.file.BackupException;
import io.slipway.backups.file.BackupFile;
import io.slipway.backups.store.BackupLocation;
import io.slipway.backups.store.BackupStore;
import io.slipway.backups.store.StoredBackup;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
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
    static Outcome take(BackupStore store, BackupState state, byte[] plain, Instant time) {
        BackupSchedule schedule = state.schedule().orElseThrow();
        BackupFile file =
                new BackupFile(schedule.key(), time.truncatedTo(ChronoUnit.MILLIS), plain, state.installerFiles());
        StoredBackup backup =
                StoredBackup.of(time, state.settings().series(), schedule.key().id(), file.bytes().length);
        store.put(backup.name(), file.bytes());
        try {
            verify(file, store.get(backup.name()), schedule.location());
        } catch (BackupException e) {
            discard(store, backup.name()); // it must not pass for the newest backup
            throw e;
        }
        List<BackupRecord.Gap> gaps = new ArrayList<>(state.results().gaps());
        gaps.add(new BackupRecord.Gap(
                state.results().last().map(StoredBackup::time).orElse(Instant.EPOCH), backup.time()));
        try {
            Set<String> names = new HashSet<>(store.list().keySet());
            gaps.removeIf(gap -> names.stream().noneMatch(name -> gap.has(name, backup.series())));
            names.removeIf(name -> gaps.stream().anyMatch(gap -> gap.has(name, backup.series())));
            schedule.retention().expired(names, backup).forEach(store::delete);
            return new Outcome(Optional.of(backup), Optional.empty(), gaps);
        } catch (BackupException e) {
            return new Outcome(
                    Optional.of(backup),
                    Optional.of("the backup is good, but old ones remain: " + e.getMessage()),
                    gaps);
        }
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
