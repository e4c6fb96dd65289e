package io.slipway.pipeline.timeseries.chunks;

import java.util.Locale;

/** How a keyspace stores points. It only moves down this list; the positions are stored. */
public enum StorageFormat {
    /** One row for each point, as releases before 0.3.0 read and write them. */
    ROWS,
    /** Rows are read; changes go to the rows and then to the chunks. */
    CONVERTING,
    /** Each track has a log of its own, as release 0.3.0 reads and writes them. */
    CHUNKS,
    /** Chunks, and small writes go to a log that all tracks share. Release 0.3.0 cannot open such a keyspace. */
    SHARED_LOG;

    /** Whether queries read chunks. */
    public boolean hasChunks() {
        return compareTo(CHUNKS) >= 0;
    }

    /** The name for users. */
    public String label() {
        return (hasChunks() ? CHUNKS : this).name().toLowerCase(Locale.ROOT);
    }
}
