package io.slipway.pipeline.timeseries.ingest.files.mapping;

import io.slipway.pipeline.timeseries.ingest.files.formats.Row;
import io.slipway.pipeline.timeseries.ingest.files.formats.RowReader;
import io.slipway.pipeline.timeseries.model.Parsed;
import io.slipway.pipeline.timeseries.model.Point;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Returns a {@link Row} for each point of each row of a stream, or one with the problem. Not thread-safe. */
abstract class MappedRows implements RowReader {
    private final Deque<Row> converted = new ArrayDeque<>();

    /** Reads a row and passes it to {@link #add}. Returns false at the end. */
    abstract boolean advance() throws IOException;

    /** @param points throws if the row does not fit */
    final void add(long number, byte[] bytes, Supplier<List<Point>> points) {
        try {
            points.get().forEach(point -> converted.add(new Row(number, bytes, new Parsed.Valid(point))));
        } catch (IllegalArgumentException e) {
            converted.add(new Row(number, bytes, new Parsed.Invalid(String.valueOf(e.getMessage()))));
        }
    }

    @Override
    public final @Nullable Row next() throws IOException {
        while (converted.isEmpty()) {
            if (!advance()) {
                return null;
            }
        }
        return converted.remove();
    }
}
