package io.slipway.pipeline.timeseries.chunks;

import java.util.Locale;

/** How a keyspace stores points. It only moves down this list; the positions are stored. */
public enum StorageFormat {
    /** One row for each point, as releases before 0.3.0 read and write them. */
    ROWS,
    /** Rows are read; changes go to the rows and then to the chunks. */
    CONVERTING,
    CHUNKS;

    /** The name for users. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
