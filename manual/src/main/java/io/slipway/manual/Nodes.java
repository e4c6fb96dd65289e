package io.slipway.manual;

import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.commonmark.ext.gfm.tables.TableBlock;
import org.commonmark.ext.gfm.tables.TableCell;
import org.commonmark.ext.gfm.tables.TableRow;
import org.commonmark.node.Block;
import org.commonmark.node.Code;
import org.commonmark.node.FencedCodeBlock;
import org.commonmark.node.HtmlInline;
import org.commonmark.node.IndentedCodeBlock;
import org.commonmark.node.Node;
import org.commonmark.node.SoftLineBreak;
import org.commonmark.node.Text;

/** Reads the tree of a Markdown document. */
final class Nodes {
    private Nodes() {}

    static List<Node> children(Node node) {
        return Stream.iterate(node.getFirstChild(), Objects::nonNull, Node::getNext)
                .toList();
    }

    /** The nodes of a type at any depth, in the order of the text. */
    static <T> Stream<T> all(Node node, Class<T> type) {
        return type.isInstance(node)
                ? Stream.of(type.cast(node))
                : children(node).stream().flatMap(child -> all(child, type));
    }

    /** The words without any markup. */
    static String text(Node node) {
        if (node instanceof Text text) {
            return text.getLiteral();
        } else if (node instanceof Code code) {
            return code.getLiteral();
        } else if (node instanceof HtmlInline placeholder) {
            return placeholder.getLiteral();
        } else if (node instanceof FencedCodeBlock code) {
            return code.getLiteral();
        } else if (node instanceof IndentedCodeBlock code) {
            return code.getLiteral();
        } else if (node instanceof SoftLineBreak) {
            return " ";
        }
        return children(node).stream()
                .map(child -> text(child) + (child instanceof Block || child instanceof TableCell ? " " : ""))
                .collect(Collectors.joining());
    }

    /** The texts of the cells; the first row is the head. */
    static List<List<String>> rows(TableBlock table) {
        return all(table, TableRow.class)
                .map(row -> children(row).stream().map(Nodes::text).toList())
                .toList();
    }
}
