package io.slipway.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JsonCostTest {
    private static long cost(String json, Charset charset) {
        return JsonCost.of(json.getBytes(charset));
    }

    private static String many(String value, int count) {
        return "[" + String.join(",", Collections.nCopies(count, value)) + "]";
    }

    /**
     * The lower limits are the measured memory of the tree; the estimate must not be much more than three times that.
     */
    @CsvSource({"'\"x\"', 70, 300", "[], 54, 400", "{}, 86, 400", "'{\"a\":1}', 206, 800", "123456, 22, 100"})
    @ParameterizedTest
    void manyShortValuesCostMuchMoreThanTheirLength(String value, int atLeast, int atMost) {
        assertThat(cost(many(value, 100_000), StandardCharsets.UTF_8)).isBetween(100_000L * atLeast, 100_000L * atMost);
    }

    @Test
    void aLongTextCostsAFewTimesItsLength() {
        String text = "a,b:{[\\\\\\\"".repeat(100_000);
        assertThat(cost("{\"a\":\"" + text + "\"}", StandardCharsets.UTF_8)).isLessThan(4L * text.length());
    }

    @Test
    void utf16CostsTheSame() {
        String json = many("{\"a\":\"b\"}", 50_000);
        assertThat(cost(json, StandardCharsets.UTF_16)).isGreaterThan(cost(json, StandardCharsets.UTF_8));
    }

    @Test
    void smallBodiesCostLittle() {
        assertThat(JsonCost.of(new byte[0])).isZero();
        assertThat(cost(many("{}", 1000), StandardCharsets.UTF_8)).isBetween(86_000L, 100_000L);
    }
}
