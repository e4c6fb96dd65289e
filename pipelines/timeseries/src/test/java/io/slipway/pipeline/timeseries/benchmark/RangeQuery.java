package io.slipway.pipeline.timeseries.benchmark;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;

/**
 * A query of {@link TimeseriesBenchmark}.
 *
 * @param series how many the answer has, each with a value at every step
 * @param tolerance the part by which the values of the two stores may differ
 */
record RangeQuery(String title, String text, long startMs, long stepMs, int steps, int series, double tolerance) {
    /** VictoriaMetrics keeps about 12 digits. */
    private static final double ROUNDING = 1e-9;

    /** Its rate starts at the point before the window, where that of Prometheus extrapolates. */
    private static final double OTHER_RATE = 0.1;

    static RangeQuery dailyMeans(Readings input, String selector, int series) {
        long startMs = input.endMs() - (input.days() - 1) * Readings.DAY_MS;
        String title = "daily means, " + series + " series";
        return new RangeQuery(
                title, "avg_over_time(" + selector + "[1d])", startMs, Readings.DAY_MS, input.days(), series, ROUNDING);
    }

    static RangeQuery rate(Readings input) {
        return ofCounters(input, "rate", OTHER_RATE);
    }

    /** Reads the points of {@link #rate}, and means the same to both stores. */
    static RangeQuery sum(Readings input) {
        return ofCounters(input, "sum_over_time", ROUNDING);
    }

    private static RangeQuery ofCounters(Readings input, String function, double tolerance) {
        String title = "sum(" + function + "()), " + input.counters() + " series";
        long startMs = input.endMs() - 15 * Readings.MINUTE_MS;
        return new RangeQuery(title, "sum(" + function + "(req[5m]))", startMs, Readings.MINUTE_MS, 15, 1, tolerance);
    }

    String path() {
        return "/api/v1/query_range?query=" + URLEncoder.encode(text, StandardCharsets.UTF_8) + "&start="
                + startMs / 1000 + "&end=" + (startMs + (steps - 1) * stepMs) / 1000 + "&step=" + stepMs / 1000;
    }

    /** Fails unless both answers are complete and agree. */
    void compare(String ours, String theirs) throws IOException {
        Map<String, Double> found = values(ours);
        values(theirs).forEach((key, expected) -> {
            Double value = found.get(key);
            if (value == null || !(Math.abs(value - expected) <= tolerance * Math.max(1, Math.abs(expected)))) {
                throw new AssertionError(
                        text + " " + key + " is " + value + ", but " + expected + " in VictoriaMetrics");
            }
        });
    }

    private Map<String, Double> values(String answer) throws IOException {
        var values = new HashMap<String, Double>();
        for (JsonNode one : new JsonMapper().readTree(answer).at("/data/result")) {
            for (JsonNode pair : one.path("values")) {
                values.put(
                        one.at("/metric/site").asText() + " at " + pair.get(0).asLong(),
                        pair.get(1).asDouble());
            }
        }
        assertThat(values.size()).as("values of " + text).isEqualTo(series * steps);
        return values;
    }
}
