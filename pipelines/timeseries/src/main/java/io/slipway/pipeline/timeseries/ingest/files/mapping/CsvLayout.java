package io.slipway.pipeline.timeseries.ingest.files.mapping;

import io.slipway.pipeline.timeseries.ingest.files.formats.CsvReader;
import io.slipway.pipeline.timeseries.ingest.files.formats.LineReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * How a CSV file is divided into columns.
 *
 * @param separator the character between fields
 * @param skippedRows rows above the header, such as a title
 * @param hasHeader whether the first row that counts has the names of the columns
 * @param columns unique names
 * @param firstRow the first row that counts
 * @param skippedData the positions of the skipped rows that are no titles, because they have a time where the data has
 */
record CsvLayout(
        char separator,
        int skippedRows,
        boolean hasHeader,
        List<String> columns,
        List<String> firstRow,
        List<Integer> skippedData) {
    static final char[] SEPARATORS = {'\t', ';', '|', ','};
    private static final int SAMPLE_ROWS = 50;
    private static final String DATE = "\\d{1,4}[-/.]\\d{1,2}[-/.]\\d{1,4}([T ,].*)?";
    private static final Pattern DATA = Pattern.compile("[+-]?[0-9.,]*[0-9]|" + DATE);
    private static final Pattern TIME = Pattern.compile("\\d{10,19}(\\.\\d+)?|" + DATE);

    /**
     * Detects the layout from the start of a file.
     *
     * @param start UTF-8 text, which may end within a row
     * @param separator the separator if it is known
     * @param hasHeader whether there is a header, if this is known
     * @throws IllegalArgumentException if the rows have only one column
     */
    static CsvLayout detect(byte[] start, @Nullable Character separator, @Nullable Boolean hasHeader)
            throws IOException {
        List<List<String>> best = List.of();
        char found = ',';
        int bestRows = 0;
        int bestWidth = 0;
        for (char one : separator == null ? SEPARATORS : new char[] {separator}) {
            List<List<String>> rows = rows(start, one);
            int width = usualWidth(rows);
            int alike = (int) rows.stream().filter(row -> row.size() == width).count();
            if (width > 1 && alike > bestRows) {
                best = rows;
                found = one;
                bestRows = alike;
                bestWidth = width;
            }
        }
        if (bestWidth == 0) {
            throw new IllegalArgumentException("the rows have only one column"
                    + (separator == null
                            ? "; expected columns with a comma, semicolon, tab or | between them, or set delimiter"
                            : " with the delimiter '" + (separator == '\t' ? "tab" : separator) + "'"));
        }
        int width = bestWidth;
        List<List<String>> rows = best;
        int skipped = 0;
        while (rows.get(skipped).size() != width) {
            skipped++;
        }
        boolean header = hasHeader == null ? !isData(rows, skipped) : hasHeader;
        skipped = header ? header(rows, skipped, width) : skipped;
        List<String> first = rows.get(skipped);
        List<String> data = rows.get(Math.min(rows.size() - 1, skipped + (header ? 1 : 0)));
        List<Integer> skippedData = IntStream.range(0, skipped)
                .filter(row -> haveTimesInOneColumn(rows.get(row), data))
                .boxed()
                .toList();
        return new CsvLayout(found, skipped, header, names(first, header), first, skippedData);
    }

    private static boolean haveTimesInOneColumn(List<String> row, List<String> other) {
        return row.size() > 1
                && IntStream.range(0, Math.min(row.size(), other.size()))
                        .anyMatch(i -> TIME.matcher(row.get(i)).matches()
                                && TIME.matcher(other.get(i)).matches());
    }

    /**
     * The row with the names of the columns. Spreadsheets fill up titles and the names of groups with empty cells, so
     * of the rows above the data it is the one with the most different texts, not always the first.
     */
    private static int header(List<List<String>> rows, int first, int width) {
        int header = first;
        long most = 0;
        for (int i = first; i < rows.size(); i++) {
            if (isData(rows, i)) {
                return header;
            }
            long texts = rows.get(i).size() != width
                    ? 0
                    : rows.get(i).stream()
                            .filter(cell -> !cell.isBlank())
                            .distinct()
                            .count();
            header = texts > most ? i : header;
            most = Math.max(most, texts);
        }
        return first; // without numbers and dates, nothing tells names from data
    }

    /** Which columns got another name because the header has theirs before, for users. */
    List<String> repeatedNames() {
        List<String> repeated = new ArrayList<>();
        for (int i = 0; hasHeader && i < columns.size(); i++) {
            String given = firstRow.get(i).strip();
            if (!given.isEmpty() && !given.equals(columns.get(i))) {
                repeated.add("several columns are named " + given + "; column " + (i + 1) + " is called "
                        + columns.get(i) + " here");
            }
        }
        return repeated;
    }

    private static boolean isData(List<List<String>> rows, int row) {
        return looksLikeData(rows.get(row))
                && !(row + 1 < rows.size() && WideTable.isHeader(rows.get(row), rows.get(row + 1)));
    }

    /** Whether a row has a number or a date, so that it is probably not a header. */
    static boolean looksLikeData(List<String> row) {
        return row.stream().anyMatch(cell -> DATA.matcher(cell).matches());
    }

    private static List<List<String>> rows(byte[] start, char separator) throws IOException {
        List<List<String>> rows = new ArrayList<>();
        try (var csv = new CsvReader(new LineReader(new ByteArrayInputStream(start)), separator, true)) {
            for (CsvReader.CsvRecord row = csv.next(); row != null && rows.size() < SAMPLE_ROWS; row = csv.next()) {
                rows.add(row.fields());
            }
        }
        if (rows.size() > 2 && rows.size() < SAMPLE_ROWS) {
            rows.remove(rows.size() - 1); // it may be incomplete
        }
        return rows;
    }

    private static int usualWidth(List<List<String>> rows) {
        Map<Integer, Integer> counts = new HashMap<>();
        rows.forEach(row -> counts.merge(row.size(), 1, Integer::sum));
        return counts.entrySet().stream()
                .max(Map.Entry.<Integer, Integer>comparingByValue().thenComparing(Map.Entry.comparingByKey()))
                .map(Map.Entry::getKey)
                .orElse(0);
    }

    /** Columns without a name are {@code column3}; a second {@code value} is {@code value_2}. */
    private static List<String> names(List<String> first, boolean isHeader) {
        List<String> names = new ArrayList<>();
        Set<String> used = new HashSet<>(isHeader ? first : List.of());
        Set<String> seen = new HashSet<>();
        for (int i = 0; i < first.size(); i++) {
            String given = isHeader ? first.get(i).strip() : "";
            String name = given.isEmpty() ? "column" + (i + 1) : given;
            for (int number = 2; !seen.add(name); number++) {
                String next = (given.isEmpty() ? "column" + (i + 1) : given) + "_" + number;
                name = used.contains(next) ? name : next;
            }
            names.add(name);
        }
        return List.copyOf(names);
    }
}
