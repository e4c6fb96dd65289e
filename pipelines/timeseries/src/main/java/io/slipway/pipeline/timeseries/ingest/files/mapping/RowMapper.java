package io.slipway.pipeline.timeseries.ingest.files.mapping;

import io.slipway.pipeline.timeseries.model.Details;
import io.slipway.pipeline.timeseries.model.Point;
import io.slipway.pipeline.timeseries.model.Tags;
import io.slipway.pipeline.timeseries.model.Value;
import io.slipway.pipeline.timeseries.model.WrongUnit;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoField;
import java.time.zone.ZoneOffsetTransition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Converts rows to points. Not thread-safe: with {@link RepeatedHour#IN_ORDER} the order of the rows matters. */
final class RowMapper {

    /** The column of {@link Mapping#EVENTS}. */
    private static final int EVENT = -2;

    /** Rows in the hour that clocks repeat need {@code repeated-hour}. */
    static final class RepeatedHourException extends IllegalArgumentException {
        RepeatedHourException(String text, ZoneId zone) {
            super("time '" + text + "' occurs twice in " + zone + ", because clocks were set back; set repeated-hour");
        }
    }

    /** A row that has nothing to store, or that an option leaves out. */
    static final class LeftOutException extends IllegalArgumentException {
        LeftOutException(String reason) {
            super(reason);
        }
    }

    private record Passed(ZoneOffsetTransition transition, LocalDateTime last, boolean later) {}

    private final Mapping mapping;
    private final Map<String, Passed> repeated = new HashMap<>();
    private List<String> bound = List.of();
    private int[] time = {};
    private int[] values = {};
    private int[] tags = {};

    private int metric = -1;
    private boolean dropsNanos;

    RowMapper(Mapping mapping) {
        this.mapping = mapping;
    }

    /**
     * Returns the points of a row: one for each column of values that is not empty.
     *
     * @param columns the table's columns
     * @throws IllegalArgumentException if the row does not fit; the message says why
     * @throws RepeatedHourException if its time occurs twice
     */
    List<Point> points(TableRow row, List<String> columns) {
        if (row.problem() != null) {
            throw new IllegalArgumentException(row.problem());
        }
        if (!columns.equals(bound)) {
            bind(columns);
        }
        Tags all = tags(row);
        List<Point> points = new ArrayList<>(values.length);
        long atMs = Long.MIN_VALUE;
        for (int i = 0; i < values.length; i++) {
            String text = values[i] == EVENT ? Mapping.EVENTS : value(row, values[i]);
            Double notFinite = mapping.export() ? Csv.NOT_FINITE.get(text) : null;
            if ((notFinite == null && Numbers.isMissing(text))
                    || mapping.given().cells.isMissing(text)) {
                continue;
            }
            Value number = notFinite == null ? number(text) : Value.ofAny(notFinite);
            if (number == null) {
                throw new IllegalArgumentException(
                        mapping.values().get(i) + " is '" + excerpt(text) + "', expected a number"
                                + (mapping.numbers() == Numbers.PLAIN && text.indexOf(',') > 0
                                        ? "; if the comma is right, set decimal to point or comma"
                                        : ""));
            }
            if (points.isEmpty()) {
                Instant at = time(row, all);
                atMs = at.toEpochMilli();
                int nanos = at.get(ChronoField.NANO_OF_SECOND) % 1_000_000;
                dropsNanos |= nanos > 0 && !mapping.given().keepsNanos;
                all = Details.withNanos(all, mapping.given().keepsNanos ? nanos : 0);
            }
            points.add(new Point(metric(row, i), all, atMs, number));
        }
        if (points.isEmpty()) {
            throw new LeftOutException("the row has no value in " + Options.list(mapping.values()));
        }
        return points;
    }

    /** Whether a time so far had a part of a millisecond that its points lack. */
    boolean dropsNanos() {
        return dropsNanos;
    }

    private @Nullable Value number(String text) {
        Value number = mapping.numbers().parse(text);
        for (int i = 0; number == null && i < mapping.units().size(); i++) {
            number = mapping.numbers().parse(Numbers.without(mapping.units().get(i), text));
        }
        return number;
    }

    private void bind(List<String> columns) {
        bound = columns;
        time = mapping.time().stream().mapToInt(columns::indexOf).toArray();
        values = mapping.values().stream()
                .mapToInt(
                        name -> name.equals(Mapping.EVENTS) && !columns.contains(name) ? EVENT : columns.indexOf(name))
                .toArray();
        tags = mapping.tagColumns().stream().mapToInt(columns::indexOf).toArray();
        metric = mapping.metricColumn() == null ? -1 : columns.indexOf(mapping.metricColumn());
    }

    private static String value(TableRow row, int column) {
        return column < 0 ? "" : row.value(column).strip();
    }

    private String metric(TableRow row, int value) {
        if (mapping.metricColumn() == null) {
            return mapping.metricOf(mapping.values().get(value));
        }
        String name = row.value(metric);
        return values.length == 1 || name.isEmpty()
                ? name
                : name + "." + mapping.values().get(value);
    }

    private Tags tags(TableRow row) {
        var found = new TreeMap<>(mapping.addedTags().values());
        for (int i = 0; i < tags.length; i++) {
            TagColumn tag = mapping.tags().get(i);
            String text = mapping.given().cells.value(tag, row.value(tags[i]));
            if (!text.isEmpty()) {
                found.put(tag.name(), text);
            }
        }
        if (found.isEmpty() && !mapping.export() && mapping.spareTags().values().isEmpty()) {
            throw new IllegalArgumentException("the row has no tag in " + Options.list(mapping.tagColumns())
                    + "; add one to all rows with add-tags, such as site=north");
        }
        return found.isEmpty() ? mapping.spareTags() : Tags.of(found);
    }

    private Instant time(TableRow row, Tags tagsOfRow) {
        String text = row.joined(time);
        TimeFormat.Moment moment = mapping.timeFormat().parse(text);
        if (moment == null) {
            throw new IllegalArgumentException(Options.list(mapping.time()) + " is '" + excerpt(text)
                    + "', expected a time in the format " + mapping.timeFormat().name());
        }
        if (mapping.timeFormat().isEpoch()) {
            WrongUnit.refuse(new BigDecimal(text).longValue(), moment.roughly().toEpochMilli(), "correct time-format");
        }
        LocalDateTime local = moment.local();
        if (local == null) {
            return Objects.requireNonNull(moment.instant());
        }
        ZoneId zone = mapping.given().zone;
        if (moment.abbreviation() != null) {
            return local.toInstant(ZoneAbbreviations.offset(moment.abbreviation(), local, zone));
        }
        if (zone == null) {
            throw new IllegalArgumentException("time '" + text + "' has no time zone; set zone");
        }
        List<ZoneOffset> offsets = zone.getRules().getValidOffsets(local);
        if (offsets.isEmpty() && mapping.given().movesSkippedHour) {
            return local.atZone(zone).toInstant();
        }
        if (offsets.isEmpty()) {
            throw new IllegalArgumentException(
                    "time '" + text + "' does not exist in " + zone + ", because clocks were set forward");
        }
        return local.toInstant(offsets.size() == 1 ? offsets.get(0) : repeated(text, local, zone, tagsOfRow));
    }

    private ZoneOffset repeated(String text, LocalDateTime local, ZoneId zone, Tags tagsOfRow) {
        ZoneOffsetTransition transition = zone.getRules().getTransition(local);
        RepeatedHour choice = mapping.given().repeatedHour;
        if (choice == null) {
            throw new RepeatedHourException(text, zone);
        }
        boolean later = choice == RepeatedHour.LATER;
        if (choice == RepeatedHour.IN_ORDER) {
            String key = tagsOfRow.text();
            Passed before = repeated.get(key);
            later = before != null
                    && before.transition().equals(transition)
                    && (before.later() || !local.isAfter(before.last()));
            repeated.put(key, new Passed(transition, local, later));
        }
        return later ? transition.getOffsetAfter() : transition.getOffsetBefore();
    }

    private static String excerpt(String text) {
        return text.length() > 60 ? text.substring(0, 60) + "..." : text;
    }
}
