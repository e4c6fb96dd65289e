package io.slipway.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.runtime.version.Build;
import io.slipway.testing.Checkout;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.commonmark.ext.gfm.tables.TableBlock;
import org.commonmark.node.FencedCodeBlock;
import org.commonmark.node.Node;
import org.commonmark.node.Paragraph;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The pages of this checkout, from "docs/README.md" on. */
class ManualTest {
    private static final Pattern ADDRESS = Pattern.compile("(?:href=\"|src=\")([^\"]+)\"");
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

    /** Blocks of code are left out, because they show the versions of packages. */
    @Test
    void onlyTheChangelogAndThePageOnUpgradingNameEarlierVersions() {
        Pattern version = Pattern.compile("(?<![-.:\\w])0\\.[1-9]\\.0(?![-.]?\\w)");
        assertThat(manual.pages().stream()
                        .filter(page ->
                                !List.of("changelog", "cluster/upgrading").contains(page.name()))
                        .flatMap(page -> version.matcher(page.markdown().replaceAll("(?s)```.*?```", ""))
                                .results()
                                .map(MatchResult::group)
                                .filter(found -> !found.equals(Build.VERSION))
                                .map(found -> page.name() + ": " + found)))
                .isEmpty();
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
