package io.slipway.runtime.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class CharactersTest {
    @Test
    void stripsInvisibleCharacters() {
        assertThat(Characters.strip("\uFEFF\u00A0\t a\u00A0b \u200B\r\n")).isEqualTo("a\u00A0b");
        assertThat(Characters.strip("\u00A0")).isEmpty();
    }

    @Test
    void describesInvisibleCharacters() {
        assertThat(Characters.name('x')).isEqualTo("'x'");
        assertThat(Characters.name('\t')).isEqualTo("a tab");
        assertThat(Characters.name(0xA0)).isEqualTo("no-break space (U+00A0)");
        assertThat(Characters.name(0xFF1A)).isEqualTo("fullwidth colon (U+FF1A)");
        assertThat(Characters.name(0x1F680)).isEqualTo("rocket (U+1F680)");
    }
}
