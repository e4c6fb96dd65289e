package io.slipway.pipeline.timeseries.ingest.files.mapping;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A table with one column for each time, as one with a row for each of their cells. The name of the cell's column is in
 * {@value #TIME}, and its text in {@value #VALUE}.
 */
final class WideTable implements Table {
    static final String TIME = "header";
    static final String VALUE = "cell-value";

    private final Table table;
    private final List<String> times;
    private final List<String> columns;
    private final Deque<TableRow> cells = new ArrayDeque<>();
    private final Map<String, Integer> positions = new HashMap<>();

    /**
     * @param names all columns of {@code table}
     * @param shared those that are repeated for each cell
     */
    WideTable(Table table, List<String> names, List<String> shared, List<String> times) {
        this.table = table;
        this.times = times;
        names.forEach(name -> positions.put(name, positions.size()));
        columns = Stream.concat(shared.stream(), Stream.of(TIME, VALUE)).toList();
    }

    /** The columns of the time if the names of columns are times, or months of a year in another column. */
    static List<String> detect(Survey survey) {
        List<List<String>> others = TimeProposal.candidates(survey);
        boolean yearly = others.size() == 1
                && others.get(0).size() == 1
                && TimePart.YEAR.isIn(others.get(0).get(0));
        List<String> time = yearly ? List.of(others.get(0).get(0), TIME) : List.of(TIME);
        return (others.isEmpty() || yearly) && times(survey, time, null).size() > 1 ? time : List.of();
    }

    /** The columns whose names make a time when they stand for {@value #TIME} in {@code time}. */
    static List<String> times(Survey survey, List<String> time, @Nullable TimeFormat format) {
        List<TimeFormat> formats = format == null ? TimePart.formats(time) : List.of(format);
        Map<String, String> examples = new HashMap<>();
        survey.columns()
                .forEach(column -> column.examples().forEach(text -> examples.putIfAbsent(column.name(), text)));
        return survey.names(column -> {
            examples.put(TIME, column.name());
            return new TimeReadings(formats)
                    .add(time.stream().map(examples::get).collect(Collectors.joining(" ")));
        });
    }

    /** Whether {@code row} has several times, with values below them that are no times. */
    static boolean isHeader(List<String> row, List<String> next) {
        int[] times = IntStream.range(0, row.size())
                .filter(i -> CsvLayout.looksLikeData(List.of(row.get(i))))
                .toArray();
        if (times.length < 2 || next.size() != row.size()) {
            return false;
        }
        List<String> below = Arrays.stream(times).mapToObj(next::get).toList();
        return TimeReadings.fit(
                        TimeReadings.ALL,
                        Arrays.stream(times).mapToObj(row::get).toList(),
                        1)
                && below.stream()
                        .allMatch(text -> Numbers.isMissing(text)
                                || Numbers.POINT.parse(text) != null
                                || Numbers.COMMA.parse(text) != null)
                && !TimeReadings.fit(TimeReadings.ALL, below.subList(0, 1), 1);
    }

    @Override
    public List<String> columns() {
        return columns;
    }

    @Override
    public @Nullable TableRow next() throws IOException {
        while (cells.isEmpty()) {
            TableRow row = table.next();
            if (row == null || row.problem() != null) {
                return row;
            }
            List<String> shared = columns.subList(0, columns.size() - 2).stream()
                    .map(name -> value(row, name))
                    .toList();
            for (String time : times) {
                String text = value(row, time);
                if (!Numbers.isMissing(text.strip())) {
                    cells.add(new TableRow(
                            row.number(),
                            Stream.concat(shared.stream(), Stream.of(time, text))
                                    .toList(),
                            null));
                }
            }
        }
        return cells.remove();
    }

    private String value(TableRow row, String column) {
        return row.value(positions.getOrDefault(column, -1));
    }

    @Override
    public List<String> remarks() {
        return table.remarks();
    }

    @Override
    public void close() throws IOException {
        table.close();
    }
}
