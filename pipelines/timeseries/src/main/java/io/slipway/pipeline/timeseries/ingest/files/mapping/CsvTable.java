package io.slipway.pipeline.timeseries.ingest.files.mapping;

import io.slipway.pipeline.timeseries.ingest.files.formats.CsvReader;
import io.slipway.pipeline.timeseries.ingest.files.formats.LineReader;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The rows of a CSV file. */
final class CsvTable implements Table {
    private final CsvReader csv;
    private final CsvLayout layout;
    private final List<String> columns;
    private final boolean export;
    private final Deque<TableRow> aboveHeader = new ArrayDeque<>();

    /** Whether the last row fits, but the file ends within its line. */
    private boolean mayBeCutOff;

    /** @param in the file in UTF-8 */
    CsvTable(InputStream in, CsvLayout layout) throws IOException {
        this.layout = layout;
        export = Csv.isExport(layout.columns());
        columns = texts(layout.columns());
        csv = new CsvReader(new LineReader(in), layout.separator(), true);
        for (int i = 0; i < layout.skippedRows() + (layout.hasHeader() ? 1 : 0); i++) {
            CsvReader.CsvRecord row = csv.next();
            if (row != null && layout.skippedData().contains(i)) {
                String problem = "the row stands above the table, which has " + columns.size() + " columns";
                aboveHeader.add(new TableRow(row.number(), row.fields(), problem));
            }
        }
    }

    @Override
    public List<String> columns() {
        return columns;
    }

    private List<String> texts(List<String> fields) {
        return export ? fields.stream().map(Csv::imported).toList() : fields;
    }

    @Override
    public @Nullable TableRow next() throws IOException {
        if (!aboveHeader.isEmpty()) {
            return aboveHeader.remove();
        }
        CsvReader.CsvRecord row = csv.next();
        while (row != null && row.problem() == null && isBlank(row.fields(), 0)) {
            row = csv.next(); // spreadsheets write empty rows as separators only
        }
        return row == null ? null : new TableRow(row.number(), texts(row.fields()), problem(row));
    }

    private @Nullable String problem(CsvReader.CsvRecord row) {
        int width = layout.columns().size();
        List<String> fields = row.fields();
        mayBeCutOff = false;
        if (row.problem() == null && (fields.size() == width || (fields.size() > width && isBlank(fields, width)))) {
            mayBeCutOff = csv.isOpenEnded();
            return null;
        }
        String problem =
                row.problem() == null ? "the row has " + fields.size() + " fields, expected " + width : row.problem();
        return csv.isOpenEnded() ? problem + "; the file ends within this line" : problem;
    }

    private static boolean isBlank(List<String> fields, int from) {
        for (int i = from; i < fields.size(); i++) {
            if (!fields.get(i).isBlank()) {
                return false;
            }
        }
        return true;
    }

    @Override
    public List<String> remarks() {
        List<String> remarks = new ArrayList<>();
        if (layout.skippedRows() > 0) {
            remarks.add(layout.skippedRows() + " rows above the header were skipped");
        }
        remarks.addAll(layout.repeatedNames());
        if (mayBeCutOff) {
            remarks.add("the last line has no line end; if the file is not complete, its last value may be cut off");
        }
        return remarks;
    }

    @Override
    public void close() throws IOException {
        csv.close();
    }
}
