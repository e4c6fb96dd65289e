package io.slipway.pipeline.timeseries.ingest.files.mapping;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * One row of a file.
 *
 * @param number its first line, or its position in a JSON array, starting with 1
 * @param values one text for each column; columns at the end may be missing
 * @param problem why the row cannot be read, or null
 */
record TableRow(long number, List<String> values, @Nullable String problem) {
    /** The value of a column; empty if there is none. */
    String value(int column) {
        return column >= 0 && column < values.size() ? values.get(column) : "";
    }

    /** The values of some columns, with a space between them. */
    String joined(int[] columns) {
        return columns.length == 1
                ? value(columns[0]).strip()
                : Arrays.stream(columns)
                        .mapToObj(column -> value(column).strip())
                        .collect(Collectors.joining(" "));
    }
}
