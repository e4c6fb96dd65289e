package io.slipway.pipeline.timeseries.ingest.lines;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.pipeline.timeseries.ingest.PointStream;
import io.slipway.pipeline.timeseries.ingest.SeriesCache;
import io.slipway.pipeline.timeseries.model.Selection;
import io.slipway.pipeline.timeseries.model.Store;
import io.slipway.pipeline.timeseries.model.Value;
import io.slipway.pipeline.timeseries.testing.MemoryStore;
import io.slipway.testing.RandomSeeds;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A request has the same effect whether or not its series are known. */
class KnownLinesTest {
    private static final List<String> HEADS = List.of(
            "cpu", "cpu,h=a", "cpu,h=a\\ b", "c\\,pu,h=\u00e4\\=,g=1", "crimes,type=x,id=7", "cpu,_nanos=000001");
    private static final List<String> FIELDS = List.of("value", "v", "v2", "a\\=b", "\u00f6");
    private static final List<String> NUMBERS = List.of(
            "0",
            "-0",
            "7",
            "-7i",
            "7u",
            "-7u",
            "1.5",
            "-0.0",
            "2.",
            ".5",
            "1.5i",
            "1e3",
            "0.1234567890123456789",
            "t",
            "123456789012345678",
            "9223372036854775807i",
            "9223372036854775808i",
            "123456789012345678.5",
            "-",
            "\"x\"",
            "");
    private static final List<String> TIMES = List.of(
            " 1700000000000000000",
            " 1700000001000000000",
            " 1700000000000000001",
            " 1700000000",
            " -1000000",
            " 0",
            " 9999999999999000000",
            "  1700000000000000000",
            " 1700000000000000000 ",
            " 1x");

    static LongStream seeds() {
        return RandomSeeds.of(RandomSeeds.fixed(0, 4, 50), 1);
    }

    private static String line(Random random) {
        var line = new StringBuilder(pick(HEADS, random));
        for (int field = 0, count = random.nextInt(1, 3); field < count; field++) {
            line.append(field == 0 ? ' ' : ',').append(pick(FIELDS, random)).append('=');
            line.append(random.nextBoolean() ? pick(NUMBERS, random) : random.nextInt(3));
        }
        return line
                + (random.nextBoolean() ? pick(TIMES, random) : TIMES.getFirst())
                + pick(List.of("\n", "\r\n"), random);
    }

    private static String pick(List<String> from, Random random) {
        return from.get(random.nextInt(from.size()));
    }

    /** Returns its problems. */
    private static List<String> write(
            String body, Precision precision, String database, SeriesCache<KnownLines.Shape> shapes, Store store)
            throws IOException {
        var points = new PointStream(store, new LongAdder());
        var lines =
                new LineProtocol(body.getBytes(StandardCharsets.UTF_8), precision, database, () -> 1, shapes, points);
        lines.parse();
        return lines.problems();
    }

    private static List<String> stored(Store store) {
        List<String> all = new ArrayList<>();
        for (String metric : store.metricNames()) {
            store.read(
                    metric,
                    Selection.ALL.startMs(),
                    Selection.ALL.endMs(),
                    Selection.ANY_SERIES,
                    (series, detail, atMs, value) ->
                            all.add(List.of(metric, series, detail, atMs, value).toString()));
        }
        return all;
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void storesAndRefusesWhatTheParserWould(long seed) throws IOException {
        var random = new Random(seed);
        var shapes = new SeriesCache<KnownLines.Shape>(1 << 20);
        for (int request = 0; request < 300; request++) {
            String body = Stream.generate(() -> line(random)).limit(15).collect(Collectors.joining());
            body = random.nextBoolean() ? body : body.substring(0, body.length() - random.nextInt(1, 4));
            Precision precision = random.nextInt(5) == 0 ? Precision.SECONDS : Precision.NANOSECONDS;
            String database = random.nextInt(5) == 0 ? "other" : "";
            var known = new MemoryStore();
            var parsed = new MemoryStore();

            assertThat(write(body, precision, database, shapes, known))
                    .as(body)
                    .isEqualTo(write(body, precision, database, new SeriesCache<>(0), parsed));
            assertThat(stored(known)).as(body).isEqualTo(stored(parsed));
        }
    }

    @Test
    void aKnownLineNeedsNoObjectOfItsOwn() throws IOException {
        var shapes = new SeriesCache<KnownLines.Shape>(1 << 20);
        write("cpu,h=a user=1,idle=2 1700000000000", Precision.MILLISECONDS, "", shapes, new MemoryStore());
        byte[] body = "cpu,h=a user=12.25,idle=-3i 1700000010000".getBytes(StandardCharsets.UTF_8);
        var lines = new KnownLines(body, Precision.MILLISECONDS, "", shapes);
        var threads = (com.sun.management.ThreadMXBean) ManagementFactory.getThreadMXBean();
        assertThat(lines.read(0)).isNotNull();

        long before = threads.getCurrentThreadAllocatedBytes();
        for (int i = 0; i < 10_000; i++) {
            lines.read(0);
        }

        assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(10_000);
        assertThat(Value.ofBits(lines.isWhole(0), lines.bits(0))).isEqualTo(Value.of(12.25));
    }
}
