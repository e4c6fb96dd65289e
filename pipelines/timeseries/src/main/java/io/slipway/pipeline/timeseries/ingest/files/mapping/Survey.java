package io.slipway.pipeline.timeseries.ingest.files.mapping;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** The columns of a file, as all of its rows show them. */
record Survey(Table.Opener table, List<Column> columns) {
    /**
     * Reads the whole table.
     *
     * @throws IllegalArgumentException if it has no row that can be read
     */
    static Survey of(Table.Opener opener, CellRules rules, String file) throws IOException {
        List<Column> columns = new ArrayList<>();
        String problem = "";
        try (Table table = opener.open()) {
            for (TableRow row = table.next(); row != null; row = table.next()) {
                if (row.problem() != null) {
                    problem = problem.isEmpty() ? "; row " + row.number() + ": " + row.problem() : problem;
                    continue;
                }
                for (int i = 0; i < table.columns().size(); i++) {
                    if (i == columns.size()) {
                        columns.add(new Column(table.columns().get(i)));
                    }
                    String text = row.value(i).strip();
                    if (!Numbers.isMissing(text) && !rules.isMissing(text)) {
                        columns.get(i).add(text);
                    }
                }
            }
        }
        if (columns.isEmpty()) {
            throw new IllegalArgumentException("the file " + file + " has no row that can be read" + problem);
        }
        return new Survey(opener, List.copyOf(columns));
    }

    List<String> names() {
        return names(column -> true);
    }

    List<String> names(Predicate<Column> wanted) {
        return columns.stream().filter(wanted).map(Column::name).toList();
    }

    /** Reads the table again, and passes on the texts of some columns, joined with spaces, unless they are empty. */
    void forEachText(List<String> some, Consumer<String> texts) throws IOException {
        int[] positions = some.stream().mapToInt(names()::indexOf).toArray();
        try (Table rows = table.open()) {
            for (TableRow row = rows.next(); row != null; row = rows.next()) {
                String text = row.joined(positions);
                if (row.problem() == null && !Numbers.isMissing(text.strip())) {
                    texts.accept(text);
                }
            }
        }
    }
}
