package io.slipway.manual;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.commonmark.Extension;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.node.Heading;
import org.commonmark.node.Node;
import org.commonmark.parser.Parser;

/**
 * A page of the manual.
 *
 * @param name such as {@code cluster/install}
 * @param source its file, relative to the checkout
 */
record Page(String name, Path source, String markdown) {
    static final List<Extension> EXTENSIONS = List.of(TablesExtension.create());

    /** A heading, and the blocks up to the next heading of any level. */
    record Section(Heading heading, String anchor, List<Node> blocks) {
        String title() {
            return Nodes.text(heading);
        }

        String text() {
            return blocks.stream().map(Nodes::text).collect(Collectors.joining(" "));
        }
    }

    /** A new tree, which the caller may change. */
    Node parse() {
        return Parser.builder().extensions(EXTENSIONS).build().parse(markdown);
    }

    String title() {
        return markdown.lines().findFirst().orElse("").replaceAll("^# |`", "");
    }

    /** Returns whether the page tells users how to do something, unlike the reference and the pages for developers. */
    boolean isGuide() {
        return !name.matches("(reference|develop|pipelines)/.*|changelog|architecture|glossary");
    }

    /** The anchors are those that GitHub gives, so that the same links work in both places. */
    static List<Section> sections(Node document) {
        List<Section> sections = new ArrayList<>();
        Map<String, Integer> seen = new HashMap<>();
        List<Node> blocks = new ArrayList<>();
        for (Node block : Nodes.children(document)) {
            if (block instanceof Heading heading) {
                String anchor = Nodes.text(heading)
                        .replaceAll("[^\\w -]", "")
                        .replace(' ', '-')
                        .toLowerCase(Locale.ROOT);
                int earlier = seen.merge(anchor, 1, Integer::sum) - 1;
                blocks = new ArrayList<>();
                sections.add(new Section(heading, earlier == 0 ? anchor : anchor + "-" + earlier, blocks));
            } else {
                blocks.add(block);
            }
        }
        return sections;
    }
}
