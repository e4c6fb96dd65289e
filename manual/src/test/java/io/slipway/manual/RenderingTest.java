package io.slipway.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RenderingTest {
    private static final Page GUIDE = page("data/kafka", """
            # Kafka

            Set <name> as the [reference](../reference/kafka.md#limits) and [an example](../../examples/a.yaml) do.

            ## Topics

            ```sh
            cat <<'END'
            a "line" \\ of a file
            END
            ```

            3. A step with a sentence that is so long that it does not fit into one line of a terminal.
            4. Another step.

            | name | means |
            |---|---|
            | `a` | short |

            | option | effect |
            |---|---|
            | `--b` | A cell with a sentence that is so long that it does not fit into one line of a terminal. |

            ## Topics
            """);

    private final Manual manual = new Manual(List.of(
            new Page(
                    Manual.INDEX,
                    Path.of("docs/README.md"),
                    "# Manual\n## Data\n[a](data/kafka.md)\n## Reference\n[b](reference/kafka.md)"),
            page("reference/kafka", "# Kafka in detail\n## Limits"),
            page("reference/problems", "# Problems\n### disk-full\nFree space.\n### node-lost\nStart it."),
            GUIDE));

    private static Page page(String name, String markdown) {
        return new Page(name, Path.of("docs/" + name + ".md"), markdown);
    }

    @Test
    void theSiteHasRelativeLinksAnchorsAndNoMarkupFromTheText() {
        Map<String, String> files = new Site(manual, "1.2.3").files();

        assertThat(files.get("data/kafka.html"))
                .contains("Set &lt;name&gt; as the <a href=\"../reference/kafka.html#limits\">")
                .contains("an example (in the source: <code>examples/a.yaml</code>) do")
                .contains("<h2 id=\"topics\">", "<h2 id=\"topics-1\">", "href=\"../manual.css\"");
        assertThat(files.get("sections.js"))
                .contains("[\"data/kafka.html#topics\",\"Kafka\",\"Topics\",\"cat <<'END' a \\\"line\\\" \\\\ of");
    }

    @Test
    void textIsWrappedAndCodeCanBePasted() {
        assertThat(Topics.files(manual).get("data/kafka.txt"))
                .contains("""
                ~~~ sh
                cat <<'END'
                a "line" \\ of a file
                END
                ~~~

                3. A step with a sentence that is so long that it does not fit into one line of
                   a terminal.
                4. Another step.

                NAME  MEANS
                a     short

                --b
                    effect: A cell with a sentence that is so long that it does not fit into one
                    line of a terminal.
                """)
                .endsWith("  reference/kafka              Kafka in detail\n");
    }

    @Test
    void shortNamesMeanGuidesAndEachProblemHasAText() {
        Map<String, String> files = Topics.files(manual);

        assertThat(files.get("names").lines())
                .contains("kafka data/kafka", "disk-full problems/disk-full")
                .doesNotContain("kafka reference/kafka");
        assertThat(files.get("problems/disk-full.txt")).contains("Free space.").doesNotContain("Start it");
    }

    @Test
    void eachCommandHasAManPageInWhichTextStaysText() {
        Page commands = page("reference/commands", """
                # Commands
                ## Contents
                A list.
                ## Common options
                For all.
                ## app
                Manages apps. And more.
                ### app add
                | option | meaning | default |
                |---|---|---|
                | `--file` | .yaml or 'x\\n' | none |
                """);

        Map<String, String> files = ManPages.files(commands, "1.2.3");

        assertThat(files).containsOnlyKeys("slipway.1", "slipway-app.1");
        assertThat(files.get("slipway.1"))
                .contains("For all.", ".BR slipway\\-app (1)\nManages apps.\n")
                .doesNotContain("A list");
        assertThat(files.get("slipway-app.1"))
                .contains("slipway-app \\- Manages apps\n", ".SS app add\n")
                .contains("\\fB\\-\\-file\\fR\n\\&.yaml or \\(aqx\\en\\(aq\n(default: none)\n");
    }
}
