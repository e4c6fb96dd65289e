package io.slipway.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.runtime.words.SearchIndex;
import io.slipway.testing.Checkout;
import io.slipway.testing.Commands;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Asks the manual of this checkout model-labelled questions. */
class SearchTest {
    private static Manual manual;
    private static String text;
    private static SearchIndex index;

    private record Question(String text, List<String> answers) {
        boolean isAnsweredByFirst(int count) {
            return best(text, count).anyMatch(address -> answers.stream().anyMatch(address::startsWith));
        }
    }

    @BeforeAll
    static void build() throws IOException {
        manual = Manual.read(Checkout.root());
        text = Indexer.index(manual);
        index = new SearchIndex(text);
    }

    private static Stream<String> best(String question, int count) {
        return index.search(question).stream().limit(count).map(SearchIndex.Section::address);
    }

    private static List<Question> questions(String set) throws IOException {
        Path file = Checkout.path("manual/src/test/resources/io/slipway/manual/questions-" + set + ".txt");
        return Files.readAllLines(file).stream()
                .filter(line -> !line.startsWith("#"))
                .map(line -> line.split(" \\| ", 2))
                .map(parts -> new Question(parts[0], List.of(parts[1].split(" "))))
                .toList();
    }

    /** The limits lie a little below the measured counts, so that one edit of a page does not fail the test. */
    @ParameterizedTest
    @CsvSource({"tuning, 1, 57", "tuning, 5, 63", "held-out, 1, 11", "held-out, 5, 22"})
    void theRightSectionIsAmongTheFirst(String set, int first, int least) throws IOException {
        assertThat(questions(set))
                .filteredOn(question -> question.isAnsweredByFirst(first))
                .hasSizeGreaterThanOrEqualTo(least);
    }

    @Test
    void eachLineOfKeywordsNamesASection() {
        assertThat(Indexer.keywords().keySet())
                .isNotEmpty()
                .filteredOn(address -> !text.contains("s\t" + address + "\t"))
                .as("correct these addresses in the manual's keywords.txt")
                .isEmpty();
    }

    @Test
    void unfinishedWordsAreFoundAndStopWordsAreNot() {
        assertThat(best("cassand", 1)).singleElement().asString().contains("cassandra");
        assertThat(index.search("how do I")).isEmpty();
        assertThat(index.search("qqqqq ?")).isEmpty();
    }

    @Test
    void aBrowserRanksLikeTheCommand(@TempDir Path folder) throws IOException {
        List<String> asked = new ArrayList<>(List.of("it won't start", "cassand", "restorings", "constructor"));
        questions("tuning").forEach(question -> asked.add(question.text));
        Map<String, String> site = new Site(manual, "1").files();
        Path list = Files.write(folder.resolve("questions"), asked);
        Path script = Files.writeString(
                folder.resolve("ask.cjs"),
                "const window = {};\n" + site.get("search.js") + site.get("sections.js") + Site.indexScript(text)
                        + """
                const rank = window.manualSearch(window.manualIndex);
                for (const question of require('fs').readFileSync(process.argv[2], 'utf8').trim().split('\\n')) {
                  const best = rank(question).sections.slice(0, 10).map(number => window.manualSections[number][0]);
                  console.log(`[${best.join(' ').replaceAll('.html', '')}]`);
                }
                """);

        assertThat(Commands.run("node", script.toString(), list.toString()).lines())
                .containsExactlyElementsOf(asked.stream()
                        .map(question -> best(question, 10).collect(Collectors.joining(" ", "[", "]")))
                        .toList());
    }
}
