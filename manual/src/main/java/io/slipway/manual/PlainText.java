package io.slipway.manual;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.commonmark.ext.gfm.tables.TableBlock;
import org.commonmark.node.FencedCodeBlock;
import org.commonmark.node.Heading;
import org.commonmark.node.Image;
import org.commonmark.node.IndentedCodeBlock;
import org.commonmark.node.ListBlock;
import org.commonmark.node.Node;
import org.commonmark.node.OrderedList;

/** Markdown as text for a terminal. Code is neither wrapped nor indented, so that it can be pasted into a shell. */
final class PlainText {
    private static final int WIDTH = 80;

    private PlainText() {}

    static String of(List<Node> blocks) {
        return of(blocks, WIDTH);
    }

    private static String of(List<Node> blocks, int width) {
        return blocks.stream().map(block -> block(block, width)).collect(Collectors.joining("\n"));
    }

    private static String block(Node block, int width) {
        String text = Nodes.text(block);
        if (block instanceof Heading heading) {
            return text + "\n" + (heading.getLevel() == 1 ? "=" : "-").repeat(text.length()) + "\n";
        } else if (block instanceof FencedCodeBlock code) {
            String label = code.getInfo().equals("text") ? "" : code.getInfo();
            return ("~~~ " + label).strip() + "\n" + text + "~~~\n";
        } else if (block instanceof IndentedCodeBlock) {
            return text;
        } else if (block instanceof TableBlock table) {
            return table(Nodes.rows(table), width);
        } else if (block instanceof ListBlock list) {
            return list(list, width);
        }
        return wrapped(block.getFirstChild() instanceof Image ? "[Picture: " + text + "]" : text, width);
    }

    private static String list(ListBlock list, int width) {
        StringBuilder text = new StringBuilder();
        int number = list instanceof OrderedList ordered ? ordered.getMarkerStartNumber() : 0;
        for (Node item : Nodes.children(list)) {
            String marker = list instanceof OrderedList ? number++ + ". " : "- ";
            String body = indented(of(Nodes.children(item), width - marker.length()), marker.length());
            text.append(marker).append(body.stripLeading());
        }
        return text.toString();
    }

    /** Columns if they fit, and otherwise an entry for each row. */
    private static String table(List<List<String>> rows, int width) {
        List<String> head = rows.get(0);
        int[] widths = IntStream.range(0, head.size())
                .map(i -> 2
                        + rows.stream()
                                .mapToInt(row -> row.get(i).length())
                                .max()
                                .orElse(0))
                .toArray();
        StringBuilder text = new StringBuilder();
        if (IntStream.of(widths).sum() <= width) {
            for (List<String> row : rows) {
                String line = IntStream.range(0, widths.length)
                        .mapToObj(i ->
                                row.get(i) + " ".repeat(widths[i] - row.get(i).length()))
                        .collect(Collectors.joining());
                text.append((text.isEmpty() ? line.toUpperCase(Locale.ROOT) : line).stripTrailing() + "\n");
            }
            return text.toString();
        }
        for (List<String> row : rows.subList(1, rows.size())) {
            text.append(wrapped(row.get(0), width));
            for (int i = 1; i < row.size(); i++) {
                if (!row.get(i).isEmpty()) {
                    text.append(indented(wrapped(head.get(i) + ": " + row.get(i), width - 4), 4));
                }
            }
        }
        return text.toString();
    }

    private static String indented(String text, int spaces) {
        return text.replaceAll("(?m)^(?=.)", " ".repeat(spaces));
    }

    static String wrapped(String text, int width) {
        return (text.strip() + " ").replaceAll("(\\S.{0," + (width - 1) + "}|\\S+) +", "$1\n");
    }
}
