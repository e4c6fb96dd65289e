package io.slipway.backups.store;

import io.slipway.backups.file.BackupException;
import io.slipway.runtime.files.WholeFile;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Which backups are kept. It counts backups and not their age, so a long outage or a wrong clock deletes no more.
 *
 * @param newest so many of the newest
 * @param days and the last one of so many days (UTC) that have a backup
 */
public record Retention(int newest, int days) {
    private static final int MAX = 10_000;

    /** @throws BackupException if a number is out of range */
    public Retention {
        if (newest < 1 || newest > MAX) {
            throw new BackupException("--keep is " + newest + ", expected 1 to " + MAX);
        }
        if (days < 0 || days > MAX) {
            throw new BackupException("--keep-days is " + days + ", expected 0 to " + MAX);
        }
    }

    /** The files to delete: only earlier ones of the same series as {@code verified}, also those left unfinished. */
    public List<String> expired(Collection<String> names, StoredBackup verified) {
        List<String> expired = new ArrayList<>();
        Set<Instant> daysSeen = new HashSet<>(Set.of(verified.time().truncatedTo(ChronoUnit.DAYS)));
        int seen = 1;
        List<StoredBackup> earlier = new BackupOrder(names.stream().collect(Collectors.toMap(name -> name, name -> 0L)))
                .newestFirst(verified.series()).stream()
                        .dropWhile(backup -> !backup.name().equals(verified.name()))
                        .skip(1)
                        .toList();
        for (StoredBackup backup : earlier) {
            boolean lastOfDay = daysSeen.add(backup.time().truncatedTo(ChronoUnit.DAYS)) && daysSeen.size() <= days;
            if (++seen > newest && !lastOfDay) {
                expired.add(backup.name());
            }
        }
        names.stream().filter(name -> isAbandoned(name, verified)).forEach(expired::add);
        return expired;
    }

    private static boolean isAbandoned(String name, StoredBackup verified) {
        return name.endsWith(WholeFile.UNFINISHED)
                && StoredBackup.parse(name.substring(0, name.lastIndexOf('.')), 0)
                        .filter(backup -> backup.series().equals(verified.series())
                                && backup.time().isBefore(verified.time()))
                        .isPresent();
    }
}
