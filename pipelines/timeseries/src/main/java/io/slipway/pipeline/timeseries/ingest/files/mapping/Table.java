package io.slipway.pipeline.timeseries.ingest.files.mapping;

import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The rows of a file, with the names of its columns. Not thread-safe. */
interface Table extends Closeable {
    /** Opens a table at its first row, any number of times. */
    interface Opener {
        Table open() throws IOException;
    }

    /** The unique names of the columns. JSON adds columns while it is read; the list is another one then. */
    List<String> columns();

    /** The next row, or null at the end. */
    @Nullable
    TableRow next() throws IOException;

    /** What was unusual about the file, for users. */
    default List<String> remarks() {
        return List.of();
    }
}
