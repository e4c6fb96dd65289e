package io.slipway.cli.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;

class ProgressLinesTest {
    private static String shown(boolean live) {
        StringWriter text = new StringWriter();
        PrintWriter writer = new PrintWriter(text);
        try (Progress progress = new Terminal(writer, writer, live, 80).progress()) {
            progress.show("a: starting\nb: starting");
            progress.show("a: ready\nb: starting");
        }
        return text.toString();
    }

    @Test
    void aPipeGetsOnlyTheLinesThatChanged() {
        assertThat(shown(false)).isEqualTo("a: starting\nb: starting\na: ready\n");
    }

    @Test
    void aTerminalHasAllLinesOverwritten() {
        String both = "\r\033[K\033[A\033[K";
        assertThat(shown(true)).isEqualTo("\r\033[Ka: starting\nb: starting" + both + "a: ready\nb: starting" + both);
    }
}
