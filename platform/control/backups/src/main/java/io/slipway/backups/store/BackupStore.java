package io.slipway.backups.store;

import java.util.List;
import java.util.Map;

/** A folder or a bucket with backups, and possibly other files. Calls block, and fail with {@code BackupException}. */
public interface BackupStore extends AutoCloseable {
    /** The sizes of all files by name, without subfolders. */
    Map<String, Long> list();

    /** Writes a file completely or not at all. */
    void put(String name, byte[] content);

    /** Reads a file. */
    byte[] get(String name);

    /** Deletes a file, if it exists. */
    void delete(String name);

    /** The backups of all clusters, newest first. */
    default List<StoredBackup> backups() {
        return new BackupOrder(list()).newestFirst();
    }

    @Override
    default void close() {}
}
