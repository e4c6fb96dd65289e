package io.slipway.backups;

import io.slipway.backups.file.BackupException;
import io.slipway.backups.file.BackupFile;
import io.slipway.backups.store.BackupOrder;
import io.slipway.backups.store.BackupStore;
import io.slipway.backups.store.StoredBackup;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * What the stored backups of one cluster are, by their checksums.
 *
 * @param newest of the intact ones
 * @param damaged the names of the others
 */
record StoredFiles(Optional<StoredBackup> newest, List<String> damaged) {
    /** Reads each file, and marks the damaged ones, so that neither a restore nor the retention counts them. Blocks. */
    static StoredFiles readBack(BackupStore store, String series) {
        Set<String> names = new TreeSet<>(store.list().keySet());
        List<String> damaged = new ArrayList<>();
        for (String name : names) {
            if (StoredBackup.parse(name, 0)
                    .filter(one -> one.series().equals(series))
                    .isPresent()) {
                String mark = name + BackupOrder.DAMAGED;
                if (isDamaged(store, name)) {
                    damaged.add(name);
                    if (!names.contains(mark)) {
                        store.put(mark, new byte[0]);
                    }
                } else if (names.contains(mark)) {
                    store.delete(mark);
                }
            }
        }
        return new StoredFiles(
                new BackupOrder(store.list()).newestFirst(series).stream().findFirst(), damaged);
    }

    private static boolean isDamaged(BackupStore store, String name) {
        byte[] content;
        try {
            content = store.get(name);
        } catch (BackupException e) {
            if (store.list().containsKey(name)) {
                throw e;
            }
            return false; // it has expired meanwhile
        }
        try {
            BackupFile.check(content, name);
            return false;
        } catch (BackupException e) {
            return true;
        }
    }
}
