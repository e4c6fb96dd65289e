package io.slipway.yaml;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.runtime.text.SourceText;
import io.slipway.runtime.text.TextException;
import io.slipway.testing.SlowTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class YamlTest {
    private static Yaml read(String text) {
        return YamlReader.read(new SourceText("a.yaml", text.replace("\\n", "\n")));
    }

    private static String json(String text) {
        return YamlJson.write(read(text), YamlJson.WORKLOAD_TEXTS).replace('"', '\'');
    }

    @Test
    void keepsWhatOnlyLooksLikeANumberOrABoolean() {
        assertThat(json("[no, on, 0755, 22:22, 1_000, 12e3, 2024-01-02, '1', !!str 2, 0.10, .5, -3, True, ~]"))
                .isEqualTo("['no','on','0755','22:22','1_000','12e3','2024-01-02','1','2',0.10,0.5,-3,true,null]");
        assertThat(json("env: {V: 1.10, B: True, on: 8080}")).isEqualTo("{'env':{'V':'1.10','B':'True','on':'8080'}}");
    }

    @Test
    void ownFieldsAndEarlierAliasesWinInAMerge() {
        assertThat(json("---\n- &a {x: 1, y: 1}\n- &b {y: 2, z: 2}\n- {x: 3, <<: [*a, *b]}\n---\n"))
                .endsWith("{'x':3,'y':1,'z':2}]");
    }

    @Test
    void readsCharactersThatStraddleTheParsersBuffer() {
        String text = "x" + "🚢".repeat(2000);
        assertThat(read(text).text()).isEqualTo(text);
        assertThat(read(" " + text).text()).isEqualTo(text);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "a: 1\\nb: 2\\na: 3 | a.yaml:3: 'a' is also given in line 1",
                "a: 1\\n---\\nb: 2 | a.yaml:3: a second document",
                "a:\\n\tb: 1 | write ordinary spaces",
                "a:\\n\u00a0\u00a0b: 1 | unusual or invisible space",
                "a: “1” | a.yaml:1: “1” has typographic quotes",
                "a: 1\\nb: echo x: y | a.yaml:2:10: invalid YAML",
                "a:\u00a0x\\nb: 1 | write ordinary spaces",
                "a: !secret | a.yaml:1: the tag '!secret'",
                "a: &secret | a.yaml:1: this is an anchor without a value",
                "a: {{b}} | a.yaml:1: expected a name",
                "a: &a [*a] | an alias contains itself"
            })
    void refusesWithTheLine(String text, String message) {
        assertThatThrownBy(() -> read(text)).isInstanceOf(TextException.class).hasMessageContaining(message);
    }

    @Test
    @SlowTest
    void limitsWhatAliasesExpandTo() {
        StringBuilder text = new StringBuilder("- &a0 " + "x".repeat(1000));
        for (int i = 0; i < 40; i++) {
            text.append("\n- &a%d [*a%d, *a%d]".formatted(i + 1, i, i));
        }
        assertThatThrownBy(() -> read(text.toString())).hasMessageContaining("too large");
    }

    @Test
    void findsTheLineOfAPathOrOfItsParent() {
        Yaml document = read("id: a\nchecks:\n  - path: /\n  - path: /\n    port: 1");
        assertThat(YamlJson.place(document, "/checks(1)/port").line()).isEqualTo(5);
        assertThat(YamlJson.place(document, "/checks(0)/port").line()).isEqualTo(3);
    }
}
