package io.slipway.pipeline.timeseries.retention;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.pipeline.timeseries.core.Layouts;
import io.slipway.pipeline.timeseries.core.Point;
import io.slipway.pipeline.timeseries.core.StoredPoint;
import io.slipway.pipeline.timeseries.core.Tags;
import io.slipway.pipeline.timeseries.core.Value;
import io.slipway.pipeline.timeseries.settings.Settings;
import io.slipway.pipeline.timeseries.settings.SettingsException;
import io.slipway.pipeline.timeseries.testing.MemoryStore;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ExpiryTest {
    private static final Instant NOW = Instant.parse("2026-03-31T10:30:00Z");
    private static final Instant OLD = Instant.parse("2026-02-28T00:00:00Z");

    private final MemoryStore store = new MemoryStore();

    private static SharedRetention rules(String text) {
        var settings = new Settings(new String[0], Map.of("RETENTION", text));
        RetentionRules rules = RetentionRules.from(settings);
        settings.check();
        return new SharedRetention(rules, List.of(), List.of());
    }

    private void add(String metric, Instant at, double value, String site) {
        var point = new Point(metric, Tags.of(Map.of("site", site)), at.toEpochMilli(), Value.of(value));
        store.write(List.of(StoredPoint.of(point, Layouts.DEFAULTS)));
    }

    private List<String> points(String metric) {
        List<String> points = new ArrayList<>();
        store.read(
                metric,
                0,
                Long.MAX_VALUE / 2,
                tags -> true,
                (series, detail, atMs, value) ->
                        points.add(series.get("site") + " " + Instant.ofEpochMilli(atMs) + " " + value));
        return points;
    }

    @Test
    void removesOldPointsOfMatchingMetrics() {
        for (String metric : List.of("cpu.user", "power", "power:avg_1h")) {
            add(metric, OLD, 1, "a");
            add(metric, NOW.minus(Duration.ofDays(30)), 2, "a");
            add(metric, NOW, 3, "a");
        }

        new Expiry(store, rules("cpu.*=30d,*=1y")).run(NOW.toEpochMilli());

        assertThat(points("cpu.user")).containsExactly("a 2026-03-01T10:30:00Z 2", "a 2026-03-31T10:30:00Z 3");
        assertThat(points("power")).hasSize(3);
        new Expiry(store, rules("*=7d")).run(NOW.toEpochMilli());
        assertThat(points("power")).hasSize(1);
        assertThat(points("power:avg_1h")).hasSize(3);
    }

    @Test
    void replacesOldPointsByRollUps() {
        add("power", OLD, 1, "a");
        add("power", OLD.plusSeconds(3599), 4, "a");
        add("power", OLD.plusSeconds(3600), 7, "a");
        add("power", OLD, -2, "b");
        add("power", NOW, 5, "a");
        var expiry = new Expiry(store, rules("power=30d/1h"));

        assertThat(expiry.run(NOW.toEpochMilli())).isEqualTo(18);

        assertThat(points("power")).containsExactly("a 2026-03-31T10:30:00Z 5");
        assertThat(points("power:avg_1h"))
                .containsExactly("a 2026-02-28T00:00:00Z 2.5", "a 2026-02-28T01:00:00Z 7", "b 2026-02-28T00:00:00Z -2");
        assertThat(points("power:min_1h")).startsWith("a 2026-02-28T00:00:00Z 1");
        assertThat(points("power:max_1h")).startsWith("a 2026-02-28T00:00:00Z 4");
        assertThat(points("power:count_1h")).startsWith("a 2026-02-28T00:00:00Z 2");

        // Late points do not replace the roll-up of all others.
        add("power", OLD.plusSeconds(1), 1000, "a");
        assertThat(expiry.run(NOW.toEpochMilli())).isZero();
        assertThat(points("power")).hasSize(1);
        assertThat(points("power:max_1h")).startsWith("a 2026-02-28T00:00:00Z 4");
    }

    @ParameterizedTest
    @ValueSource(strings = {"power", "power=30", "power=0d", "power=30d/5h", "power=1d/7d", "=30d", "power=30d/0h"})
    void refusesInvalidRules(String rule) {
        assertThatThrownBy(() -> rules(rule))
                .isInstanceOf(SettingsException.class)
                .hasMessageContaining("RETENTION is '" + rule + "', expected rules such as cpu.*=30d/1h");
    }

    @ParameterizedTest
    @CsvSource({"cpu.user, 30", "cpuXuser, 7", "a:b, -1", "sum:cpu.user, 14"})
    void theFirstMatchingRuleCounts(String metric, long days) {
        SharedRetention rules = rules("cpu.*=30d, sum:*=2w, *=1w");

        assertThat(rules.of(metric)
                        .map(rule -> Duration.ofMillis(rule.ageMs()).toDays())
                        .orElse(-1L))
                .isEqualTo(days);
    }
}
