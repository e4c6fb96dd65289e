package io.slipway.pipeline.timeseries.retention;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.pipeline.timeseries.model.Layouts;
import io.slipway.pipeline.timeseries.model.Point;
import io.slipway.pipeline.timeseries.model.Selection;
import io.slipway.pipeline.timeseries.model.Storage;
import io.slipway.pipeline.timeseries.model.Store;
import io.slipway.pipeline.timeseries.model.StoreException;
import io.slipway.pipeline.timeseries.model.StoredPoint;
import io.slipway.pipeline.timeseries.model.Summary;
import io.slipway.pipeline.timeseries.model.Tags;
import io.slipway.pipeline.timeseries.model.Track;
import io.slipway.pipeline.timeseries.model.Value;
import io.slipway.pipeline.timeseries.query.aggregation.History;
import io.slipway.pipeline.timeseries.settings.Settings;
import io.slipway.pipeline.timeseries.settings.SettingsException;
import io.slipway.pipeline.timeseries.testing.MemoryStore;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ExpiryTest {
    private static final Instant NOW = Instant.parse("2026-03-31T10:30:00Z");
    private static final Instant OLD = Instant.parse("2026-02-28T00:00:00Z");

    private final List<String> problems = new ArrayList<>();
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
        var expiry = new Expiry(store, rules("power=30d/1h"), problems::add);

        assertThat(expiry.run(NOW.toEpochMilli())).isEqualTo(21);

        assertThat(points("power")).containsExactly("a 2026-03-31T10:30:00Z 5");
        assertThat(points("power:avg_1h"))
                .containsExactly("a 2026-02-28T00:00:00Z 2.5", "a 2026-02-28T01:00:00Z 7", "b 2026-02-28T00:00:00Z -2");
        assertThat(points("power:min_1h")).startsWith("a 2026-02-28T00:00:00Z 1");
        assertThat(points("power:max_1h")).startsWith("a 2026-02-28T00:00:00Z 4");
        assertThat(points("power:count_1h")).startsWith("a 2026-02-28T00:00:00Z 2");

        // A late point between those of a roll-up may be one of them.
        add("power", OLD.plusSeconds(1), 1000, "a");
        assertThat(expiry.run(NOW.toEpochMilli())).isZero();
        assertThat(points("power")).hasSize(1);
        assertThat(points("power:max_1h")).startsWith("a 2026-02-28T00:00:00Z 4");
        assertThat(problems)
                .singleElement()
                .asString()
                .contains("1 late points", "power{site=a} at 2026-02-28T00:00:01Z", "send all points of these");
    }

    private void addWithoutTags(int second, double value) {
        var point = new Point("power", Tags.NONE, OLD.plusSeconds(second).toEpochMilli(), Value.ofAny(value));
        store.write(List.of(StoredPoint.of(point, Layouts.DEFAULTS)));
    }

    @Test
    void rollUpsLeaveOutWhatIsNotFiniteAndInventNoTag() {
        addWithoutTags(0, Double.NaN);
        addWithoutTags(1, 2);
        addWithoutTags(2, 6);
        addWithoutTags(3, Double.POSITIVE_INFINITY);
        addWithoutTags(3600, Double.NaN);
        expire(store);

        assertThat(points("power")).isEmpty();
        assertThat(queried()).containsExactly(2.0, 8.0, 2.0, 6.0, 6.0);
        assertThat(store.storage().series(Track.pointsOf("power:avg_1h"), Selection.ALL))
                .containsExactly("");

        addWithoutTags(10, Double.NaN);
        assertThat(queried()).as("with only a late NaN").containsExactly(2.0, 8.0, 2.0, 6.0, 6.0);
        addWithoutTags(11, 1);
        expire(store);
        assertThat(queried()).containsExactly(3.0, 9.0, 1.0, 6.0, 1.0);
        assertThat(lost()).isZero();
    }

    private void addMinutes(int... minutes) {
        IntStream.of(minutes).forEach(minute -> add("power", OLD.plusSeconds(60L * minute), minute, "a"));
    }

    private void expire(Store from) {
        new Expiry(from, rules("power=30d/1h"), problems::add).run(NOW.toEpochMilli());
    }

    /** The count, sum, extremes and last value that a query finds under the metric's own name. */
    private List<Double> queried() {
        List<Summary> parts = new ArrayList<>();
        new History(store.storage(), store.metricNames(), History.Stamp.END)
                .scan("power", Selection.ALL)
                .forEach((tags, chunk) -> chunk.summarize(atMs -> Long.MAX_VALUE, parts::add));
        Summary all = parts.stream().reduce(Summary::plus).orElseThrow();
        return List.of((double) all.count(), all.sum(), all.min(), all.max(), all.last());
    }

    private long lost() {
        return problems.stream()
                .mapToLong(problem -> Long.parseLong(problem.split(" ", 2)[0]))
                .sum();
    }

    @Test
    void latePointsCountAtOnceAndThenJoinTheirRollUp() {
        addMinutes(20, 30, 40);
        expire(store);

        addMinutes(10, 30, 50, 59);

        assertThat(queried()).containsExactly(6.0, 209.0, 10.0, 59.0, 59.0);
        expire(store);
        assertThat(queried()).containsExactly(6.0, 209.0, 10.0, 59.0, 59.0);
        assertThat(points("power")).isEmpty();
        assertThat(points("power:sum_1h")).containsExactly("a 2026-02-28T00:00:00Z 209");
        assertThat(points("power:span_1h")).hasSize(1);
        assertThat(lost()).isOne();
    }

    @Test
    void anIntervalThatIsSentAgainInFullReplacesItsRollUp() {
        addMinutes(20, 40);
        expire(store);
        addMinutes(25, 35);
        assertThat(queried()).as("as many points, but others").startsWith(2.0, 60.0);

        addMinutes(20, 40);
        expire(store);

        assertThat(queried()).startsWith(4.0, 120.0);
        assertThat(lost()).isZero();
    }

    @Test
    void aRollUpOfAnEarlierReleaseIsKeptAndItsLatePointsAreReported() {
        addMinutes(20, 40);
        expire(store);
        store.delete("power:span_1h", 0, NOW.toEpochMilli(), Selection.ANY_SERIES);

        addMinutes(50);
        expire(store);

        assertThat(queried()).startsWith(2.0, 60.0);
        assertThat(lost()).isOne();
    }

    /** The same store, which tells of each change of a track before it is made. */
    private Store watched(Runnable beforeChange) {
        Storage real = store.storage();
        return new MemoryStore((Storage) Proxy.newProxyInstance(
                Storage.class.getClassLoader(), new Class<?>[] {Storage.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("write") && arguments[0] instanceof Map<?, ?> tracks) {
                        tracks.forEach((track, points) -> {
                            for (Object point : (List<?>) points) {
                                beforeChange.run();
                                real.write((Track) track, List.of((StoredPoint) point));
                            }
                        });
                        return CompletableFuture.completedFuture(null);
                    }
                    if (method.getName().startsWith("delete")) {
                        beforeChange.run();
                    }
                    return method.invoke(real, arguments);
                }));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11})
    void latePointsCountOnceWhereverARunFails(int changes) {
        addMinutes(20, 30);
        expire(store);
        addMinutes(10, 40);
        int[] left = {changes};

        assertThatThrownBy(() -> expire(watched(() -> {
                    if (left[0]-- == 0) {
                        throw StoreException.retry("timed out");
                    }
                })))
                .hasMessage("timed out");
        assertThat(queried().get(0)).isBetween(2.0, 4.0);
        addMinutes(50);
        expire(store);

        assertThat(queried()).containsExactly(5.0, 150.0, 10.0, 50.0, 50.0);
        assertThat(points("power:avg_1h")).containsExactly("a 2026-02-28T00:00:00Z 30");
        assertThat(points("power:span_1h")).hasSize(1);
    }

    @Test
    void pointsThatArriveDuringARunAreLeftForTheNext() {
        addMinutes(10, 20);

        expire(watched(() -> addMinutes(30)));
        expire(store);

        assertThat(queried()).startsWith(3.0, 60.0);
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

    @Test
    void countsWhatOtherRulesWouldRemove() {
        for (String metric : List.of("cpu", "power")) {
            add(metric, OLD, 1, "a");
            add(metric, OLD, 1, "b");
            add(metric, NOW, 3, "a");
        }
        long now = NOW.toEpochMilli();

        assertThat(new Expiry(store, rules("cpu=7d/1h,*=7d")).preview(rules(""), now))
                .contains("4 points of cpu (roll-ups stay), power");
        assertThat(new Expiry(store, rules("cpu=7d,*=20d")).preview(rules("*=14d"), now))
                .contains("2 points of cpu");
        assertThat(new Expiry(store, rules("*=1y")).preview(rules(""), now)).isEmpty();
        assertThat(points("cpu")).hasSize(3);
    }
}
