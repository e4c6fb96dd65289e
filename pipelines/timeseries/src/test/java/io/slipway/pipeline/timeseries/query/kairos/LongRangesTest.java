package io.slipway.pipeline.timeseries.query.kairos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.slipway.pipeline.timeseries.http.ProgramStatus;
import io.slipway.pipeline.timeseries.http.Request;
import io.slipway.pipeline.timeseries.http.Response;
import io.slipway.pipeline.timeseries.ingest.PointRemover;
import io.slipway.pipeline.timeseries.ingest.PointWriter;
import io.slipway.pipeline.timeseries.model.Point;
import io.slipway.pipeline.timeseries.model.Selection;
import io.slipway.pipeline.timeseries.model.Tags;
import io.slipway.pipeline.timeseries.model.Value;
import io.slipway.pipeline.timeseries.query.aggregation.Allowance;
import io.slipway.pipeline.timeseries.query.promql.PrometheusApi;
import io.slipway.pipeline.timeseries.retention.Expiry;
import io.slipway.pipeline.timeseries.retention.RetentionRules;
import io.slipway.pipeline.timeseries.retention.SharedRetention;
import io.slipway.pipeline.timeseries.settings.Settings;
import io.slipway.pipeline.timeseries.storage.tables.StorageFormat;
import io.slipway.pipeline.timeseries.testing.MemoryStore;
import io.slipway.pipeline.timeseries.testing.MemoryTables;
import io.slipway.pipeline.timeseries.testing.PlainMap;
import io.slipway.testing.RandomSeeds;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Both query APIs over more points than their limit, from summaries, and over roll-ups. */
class LongRangesTest {
    private static final JsonMapper JSON = new JsonMapper();
    private static final long DAY = 86_400;
    private static final int MAX_POINTS = 1000;

    private final MemoryTables tables = new MemoryTables(StorageFormat.SHARED_LOG);
    private final MemoryStore store = new MemoryStore(MemoryStore.chunksOn(tables));
    private final QueryApi kairos =
            new QueryApi(store, InstantSource.system(), new ProgramStatus("query", InstantSource.system()), MAX_POINTS);
    private final PrometheusApi prometheus = new PrometheusApi(store, InstantSource.system(), MAX_POINTS);

    /** Whole values, whose sums do not depend on their order, by second. */
    private NavigableMap<Long, Double> write(String tags, long seconds, LongSupplier pause) {
        var random = new Random(tags.hashCode());
        NavigableMap<Long, Double> values = new TreeMap<>();
        for (long at = 0; at < seconds; at += pause.getAsLong()) {
            values.put(at, (double) random.nextInt(1000));
        }
        Tags parsed = Tags.parse(tags);
        new PointWriter(store)
                .write(values.entrySet().stream()
                        .map(one -> new Point("m", parsed, one.getKey() * 1000, Value.of(one.getValue())))
                        .toList());
        return values;
    }

    private static JsonNode json(Response response) throws IOException {
        var out = new ByteArrayOutputStream();
        response.body().writeTo(out);
        return JSON.readTree(out.toByteArray());
    }

    private JsonNode promQl(String query, long start, long end, long step) throws IOException {
        return json(prometheus.respond(new Request(
                "GET",
                "/api/v1/query_range",
                Map.of("query", query, "start", "" + start, "end", "" + end, "step", "" + step, "lookback_delta", "7d"),
                new byte[0])));
    }

    private JsonNode kairos(long start, String more) throws IOException {
        String body = "{'start_absolute':" + start * 1000 + ",'metrics':[{'name':'m'," + more + "}]}";
        return json(kairos.respond(new Request(
                "POST",
                "/api/v1/datapoints/query",
                Map.of(),
                body.replace('\'', '"').getBytes(StandardCharsets.UTF_8))));
    }

    private static String aggregator(String name, long seconds) {
        return "'aggregators':[{'name':'" + name + "','align_sampling':false,'sampling':{'value':" + seconds
                + ",'unit':'seconds'}}]";
    }

    private static List<Double> numbers(JsonNode answer) {
        return answer.findPath("values")
                .valueStream()
                .map(pair -> pair.get(1).asDouble())
                .toList();
    }

    private static double expected(String function, Collection<Double> values) {
        var all = values.stream().mapToDouble(value -> value).summaryStatistics();
        return switch (function) {
            case "avg" -> all.getAverage();
            case "sum" -> all.getSum();
            case "min" -> all.getMin();
            case "max" -> all.getMax();
            default -> (double) all.getCount();
        };
    }

    static LongStream seeds() {
        return RandomSeeds.of(RandomSeeds.fixed(0, 6, 12), 2);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void summariesGiveWhatThePointsGive(long seed) throws IOException {
        var random = new SplittableRandom(seed);
        long pause = random.nextBoolean() ? 30 : 300;
        long seconds = 20_000 * pause;
        boolean regular = random.nextBoolean();
        NavigableMap<Long, Double> values =
                write("s=1", seconds, () -> regular ? pause : random.nextLong(1, 2 * pause));
        store.compact();
        long unit = pause == 30 ? 3600 : DAY;
        for (String function : List.of("avg", "sum", "min", "max", "count")) {
            long start = random.nextBoolean() ? unit : random.nextLong(unit);
            long step = unit * random.nextInt(1, 4);
            long range = unit * random.nextInt(1, 4);
            List<Double> before = new ArrayList<>();
            List<Double> after = new ArrayList<>();
            for (long at = start; at <= values.lastKey(); at += step) {
                before.add(expected(
                        function, values.subMap(at - range, false, at, true).values()));
                after.add(expected(function, values.subMap(at, at + step).values()));
            }
            assertThat(numbers(promQl(function + "_over_time(m[" + range + "s])", start, values.lastKey(), step)))
                    .isEqualTo(before);
            assertThat(numbers(kairos(start, aggregator(function, step)))).isEqualTo(after);
        }
    }

    @Test
    void dailyMeansReadNoPoints() throws IOException {
        write("s=1", 100 * DAY, () -> 300);
        store.compact();
        long before = tables.pagesRead();

        assertThat(numbers(promQl("avg_over_time(m[1d])", 0, 100 * DAY, DAY))).hasSize(101);
        assertThat(tables.pagesRead()).isEqualTo(before);
    }

    @Test
    void aggregatesAnyNumberOfSeriesAndNamesTheTagIfAnAnswerHasTooMany() throws IOException {
        for (int pod = 0; pod < 300; pod++) {
            write("dc=" + pod % 3 + ",pod=" + pod, 600, () -> 30);
        }

        assertThat(numbers(promQl("count(abs(rate(m[2m])) * 2)", 300, 500, 1)))
                .hasSize(201)
                .containsOnly(300.0);
        assertThat(numbers(kairos(0, aggregator("count", DAY)))).containsExactly(6000.0);
        assertThat(promQl("m", 490, 500, 1).path("error").asText()).contains("more than 1000 points", "the tag 'pod'");
        assertThat(kairos(0, "'group_by':[{'name':'tag','tags':['dc','pod']}]," + aggregator("sum", 60))
                        .toString())
                .contains("more than 1000 points", "the tag 'pod'");
    }

    @Test
    void refusesTooManySeriesHoweverShortTheyAre() {
        var allowance = new Allowance(Allowance.DEFAULT_VALUES, 1, () -> {});
        allowance.read(Allowance.DEFAULT_VALUES + 1);

        assertThatThrownBy(() -> allowance.check(
                        100_001, () -> Stream.of(Map.of("a", "1", "id", "1"), Map.of("a", "1", "id", "2"))))
                .hasMessageContaining("more than 100000 series: the tag 'id'");
    }

    @Test
    void aLimitKeepsOnlyWhatItAnswers() throws IOException {
        NavigableMap<Long, Double> values = write("s=1", 60 * DAY, () -> 300);

        assertThat(numbers(kairos(0, "'limit':1,'order':'desc'")))
                .containsExactly(values.lastEntry().getValue());
        assertThat(numbers(kairos(0, "'limit':1")))
                .containsExactly(values.firstEntry().getValue());
    }

    private List<List<Double>> weekly() throws IOException {
        List<List<Double>> answers = new ArrayList<>();
        for (String function : List.of("avg", "sum", "min", "max", "count")) {
            answers.add(numbers(kairos(0, aggregator(function, 7 * DAY))));
            answers.add(numbers(promQl(function + "_over_time(m[7d] offset 1ms)", 7 * DAY, 63 * DAY, 7 * DAY)));
        }
        answers.add(numbers(promQl("m offset 1ms", 7 * DAY, 63 * DAY, 7 * DAY)));
        return answers;
    }

    private void expire(String rule) {
        RetentionRules rules = RetentionRules.from(new Settings(new String[0], Map.of("RETENTION", rule)));
        new Expiry(store, new SharedRetention(rules, List.of(), List.of())).run(60 * DAY * 1000);
    }

    @Test
    void oneNameCoversPointsAndRollUps() throws IOException {
        write("s=1", 60 * DAY, () -> 1000);
        write("s=2", 20 * DAY, () -> 7000);
        List<List<Double>> original = weekly();
        assertThat(original).allMatch(answer -> answer.size() == 9);

        expire("m=50d/1h");
        expire("m=30d/1d");
        assertThat(PlainMap.read(store.storage(), new Selection(0, 30 * DAY * 1000 - 1, Selection.ANY_SERIES)))
                .isEmpty();
        assertThat(weekly()).isEqualTo(original);

        write("s=1", 15 * DAY + 5000, () -> 1000);
        assertThat(weekly()).as("points that are loaded again count once").isEqualTo(original);
        expire("m=30d/1d");
        assertThat(weekly()).as("also when they have expired again").isEqualTo(original);
    }

    @Test
    void aDeletedMetricNoLongerCoversItsRollUps() throws IOException {
        write("s=1", 3 * DAY, () -> 3600);
        expire("m=30d/1d");

        new PointRemover(store).remove("m", new Selection(0, DAY * 1000 + 10, Selection.ANY_SERIES));
        assertThat(numbers(kairos(0, aggregator("count", DAY))))
                .as("a part of an interval takes nothing")
                .containsExactly(24.0, 24.0);
        kairos.respond(new Request("DELETE", "/api/v1/metric/m", Map.of(), new byte[0]));

        assertThat(numbers(kairos(0, aggregator("count", DAY)))).isEmpty();
        assertThat(numbers(promQl("m:count_1d", 0, 2 * DAY, DAY))).containsExactly(24.0, 24.0, 24.0);
        write("s=1", DAY, () -> 7200);
        expire("m=30d/1d");
        assertThat(numbers(kairos(0, aggregator("count", DAY)))).containsExactly(12.0);
    }
}
