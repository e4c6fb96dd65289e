package io.slipway.pipeline.timeseries.ingest.files.mapping;

import io.slipway.pipeline.timeseries.model.Tags;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * How the rows of a file become points.
 *
 * @param time the columns with the time; their texts are joined with spaces
 * @param units what may stand before or behind a number
 * @param spareTags the tags of a row that has no other
 * @param given what is never detected, such as the time zone
 * @param values columns with numbers; each makes a point
 * @param tags columns whose texts are tags
 * @param addedTags tags of all points
 * @param metric the name of the metric; with several values the first part of their names
 * @param metricColumn the column with the name of the metric, or null
 * @param export whether rows may have no tags, and values that are not finite
 */
record Mapping(
        List<String> time,
        TimeFormat timeFormat,

        List<String> values,
        Numbers numbers,
        List<String> units,
        List<TagColumn> tags,
        Tags addedTags,
        Tags spareTags,
        String metric,
        @Nullable String metricColumn,
        Options given,
        boolean export) {
    /** In place of a column of values: each row is an event with the value 1. */
    static final String EVENTS = "1";

    /** The metric of the points from one column of values. */
    String metricOf(String value) {
        return values.size() == 1 ? metric : metric + "." + value;
    }

    /** The options that give this mapping, whatever would be detected. */
    Map<String, String> options() {
        Map<String, String> options = new LinkedHashMap<>();
        options.put(Options.TIME, Options.list(time));
        options.put(Options.TIME_FORMAT, timeFormat.name());
        if (given.zone != null) {
            options.put(Options.ZONE, given.zone.getId());
        }
        options.put(Options.VALUE, Options.list(values));
        options.put(Options.DECIMAL, numbers.option());
        options.put(
                Options.TAGS,
                tags.isEmpty()
                        ? Options.NONE
                        : Options.list(tags.stream().map(TagColumn::option).toList()));
        if (!units.isEmpty()) {
            options.put(Options.UNITS, Options.list(units));
        }
        if (!addedTags.values().isEmpty()) {
            options.put(
                    Options.ADD_TAGS,
                    Options.list(addedTags.values().entrySet().stream()
                            .map(tag -> tag.getKey() + "=" + tag.getValue())
                            .toList()));
        }
        if (metricColumn == null) {
            options.put(Options.METRIC, metric);
        } else {
            options.put(Options.METRIC_COLUMN, metricColumn);
        }
        given.all().forEach(options::putIfAbsent);
        return options;
    }

    /** The columns of the tags. */
    List<String> tagColumns() {
        return tags.stream().map(TagColumn::column).toList();
    }

    /** All columns that are used, those of the time first. */
    List<String> columns() {
        return Stream.of(time.stream(), values.stream(), tagColumns().stream(), Stream.ofNullable(metricColumn))
                .flatMap(names -> names)
                .filter(name -> !name.equals(EVENTS))
                .distinct()
                .toList();
    }
}
