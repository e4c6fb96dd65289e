package io.slipway.cli.terminal;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Rows in columns under headings. On a terminal the last column wraps if it is too wide, and {@link State}s have
 * colours. Not thread-safe.
 */
public final class Table {
    /** A narrower column is not readable: it does not wrap. */
    private static final int WRAP_WIDTH_MIN = 20;

    private final List<Row> rows = new ArrayList<>();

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

    /** The lines without colours and trailing spaces; only the headings if there are no rows. */
    public List<String> lines() {
        int[] widths = widths();
        List<String> lines = new ArrayList<>();
        for (Row row : rows) {
            lines.add(line(row.cells, widths, false));
            lines.addAll(row.below);
        }
        return lines;
    }

    /** Prints the table. */
    public void print(Terminal terminal) {
        int[] widths = widths();
        int before = Arrays.stream(widths, 0, widths.length - 1)
                .map(width -> width + 2)
                .sum();
        int lastWidth = terminal.width() - before;
        for (Row row : rows) {
            State last = row.cells.get(row.cells.size() - 1);
            if (!terminal.screen() || lastWidth < WRAP_WIDTH_MIN || last.length() <= lastWidth) {
                terminal.coloured(line(row.cells, widths, terminal.colours()));
            } else {
                List<String> parts = wrapped(last.text(), lastWidth);
                List<State> first = new ArrayList<>(row.cells.subList(0, row.cells.size() - 1));
                first.add(new State(parts.get(0), last.level()));
                terminal.coloured(line(first, widths, terminal.colours()));
                parts.subList(1, parts.size()).forEach(part -> terminal.coloured(" ".repeat(before) + part));
            }
            row.below.forEach(terminal::line);
        }
    }

    private int[] widths() {
        int[] widths = new int[rows.get(0).cells.size()];
        for (Row row : rows) {
            for (int i = 0; i < widths.length; i++) {
                widths[i] = Math.max(widths[i], row.cells.get(i).length());
            }
        }
        return widths;
    }

    /** Wraps at spaces if there are any. */
    private static List<String> wrapped(String text, int width) {
        List<String> parts = new ArrayList<>();
        String rest = text;
        while (rest.length() > width) {
            int space = rest.lastIndexOf(' ', width);
            int end = space > 0 ? space : width;
            parts.add(rest.substring(0, end));
            rest = rest.substring(end).stripLeading();
        }
        parts.add(rest);
        return parts;
    }

    private static String line(List<State> cells, int[] widths, boolean colours) {
        StringBuilder line = new StringBuilder();
        for (int i = 0; i < widths.length; i++) {
            State cell = cells.get(i);
            line.append(colours ? cell.coloured() : cell.text())
                    .append(" ".repeat(Math.max(0, widths[i] - cell.length()) + 2));
        }
        return line.toString().stripTrailing();
    }
}
