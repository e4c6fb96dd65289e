package io.slipway.pipeline.timeseries.storage.tables;

import io.slipway.pipeline.timeseries.model.Bucket;
import io.slipway.pipeline.timeseries.model.Selection;
import io.slipway.pipeline.timeseries.model.StoreException;
import io.slipway.pipeline.timeseries.model.Track;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/**
 * The tables of chunks. A read sees every write that was complete when it was called; nothing else is ordered, and
 * nothing is locked. Errors are {@link StoreException}s, and a write that failed may still take effect. Thread-safe.
 */
public interface ChunkTables {
    /**
     * What all writers of a keyspace have to know.
     *
     * @param sealed changes up to this version may have been compacted, so one that arrives now would be overlooked
     */
    record State(StorageFormat format, long sealed) {
        /** For programs that ran while the keyspace was replaced: a conversion would overwrite their changes. */
        public void requireMigrated() {
            if (!format.hasSharedLog()) {
                throw StoreException.retry(
                        "the keyspace was emptied or restored from a backup, and has to be migrated first");
            }
        }
    }

    /** The writer of the checkpoints of the shared log. Processes have positive numbers. */
    long CHECKPOINTS = 0;

    /** Writers with a higher number have partitions of their own. A number is stored as a time, so it is not large. */
    long OWN_PARTITION = 1L << 47;

    /** Gets entries of the log. Returns false to stop. */
    @FunctionalInterface
    interface LogReader {
        boolean accept(long version, byte[] entry);
    }

    CompletableFuture<State> state();

    /** Raises {@link State#sealed}. */
    void seal(long version);

    /** Raises {@link State#format}. */
    void advance(StorageFormat format);

    /** Adds an entry to the log, and its version to the manifest. Each process uses a version once. */
    CompletableFuture<Void> append(Track track, Bucket bucket, long version, byte[] entry);

    /** Reads entries in the order of their versions. */
    void readLog(Track track, Bucket bucket, Versions versions, LogReader reader);

    void trimLog(Track track, Bucket bucket, Versions versions);

    /** Adds an entry to the shared log, and raises the head of its writer to this version, in any order. */
    CompletableFuture<Void> appendShared(long writer, long version, byte[] entry);

    /** For each writer of the shared log, its last version. */
    CompletableFuture<Map<Long, Long>> sharedHeads();

    /** Reads a writer's entries of the shared log in the order of their versions. */
    void readShared(long writer, Versions versions, LogReader reader);

    /** Removes a writer's entries up to a version, and then its head if that is not higher. */
    void trimShared(long writer, long version);

    /** All tracks that have a manifest, each with the version of its last change or 0. */
    Map<Track, Long> tracks();

    /** Those of a range of buckets, the earliest first. They know nothing of the shared log. */
    List<Manifest> manifests(Track track, Bucket first, Bucket last);

    /** Those of all buckets. */
    default List<Manifest> manifests(Track track) {
        return manifests(track, Bucket.of(Selection.ALL.startMs()), Bucket.of(Selection.ALL.endMs()));
    }

    /** That of a bucket, also if it is empty. */
    default Manifest manifest(Track track, Bucket bucket) {
        List<Manifest> found = manifests(track, bucket, bucket);
        return found.isEmpty() ? new Manifest(track, bucket, null, List.of()) : found.get(0);
    }

    /** Puts a segment into a manifest, unless it has or had it in a later state. */
    void save(Track track, Bucket bucket, Segment segment);

    /** Takes a segment from a manifest for good. */
    void forget(Track track, Bucket bucket, UUID segment);

    /** Writes all parts or none. */
    void writeBlock(UUID segment, int block, List<byte[]> parts);

    /** The parts with these ascending numbers; none if the block does not exist. */
    List<byte[]> readBlock(UUID segment, int block, List<Integer> parts);

    void deleteBlock(UUID segment, int block);
}
