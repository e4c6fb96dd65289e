package io.slipway.cli.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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

    /** No table has more than eight columns. */
    @ParameterizedTest
    @ValueSource(ints = {80, 120})
    void anyTableFitsTheTerminalWithAllItsText(int width) {
        Random random = new Random(width);
        for (int round = 0; round < 200; round++) {
            String[] cells = new String[1 + random.nextInt(8)];
            Arrays.setAll(
                    cells,
                    _ -> random.ints(random.nextInt(1, 6), 1, 70)
                            .mapToObj("x"::repeat)
                            .collect(Collectors.joining(random.nextBoolean() ? " " : ",")));

            List<String> lines = new Table(cells).lines(width);

            assertThat(lines).allMatch(line -> line.length() <= width);
            assertThat(String.join("", lines).replace(" ", ""))
                    .hasSameSizeAs(String.join("", cells).replace(" ", ""));
        }
    }

    @Test
    void anIdStaysWholeWhileOtherCellsCanWrap() {
        String id = "i".repeat(70);

        assertThat(new Table("APPS", "ID")
                        .row("/shop/cart,".repeat(9), id)
                        .lines(120)
                        .get(1))
                .isEqualTo("/shop/cart,".repeat(4) + " ".repeat(6) + id);
    }

    @Test
    void optionalColumnsAreOnlyLeftOutOfATableThatIsTooWide() {
        Table table = new Table("NODE", "ATTRIBUTES", "ID")
                .optional("ATTRIBUTES", "ID")
                .row("a", "x=y ".repeat(60), "S0");

        assertThat(table.lines(120))
                .containsExactly(
                        "NODE  ID", "a     S0", "Left out to fit: ATTRIBUTES. A pipe and --json get everything.");
        assertThat(table.lines(300)).hasSize(2).last().asString().contains("x=y");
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
