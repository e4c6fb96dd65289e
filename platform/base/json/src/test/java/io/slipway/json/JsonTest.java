package io.slipway.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class JsonTest {
    private static JsonPart part(String json) {
        return JsonPart.root(Json.parse(json.replace('\'', '"')));
    }

    @Test
    void namesThePlaceOfWhatIsNotJsonButNotTheContent() {
        assertThatThrownBy(() -> Json.parse("{\n  \"password\": hunter2\n}"))
                .isInstanceOf(JsonException.class)
                .hasMessageContaining("not JSON")
                .hasMessageContaining("line 2");
        assertThatThrownBy(() -> Json.parse("")).hasMessage("the message: expected JSON, got nothing");
    }

    @Test
    void writesTrees() {
        assertThat(new String(
                        Json.bytes(Json.object().set("a", Json.texts(List.of("ü", 1)))),
                        java.nio.charset.StandardCharsets.UTF_8))
                .isEqualTo("{\"a\":[\"ü\",\"1\"]}");
    }

    @Test
    void namesThePathAndTheValueOfAWrongField() {
        JsonPart part = part("{'a':[{'b':'x'},{}]}");
        assertThat(part.list("a", one -> one.maybe("b", JsonPart::text))).containsExactly("x", null);
        assertThatThrownBy(() -> part.list("a", one -> one.get("b").text()))
                .hasMessage("a[1]: the field 'b' is missing");
        assertThatThrownBy(() -> part.list("a", one -> one.get("b").whole()))
                .hasMessage("a[0].b: expected a number, got \"x\"");
        assertThatThrownBy(() -> part.get("a").checked(() -> part.get("none")))
                .hasMessage("the message: the field 'none' is missing");
        assertThatThrownBy(() -> part.get("a").checked(() -> Duration.ofDays(Long.MAX_VALUE)))
                .hasMessageStartingWith("a: ");
    }

    @Test
    void readsNumbersAlsoFromStringsButNeverRoundsThem() {
        assertThat(part("'9007199254740993'").whole()).isEqualTo(9007199254740993L);
        assertThat(part("1e3").whole()).isEqualTo(1000);
        assertThatThrownBy(() -> part("1.5").whole()).hasMessageContaining("expected a whole number, got 1.5");
        assertThatThrownBy(() -> part("4294967296").wholeInt()).hasMessageContaining("32 bits");
        assertThat(part("0.25").seconds()).isEqualTo(Duration.ofMillis(250));
        assertThatThrownBy(() -> part("-1").seconds()).hasMessageContaining("0 or more");
        assertThat(part("'2026-01-31T12:00:00Z'").isoTime()).isEqualTo(Instant.parse("2026-01-31T12:00:00Z"));
    }
}
