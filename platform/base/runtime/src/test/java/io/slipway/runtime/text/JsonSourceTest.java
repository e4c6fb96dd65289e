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

class JsonSourceTest {
    private static JsonSource parsed(String text) {
        return JsonSource.parse(new SourceText("a.json", text));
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
        assertThat(parsed(text).duplicates()).isEmpty();
    }

    /** Common mistakes with their message; {@code ~} is a quote and {@code ^} a line end. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '\0',
            value = {
                "{~a~: 1,^ ~b~: 2,^}  | 2:8: a comma before '}'; remove it",
                "[1, 2, ]             | 1:6: a comma before ']'; remove it",
                "{~a~: 1 // one^}     | 1:9: a comment, which JSON does not have; remove it",
                "# an app^{}          | 1:1: a comment, which JSON does not have; remove it",
                "{^/* an app */ ~a~: 1} | 2:1: a comment, which JSON does not have; remove it",
                "{'a': 1}             | 1:2: ''' as a quote; write a plain double quote",
                "{“a”: 1}             | 1:2: left double quotation mark (U+201C) as a quote; write a plain double"
                        + " quote",
                "{~a~:\u00a01}        | 1:6: no-break space (U+00A0); write an ordinary space",
                "{~a~: 1^ ~b~: 2}     | 1:7: a comma is missing after this value",
                "[1 2]                | 1:2: a comma is missing after this value",
                "{~a~ 1}              | 1:6: expected a colon after the name, found '1'",
                "{~a~ = 1}            | 1:6: expected a colon after the name, found '='",
                "{a: 1}               | 1:2: expected a name in double quotes, found 'a'",
                "{~a~: b}             | 1:7: text without quotes; put it in double quotes",
                "{~a~: True}          | 1:7: JSON does not have this word; write true, false, null or a number",
                "{~a~: None}          | 1:7: JSON does not have this word; write true, false, null or a number",
                "{~a~: Infinity}      | 1:15: JSON does not have this word; write true, false, null or a number",
                "{~a~: NaN}           | 1:10: JSON does not have this word; write true, false, null or a number",
                "{~a~: }              | 1:7: expected a JSON value, found '}'; remove what is not JSON",
                "{~a~: 0,5}           | 1:9: expected a name in double quotes, found '5'",
                "{~a~: 1GB}           | 1:8: not a valid number, such as 10, 0.5 or 1e3; text needs double quotes",
                "{~a~: ~b^~}          | 1:9: the end of the line within text; add the closing quote, or write \\n or"
                        + " \\t",
                "{~a~: ~b\tc~}        | 1:9: a tab within text; add the closing quote, or write \\n or \\t",
                "{~a~: ~C:\\data~}    | 1:11: an invalid escape; write \\\\ for a backslash",
                "{~a~: ~\\u00g0~}     | 1:12: an invalid escape; write \\\\ for a backslash",
                "{~a~: [1, 2}         | 1:12: '}' does not match an opening bracket; write the other kind, or remove"
                        + " it",
                "{^~a~: {~b~: 1}      | 2:14: the text ends too early; close each quote and bracket",
                "{~a~:                | 1:6: the text ends too early; close each quote and bracket",
                "{} {}                | 1:4: the JSON value ends before this; remove the rest, or the bracket that"
                        + " ends it too early",
                "```json^{}^```       | 1:1: expected a JSON value, found '`'; remove what is not JSON",
                "{}^```               | 2:1: expected a JSON value, found '`'; remove what is not JSON",
                "id: /a^cmd: sleep 1  | 1:1: text without quotes; put it in double quotes",
                "---^id: /a           | 1:2: not a valid number, such as 10, 0.5 or 1e3; text needs double quotes",
                "<html>               | 1:1: expected a JSON value, found '<'; remove what is not JSON"
            })
    void reportsPositionCauseAndFix(String text, String message) {
        assertThatThrownBy(() -> parsed(text.replace('~', '"').replace('^', '\n')))
                .isInstanceOf(TextException.class)
                .hasMessage("a.json:" + message);
    }

    @ParameterizedTest
    @ValueSource(strings = {"01", "+1", ".5", "1.", "1e", "0x1F", "2026-01-02", "1.2.3", "--1", "1e99999999999"})
    void describesValidNumbers(String number) {
        assertThatThrownBy(() -> parsed("{\"a\": " + number + "}"))
                .hasMessageStartingWith("a.json:1:")
                .hasMessageContaining("number");
    }

    @Test
    void refusesDeeplyNestedAndEmptyText() {
        assertThat(parsed("[".repeat(1000) + "]".repeat(1000)).duplicates()).isEmpty();
        assertThatThrownBy(() -> parsed("[".repeat(100_000)))
                .hasMessage("a.json:1:1002: lists and objects are nested more than 1,000 deep; flatten them");
        assertThatThrownBy(() -> parsed(" \n")).hasMessage("a.json: it is empty; expected JSON");
    }

    @Test
    void doesNotQuotePossiblePasswords() {
        for (String text :
                new String[] {"{\"PASSWORD\": s3cret}", "{\"PASSWORD\": \"s3cret}", "{\"PASSWORD\": 's3cret'}"}) {
            assertThatThrownBy(() -> parsed(text)).hasMessageNotContaining("s3cret");
        }
    }

    @Test
    void reportsDuplicateNames() {
        JsonSource parsed = parsed("""
            {
              "mem": 32,
              "apps": [{"id": "a", "id": "b"}, {"id": "a"}],
              "m\\u0065m": 64
            }\
            """);

        assertThat(parsed.duplicates())
                .extracting(JsonSource.Duplicate::inWords)
                .containsExactly(
                        "/apps(0)/id is given twice in line 3; the last one counts",
                        "/mem is given in line 2 and in line 4; the last one counts");
    }

    @Test
    void findsTheLineOfAValue() {
        JsonSource parsed = parsed("""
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

        assertThat(parsed.line("/labels/a/b")).isEqualTo(4);
        assertThat(parsed.line("/healthChecks(1)/portIndex")).isEqualTo(9);
        assertThat(parsed.line("/healthChecks(1)/command/value")).isEqualTo(8);
        assertThat(parsed.line("/mem")).isEqualTo(11);
        assertThat(parsed.line("/memory")).isZero();
        assertThat(parsed.line("/")).isZero();
        assertThat(parsed.line("")).isZero();
    }

    @Test
    void handlesManyDuplicatesInLinearTime() {
        String text = "{" + "\"a\":1,\n".repeat(500_000) + "\"a\":1}";

        List<JsonSource.Duplicate> duplicates =
                assertTimeout(Duration.ofSeconds(30), () -> parsed(text)).duplicates();

        assertThat(duplicates).hasSize(JsonSource.DUPLICATES_MAX);
        assertThat(duplicates.get(0).inWords()).isEqualTo("/a is given in line 1 and in line 2; the last one counts");
    }
}
