package io.slipway.pipeline.batch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.pipeline.timeseries.model.Bucket;
import io.slipway.pipeline.timeseries.model.Layout;
import io.slipway.pipeline.timeseries.model.Layouts;
import io.slipway.pipeline.timeseries.model.Store;
import io.slipway.pipeline.timeseries.model.Tags;
import io.slipway.pipeline.timeseries.model.Value;
import io.slipway.pipeline.timeseries.storage.cassandra.StoreAddress;
import io.slipway.testing.SlowTest;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.SparkSession;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A real Spark in this process reads points in memory. */
@SlowTest
class TimeseriesSourceTest {
    private static final long FIRST_MS = Instant.parse("2026-01-01T00:00:00Z").toEpochMilli();
    private static final long DAY_MS = Duration.ofDays(1).toMillis();
    private static final Layout LAYOUT = new Layout(List.of("site", "floor.no"), null);
    private static final List<Tags> SERIES = Stream.of("floor.no=1,site=north", "floor.no=2,site=south", "site=east")
            .map(Tags::parse)
            .toList();
    private static final AtomicInteger READ = new AtomicInteger();

    private static SparkSession spark;

    /** Three series with a point on each of 100 days. */
    public static final class Source extends TimeseriesSource implements StoreAccess {
        @Override
        StoreAccess access(TableOptions options) {
            return new Source();
        }

        @Override
        @SuppressWarnings("unchecked") // the filter of read
        public <T> T use(Function<Store, T> work) {
            return work.apply((Store) Proxy.newProxyInstance(
                    Store.class.getClassLoader(),
                    new Class<?>[] {Store.class},
                    (store, method, given) -> switch (method.getName()) {
                        case "layouts" -> new Layouts(Map.of("power", LAYOUT));
                        case "listedMetrics" -> List.of("power");
                        case "buckets" ->
                            times(given).stream().map(Bucket::of).distinct().toList();
                        case "read" -> read(times(given), (Predicate<Tags>) given[3], (Store.Reader) given[4]);
                        default -> throw new UnsupportedOperationException(method.getName());
                    }));
        }

        private static List<Long> times(Object[] given) {
            return IntStream.range(0, 100)
                    .mapToObj(day -> FIRST_MS + day * DAY_MS)
                    .filter(ms -> given[0].equals("power") && ms >= (long) given[1] && ms <= (long) given[2])
                    .toList();
        }

        private static boolean read(List<Long> times, Predicate<Tags> filter, Store.Reader reader) {
            return SERIES.stream()
                    .filter(filter)
                    .allMatch(series -> times.stream().allMatch(ms -> {
                        long day = (ms - FIRST_MS) / DAY_MS;
                        READ.incrementAndGet();
                        return reader.accept(series, day % 2 == 0 ? "Value=even" : "", ms, Value.of(day + 0.5));
                    }));
        }
    }

    @BeforeAll
    static void start(@TempDir Path folder) {
        spark = SparkSession.builder()
                .master("local[2]")
                .config("spark.driver.host", "127.0.0.1")
                .config("spark.ui.enabled", false)
                .config("spark.log.level", "WARN")
                .config("spark.sql.session.timeZone", "UTC")
                .config("spark.sql.shuffle.partitions", 1)
                .config("spark.sql.warehouse.dir", folder.toString())
                .getOrCreate();
        spark.sql("CREATE TEMPORARY VIEW power USING `" + Source.class.getName() + "` OPTIONS (metric 'power')");
    }

    @AfterAll
    static void stop() {
        spark.stop();
    }

    @Test
    void hasAColumnForEachTag() {
        assertThat(spark.table("power").columns())
                .containsExactly("time", "value", "tag_Value", "floor.no", "site", "tags");
        assertThat(spark.sql("SELECT string(time), value, tag_value, `floor.no`, string(tags) FROM power"
                                + " WHERE site = 'east' AND value < 2")
                        .collectAsList())
                .map(Row::toString)
                .containsExactly(
                        "[2026-01-01 00:00:00,0.5,even,null,{Value -> even, site -> east}]",
                        "[2026-01-02 00:00:00,1.5,null,null,{site -> east}]");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            true                                                 | 300 | 300
            'north' = site                                       | 100 | 100
            site <> 'north'                                      | 200 | 200
            site IN ('north', 'east') AND time < '2026-01-11'    |  20 |  20
            site LIKE '%th' AND site NOT LIKE 'n%'               | 100 | 100
            `floor.no` IS NULL OR site LIKE '%out%'              | 200 | 200
            `floor.no` NOT IN ('1', '3')                         | 100 | 100
            NOT (`floor.no` <=> '1')                             | 200 | 300
            site = 'NORTH' COLLATE UTF8_LCASE                    | 100 | 300
            site = 'north' OR tag_value = 'even'                 | 200 | 300
            site = 'north' OR value < 1                          | 102 | 300
            tag_value IS NULL AND site = 'east'                  |  50 | 100
            tags['site'] = 'east'                                | 100 | 300
            '2026-01-02' < time AND time <= '2026-01-04'         |   6 |   6
            time < '2026-01-02 00:00:00.000001'                  |   6 |   6
            time = '2026-01-02' OR time = '2026-01-04'           |   6 |   9
            time <> '2026-01-02'                                 | 297 | 300
            date(time) = '2026-02-01'                            |   3 |   3
            time > '2026-02-01' AND time < '2026-01-01'          |   0 |   0
            """)
    void readsOnlyWhatAFilterCanNeed(String filter, int rows, int read) {
        READ.set(0);
        assertThat(spark.table("power").where(filter).select().collectAsList()).hasSize(rows);
        assertThat(READ).hasValue(read);
    }

    @Test
    void readsOnlyTheColumnsOfAQuery() {
        assertThat(spark.sql("SELECT value FROM power WHERE site = 'east'")
                        .queryExecution()
                        .executedPlan()
                        .toString())
                .containsPattern("BatchScan power\\[value#\\d+, site#\\d+]");
    }

    @Test
    void joinsTwoSelectionsOfOneTable() {
        assertThat(spark.sql("SELECT a.site, b.site FROM power a JOIN power b USING (time)"
                                + " WHERE a.site = 'east' AND b.site = 'north'")
                        .collectAsList())
                .hasSize(100)
                .map(Row::toString)
                .containsOnly("[east,north]");
    }

    @Test
    void explainsMistakes() {
        assertThatThrownBy(() -> spark.read().format(Source.class.getName()).load("powr"))
                .hasMessage("there is no metric 'powr'; the pipeline has power");
        assertThatThrownBy(() -> spark.read()
                        .format("timeseries")
                        .option("metrik", "a")
                        .option("partitions", 0)
                        .load())
                .hasMessageContainingAll("unknown option 'metrik'", "metric is missing", "partitions is '0'");
        assertThatThrownBy(() -> TableOptions.of(Map.of("metric", "a")).address(Map.of()))
                .hasMessageContaining("SLIPWAY_URL");
        assertThatThrownBy(() -> TableOptions.of(Map.of("metric", "a", "cassandra.keyspace", "k"))
                        .address(Map.of()))
                .hasMessageContaining("give cassandra.contact-points");
    }

    @Test
    void optionsComeBeforeVariables() {
        StoreAddress address = TableOptions.of(
                        Map.of("metric", "a", "cassandra.contact-points", "db:1", "cassandra.keyspace", "k"))
                .address(Map.of("CASSANDRA_KEYSPACE", "other", "CASSANDRA_PASSWORD", "secret"));
        assertThat(address).hasToString("k at db:1");
        assertThat(address.password()).isEqualTo("secret");
    }
}
