package io.slipway.pipeline.timeseries.ingest.files.formats;

import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads the rows of an input in their order. After an invalid row, the following ones are still read. Not thread-safe.
 */
public interface RowReader extends Closeable {
    /** The next row, or null at the end. */
    @Nullable
    Row next() throws IOException;

    /** After the last row: what was ambiguous and how it was read, for users. */
    default List<String> remarks() {
        return List.of();
    }
}
