package io.slipway.runtime.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertTimeout;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class JsonLayoutTest {
    private static JsonLayout layout(String text) {
        return JsonLayout.of(new SourceText("a.json", text));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{}",
                " [ ] ",
                "-0.5e+10",
                "\"\\u00e9\\\"\\\\\\/\\b\"",
                "{\"a\": [1, {\"b\": null}, true, false], \"\": \"\u007f “x” \"}\n"
            })
    void acceptsValidJson(String text) {
        assertThat(layout(text).repeats()).isEmpty();
    }

    /** Common mistakes with their message; {@code ~} is a quote and {@code ^} a line end. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '\0',
            value = {
                "{~a~: 1,^ ~b~: 2,^}            | 2:8: a comma before '}'; remove it",
                "[1, 2, ]                       | 1:6: a comma before ']'; remove it",
                "{~a~: 1 // one^}               | 1:9: a comment, which JSON does not have; remove it",
                "# an app^{}                    | 1:1: a comment, which JSON does not have; remove it",
                "{^/* an app */ ~a~: 1}         | 2:1: a comment, which JSON does not have; remove it",
                "{'a': 1}                       | 1:2: ''' as a quote; write a double quote",
                "{“a”: 1}                       | 1:2: left double quotation mark (U+201C); write a plain double quote",
                "{~a~:\u00a01}                  | 1:6: no-break space (U+00A0); write an ordinary space",
                "{~a~: 1^ ~b~: 2}               | 1:7: a comma is missing after this value",
                "[1 2]                          | 1:2: a comma is missing after this value",
                "{~a~ 1}                        | 1:6: expected a colon after the name, found '1'",
                "{~a~ = 1}                      | 1:6: expected a colon after the name, found '='",
                "{a: 1}                         | 1:2: a name without quotes; put it in double quotes",
                "{~a~: b}                       | 1:7: text without quotes; put it in double quotes",
                "{~a~: True}                    | 1:7: 'True' is not JSON; write true",
                "{~a~: None}                    | 1:7: 'None' is not JSON; write null",
                "{~a~: NaN}                     | 1:7: 'NaN' is not JSON; expected a number",
                "{~a~: }                        | 1:7: expected a value, found '}'",
                "{~a~: 0,5}                     | 1:8: a comma in a number; write a decimal point",
                "{~a~: 1GB}                     | 1:7: '1GB' is not a number; write the number alone, or text in"
                        + " double quotes",
                "{~a~: ~b^~}                    | 1:7: this text does not end on its line; add the quote, or write \\n"
                        + " for a new line",
                "{~a~: ~b\tc~}                  | 1:9: a tab within text; write \\t",
                "{~a~: ~C:\\data~}              | 1:10: an invalid escape; write \\\\ for a backslash",
                "{~a~: ~\\u00g0~}               | 1:8: an invalid escape; write \\\\ for a backslash",
                "{~a~: [1, 2}                   | 1:12: '}' cannot end what begins with '[' in line 1; write ']', or"
                        + " remove one",
                "{^~a~: {~b~: 1}                | 1:1: '{' is never closed; the text ends before that",
                "{~a~:                          | 1:6: the text ends where a value is expected",
                "{} {}                          | 1:4: the JSON value ends before '{'; remove the rest, or the bracket"
                        + " that ends it too early",
                "```json^{}^```                 | 1:1: a Markdown code fence; remove the lines with ```",
                "{}^```                         | 2:1: a Markdown code fence; remove the lines with ```",
                "id: /a^cmd: sleep 1            | 1:1: this is YAML; expected JSON",
                "---^id: /a                     | 1:1: this is YAML; expected JSON",
                "<html>                         | 1:1: this is HTML or XML; expected JSON"
            })
    void reportsPositionCauseAndFix(String text, String message) {
        assertThatThrownBy(() -> layout(text.replace('~', '"').replace('^', '\n')))
                .isInstanceOf(TextException.class)
                .hasMessage("a.json:" + message);
    }

    @ParameterizedTest
    @ValueSource(strings = {"01", "+1", ".5", "1.", "1e", "0x1F", "2026-01-02", "1.2.3", "--1"})
    void describesValidNumbers(String number) {
        assertThatThrownBy(() -> layout("{\"a\": " + number + "}"))
                .hasMessageStartingWith("a.json:1:7: ")
                .hasMessageContaining("number");
    }

    @Test
    void refusesDeeplyNestedAndEmptyText() {
        assertThat(layout("[".repeat(1000) + "]".repeat(1000)).repeats()).isEmpty();
        assertThatThrownBy(() -> layout("[".repeat(100_000)))
                .hasMessage("a.json:1:1001: lists and objects are nested more than 1,000 deep");
        assertThatThrownBy(() -> layout(" \n")).hasMessage("a.json: it is empty; expected JSON");
    }

    @Test
    void doesNotQuotePossiblePasswords() {
        for (String text :
                new String[] {"{\"PASSWORD\": s3cret}", "{\"PASSWORD\": \"s3cret}", "{\"PASSWORD\": 's3cret'}"}) {
            assertThatThrownBy(() -> layout(text)).hasMessageNotContaining("s3cret");
        }
    }

    @Test
    void reportsDuplicateNames() {
        JsonLayout layout = layout("""
            {
              "mem": 32,
              "apps": [{"id": "a", "id": "b"}, {"id": "a"}],
              "m\\u0065m": 64
            }\
            """);

        assertThat(layout.repeats())
                .extracting(JsonLayout.Repeat::inWords)
                .containsExactly(
                        "/apps(0)/id is given twice in line 3; the last one counts",
                        "/mem is given in line 2 and in line 4; the last one counts");
    }

    @Test
    void findsTheLineOfAValue() {
        JsonLayout layout = layout("""
            {
              "mem": 32,
              "labels": {
                "a/b": "x"
              },
              "healthChecks": [
                {"protocol": "HTTP"},
                {"protocol": "HTTP",
                 "portIndex": "0"}
              ],
              "mem": 64
            }\
            """);

        assertThat(layout.line("/labels/a/b")).isEqualTo(4);
        assertThat(layout.line("/healthChecks(1)/portIndex")).isEqualTo(9);
        assertThat(layout.line("/healthChecks(1)/command/value")).isEqualTo(8);
        assertThat(layout.line("/mem")).isEqualTo(11);
        assertThat(layout.line("/memory")).isZero();
        assertThat(layout.line("/")).isZero();
        assertThat(layout.line("")).isZero();
    }

    @Test
    void handlesManyDuplicatesInLinearTime() {
        String text = "{" + "\"a\":1,\n".repeat(500_000) + "\"a\":1}";

        List<JsonLayout.Repeat> repeats =
                assertTimeout(Duration.ofSeconds(30), () -> layout(text)).repeats();

        assertThat(repeats).hasSize(JsonLayout.REPEATS_MAX);
        assertThat(repeats.get(0).inWords()).isEqualTo("/a is given in line 1 and in line 2; the last one counts");
    }
}
