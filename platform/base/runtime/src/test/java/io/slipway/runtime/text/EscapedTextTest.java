package io.slipway.runtime.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class EscapedTextTest {
    @Test
    void keepsOrdinaryText() {
        for (String text : new String[] {"", "mem 32 -> 64", "Köln “x” 日本 \uD83D\uDE80", "C:\\new"}) {
            assertThat(EscapedText.line(text)).isSameAs(text);
            assertThat(EscapedText.output(text)).isSameAs(text);
        }
    }

    @Test
    void escapesControlSequences() {
        assertThat(EscapedText.line("\u001b[31mabc\u0007\r\n\tx\u009b2J"))
                .isEqualTo("\\u001b[31mabc\\u0007\\r\\n\\tx\\u009b2J");
        assertThat(EscapedText.line("a\u202Egnp.exe")).isEqualTo("a\\u202egnp.exe");
    }

    @Test
    void removesColoursOfOutput() {
        assertThat(EscapedText.output("\u001b[1;31mERROR\u001b[0m\tno database\u001b[K"))
                .isEqualTo("ERROR\tno database");
        assertThat(EscapedText.output("\u001b]0;title\u0007x\u001b]8;;http://a\u001b\\link\u001b(B\u001b7"))
                .isEqualTo("xlink");
        assertThat(EscapedText.output("10%\r20%\b\u009b31mx")).isEqualTo("10%\\r20%\\u0008x");
    }
}
