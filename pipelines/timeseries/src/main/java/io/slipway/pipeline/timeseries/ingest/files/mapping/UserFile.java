package io.slipway.pipeline.timeseries.ingest.files.mapping;

import io.slipway.pipeline.timeseries.ingest.files.formats.Decompression;
import io.slipway.pipeline.timeseries.ingest.files.formats.JsonRows;
import io.slipway.pipeline.timeseries.ingest.files.formats.LineReader;
import io.slipway.pipeline.timeseries.model.Layouts;
import io.slipway.pipeline.timeseries.model.Point;
import io.slipway.runtime.text.TextReader;
import java.io.BufferedInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A CSV or JSON file, which may be compressed and in any encoding that a byte-order mark or an option names.
 *
 * @param name the name that users know
 * @param bytesRead is set to the position in the file, which is read several times
 */
public record UserFile(Path path, String name, AtomicLong bytesRead) {
    /**
     * Finds out from the whole file how the rows become points.
     *
     * @throws TableException if the file cannot be read with these options
     */
    public Understanding understand(Options given, Instant now, Layouts layouts) throws IOException {
        byte[] start;
        try (BufferedInputStream in = open(given.encoding)) {
            start = JsonRows.start(in);
        }
        if (new String(start, StandardCharsets.UTF_8).isBlank()) {
            throw new TableException(List.of("the file " + name + " is empty"));
        }
        var findings = new Findings();
        boolean json = JsonRows.isJson(start);
        try {
            Shape shape = json ? json(given, findings) : csv(start, given, findings);
            Mapping mapping = null;
            if (shape != null && findings.questions().isEmpty()) {
                shape = narrowed(shape, findings);
                mapping = new Proposal(shape.options, shape.survey, findings, name).mapping(now, layouts);
            }
            return new Understanding(
                    json ? "JSON" : "CSV", shape == null ? null : shape.survey, mapping, findings, now, layouts);
        } catch (IllegalArgumentException e) {
            throw new TableException(List.of(String.valueOf(e.getMessage())));
        }
    }

    /** The rows of the file, and the options with what was detected to find them. */
    private record Shape(Survey survey, Options options) {}

    private Shape shape(Table.Opener table, Options options) throws IOException {
        return new Shape(Survey.of(table, options.cells, name), options);
    }

    /** Returns the number of the first line that is not text in UTF-8, or 0. */
    private long firstUndecodableLine() throws IOException {
        try (var lines = new LineReader(open(null))) {
            for (LineReader.Line line = lines.next(); line != null; line = lines.next()) {
                String text = line.text();
                if (!line.tooLong() && (text == null || (line.number() == 1 && text.contains("\0")))) {
                    return line.number();
                }
            }
            return 0;
        }
    }

    private @Nullable Shape csv(byte[] start, Options options, Findings findings) throws IOException {
        long undecodable = options.encoding == null ? firstUndecodableLine() : 0;
        if (undecodable > 0) {
            findings.ask(
                    Options.ENCODING,
                    "line " + undecodable + " is not UTF-8; which encoding does the file have? Spreadsheets in Western"
                            + " languages write windows-1252",
                    List.of("windows-1252", "windows-1250", "windows-1251", "gbk", "shift_jis", "utf-16le"));
            return null;
        }
        CsvLayout layout = CsvLayout.detect(start, options.delimiter, options.header);
        String separator = String.valueOf(layout.separator());
        if (options.header == null && !layout.hasHeader()) {
            findings.ask(
                    Options.HEADER,
                    "the first row is '" + String.join(separator, layout.firstRow())
                            + "'; does it have the names of the columns?",
                    List.of("yes", "no"));
        }
        return shape(
                () -> new CsvTable(open(options.encoding), layout),
                options.with(Options.DELIMITER, separator.replace("\t", "tab"))
                        .with(Options.HEADER, layout.hasHeader() ? "yes" : "no"));
    }

    private @Nullable Shape json(Options options, Findings findings) throws IOException {
        String given = options.text(Options.ROWS);
        if (given != null) {
            return shape(() -> new JsonTable(new JsonRows(open(options.encoding), given)), options);
        }
        List<String> arrays;
        try (InputStream in = open(options.encoding)) {
            arrays = JsonRows.arrays(in);
        }
        if (arrays.size() > 1) {
            findings.ask(
                    Options.ROWS,
                    "the file has several lists of objects; which one has the rows? " + JsonRows.TOP
                            + " reads the file as one row",
                    Stream.concat(arrays.stream(), Stream.of(JsonRows.TOP)).toList());
            return null;
        }
        findings.remark(
                "the rows are those of a list", arrays, "with rows set to " + JsonRows.TOP + " the file is one row");
        return arrays.isEmpty()
                ? shape(() -> new JsonTable(new JsonRows(open(options.encoding), JsonRows.TOP)), options)
                : json(options.with(Options.ROWS, arrays.get(0)), findings);
    }

    /** Turns a table with a column for each time into one with a row for each. */
    private Shape narrowed(Shape shape, Findings findings) throws IOException {
        Survey survey = shape.survey;
        Options options = shape.options;
        List<String> time = options.text(Options.TIME) == null && options.text(Options.VALUE) == null
                ? WideTable.detect(survey)
                : options.names(Options.TIME);
        if (!time.contains(WideTable.TIME) || survey.names().contains(WideTable.TIME)) {
            return shape;
        }
        List<String> times = WideTable.times(survey, time, options.timeFormat);
        if (times.isEmpty()) {
            throw new IllegalArgumentException(
                    "time is " + Options.list(time) + ", but no column has a time as its name; set time-format");
        }
        findings.remark("the names of " + times.size() + " columns are times, from " + times.get(0) + " to "
                + times.get(times.size() - 1) + "; each of their cells counts as a row");
        // Next to the months of a year stand their sums and averages, which would make each year a series.
        List<String> names = survey.names(column -> time.size() == 1
                || time.contains(column.name())
                || column.kind() != Column.Kind.MEASUREMENT
                || shape.options.names(Options.TAGS).contains(column.name()));
        List<String> shared =
                names.stream().filter(column -> !times.contains(column)).toList();
        findings.remark(
                "not used",
                survey.names(column -> !names.contains(column.name()) && !times.contains(column.name())),
                "to use one, name all tags with tags");
        return shape(
                () -> new WideTable(survey.table().open(), survey.names(), shared, times),
                options.with(Options.TIME, Options.list(time)).with(Options.VALUE, WideTable.VALUE));
    }

    /**
     * Converts all rows.
     *
     * @param understanding of this file, without questions
     * @param summary counts the rows
     * @param points gets the points of each row
     * @return what was unusual about the file
     */
    public List<String> read(Understanding understanding, Summary summary, Consumer<List<Point>> points)
            throws IOException {
        Mapping mapping = understanding.mapping();
        if (mapping == null) {
            throw new IllegalArgumentException("there are open questions: " + understanding.questions());
        }
        var mapper = new RowMapper(mapping);
        try (Table table = understanding.open();
                var collisions = new Collisions(path.toAbsolutePath().resolveSibling("."), understanding.layouts())) {
            for (TableRow row = table.next(); row != null; row = table.next()) {
                List<Point> converted;
                try {
                    converted = mapper.points(row, table.columns());
                } catch (IllegalArgumentException e) {
                    summary.reject(row.number(), e);
                    continue;
                }
                summary.add(converted, understanding);
                collisions.add(row, mapping.values().contains(Mapping.EVENTS), converted);
                points.accept(converted);
            }
            summary.finish(collisions.count(), mapper.dropsNanos());
            return table.remarks();
        }
    }

    private BufferedInputStream open(@Nullable Charset encoding) throws IOException {
        bytesRead.set(0);
        InputStream in = Decompression.of(new Counted(Files.newInputStream(path), bytesRead));
        return TextReader.toUtf8(in, encoding);
    }

    /** Counts the bytes that were read. */
    private static final class Counted extends FilterInputStream {
        private final AtomicLong bytes;

        Counted(InputStream in, AtomicLong bytes) {
            super(in);
            this.bytes = bytes;
        }

        @Override
        public int read() throws IOException {
            int b = super.read();
            bytes.addAndGet(b < 0 ? 0 : 1);
            return b;
        }

        @Override
        public int read(byte[] to, int offset, int length) throws IOException {
            int count = super.read(to, offset, length);
            bytes.addAndGet(Math.max(0, count));
            return count;
        }
    }
}
