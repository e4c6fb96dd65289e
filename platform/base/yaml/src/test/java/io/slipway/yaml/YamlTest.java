package io.slipway.yaml;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.runtime.text.SourceText;
import io.slipway.runtime.text.TextException;
import io.slipway.runtime.text.TextReader;
import io.slipway.testing.SlowTest;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class YamlTest {
    private static Yaml read(String text) {
        return YamlReader.read(new SourceText("a.yaml", text.replace("\\n", "\n")));
    }

    private static Object value(String text) {
        return YamlJson.value(read(text), YamlJson.WORKLOAD_TEXTS);
    }

    @Test
    void keepsWhatOnlyLooksLikeANumberOrABoolean() {
        assertThat(value("[no, on, 0755, 22:22, 1_000, 12e3, 2024-01-02, '1', !!str 2]"))
                .isEqualTo(List.of("no", "on", "0755", "22:22", "1_000", "12e3", "2024-01-02", "1", "2"));
        assertThat(value("[0.10, .5, -3, True, ~]"))
                .isEqualTo(
                        Arrays.asList(new BigDecimal("0.10"), new BigDecimal("0.5"), new BigDecimal(-3), true, null));
        assertThat(value("env: {V: 1.10, B: True, on: 8080}"))
                .isEqualTo(Map.of("env", Map.of("V", "1.10", "B", "True", "on", "8080")));
        assertThatThrownBy(() -> value("a: 1\nb: " + "9".repeat(1001)))
                .hasMessageStartingWith("a.yaml:2: this number is too long");
    }

    @Test
    void ownFieldsAndEarlierAliasesWinInAMerge() {
        assertThat(value("---\n- &a {x: 1, y: 1}\n- &b {y: 2, z: 2}\n- {x: 3, <<: [*a, *b]}\n---\n"))
                .asString()
                .endsWith("{x=3, y=1, z=2}]");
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

    @ParameterizedTest
    @ValueSource(strings = {"\ufeffk=1", "z\u00a0", "\u200bz", "\u3000z", "-\u00a0z", "\u201az\u201a"})
    void readsWhatItHasWritten(String value) {
        String written = YamlWriter.write(Map.of("key", value));

        assertThat(YamlReader.read(new TextReader().read("a.yaml", written.getBytes(StandardCharsets.UTF_8)))
                        .fields()
                        .get("key")
                        .text())
                .isEqualTo(value);
    }
}
