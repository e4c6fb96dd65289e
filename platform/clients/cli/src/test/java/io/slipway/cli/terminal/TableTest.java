package io.slipway.cli.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;

class TableTest {
    private final StringWriter out = new StringWriter();

    private String printed(int width, boolean screen, boolean colours) {
        new Table("APP", "STATE", "WHY")
                .row("/shop", State.of(true, "runs"), "one two three four five six seven")
                .row("/\u001b[31mred", State.of(false, "failed"), "")
                .print(new Terminal(new PrintWriter(out), new PrintWriter(out), false, width, screen, colours));
        return out.toString();
    }

    @Test
    void wrapsTheLastColumnOnANarrowTerminal() {
        assertThat(printed(50, true, false).lines()).hasSize(4).allMatch(line -> line.length() <= 50);
        assertThat(out.toString()).contains("six seven").doesNotContain("\u001b");
    }

    @Test
    void detailsAreIndentedBelowTheirRow() {
        Table table =
                new Table("HOST", "RESULT").row("a", "failed").detail("  why").row("b", "done");

        assertThat(table.lines()).containsExactly("HOST  RESULT", "a     failed", "  why", "b     done");
    }

    @Test
    void pipedOutputHasOneLinePerRow() {
        assertThat(printed(30, false, false).lines()).hasSize(3);
    }

    @Test
    void onlyStatesAreColoured() {
        assertThat(printed(100, true, true))
                .contains("\u001b[32mruns\u001b[0m", "\u001b[31mfailed\u001b[0m", "\\u001b[31mred");
    }
}
