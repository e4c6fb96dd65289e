package io.slipway.pipeline.timeseries.ingest.files.mapping;

import io.slipway.pipeline.timeseries.ingest.files.formats.CsvReader;
import io.slipway.pipeline.timeseries.ingest.files.formats.LineReader;
import io.slipway.pipeline.timeseries.ingest.files.formats.UnknownFormatException;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** A stream of CSV, whose header tells its separator and its preset. */
final class MappedCsv extends MappedRows {
    private static final int TITLE_LINES = 10;
    private static final int SAMPLE_ROWS = 1000;

    private final CsvReader csv;
    private final List<String> columns;
    private final RowMapper mapper;
    private final Deque<CsvReader.CsvRecord> sample = new ArrayDeque<>();
    private final List<String> remarks = new ArrayList<>();

    private MappedCsv(CsvReader csv, List<String> header, Preset preset) throws IOException {
        this.csv = csv;
        Mapping usual = preset.mapping();
        List<String> used = usual.columns();
        columns = header.stream()
                .map(name -> used.stream()
                        .filter(one ->
                                !header.contains(one) && Preset.plain(one).equals(Preset.plain(name)))
                        .findFirst()
                        .orElse(name))
                .toList();
        for (CsvReader.CsvRecord row = csv.next(); row != null; row = sample.size() < SAMPLE_ROWS ? csv.next() : null) {
            sample.add(row);
        }
        int[] time = usual.time().stream().mapToInt(columns::indexOf).toArray();
        mapper = new RowMapper(preset.mapping(
                sample.stream().map(row -> cells(row).joined(time)).toList(), remarks::add));
    }

    /** @throws UnknownFormatException if no first line has the columns of a preset */
    static MappedCsv open(InputStream in, List<Preset> presets, char[] separators) throws IOException {
        var lines = new LineReader(in);
        Map<Preset, List<String>> required = new LinkedHashMap<>();
        presets.forEach(preset -> required.put(preset, preset.required()));
        List<String> widest = List.of();
        LineReader.Line line = lines.next();
        for (int i = 0; line != null && i < TITLE_LINES; i++, line = lines.next()) {
            for (char separator : separators) {
                List<String> header = CsvReader.split(line, separator);
                List<String> plain = header.stream().map(Preset::plain).toList();
                for (var preset : required.entrySet()) {
                    if (preset.getValue().stream().map(Preset::plain).allMatch(plain::contains)) {
                        return new MappedCsv(new CsvReader(lines, separator, false), header, preset.getKey());
                    }
                }
                widest = header.size() > widest.size() ? header : widest;
            }
        }
        String found = String.join(", ", widest);
        throw new UnknownFormatException("expected a header with the columns "
                + presets.stream()
                        .map(preset -> required.get(preset) + " of " + preset.name())
                        .collect(Collectors.joining(" or "))
                + ", found: " + found.substring(0, Math.min(200, found.length()))
                + "; for other files set SOURCE_MAPPING, or use 'slipway pipeline load'");
    }

    private TableRow cells(CsvReader.CsvRecord row) {
        int width = row.fields().size();
        String problem = row.problem() != null || width == columns.size()
                ? row.problem()
                : "the row has " + width + " fields, expected " + columns.size() + " as in the header";
        return new TableRow(
                row.number(), row.fields().stream().map(String::strip).toList(), problem);
    }

    @Override
    boolean advance() throws IOException {
        CsvReader.CsvRecord row = sample.isEmpty() ? csv.next() : sample.remove();
        // Spreadsheets write empty rows as separators only.
        if (row != null && (row.problem() != null || !row.fields().stream().allMatch(String::isBlank))) {
            TableRow cells = cells(row);
            add(row.number(), row.bytes(), () -> mapper.points(cells, columns));
        }
        return row != null;
    }

    @Override
    public List<String> remarks() {
        return List.copyOf(remarks);
    }

    @Override
    public void close() throws IOException {
        csv.close();
    }
}
