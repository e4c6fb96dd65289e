package io.slipway.pipeline.timeseries.ingest.files.mapping;

import io.slipway.client.Timeseries;
import io.slipway.client.Timeseries.Question;
import io.slipway.pipeline.timeseries.model.Layouts;
import java.io.IOException;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What is known about a file before its rows are converted. */
public final class Understanding {
    private final String kind;
    private final @Nullable Survey survey;
    private final List<Column> columns;
    private final @Nullable Mapping mapping;
    private final List<Question> questions;
    private final List<String> remarks;
    private final Instant now;
    private final Layouts layouts;

    /**
     * @param kind for users: {@code CSV} or {@code JSON}
     * @param survey null if it is not known where the rows are
     * @param mapping null as long as there are questions
     */
    Understanding(
            String kind,
            @Nullable Survey survey,
            @Nullable Mapping mapping,
            Findings findings,
            Instant now,
            Layouts layouts) {
        this.kind = kind;
        this.survey = survey;
        this.mapping = mapping;
        this.now = now;
        this.layouts = layouts;
        columns = survey == null ? List.of() : survey.columns();
        questions = List.copyOf(findings.questions());
        remarks = List.copyOf(findings.remarks());
    }

    Table open() throws IOException {
        return Objects.requireNonNull(survey).table().open();
    }

    Instant now() {
        return now;
    }

    Layouts layouts() {
        return layouts;
    }

    boolean hasEpochs() {
        return mapping != null && mapping.timeFormat().isEpoch();
    }

    /** What can only be asked after all rows were converted, or null. */
    public @Nullable Question question(Summary summary) {
        Options given = Objects.requireNonNull(mapping).given();
        if (summary.repeatedHour() > 0) {
            return new Question(
                    Options.REPEATED_HOUR,
                    summary.repeatedHour() + " rows are in the hour that occurs twice when clocks are set back;"
                            + " which one is meant?",
                    Stream.of(RepeatedHour.IN_ORDER, RepeatedHour.EARLIER, RepeatedHour.LATER)
                            .map(RepeatedHour::option)
                            .toList());
        }
        if (summary.points() > 0 && !summary.invalidRows().isEmpty() && !given.skipsInvalidRows) {
            return new Question(
                    Options.INVALID_ROWS,
                    summary.invalidRows() + "; load the file without such rows?",
                    List.of("skip"));
        }
        return duplicates(summary, mapping);
    }

    private @Nullable Question duplicates(Summary summary, Mapping known) {
        long lost = summary.collisions().different();
        if (lost == 0 || known.given().acceptsDuplicates) {
            return null;
        }
        String problem = lost + " points would replace one of another row with the same time and tags; ";
        if (summary.droppedNanos() && known.given().text(Options.PRECISION) == null) {
            return new Question(
                    Options.PRECISION, problem + "keep the parts of a millisecond (ns)?", List.of("ns", "ms"));
        }
        List<String> choices = known.given().text(Options.TAGS) == null ? furtherTags(known) : List.of();
        return choices.isEmpty()
                ? new Question(Options.DUPLICATES, problem + "is the last row the right one?", List.of("last"))
                : new Question(
                        Options.TAGS,
                        problem + "which tags tell the rows apart? With duplicates set to last, the last row counts",
                        choices);
    }

    /** The tags with one more column, the likeliest first. */
    private List<String> furtherTags(Mapping known) {
        boolean spareValue = known.values().size() > 1 && known.given().text(Options.VALUE) == null;
        return columns.stream()
                .filter(column -> column.examples().size() > 1)
                .filter(column -> use(column.name()).equals("unused")
                        || (spareValue && use(column.name()).equals("value") && !column.numbers().hasFraction))
                // An unused column with many values tells the most rows apart; a value with few is no measurement.
                .sorted(Comparator.comparingDouble(
                        column -> known.values().contains(column.name()) ? column.distinct() : -column.distinct()))
                .map(column -> Options.list(Stream.concat(known.tagColumns().stream(), Stream.of(column.name()))
                        .toList()))
                .toList();
    }

    @Nullable
    Mapping mapping() {
        return mapping;
    }

    /** What has to be answered before rows can be converted. */
    public List<Question> questions() {
        return questions;
    }

    /** Returns the format of the file, in words. */
    public String kind() {
        return kind;
    }

    /** Returns the columns with their uses. */
    public List<Timeseries.Column> described() {
        return columns.stream()
                .map(column -> new Timeseries.Column(column.name(), use(column.name()), column.examples()))
                .toList();
    }

    /** Returns the complete options; none while there are questions. */
    public Map<String, String> options() {
        return mapping == null ? Map.of() : mapping.options();
    }

    /** Returns what is unusual about the file. */
    public List<String> remarks() {
        return remarks;
    }

    private String use(String column) {
        if (mapping == null) {
            return "unknown";
        }
        if (mapping.time().contains(column)) {
            return "time";
        }
        if (mapping.values().contains(column)) {
            return "value";
        }
        return mapping.tagColumns().contains(column)
                ? "tag"
                : column.equals(mapping.metricColumn()) ? "metric" : "unused";
    }
}
