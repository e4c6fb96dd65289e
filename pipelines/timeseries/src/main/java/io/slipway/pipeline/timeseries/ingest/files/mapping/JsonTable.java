package io.slipway.pipeline.timeseries.ingest.files.mapping;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.pipeline.timeseries.ingest.files.formats.JsonRows;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The objects of a JSON file. Fields of inner objects are columns like {@code place.city},
 * elements of arrays {@code values.0}.
 */
final class JsonTable implements Table {
    private static final int MAX_COLUMNS = 1000;

    private final Map<String, Integer> columns = new LinkedHashMap<>();
    private final JsonRows rows;
    private List<String> names = List.of();

    JsonTable(JsonRows rows) {
        this.rows = rows;
    }

    @Override
    public List<String> columns() {
        return names;
    }

    @Override
    public @Nullable TableRow next() throws IOException {
        JsonRows.JsonRow row = rows.next();
        if (row == null) {
            return null;
        }
        return row.problem() == null ? row(row.number(), row.object()) : unusable(row.number(), row.problem());
    }

    private static TableRow unusable(long number, String problem) {
        return new TableRow(number, List.of(), problem);
    }

    private TableRow row(long at, JsonNode object) {

        List<String> values = new ArrayList<>(columns.size());
        boolean[] fits = {true};
        JsonFields.forEach(object, (name, text) -> fits[0] &= add(values, name, text));
        return fits[0]
                ? new TableRow(at, values, null)
                : unusable(at, "the objects have more than " + MAX_COLUMNS + " different fields");
    }

    /** Adds the value of a column. Returns false if there are too many columns. */
    private boolean add(List<String> values, String name, String text) {
        Integer column = columns.get(name);
        if (column == null) {
            if (columns.size() == MAX_COLUMNS) {
                return false;
            }
            column = columns.size();
            columns.put(name, column);
            names = List.copyOf(columns.keySet());
        }
        while (values.size() <= column) {
            values.add("");
        }
        values.set(column, text);
        return true;
    }

    @Override
    public void close() throws IOException {
        rows.close();
    }
}
