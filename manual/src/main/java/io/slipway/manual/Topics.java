package io.slipway.manual;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.commonmark.node.Node;

/**
 * What {@code slipway help} shows: a text for each page and for each kind of problem, their list {@code topics.txt},
 * and {@code names}, whose lines have a word that users may type and the name of its text.
 */
final class Topics {
    private static final String PROBLEMS = "reference/problems";

    private Topics() {}

    /** The contents of the files, by their paths. */
    static Map<String, String> files(Manual manual) {
        Map<String, String> texts = new TreeMap<>();
        Map<String, String> names = new LinkedHashMap<>();
        for (Page page : manual.pages()) {
            List<Node> blocks = Nodes.children(page.parse());
            texts.put(page.name(), PlainText.of(blocks) + further(manual.linked(page, blocks)));
            names.put(page.name(), page.name());
        }
        // The index has the guides first, so "kafka" means the guide and not the reference.
        StringBuilder list = new StringBuilder("'slipway help TOPIC' shows a page. A master serves all at /docs/.\n");
        manual.parts().forEach((title, pages) -> {
            list.append("\n" + title + ":\n" + lines(pages));
            pages.forEach(page -> names.putIfAbsent(lastWord(page.name()), page.name()));
        });
        texts.put("topics", list.toString());
        names.put("topics", "topics");
        Page problems = manual.page(PROBLEMS);
        for (Page.Section kind : Page.sections(problems.parse())) {
            if (kind.heading().getLevel() == 3) {
                List<Node> blocks = new ArrayList<>(kind.blocks());
                blocks.add(0, kind.heading());
                String name = "problems/" + kind.anchor();
                texts.put(name, PlainText.of(blocks) + further(manual.linked(problems, blocks)));
                names.putIfAbsent(kind.anchor(), name);
            }
        }
        Map<String, String> files = new TreeMap<>();
        texts.forEach((name, text) -> files.put(name + ".txt", text));
        names.forEach((word, name) -> files.merge("names", word + " " + name + "\n", String::concat));
        return files;
    }

    private static String lastWord(String name) {
        return name.substring(name.lastIndexOf('/') + 1);
    }

    private static String further(List<Page> pages) {
        return pages.isEmpty() ? "" : "\nSee also, with 'slipway help TOPIC':\n" + lines(pages);
    }

    private static String lines(List<Page> pages) {
        return pages.stream()
                .map(page -> String.format("  %-28s %s\n", page.name(), page.title()))
                .collect(Collectors.joining());
    }
}
