package io.slipway.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.Checkout;
import io.slipway.testing.SourceTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Readers can find every page of the manual, and no link or message sends them to one that is gone. */
class PagesTest {
    private static final Pattern LINK = Pattern.compile("]\\(([^)#:\\s]*)(?:#([^)]+))?\\)");
    private static final Pattern PAGE = Pattern.compile("(?<![\\w/])docs/[a-z/-]+\\.md");
    private static final Pattern KIND = Pattern.compile("Problem\\.(?:warning|critical)\\(\\s*\"([a-z-]+)\"");

    @Test
    void linksLeadToFilesAndHeadingsThatExist() throws IOException {
        List<String> broken = new ArrayList<>();
        for (Path page : SourceTree.files(".md")) {
            for (MatchResult link : links(page)) {
                Path target = target(page, link);
                if (!Files.exists(target)
                        || (link.group(2) != null && !anchors(target).contains(link.group(2)))) {
                    broken.add(Checkout.root().relativize(page) + " "
                            + link.group().substring(1));
                }
            }
        }
        assertThat(broken).isEmpty();
    }

    @Test
    void theIndexListsEveryPage() throws IOException {
        Path index = Checkout.path("docs/README.md");
        List<Path> unlisted = new ArrayList<>(SourceTree.files(".md"));
        unlisted.removeIf(page -> !page.startsWith(index.getParent()) || page.equals(index));
        links(index).forEach(link -> unlisted.remove(target(index, link)));
        assertThat(unlisted).isEmpty();
    }

    @Test
    void theCodeNamesOnlyPagesThatExist() throws IOException {
        for (Path source : SourceTree.files(".java")) {
            PAGE.matcher(Files.readString(source))
                    .results()
                    .forEach(page -> assertThat(Checkout.path(page.group()))
                            .as("named in %s", source)
                            .exists());
        }
    }

    /** The web UI and {@code slipway help} find a kind by its heading. */
    @Test
    void theKindsOfProblemsAreExplained() throws IOException {
        List<String> kinds = new ArrayList<>();
        for (Path source : SourceTree.files(".java")) {
            if (source.toString().contains("/src/main/")) {
                KIND.matcher(Files.readString(source)).results().forEach(kind -> kinds.add(kind.group(1)));
            }
        }
        assertThat(kinds).hasSizeGreaterThan(30).isSubsetOf(anchors(Checkout.path("docs/reference/problems.md")));
    }

    private static List<MatchResult> links(Path page) throws IOException {
        return LINK.matcher(Files.readString(page).replaceAll("(?s)```.*?```|`[^`\n]*`", ""))
                .results()
                .toList();
    }

    private static Path target(Path page, MatchResult link) {
        return link.group(1).isEmpty()
                ? page
                : page.resolveSibling(link.group(1)).normalize();
    }

    private static List<String> anchors(Path page) throws IOException {
        return Files.readAllLines(page).stream()
                .filter(line -> line.startsWith("#"))
                .map(line ->
                        line.replaceAll("^#+ |[^\\w -]", "").replace(' ', '-').toLowerCase(Locale.ROOT))
                .toList();
    }
}
