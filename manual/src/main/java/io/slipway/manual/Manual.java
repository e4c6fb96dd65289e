package io.slipway.manual;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.commonmark.node.Link;
import org.commonmark.node.Node;

/** The pages of a checkout. */
record Manual(List<Page> pages) {
    static final String INDEX = "index";
    static final Path DOCS = Path.of("docs");

    /** The pages that are not named after their file below {@code docs/}. */
    private static final Map<String, String> NAMES = Map.of(
            "docs/README.md", INDEX,
            "CHANGELOG.md", "changelog",
            "pipelines/delivery/README.md", "pipelines/delivery",
            "pipelines/timeseries/README.md", "pipelines/timeseries");

    static Manual read(Path checkout) throws IOException {
        Map<String, String> names = new TreeMap<>(NAMES);
        try (Stream<Path> files = Files.walk(checkout.resolve(DOCS))) {
            files.map(file -> checkout.relativize(file).toString())
                    .filter(file -> file.endsWith(".md"))
                    .forEach(file -> names.putIfAbsent(file, file.replaceAll("^docs/|\\.md$", "")));
        }
        List<Page> pages = new ArrayList<>();
        for (Map.Entry<String, String> named : names.entrySet()) {
            Path source = Path.of(named.getKey());
            pages.add(new Page(named.getValue(), source, Files.readString(checkout.resolve(source))));
        }
        return new Manual(pages);
    }

    Page page(String name) {
        return pages.stream()
                .filter(page -> page.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("the manual has no page " + name));
    }

    /** Returns the pages that a search covers. */
    List<Page> searchedPages() {
        return pages.stream().filter(page -> !page.name().equals(INDEX)).toList();
    }

    /** The headings of the index, each with the pages that it lists. */
    Map<String, List<Page>> parts() {
        Page index = page(INDEX);
        Map<String, List<Page>> parts = new LinkedHashMap<>();
        Page.sections(index.parse()).stream()
                .skip(1)
                .forEach(part -> parts.put(part.title(), linked(index, part.blocks())));
        return parts;
    }

    /** The other pages that these blocks of a page link to. */
    List<Page> linked(Page from, List<Node> blocks) {
        return blocks.stream()
                .flatMap(block -> Nodes.all(block, Link.class))
                .flatMap(link -> target(from, link.getDestination()).stream())
                .filter(page -> !page.equals(from))
                .distinct()
                .toList();
    }

    /** Empty if the link leads out of the manual. */
    Optional<Page> target(Page from, String link) {
        return file(from, link)
                .flatMap(file -> pages.stream()
                        .filter(page -> page.source().equals(file))
                        .findFirst());
    }

    /** The file of the checkout that a link means; empty for an address on the web. */
    static Optional<Path> file(Page from, String link) {
        URI uri = URI.create(link);
        if (uri.isAbsolute()) {
            return Optional.empty();
        }
        String path = uri.getPath();
        return Optional.of(
                path.isEmpty()
                        ? from.source()
                        : from.source().resolveSibling(path).normalize());
    }
}
