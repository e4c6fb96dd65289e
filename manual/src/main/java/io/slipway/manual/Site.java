package io.slipway.manual;

import static io.slipway.http.HtmlPage.escaped;

import io.slipway.http.HtmlPage;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.commonmark.node.Code;
import org.commonmark.node.Link;
import org.commonmark.node.Node;
import org.commonmark.node.Text;
import org.commonmark.renderer.html.HtmlRenderer;

/** The manual as static HTML. All links are relative, so that it works from a master and from a folder. */
final class Site {
    private static final Pattern VALUE = Pattern.compile("\\{\\{([a-z]+)}}");

    private final Manual manual;
    private final Map<String, List<Page>> parts;
    private final String version;

    Site(Manual manual, String version) {
        this.manual = manual;
        this.parts = manual.parts();
        this.version = version;
    }

    /** The contents of all files but the pictures, by their paths. */
    Map<String, String> files() {
        Map<String, String> files = new TreeMap<>();
        manual.pages().forEach(page -> files.put(page.name() + ".html", html(page)));
        files.put("manual.css", HtmlPage.theme() + resource("manual.css"));
        files.put("manual.js", resource("manual.js"));
        files.put("search.js", resource("search.js"));
        files.put("sections.js", sections());
        return files;
    }

    /** Returns the script that gives a browser the index of the search. */
    static String indexScript(String index) {
        return "window.manualIndex = `" + index.replaceAll("[`$\\\\]", "\\\\$0") + "`;\n";
    }

    private String html(Page page) {
        Node document = page.parse();
        List<Page.Section> sections = Page.sections(document);
        Map<Node, String> anchors = new HashMap<>();
        sections.forEach(section -> anchors.put(section.heading(), section.anchor()));
        Nodes.all(document, Link.class).toList().forEach(link -> redirect(page, link));
        HtmlRenderer renderer = HtmlRenderer.builder()
                .extensions(Page.EXTENSIONS)
                .escapeHtml(true)
                .attributeProviderFactory(context -> (node, tag, attributes) -> {
                    Optional.ofNullable(anchors.get(node)).ifPresent(anchor -> attributes.put("id", anchor));
                    if (tag.equals("pre") || tag.equals("table")) {
                        attributes.put("tabindex", "0"); // they scroll sideways
                    }
                })
                .build();
        String contents = sections.stream()
                .filter(section -> section.heading().getLevel() == 2)
                .map(section -> "<a href=\"#" + section.anchor() + "\">" + escaped(section.title()) + "</a>")
                .collect(Collectors.joining("\n"));
        return filled(
                "page.html",
                Map.of(
                        "title", escaped(page.title()),
                        "version", escaped(version),
                        "root", root(page.name()),
                        "menu", menu(page),
                        "contents", contents,
                        "body", renderer.render(document)));
    }

    /** A link to a file that only a checkout has becomes its text, with the name of the file. */
    private void redirect(Page from, Link link) {
        Optional<String> address = address(from, link.getDestination());
        Optional<Path> file = Manual.file(from, link.getDestination());
        if (address.isPresent()) {
            link.setDestination(root(from.name()) + address.get());
        } else if (file.isPresent()) {
            Nodes.children(link).forEach(link::insertBefore);
            List.of(new Text(" (in the source: "), new Code(file.get().toString()), new Text(")"))
                    .forEach(link::insertBefore);
            link.unlink();
        }
    }

    private Optional<String> address(Page from, String link) {
        return manual.target(from, link).map(page -> page.name() + ".html" + link.replaceFirst("^[^#]*", ""));
    }

    private static String root(String name) {
        return name.replaceAll("[^/]*/", "../").replaceFirst("[^/]*$", "");
    }

    private String menu(Page current) {
        StringBuilder menu = new StringBuilder();
        parts.forEach((title, pages) -> {
            menu.append(pages.contains(current) ? "<details open>" : "<details>");
            menu.append("<summary>").append(escaped(title)).append("</summary>\n");
            for (Page page : pages) {
                menu.append("<a href=\"" + root(current.name()) + page.name() + ".html\"")
                        .append(page.equals(current) ? " aria-current=\"page\">" : ">")
                        .append(escaped(page.title()) + "</a>\n");
            }
            menu.append("</details>\n");
        });
        return menu.toString();
    }

    /** The search shows these texts. They are a script because a browser fetches no JSON from a folder. */
    private String sections() {
        return manual.searchedPages().stream()
                .flatMap(page -> Page.sections(page.parse()).stream()
                        .map(one -> Stream.of(
                                        page.name() + ".html#" + one.anchor(), page.title(), one.title(), one.text())
                                .map(Site::literal)
                                .collect(Collectors.joining(",", "[", "]"))))
                .collect(Collectors.joining(",\n", "window.manualSections = [\n", "\n];\n"));
    }

    private static String literal(String text) {
        return '"' + text.strip().replaceAll("\\s+", " ").replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }

    private static String filled(String template, Map<String, String> values) {
        return VALUE.matcher(resource(template))
                .replaceAll(name -> Matcher.quoteReplacement(Objects.requireNonNull(values.get(name.group(1)))));
    }

    static String resource(String name) {
        try (InputStream in = Objects.requireNonNull(Site.class.getResourceAsStream(name), name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
