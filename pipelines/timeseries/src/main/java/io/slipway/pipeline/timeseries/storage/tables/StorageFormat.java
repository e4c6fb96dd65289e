package io.slipway.pipeline.timeseries.storage.tables;

/**
 * How a keyspace has stored its points. Programs work with the last two; {@code Conversion} brings the others there. A
 * keyspace only moves down this list, and the positions are stored.
 */
public enum StorageFormat {
    /** One row for each point. */
    ROWS,
    /** Some buckets of rows are copied. Programs of release 0.4.0 read the rows, and write rows and chunks. */
    CONVERTING,
    /** Each track has a log of its own, and the shared log is empty. */
    CHUNKS,
    /** Chunks, and small writes go to a log that all tracks share. */
    SHARED_LOG,
    /** The same, but each process appends to partitions of its own. Release 0.4.0 cannot read it. */
    SPREAD_LOG;

    /** Whether today's programs work with it. */
    public boolean hasSharedLog() {
        return compareTo(SHARED_LOG) >= 0;
    }

    /** Whether the chunks have the points. */
    public boolean hasChunks() {
        return compareTo(CHUNKS) >= 0;
    }
}
