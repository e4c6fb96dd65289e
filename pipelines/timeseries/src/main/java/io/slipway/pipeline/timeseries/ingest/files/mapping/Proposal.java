package io.slipway.pipeline.timeseries.ingest.files.mapping;

import io.slipway.pipeline.timeseries.model.Layout;
import io.slipway.pipeline.timeseries.model.Layouts;
import io.slipway.pipeline.timeseries.model.Tags;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds out how the rows of a file become points, from all of them and from what the user says. What cannot be known
 * becomes a question. Used once.
 */
final class Proposal {
    private final Options options;
    private final Survey survey;
    private final List<String> names;
    private final Findings findings;
    private final String fileName;

    Proposal(Options options, Survey survey, Findings findings, String fileName) {
        this.options = options;
        this.survey = survey;
        this.findings = findings;
        this.fileName = fileName;
        names = survey.names();
    }

    /** The mapping, or null if there are questions. */
    @Nullable
    Mapping mapping(Instant now, Layouts layouts) throws IOException {
        var times = new TimeProposal(options, survey, findings);
        List<String> time = times.columns();
        TimeFormat format = time.isEmpty() ? null : times.format(time, now);
        String metricColumn = metricColumn(time);
        String metric = Objects.requireNonNullElse(options.text(Options.METRIC), metricOfFile());
        Layout layout = layouts.of(metric);
        Predicate<Column> free =
                column -> !time.contains(column.name()) && !column.name().equals(metricColumn);
        List<String> given = options.columns(Options.TAGS, names);
        List<TagColumn> named = given == null
                ? null
                : given.stream().map(tag -> TagColumn.parse(tag, names)).toList();
        Predicate<Column> isTag = column -> named == null
                ? layout.seriesTags().contains(column.name()) || column.name().equals(layout.identity())
                : named.stream().anyMatch(tag -> tag.column().equals(column.name()));
        List<String> values = values(free.and(isTag.negate()).and(column -> !column.hasDates()), metricColumn);
        Predicate<Column> isValue = column -> values.contains(column.name());
        Numbers numbers = numbers(isValue.or(free.and(Column::isNumeric).and(column -> !column.hasDates())));
        List<String> units = units(isValue);
        List<TagColumn> tags =
                named != null ? named : tags(free.and(isValue.negate()), metricColumn != null || layout.hasDetail());
        if (!findings.questions().isEmpty() || format == null) {
            return null;
        }
        boolean export = Csv.isExport(names);
        Tags file = export ? Tags.NONE : Tags.of(Map.of("file", fileName));
        Tags added = tags.isEmpty() && options.addedTags.values().isEmpty() ? file : options.addedTags;
        return new Mapping(
                time, format, values, numbers, units, tags, added, file, metric, metricColumn, options, export);
    }

    private String metricOfFile() {
        String name = fileName.replaceFirst("(?i)(\\.(csv|tsv|txt|jsonl?|ndjson|geojson|gz|xz|zst))+$", "")
                .strip();
        return name.isEmpty() ? "data" : name;
    }

    /** Looks for numbers that can only be read in one way. */
    private Numbers numbers(Predicate<Column> numeric) {
        if (options.numbers != null) {
            return options.numbers;
        }
        List<NumberCounts> all =
                survey.columns().stream().filter(numeric).map(Column::numbers).toList();
        boolean points = all.stream().anyMatch(counts -> counts.points > 0);
        boolean commas = all.stream().anyMatch(counts -> counts.commas > 0);
        // Where commas divide the fields, as in JSON, a point is the decimal sign.
        boolean pointIsClear = options.delimiter == null || options.delimiter == ',';
        String unclear = all.stream()
                .map(counts -> counts.ambiguous)
                .filter(text -> text.contains(",") || (!text.isEmpty() && !pointIsClear))
                .findFirst()
                .orElse("");
        if (points ? commas : !commas && !unclear.isEmpty()) {
            findings.ask(
                    Options.DECIMAL,
                    points
                            ? "some numbers have a decimal point and others a decimal comma; which one is right?"
                            : "is '" + unclear + "' a number above thousand ("
                                    + (unclear.contains(",") ? "point" : "comma") + ") or one with decimals ("
                                    + (unclear.contains(",") ? "comma" : "point") + ")?",
                    List.of(Numbers.POINT.option(), Numbers.COMMA.option()));
        }
        return commas
                ? Numbers.COMMA
                : all.stream().anyMatch(counts -> counts.hasGroups) ? Numbers.POINT : Numbers.PLAIN;
    }

    /** A word only counts as a unit if most numbers of its column have one. */
    private List<String> units(Predicate<Column> isValue) {
        if (options.text(Options.UNITS) != null) {
            return options.names(Options.UNITS);
        }
        Set<String> all = new TreeSet<>();
        for (Column column : survey.columns().stream().filter(isValue).toList()) {
            NumberCounts counts = column.numbers();
            List<String> units = counts.units.stream()
                    .filter(unit -> Numbers.isSign(unit) || counts.withWords > counts.numbers)
                    .toList();
            if (units.size() > 1) {
                findings.ask(
                        Options.UNITS,
                        "the numbers of " + column.name() + " have several units, which are not converted; rows with"
                                + " which units are to be loaded?",
                        Stream.concat(units.stream(), Stream.of(Options.list(units)))
                                .toList());
            }
            all.addAll(units);
        }
        findings.remark("numbers are stored without their units", List.copyOf(all), "they are not converted");
        return List.copyOf(all);
    }

    /** A file with columns for metric and value has one point in each row, such as an export. */
    private @Nullable String metricColumn(List<String> time) {
        String given = options.text(Options.METRIC_COLUMN);
        if (given != null) {
            return Objects.requireNonNull(options.columns(Options.METRIC_COLUMN, names))
                    .get(0);
        }
        boolean possible =
                names.contains("value") && options.text(Options.METRIC) == null && options.text(Options.VALUE) == null;
        // The second is the JSON of the topic and of KairosDB.
        return possible && names.contains("metric") && !time.contains("metric")
                ? "metric"
                : possible && names.contains("name") && names.stream().anyMatch(name -> name.startsWith("tags."))
                        ? "name"
                        : null;
    }

    private List<String> values(Predicate<Column> free, @Nullable String metricColumn) {
        if (Mapping.EVENTS.equals(options.text(Options.VALUE)) && !names.contains(Mapping.EVENTS)) {
            return List.of(Mapping.EVENTS);
        }
        List<String> given = options.columns(Options.VALUE, names);
        if (given != null) {
            return given;
        }
        if (metricColumn != null && names.contains("value")) {
            return List.of("value");
        }
        List<String> found = survey.names(free.and(is(Column.Kind.MEASUREMENT)));
        List<String> unclear = survey.names(free.and(is(Column.Kind.UNCLEAR)));
        if (!unclear.isEmpty()) {
            findings.ask(
                    Options.VALUE,
                    String.join(", ", unclear) + " can have measurements or names; which columns are the values?",
                    List.of(
                            Options.list(Stream.concat(found.stream(), unclear.stream())
                                    .toList()),
                            found.isEmpty() ? Mapping.EVENTS : Options.list(found)));
        } else if (found.isEmpty()) {
            findings.ask(
                    Options.VALUE,
                    "no column has numbers that were measured; which one is the value? " + Mapping.EVENTS
                            + " counts each row as one event",
                    Stream.concat(
                                    Stream.of(Mapping.EVENTS),
                                    survey.names(free).stream().map(Csv::quoted))
                            .toList());
        }
        findings.remark(
                "not used as values, because their names tell of identifiers or places",
                survey.names(free.and(is(Column.Kind.IDENTIFIER))),
                "to use one, name all values with value");
        return found;
    }

    private static Predicate<Column> is(Column.Kind kind) {
        return column -> column.kind() == kind;
    }

    /** @param all whether the number of different values does not matter */
    private List<TagColumn> tags(Predicate<Column> free, boolean all) {
        Predicate<Column> used = free;
        if (!all) {
            Predicate<Column> unique = column -> column.isUnique() || column.hasDates();
            used = free.and(unique.negate()).and(is(Column.Kind.EMPTY).negate());
            List<String> leftOut = survey.names(free.and(unique));
            List<String> kept = survey.names(used);
            if (!leftOut.isEmpty()) {
                findings.ask(
                        Options.TAGS,
                        String.join(", ", leftOut) + " would be left out, because times and texts that differ in most"
                                + " rows make slow tags; which columns are the tags?",
                        List.of(
                                kept.isEmpty() ? Options.NONE : Options.list(kept),
                                Options.list(survey.names(used.or(free.and(unique))))));
            }
            findings.remark(
                    "used as tags, although they have numbers",
                    survey.names(used.and(is(Column.Kind.MEASUREMENT))),
                    "to leave one out, name all tags with tags");
        }
        return survey.names(used).stream().map(TagColumn::of).toList();
    }
}
