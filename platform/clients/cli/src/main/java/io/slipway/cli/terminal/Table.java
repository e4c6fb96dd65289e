package io.slipway.cli.terminal;

import static java.util.stream.Collectors.toMap;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Rows in columns under headings. On a terminal {@link State}s have colours, and a table that is too wide is narrowed:
 * first by its optional columns, then by wrapping cells between words, and last within words. Not thread-safe.
 */
public final class Table {
    private static final int GAP = 2;

    /** Columns up to this width only wrap if nothing else helps. */
    private static final int READABLE_WIDTH = 20;

    private static final int WIDTH_MIN = 8;

    /** A line may end at a space, or after a comma. */
    private static final Pattern BREAK = Pattern.compile(" |(?<=,)");

    private final List<Row> rows = new ArrayList<>();
    private List<String> optional = List.of();

    /** @param below lines between this row and the next one */
    private record Row(List<State> cells, List<String> below) {}

    /** @param headings one for each column */
    public Table(String... headings) {
        row(headings);
    }

    /**
     * Adds a row.
     *
     * @param cells text or {@link State}s, as many as there are headings
     */
    public Table row(CharSequence... cells) {
        rows.add(new Row(Arrays.stream(cells).map(State::plain).toList(), new ArrayList<>()));
        return this;
    }

    /** Adds a line below the last row that is not part of any column. */
    public Table detail(String line) {
        rows.get(rows.size() - 1).below.add(line);
        return this;
    }

    /** Names the columns that are left out, in this order, as long as the table is too wide. */
    public Table optional(String... headings) {
        optional = List.of(headings);
        return this;
    }

    /** The lines at their full width; only the headings if there are no rows. */
    public List<String> lines() {
        return lines(Integer.MAX_VALUE);
    }

    /**
     * The lines without colours and trailing spaces.
     *
     * @param width see {@link Terminal#tableWidth}
     */
    public List<String> lines(int width) {
        List<String> lines = new ArrayList<>();
        write(width, false, lines::add, lines::add);
        return lines;
    }

    /** Prints the table. */
    public void print(Terminal terminal) {
        write(terminal.tableWidth(), terminal.colours(), terminal::coloured, terminal::line);
    }

    private void write(int width, boolean colours, Consumer<String> ofRows, Consumer<String> others) {
        List<Column> columns =
                new ArrayList<>(IntStream.range(0, rows.getFirst().cells.size())
                        .mapToObj(Column::new)
                        .toList());
        List<String> omitted = new ArrayList<>();
        for (String heading : optional) {
            if (total(columns) > width
                    && columns.removeIf(column -> column.heading().equals(heading))) {
                omitted.add(heading);
            }
        }
        narrow(columns, width, column -> Math.max(READABLE_WIDTH, column.longestWord()));
        narrow(columns, width, _ -> WIDTH_MIN);
        for (Row row : rows) {
            lines(row, columns, colours).forEach(ofRows);
            row.below.forEach(others);
        }
        if (!omitted.isEmpty()) {
            others.accept("Left out to fit: " + String.join(", ", omitted) + ". A pipe and --json get everything.");
        }
    }

    private static int total(List<Column> columns) {
        return columns.stream().mapToInt(column -> column.width + GAP).sum() - GAP;
    }

    /** Takes the excess from the widest columns, as far as they stay at their least width. */
    private static void narrow(List<Column> columns, int width, ToIntFunction<Column> least) {
        int excess = total(columns) - width;
        if (excess > 0) {
            Map<Column, Integer> floors = columns.stream().collect(toMap(column -> column, least::applyAsInt));
            for (int i = 0; i < excess; i++) {
                columns.stream()
                        .filter(column -> column.width > floors.getOrDefault(column, 0))
                        .max(Comparator.comparingInt(column -> column.width))
                        .ifPresent(widest -> widest.width--);
            }
        }
    }

    private static List<String> lines(Row row, List<Column> columns, boolean colours) {
        List<StringBuilder> lines = new ArrayList<>();
        List<List<String>> cells = columns.stream()
                .map(column -> wrapped(row.cells.get(column.index).text(), column.width))
                .toList();
        int height = cells.stream().mapToInt(List::size).max().orElse(1);
        for (int part = 0; part < height; part++) {
            lines.add(new StringBuilder());
            for (int i = 0; i < columns.size(); i++) {
                String text = part < cells.get(i).size() ? cells.get(i).get(part) : "";
                State.Level level = row.cells.get(columns.get(i).index).level();
                lines.getLast()
                        .append(colours && !text.isEmpty() ? level.coloured(text) : text)
                        .repeat(' ', columns.get(i).width - text.length() + GAP);
            }
        }
        return lines.stream().map(line -> line.toString().stripTrailing()).toList();
    }

    private static List<String> wrapped(String text, int width) {
        List<String> parts = new ArrayList<>();
        String rest = text;
        while (rest.length() > width) {
            int between = Math.max(rest.lastIndexOf(' ', width), rest.lastIndexOf(',', width - 1) + 1);
            int end = between > 0 ? between : width;
            parts.add(rest.substring(0, end));
            rest = rest.substring(end).stripLeading();
        }
        parts.add(rest);
        return parts;
    }

    private final class Column {
        private final int index;
        private int width;

        Column(int index) {
            this.index = index;
            this.width = texts().mapToInt(String::length).max().orElse(0);
        }

        String heading() {
            return rows.getFirst().cells.get(index).text();
        }

        int longestWord() {
            return texts().flatMap(BREAK::splitAsStream)
                    .mapToInt(String::length)
                    .max()
                    .orElse(0);
        }

        private Stream<String> texts() {
            return rows.stream().map(row -> row.cells.get(index).text());
        }
    }
}
