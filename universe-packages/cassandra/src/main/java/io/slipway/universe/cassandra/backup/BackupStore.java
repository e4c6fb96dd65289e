package io.slipway.universe.cassandra.backup;

import java.nio.file.Path;
import java.util.Map;
import java.util.Set;

/**
 * Where backups are kept: files by key, such as {@code cassandra/files/1b3c}. A file appears complete or not at all.
 * All methods throw {@link StoreException}.
 */
public interface BackupStore extends AutoCloseable {
    /**
     * Sizes of all files whose key begins with {@code prefix}, by key. What a killed node has left of a file may be
     * among them under a longer key, so that it can be deleted.
     */
    Map<String, Long> list(String prefix);

    /** The keys among these whose files a new backup can use as they are. */
    default Set<String> reusable(String prefix) {
        return list(prefix).keySet();
    }

    /** Copies a local file into the store. */
    void put(String key, Path file);

    /** Writes a small file, replacing one of the same key. */
    void put(String key, byte[] content);

    /** Reads a small file. */
    byte[] get(String key);

    /** Copies a file to a new local one. */
    void fetch(String key, Path target);

    /** Deletes the file if there is one. */
    void delete(String key);

    @Override
    void close();
}
