package io.slipway.client.json;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.runtime.text.JsonLayout;
import io.slipway.runtime.text.SourceText;
import io.slipway.runtime.text.TextException;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What explains faults in JSON and what reads its values must agree on what JSON is. */
class LayoutAgreementTest {
    private static final String SAMPLE = """
        {"id": "/a\\n\\u00e9", "cpus": 0.5, "mem": -1e+3, "args": ["x", true, null, [], {}],
         "env": {"A": "b c", "B": ""}}\
        """;
    private static final String PIECES = "{}[],:\"\\ \n\t0123.-+eEutrfalsn/'#";

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void agreesWithTheParserOnTextsWithMistakes(long seed) {
        Random random = new Random(seed);
        for (int i = 0; i < 5000; i++) {
            StringBuilder text = new StringBuilder(SAMPLE);
            for (int edits = 1 + random.nextInt(3); edits > 0; edits--) {
                int at = random.nextInt(text.length());
                String piece = String.valueOf(PIECES.charAt(random.nextInt(PIECES.length())));
                switch (random.nextInt(3)) {
                    case 0 -> text.deleteCharAt(at);
                    case 1 -> text.insert(at, piece);
                    default -> text.replace(at, at + 1, piece);
                }
            }
            String whole = text.toString();
            assertThat(isLaidOut(whole)).as("seed %d: %s", seed, whole).isEqualTo(isParsed(whole));
        }
    }

    private static boolean isLaidOut(String text) {
        try {
            return JsonLayout.of(new SourceText("a.json", text)).repeats() != null;
        } catch (TextException e) {
            return false;
        }
    }

    private static boolean isParsed(String text) {
        try {
            return !Json.parse(text).isMissing();
        } catch (JsonException e) {
            return false;
        }
    }
}
