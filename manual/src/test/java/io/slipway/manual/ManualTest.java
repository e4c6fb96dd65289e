package io.slipway.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.Checkout;
import io.slipway.testing.Commands;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.PreviousRelease;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.commonmark.ext.gfm.tables.TableBlock;
import org.commonmark.node.FencedCodeBlock;
import org.commonmark.node.Node;
import org.commonmark.node.Paragraph;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The pages of this checkout, from "docs/README.md" on. */
class ManualTest {
    private static final Pattern ADDRESS = Pattern.compile("(?:href=\"|src=\"|url=)([^\"]+)\"");
    private static final Pattern GUIDE =
            Pattern.compile("(cluster|apps|network|ci|data)/.*|download|getting-started|concepts|ui|from-dcos");

    private static Manual manual;
    private static Map<String, String> site;

    @BeforeAll
    static void render() throws IOException {
        manual = Manual.read(Checkout.root());
        site = new Site(manual, "1").files();
    }

    @Test
    void everyLinkOfTheSiteLeadsToItsPlace() {
        List<String> broken = new ArrayList<>();
        site.forEach((name, html) -> ADDRESS.matcher(name.endsWith(".html") ? html : "")
                .results()
                .map(address -> URI.create(name).resolve(address.group(1)))
                .filter(target -> !target.isAbsolute() && !target.getPath().equals("/ui/") && !exists(target))
                .forEach(target -> broken.add(name + ": " + target)));
        assertThat(broken).isEmpty();
    }

    private static boolean exists(URI target) {
        String file = site.get(target.getPath());
        return file == null
                ? target.getPath().startsWith("images/") && Files.exists(Checkout.path("docs/" + target))
                : target.getFragment() == null || file.contains("id=\"" + target.getFragment() + "\"");
    }

    @Test
    @Needs(Need.HISTORY)
    void everyPageOfEarlierReleasesLeadsSomewhere() {
        List<String> words = Topics.files(manual)
                .get("names")
                .lines()
                .map(line -> line.replaceFirst(" .*", ""))
                .toList();
        List<String> pages = Stream.of(PreviousRelease.V0_1, PreviousRelease.V0_2, PreviousRelease.V0_3)
                .flatMap(release -> Commands.run(
                                "git",
                                "-C",
                                Checkout.root().toString(),
                                "ls-tree",
                                "-r",
                                "--name-only",
                                release.commit(),
                                "docs")
                        .lines())
                .filter(file -> file.endsWith(".md") && !file.endsWith("README.md"))
                .map(file -> file.replaceAll("^docs/|\\.md$", ""))
                .toList();

        assertThat(words).as("the pages, and docs/moved.txt").containsAll(pages);
        assertThat(pages).hasSizeGreaterThan(100).allMatch(page -> site.containsKey(page + ".html"));
        assertThat(manual.pages())
                .extracting(Page::name)
                .doesNotContainAnyElementsOf(manual.moved().keySet());
    }

    @Test
    void aGuideBeginsWithItsPurposeAndShowsOutputAndFewTables() {
        List<Page> guides = manual.pages().stream()
                .filter(page -> GUIDE.matcher(page.name()).matches())
                .toList();
        assertThat(guides).hasSizeGreaterThan(40).allSatisfy(guide -> {
            Node text = guide.parse();
            assertThat(Nodes.children(text).get(1)).as(guide.name()).isInstanceOf(Paragraph.class);
            assertThat(Nodes.all(text, FencedCodeBlock.class).limit(5).map(FencedCodeBlock::getInfo))
                    .as("the first blocks of %s show an output", guide.name())
                    .contains("text");
            assertThat(Nodes.all(text, TableBlock.class)
                            .mapToInt(table -> Nodes.text(table).length())
                            .sum())
                    .as("the tables of %s; details belong in docs/reference", guide.name())
                    .isLessThan(Nodes.text(text).length() / 4);
        });
    }
}
