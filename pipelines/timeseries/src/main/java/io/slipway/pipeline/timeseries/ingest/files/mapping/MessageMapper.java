package io.slipway.pipeline.timeseries.ingest.files.mapping;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.pipeline.timeseries.ingest.files.formats.JsonRows;
import io.slipway.pipeline.timeseries.model.JsonProblem;
import io.slipway.pipeline.timeseries.model.Point;
import io.slipway.pipeline.timeseries.model.Tags;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Converts JSON messages of a topic to points, with the options of files. Nothing is detected, because a single message
 * does not tell enough. Not thread-safe.
 */
public final class MessageMapper {

    private final RowMapper rows;
    private final List<String> columns;

    /**
     * @param topic the value of the tag {@code topic}, which a message gets if it has no other
     * @throws TableException if an option is missing
     */
    public MessageMapper(Options options, String topic) {
        // Nobody can be asked whether two messages of one millisecond may merge.
        Options exact = options.text(Options.PRECISION) == null ? options.with(Options.PRECISION, "ns") : options;
        Mapping mapping = mapping(exact, Tags.of(Map.of("topic", topic)));
        columns = mapping.columns();
        rows = new RowMapper(mapping);
    }

    /** The mapping of options that leave nothing to detect. */
    static Mapping mapping(Options options) {
        return mapping(options, Tags.NONE);
    }

    private static Mapping mapping(Options options, Tags spareTags) {
        List<String> problems = new ArrayList<>();
        for (String name : List.of(Options.TIME, Options.TIME_FORMAT, Options.VALUE)) {
            if (options.text(name) == null) {
                problems.add("--" + name + " is missing");
            }
        }
        String metric = options.text(Options.METRIC);
        String metricColumn = options.text(Options.METRIC_COLUMN);
        if (metric == null && metricColumn == null) {
            problems.add("--metric or --metric-column is missing");
        }
        if (options.names(Options.TAGS).isEmpty() && options.addedTags.values().isEmpty()) {
            problems.add("--tags or --add-tags is missing, because each point needs a tag");
        }
        if (options.repeatedHour == RepeatedHour.IN_ORDER) {
            problems.add("--repeated-hour in-order is only possible for files, expected earlier or later");
        }
        if (!problems.isEmpty()) {
            throw new TableException(problems);
        }
        return new Mapping(
                options.names(Options.TIME),
                Objects.requireNonNull(options.timeFormat),
                options.names(Options.VALUE),
                options.numbers == null ? Numbers.PLAIN : options.numbers,
                options.names(Options.UNITS),
                options.names(Options.TAGS).stream()
                        .map(tag -> TagColumn.parse(tag, List.of()))
                        .toList(),
                options.addedTags,
                spareTags,
                metric == null ? "" : metric,
                metricColumn == null
                        ? null
                        : options.names(Options.METRIC_COLUMN).get(0),
                options,
                false);
    }

    /**
     * Returns the points of a message: one for each value that it has.
     *
     * @throws IllegalArgumentException if it does not fit; the message says why
     */
    public List<Point> points(byte @Nullable [] message) {
        if (message == null || message.length == 0) {
            throw new IllegalArgumentException("the message is empty, expected a JSON object");
        }
        JsonNode object;
        try {
            object = JsonRows.parse(message);
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("not one JSON object: " + JsonProblem.text(e), e);
        } catch (IOException e) {
            throw new IllegalArgumentException("not one JSON object: " + e.getMessage(), e);
        }
        if (!object.isObject()) {
            throw new IllegalArgumentException("expected a JSON object, found " + object.getNodeType());
        }
        var values = new String[columns.size()];
        Arrays.fill(values, "");
        JsonFields.forEach(object, (name, text) -> {
            int column = columns.indexOf(name);
            if (column >= 0) {
                values[column] = text;
            }
        });
        return rows.points(new TableRow(1, List.of(values), null), columns);
    }
}
