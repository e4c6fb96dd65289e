package io.slipway.pipeline.timeseries.ingest.files.mapping;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.pipeline.timeseries.ingest.files.formats.JsonRows;
import io.slipway.pipeline.timeseries.ingest.files.formats.LineReader;
import io.slipway.pipeline.timeseries.model.Parsed;
import io.slipway.pipeline.timeseries.model.Point;
import io.slipway.pipeline.timeseries.model.PointJson;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A stream of JSON objects, whose fields tell their presets. */
final class MappedJson extends MappedRows {
    private record Kind(RowMapper mapper, List<String> columns, List<String> required) {
        static Kind of(Preset preset) {
            Mapping mapping = preset.mapping();
            return new Kind(
                    new RowMapper(mapping),
                    mapping.columns(),
                    preset.required().stream().map(Preset::plain).toList());
        }

        long lacking(Map<String, String> fields) {
            return required.stream().filter(name -> !fields.containsKey(name)).count();
        }
    }

    private final List<Kind> kinds;
    private final boolean takesPoints;
    private final JsonRows rows;
    private boolean lastWasPoint;

    /** @param path where the rows are; null to find out */
    MappedJson(BufferedInputStream in, List<Preset> presets, boolean takesPoints, @Nullable String path)
            throws IOException {
        this.takesPoints = takesPoints;
        kinds = presets.stream().map(Kind::of).toList();
        rows = new JsonRows(in, path == null ? path(JsonRows.start(in), kinds) : path);
    }

    /** The first place with a known object, so that an event with a list of its own stays one row. */
    private static String path(byte[] start, List<Kind> kinds) throws IOException {
        List<String> arrays = JsonRows.arrays(new ByteArrayInputStream(start));
        for (String path :
                Stream.concat(Stream.of(JsonRows.TOP), arrays.stream()).toList()) {
            try (var some = new JsonRows(new BufferedInputStream(new ByteArrayInputStream(start)), path)) {
                JsonRows.JsonRow first = some.next();
                Map<String, String> fields = first == null ? Map.of() : fields(first.object());
                if (isPoint(fields) || kinds.stream().anyMatch(kind -> kind.lacking(fields) == 0)) {
                    return path;
                }
            }
        }
        return arrays.isEmpty() ? JsonRows.TOP : arrays.get(0);
    }

    private static Map<String, String> fields(JsonNode object) {
        Map<String, String> fields = new HashMap<>();
        JsonFields.forEach(object, (name, text) -> {
            fields.put(name, text);
            fields.putIfAbsent(Preset.plain(name), text);
        });
        return fields;
    }

    private static boolean isPoint(Map<String, String> fields) {
        return fields.containsKey("timestamp") && fields.containsKey("value");
    }

    @Override
    boolean advance() throws IOException {
        if (lastWasPoint && rows.offerLine(this::addPoint)) {
            return true;
        }
        JsonRows.JsonRow row = rows.next();
        if (row == null) {
            return false;
        }
        byte[] bytes = row.bytes().get();
        add(row.number(), bytes, () -> points(row, bytes));
        return true;
    }

    /** Finding out the kind of a row takes longer than reading a point. */
    private boolean addPoint(LineReader.Line line) {
        if (PointJson.decode(line.bytes()) instanceof Parsed.Valid valid) {
            add(line.number(), line.bytes(), () -> List.of(valid.point()));
            return true;
        }
        return false;
    }

    private List<Point> points(JsonRows.JsonRow row, byte[] bytes) {
        if (row.problem() != null) {
            throw new IllegalArgumentException(row.problem());
        }
        Map<String, String> fields = fields(row.object());
        lastWasPoint = kinds.isEmpty() || (takesPoints && isPoint(fields));
        if (lastWasPoint) {
            Parsed parsed = PointJson.decode(bytes);
            if (parsed instanceof Parsed.Valid valid) {
                return List.of(valid.point());
            }
            throw new IllegalArgumentException(((Parsed.Invalid) parsed).reason());
        }
        Kind kind = Collections.min(kinds, Comparator.comparingLong(one -> one.lacking(fields)));
        List<String> values = kind.columns.stream()
                .map(name -> fields.getOrDefault(name, fields.getOrDefault(Preset.plain(name), "")))
                .toList();
        return kind.mapper.points(new TableRow(row.number(), values, null), kind.columns);
    }

    @Override
    public void close() throws IOException {
        rows.close();
    }
}
