package io.slipway.definitions.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.definitions.DeployException;
import io.slipway.runtime.text.SourceText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class VariablesTest {
    private final List<String> warnings = new ArrayList<>();

    private Map<String, String> read(String text) {
        return Variables.ofFile(new SourceText("a.env", text), warnings::add);
    }

    @Test
    void readsManuallyWrittenLines() {
        assertThat(read("# staging\n\n\u00a0version = 1.4.2 \nexport url=http://h/?a=b\nempty=\n"))
                .isEqualTo(Map.of("version", "1.4.2", "url", "http://h/?a=b", "empty", ""));
        assertThat(warnings).isEmpty();
    }

    @Test
    void readsJson() {
        assertThat(read("\n{\"version\": \"1\", \"cpus\": 0.10}")).isEqualTo(Map.of("version", "1", "cpus", "0.10"));
    }

    @Test
    void warnsAboutProbableMistakes() {
        assertThat(read("a=1\na=2\nb=\"x y\"\nc=3 # new\nd=#fff\n"))
                .isEqualTo(Map.of("a", "2", "b", "\"x y\"", "c", "3 # new", "d", "#fff"));
        assertThat(read("{\"a\": 1, \"a\": 2, \"b\": null}")).isEqualTo(Map.of("a", "2", "b", "null"));
        assertThat(warnings)
                .containsExactly(
                        "a.env:2: a is set more than once; the last value is used",
                        "a.env:3: b: the quotes are part of the value; remove them if they are not meant",
                        "a.env:4: c: the text after # is part of the value; comments need a line of their own",
                        "a.env: /a is given twice in line 1; the last one counts",
                        "a.env: b is null, which is inserted as the word null");
    }

    @Test
    void reportsTheLineOfAnError() {
        assertThatThrownBy(() -> read("a=1\nb: 2\n"))
                .isInstanceOf(DeployException.class)
                .hasMessage("a.env:2: expected name=value, or a comment that begins with #.");
        assertThatThrownBy(() -> Variables.ofFile(new SourceText("a.json", "// a\n{}"), warnings::add))
                .hasMessageStartingWith("a.json:1:1: a comment");
        assertThatThrownBy(() -> read("{\"a\": 1,}")).hasMessageStartingWith("a.env:1:8: a comma before '}'");
    }

    @Test
    void refusesCharactersThatTheLocaleCannotEncode() {
        assertThatThrownBy(() -> Variables.ofOptions(List.of("msg=caf\uFFFD\uFFFD"), Map.of()))
                .hasMessageContaining("the locale cannot encode")
                .hasMessageContaining("LC_ALL=C.UTF-8");
        assertThatThrownBy(() -> Variables.ofOptions(List.of("msg"), Map.of("msg", "\uFFFD")))
                .hasMessageContaining("the locale cannot encode");
    }
}
