package io.slipway.pipeline.timeseries.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.pipeline.timeseries.model.Bucket;
import io.slipway.pipeline.timeseries.model.Chunk;
import io.slipway.pipeline.timeseries.model.Points;
import io.slipway.pipeline.timeseries.model.Selection;
import io.slipway.pipeline.timeseries.model.StoredPoint;
import io.slipway.pipeline.timeseries.model.Summary;
import io.slipway.pipeline.timeseries.model.Tags;
import io.slipway.pipeline.timeseries.model.Track;
import io.slipway.pipeline.timeseries.model.Value;
import io.slipway.pipeline.timeseries.storage.compaction.BlockCheck;
import io.slipway.pipeline.timeseries.storage.compaction.Upkeep;
import io.slipway.pipeline.timeseries.storage.tables.Manifest;
import io.slipway.pipeline.timeseries.storage.tables.Segment;
import io.slipway.pipeline.timeseries.storage.tables.StorageFormat;
import io.slipway.pipeline.timeseries.storage.tables.Versions;
import io.slipway.pipeline.timeseries.testing.MemoryStore;
import io.slipway.pipeline.timeseries.testing.MemoryTables;
import io.slipway.pipeline.timeseries.testing.PlainMap;
import io.slipway.testing.SlowTest;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ChunkStorageTest {
    private static final Bucket BUCKET = Bucket.of(0);

    private final MemoryTables tables = new MemoryTables(StorageFormat.SHARED_LOG);
    private final ChunkStorage chunks = MemoryStore.chunksOn(tables);
    private final MemoryStore store = new MemoryStore(chunks);

    /** With a detail, so that it goes to the track's own log. */
    private static List<StoredPoint> point(long atMs, double value) {
        return List.of(StoredPoint.read("m", Tags.parse("s=1"), "id=1", atMs, Value.of(value)));
    }

    private List<String> values() {
        return PlainMap.read(MemoryStore.chunksOn(tables), Selection.ALL).stream()
                .map(point -> point.get(3).toString())
                .toList();
    }

    private BlockCheck blockCheck() {
        return chunks.upkeep(Duration.ZERO, Duration.ZERO).blockCheck();
    }

    private void loseBlocks(Segment.State state) {
        tables.manifest(PlainMap.TRACK, BUCKET).segments().stream()
                .filter(segment -> segment.state() == state)
                .forEach(segment -> tables.deleteBlock(segment.id(), 0));
    }

    @Test
    void makesASegmentAgainThatABackupHasWithoutItsBlocks() {
        store.write(point(1, 1));
        store.compact();
        store.write(point(2, 2));
        chunks.upkeep(Duration.ZERO, Duration.ofHours(1)).run();
        loseBlocks(Segment.State.READY);
        assertThatThrownBy(this::values).hasMessageContaining("metric m in the 28 days from 1970-01-01");
        assertThat(blockCheck().run()).as("nothing is lost").isEmpty();

        store.compact();

        assertThat(values()).containsExactly("1", "2");
    }

    @Test
    void reportsLostBlocksUntilTheirBucketIsDeleted() {
        store.write(point(1, 1));
        store.compact();
        assertThat(blockCheck().run()).isEmpty();
        loseBlocks(Segment.State.SETTLED);
        store.compact();
        assertThatThrownBy(this::values).hasMessageContaining("is missing");
        BlockCheck check = blockCheck();
        assertThat(check.run()).get().asString().contains("lost points of metric m in the 28 days from 1970-01-01");
        assertThat(check.run()).as("between its passes").isPresent();

        store.delete("m", -5, Bucket.LENGTH_MS, Selection.ANY_SERIES);

        assertThat(values()).isEmpty();
        assertThat(check.run()).isEmpty();
    }

    @Test
    void freesADeletedBucketOfAMetricThatGetsNoMorePoints() {
        Instant[] now = {Instant.now()};
        var storage = new ChunkStorage(tables, () -> now[0], new Random(1)::nextLong, Runnable::run, 1 << 20);
        Upkeep upkeep = storage.upkeep(Duration.ofMinutes(10), Duration.ofHours(1));
        Runnable ninetyMinutes = () -> {
            for (int minute = 0; minute < 90; minute++) {
                now[0] = now[0].plusSeconds(60);
                upkeep.run();
            }
        };
        storage.write(PlainMap.TRACK, point(1, 1));
        ninetyMinutes.run();
        assertThat(upkeep.unsettled()).isZero();

        storage.clear(PlainMap.TRACK, BUCKET);
        ninetyMinutes.run();

        assertThat(tables.blockCount()).isZero();
        assertThat(upkeep.unsettled()).isZero();
    }

    @Test
    void readsAgainIfTheLogIsTrimmedMeanwhile() {
        Deque<Runnable> beforeReading = new ArrayDeque<>();
        var slow = new MemoryStore(MemoryStore.chunksOn(new MemoryTables(StorageFormat.SHARED_LOG) {
            @Override
            public synchronized void readLog(Track track, Bucket bucket, Versions versions, LogReader reader) {
                Optional.ofNullable(beforeReading.poll()).ifPresent(Runnable::run);
                super.readLog(track, bucket, versions, reader);
            }
        }));
        slow.write(point(1, 1));
        beforeReading.add(slow::compact);

        assertThat(PlainMap.read(slow.storage(), Selection.ALL)).hasSize(1);
    }

    @Test
    void keepsThePointsOfAWriterWhoseClockIsBehind() {
        StoredPoint plain = StoredPoint.read("m", Tags.parse("s=1"), "", 1, Value.of(1));
        store.write(List.of(plain));
        store.compact();

        new ChunkStorage(tables, InstantSource.fixed(Instant.EPOCH), () -> 0, Runnable::run, 1 << 20)
                .write(PlainMap.TRACK, List.of(plain.at(1, Value.of(2))));

        assertThat(values()).containsExactly("2");
    }

    @Test
    void writesWaitWhileCompactionsAreBehind() {
        Deque<Runnable> compactions = new ArrayDeque<>();
        var busy = new ChunkStorage(tables, InstantSource.system(), () -> 0, compactions::add, 1);

        assertThat(busy.write(PlainMap.TRACK, point(1, 1))).isCompleted();
        CompletionStage<Void> second = busy.write(PlainMap.TRACK, point(2, 2));
        assertThat(second).isNotDone();
        compactions.remove().run();

        assertThat(second).isCompleted();
    }

    @Test
    void rewritesMorePointsThanOneBlockTakes() {
        var random = new Random(1);
        var points = new Points.Builder(0);
        for (int i = 0; i < 300; i++) {
            var text = new StringBuilder("text=");
            random.ints(8000, 0x4e00, 0x9fff).forEach(text::appendCodePoint);
            points.add(i, Value.of(i), text.toString(), 1);
        }

        chunks.rewrite(PlainMap.TRACK, new Chunk.Unpacked("s=1", points.build()), keys -> keys);

        assertThat(values()).hasSize(300).startsWith("0").endsWith("299");
    }

    @Test
    @SlowTest
    void compactsACenturyOfMonthlyPoints() {
        store.write(IntStream.range(-600, 600)
                .mapToObj(month -> point(month * 2_629_800_000L, month).get(0))
                .toList());

        chunks.compact(PlainMap.TRACK);

        assertThat(tables.manifests(PlainMap.TRACK)).hasSize(1200).noneMatch(Manifest::hasLog);
        assertThat(values()).hasSize(1200).startsWith("-600").endsWith("599");
    }

    @Test
    void aSensorNeedsLessThanHalfAByteForEachPoint() {
        var random = new Random(1);
        double celsius = 15;
        List<StoredPoint> points = new ArrayList<>();
        for (int i = 0; i < 20_000; i++) {
            celsius += random.nextGaussian() * 0.15;
            points.addAll(point(i * 300_000L, Math.rint(celsius * 10) / 10));
        }
        store.write(points);
        store.compact();

        assertThat(tables.blockBytes()).isLessThan(9_200);
    }

    @ParameterizedTest
    @CsvSource({"0, -1, 0", "1, 0, 0", "0, 0, 0", "300001, 0, 1", "0, 300000, 1"})
    void unpacksAChunkOnlyIfARangeEndsInsideASummary(long afterStartMs, long afterEndMs, int pages) {
        store.write(IntStream.range(0, 8000)
                .mapToObj(i -> point(i * 300_000L, i).get(0))
                .toList());
        store.compact();
        long dayMs = Duration.ofDays(1).toMillis();
        var days = new Selection(2 * dayMs + afterStartMs, 5 * dayMs + afterEndMs, Selection.ANY_SERIES);
        Points expected = MemoryStore.chunksOn(tables)
                .scan(PlainMap.TRACK, Selection.ALL)
                .next()
                .points()
                .between(days.startMs(), days.endMs());
        long before = tables.pagesRead();

        Chunk part = chunks.scan(PlainMap.TRACK, days).next();
        List<Summary> summaries = new ArrayList<>();
        part.summarize(atMs -> Long.MAX_VALUE, summaries::add);
        assertThat(summaries.stream().reduce(Summary::plus)).contains(expected.summary(0, expected.size()));
        assertThat(part.count()).isEqualTo(expected.size());
        assertThat(tables.pagesRead() - before).isEqualTo(pages);

        summaries.clear();
        part.summarize(atMs -> atMs, summaries::add);
        assertThat(summaries).hasSize(expected.size()).startsWith(expected.summary(0, 1));
    }

    @Test
    @SlowTest
    void splitsManySeriesAndLongDetailsIntoBlocksThatCassandraTakes() {
        var random = new Random(1);
        var noise = new byte[4000];
        List<StoredPoint> points = new ArrayList<>();
        for (int i = 0; i < 5000; i++) {
            points.add(StoredPoint.read("m", Tags.parse("s=" + i), "", i, Value.of(i)));
            random.nextBytes(noise);
            points.add(StoredPoint.read(
                    "m", Tags.NONE, "text=" + HexFormat.of().formatHex(noise, 0, i < 1500 ? 4000 : 4), 7, Value.of(i)));
        }
        var model = new PlainMap();
        model.write(PlainMap.TRACK, points);
        store.write(points);
        List<Integer> sizes = new ArrayList<>();
        tables.readLog(
                PlainMap.TRACK,
                BUCKET,
                new Versions(0, Long.MAX_VALUE - 1),
                (version, entry) -> sizes.add(entry.length));
        store.compact();

        assertThat(sizes).hasSizeGreaterThan(5).allMatch(size -> size < 3_000_000);
        assertThat(PlainMap.read(chunks, Selection.ALL)).isEqualTo(model.expected(Selection.ALL));
    }
}
