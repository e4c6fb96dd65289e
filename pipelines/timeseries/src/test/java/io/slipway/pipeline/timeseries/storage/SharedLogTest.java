package io.slipway.pipeline.timeseries.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.pipeline.timeseries.model.Bucket;
import io.slipway.pipeline.timeseries.model.Deletion;
import io.slipway.pipeline.timeseries.model.PointSource;
import io.slipway.pipeline.timeseries.model.Selection;
import io.slipway.pipeline.timeseries.model.StoreException;
import io.slipway.pipeline.timeseries.model.StoredPoint;
import io.slipway.pipeline.timeseries.model.Tags;
import io.slipway.pipeline.timeseries.model.Track;
import io.slipway.pipeline.timeseries.model.Value;
import io.slipway.pipeline.timeseries.storage.compaction.Cleaner;
import io.slipway.pipeline.timeseries.storage.compaction.Compactor;
import io.slipway.pipeline.timeseries.storage.compaction.Upkeep;
import io.slipway.pipeline.timeseries.storage.head.SharedReader;
import io.slipway.pipeline.timeseries.storage.segments.SegmentReader;
import io.slipway.pipeline.timeseries.storage.tables.ChunkTables;
import io.slipway.pipeline.timeseries.storage.tables.Segment;
import io.slipway.pipeline.timeseries.storage.tables.StorageFormat;
import io.slipway.pipeline.timeseries.storage.tables.Versions;
import io.slipway.pipeline.timeseries.storage.wal.LogWriter;
import io.slipway.pipeline.timeseries.storage.wal.OwnEntries;
import io.slipway.pipeline.timeseries.storage.wal.SharedWriter;
import io.slipway.pipeline.timeseries.testing.MemoryStore;
import io.slipway.pipeline.timeseries.testing.MemoryTables;
import io.slipway.pipeline.timeseries.testing.PlainMap;
import java.lang.reflect.Proxy;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What the shared log costs in accesses to the tables, and how it behaves when parts of it fail. */
class SharedLogTest {
    private static final Bucket BUCKET = Bucket.of(0);
    private static final Duration HOUR = Duration.ofHours(1);

    private final MemoryTables tables = new MemoryTables(StorageFormat.SHARED_LOG);
    private final List<String> accesses = new ArrayList<>();
    private final Deque<Runnable> slowAppends = new ArrayDeque<>();
    private final Random ids = new Random(1);
    private final Deque<Runnable> beforeSharedReads = new ArrayDeque<>();
    private final Deque<Runnable> afterStateReads = new ArrayDeque<>();
    private boolean slow;
    private boolean failsAfterAppend;
    private long nowMs = 1;
    private final ChunkStorage writer = process(ChunkStorage.LOG_WEIGHT);
    private final ChunkStorage reader = process(ChunkStorage.LOG_WEIGHT);

    private ChunkStorage process(long logWeight) {
        var watched = (ChunkTables) Proxy.newProxyInstance(
                ChunkTables.class.getClassLoader(), new Class<?>[] {ChunkTables.class}, (proxy, method, arguments) -> {
                    accesses.add(method.getName());
                    if (method.getName().equals("readShared")) {
                        Optional.ofNullable(beforeSharedReads.poll()).ifPresent(Runnable::run);
                    }
                    Object result = method.invoke(tables, arguments);
                    if (method.getName().equals("state")) {
                        Optional.ofNullable(afterStateReads.poll()).ifPresent(Runnable::run);
                    }
                    if (failsAfterAppend && method.getName().equals("appendShared")) {
                        return CompletableFuture.failedFuture(StoreException.retry("timeout"));
                    }
                    return slow && method.getName().equals("appendShared")
                            ? CompletableFuture.runAsync(() -> {}, slowAppends::add)
                            : result;
                });
        return new ChunkStorage(watched, () -> Instant.ofEpochMilli(nowMs++), ids::nextLong, Runnable::run, logWeight);
    }

    private static List<StoredPoint> point(String metric, long atMs, long value) {
        return List.of(StoredPoint.read(metric, Tags.parse("s=1"), "", atMs, Value.of(value)));
    }

    private static Map<Track, List<StoredPoint>> scrape(int metrics, long atMs) {
        return Track.group(
                IntStream.range(0, metrics)
                        .mapToObj(i -> point("m" + i, atMs, i).get(0))
                        .toList(),
                Track::pointsOf);
    }

    private static long countAll(PointSource source) {
        long[] points = {0};
        source.metricNames()
                .forEach(metric -> source.scan(Track.pointsOf(metric), Selection.ALL)
                        .forEach((tags, chunk) -> points[0] += chunk.count()));
        return points[0];
    }

    private List<String> values() {
        return PlainMap.read(reader.forQuery(), Selection.ALL).stream()
                .map(point -> point.get(3).toString())
                .toList();
    }

    private void round(Duration keepReplaced) {
        process(ChunkStorage.LOG_WEIGHT).upkeep(Duration.ZERO, keepReplaced).run();
    }

    @Test
    void aWriteOfManyMetricsIsOneEntry() {
        accesses.clear();

        assertThat(writer.write(scrape(400, 1))).isCompleted();

        assertThat(accesses).containsOnlyOnce("appendShared").hasSizeLessThanOrEqualTo(3);
        assertThat(countAll(reader)).isEqualTo(400);
    }

    @Test
    void aScrapeOfManySeriesGoesToTheSharedLogInEntriesOfLimitedSize() {
        var random = new Random(2);
        List<StoredPoint> scrape = IntStream.range(0, 25_000)
                .mapToObj(i -> Tags.parse("id=" + new BigInteger(800, random).toString(36)))
                .map(tags -> StoredPoint.read("m", tags, "", 1, Value.of(1)))
                .toList();
        assertThat(writer.write(PlainMap.TRACK, scrape)).isCompleted();

        assertThat(accesses).doesNotContain("append");
        assertThat(tables.sharedEntries()).isGreaterThan(3);
        assertThat(countAll(reader)).isEqualTo(25_000);
    }

    @Test
    void writesThatComeDuringAnAppendShareTheNextAndKeepTheirOrder() {
        slow = true;
        CompletionStage<Void> first = writer.write(PlainMap.TRACK, point("m", 1, 1));
        List<CompletionStage<Void>> later = IntStream.rangeClosed(2, 50)
                .mapToObj(value -> writer.write(PlainMap.TRACK, point("m", 2, value)))
                .toList();

        assertThat(first).isNotDone();
        slowAppends.remove().run();
        assertThat(first).isCompleted();
        assertThat(later).allSatisfy(write -> assertThat(write).isNotDone());
        slowAppends.remove().run();

        assertThat(later).allSatisfy(write -> assertThat(write).isCompleted());
        assertThat(tables.sharedEntries()).isEqualTo(2);
        assertThat(values()).containsExactly("1", "50");
    }

    @Test
    void aQueryOfManyMetricsOnlyReadsWhatIsNew() {
        writer.write(scrape(20, 1));
        round(HOUR);
        assertThat(countAll(reader.forQuery())).isEqualTo(20);
        writer.write(scrape(20, 2));
        accesses.clear();

        assertThat(countAll(reader.forQuery())).isEqualTo(40);

        assertThat(accesses).containsExactly("sharedHeads", "readShared", "sharedHeads");
    }

    @Test
    void aWriterQueriesAndCompactsWithoutReadingItsEntriesBack() {
        Upkeep upkeep = writer.upkeep(Duration.ZERO, Duration.ZERO);
        writer.write(scrape(20, 1));
        assertThat(countAll(writer.forQuery())).isEqualTo(20);
        writer.write(scrape(20, 2));

        upkeep.compactSharedLog();

        assertThat(tables.blockCount()).isEqualTo(20);
        assertThat(accesses).doesNotContain("readShared", "readLog");
        assertThat(countAll(reader)).isEqualTo(40);
    }

    @Test
    void aCompactionFromMemoryHasTheEntryWhoseWriterHasJustReadTheSeal() {
        writer.write(scrape(1, 1));
        afterStateReads.add(writer.upkeep(Duration.ZERO, Duration.ZERO)::compactSharedLog);

        assertThat(writer.write(scrape(1, 2))).isCompleted();

        assertThat(tables.blockCount()).isOne();
        assertThat(countAll(reader)).isEqualTo(2);
    }

    @Test
    void aWriterSeesWhatAFailedAppendHasStored() {
        writer.write(scrape(1, 1));
        failsAfterAppend = true;
        assertThat(writer.write(scrape(1, 2))).isCompletedExceptionally();
        failsAfterAppend = false;
        writer.write(scrape(1, 3));

        assertThat(countAll(writer)).isEqualTo(countAll(reader)).isEqualTo(3);
    }

    @Test
    void writersGetPartitionsOfTheirOwnOnlyAfterACheckpointThatTheLastReleaseRefuses() {
        Upkeep upkeep = process(ChunkStorage.LOG_WEIGHT).upkeep(HOUR, HOUR);
        upkeep.run();
        upkeep.spreadLog(() -> false);
        IntStream.range(0, 2).forEach(atMs -> writer.write(scrape(1, atMs)));
        assertThat(writers()).allMatch(number -> number <= ChunkTables.OWN_PARTITION);
        assertThat(kindOfCheckpoint()).isEqualTo(4);

        upkeep.spreadLog(() -> true);
        assertThat(kindOfCheckpoint()).isEqualTo(5);
        IntStream.range(2, 4).forEach(atMs -> writer.write(scrape(1, atMs)));
        IntStream.range(4, 6).forEach(atMs -> reader.write(scrape(1, atMs)));

        assertThat(writers())
                .filteredOn(number -> number > ChunkTables.OWN_PARTITION)
                .hasSize(2);
        assertThat(countAll(writer)).isEqualTo(countAll(reader)).isEqualTo(6);
        round(HOUR);
        assertThat(kindOfCheckpoint()).isEqualTo(5);
    }

    private Set<Long> writers() {
        return tables.sharedHeads().join().keySet();
    }

    private int kindOfCheckpoint() {
        List<byte[]> entries = new ArrayList<>();
        tables.readShared(ChunkTables.CHECKPOINTS, new Versions(0, Long.MAX_VALUE), (version, one) -> entries.add(one));
        return entries.getLast()[0];
    }

    @Test
    void aQuerySeesLargeWritesAndDeletionsOfAnotherProcess() {
        round(HOUR);
        assertThat(countAll(reader.forQuery())).isZero();
        assertThat(values()).isEmpty();

        writer.write(
                PlainMap.TRACK,
                IntStream.range(0, 1000).mapToObj(i -> point("m", i, i).get(0)).toList());
        assertThat(tables.tracks()).containsKey(PlainMap.TRACK);
        assertThat(countAll(reader.forQuery())).isEqualTo(1000);
        writer.compact(PlainMap.TRACK);
        writer.delete(PlainMap.TRACK, List.of(Deletion.between("s=1", 1, 999)));
        assertThat(values()).containsExactly("0");
        writer.clear(PlainMap.TRACK, BUCKET);
        assertThat(values()).isEmpty();
    }

    @Test
    void largeWritesNeedOneNoticeForEachCheckpoint() {
        for (int write = 1; write <= 6; write++) {
            if (write % 3 == 1) {
                round(HOUR);
                assertThat(countAll(reader.forQuery())).isEqualTo(1000L * (write - 1));
            }
            accesses.clear();

            writer.write(
                    PlainMap.TRACK,
                    IntStream.range(1000 * write, 1000 * write + 1000)
                            .mapToObj(i -> point("m", i, i).get(0))
                            .toList());

            assertThat(accesses.contains("appendShared")).isEqualTo(write % 3 == 1);
            assertThat(countAll(reader.forQuery())).isEqualTo(1000L * write);
        }
    }

    @Test
    void aQueryStartsAgainIfTheLogIsTrimmedWhileItIsRead() {
        round(HOUR);
        assertThat(values()).isEmpty();
        writer.write(PlainMap.TRACK, point("m", 1, 1));
        beforeSharedReads.add(new MemoryStore(writer)::compact);

        assertThat(values()).containsExactly("1");
        assertThat(tables.sharedEntries()).isOne();
    }

    @Test
    void noCachedManifestLeadsToBlocksThatAreGone() {
        round(HOUR);
        writer.write(PlainMap.TRACK, point("m", 1, 1));
        writer.compact(PlainMap.TRACK);
        assertThat(reader.forQuery().buckets(PlainMap.TRACK, 0, 9)).containsExactly(BUCKET);
        writer.write(PlainMap.TRACK, point("m", 2, 2));
        writer.compact(PlainMap.TRACK);
        InstantSource clock = () -> Instant.ofEpochMilli(nowMs++);
        var compactor = new Compactor(
                tables,
                new SharedReader(tables, clock, new OwnEntries(0)),
                new SegmentReader(tables, 0),
                clock,
                ids::nextLong,
                1);
        var notices = new SharedWriter(
                tables, new LogWriter(tables, clock, compactor::compact, Runnable::run, 1), new OwnEntries(0), 7, 1);

        new Cleaner(tables, notices, clock, Duration.ZERO).clean(tables.manifest(PlainMap.TRACK, BUCKET));

        assertThat(tables.blockCount()).isOne();
        assertThat(values()).containsExactly("1", "2");
    }

    @Test
    void withoutCheckpointsTheLogStopsGrowingAndAfterOneItIsUsedAgain() {
        ChunkStorage busy = process(10_000);
        IntStream.range(0, 200).forEach(atMs -> busy.write(scrape(10, atMs)));

        assertThat(new SharedReader(tables, InstantSource.system(), new OwnEntries(0))
                        .view()
                        .weight())
                .isBetween(50_000L, 60_000L);
        assertThat(countAll(reader.forQuery())).isEqualTo(2000);

        round(HOUR);
        busy.write(scrape(10, 200));
        accesses.clear();
        busy.write(scrape(10, 201));
        assertThat(accesses).doesNotContain("append");
    }

    @Test
    void aFullLogIsCompactedBeforeItsTime() {
        Upkeep upkeep = process(1000).upkeep(HOUR, HOUR);
        upkeep.run();
        writer.write(scrape(1, 1));
        upkeep.compactSharedLog();
        assertThat(tables.blockCount()).isZero();

        writer.write(scrape(10, 2));
        upkeep.compactSharedLog();

        assertThat(tables.blockCount()).isEqualTo(10);
    }

    @Test
    void aBusyWriterBesideIdleOnesGetsItsCompactionsInTime() {
        Upkeep upkeep = process(10_000).upkeep(HOUR, HOUR);
        upkeep.run();
        ChunkStorage busy = process(10_000);

        for (int atMs = 0; atMs < 300; atMs++) {
            writer.write(scrape(1, atMs));
            reader.write(scrape(1, atMs));
            busy.write(scrape(10, atMs));
            upkeep.compactSharedLog();
        }

        assertThat(accesses).doesNotContain("append");
        assertThat(countAll(reader)).isEqualTo(3000);
    }

    /** A backup copies nodes and tables at different times. */
    @Test
    void pointsOutliveTheLossOfARecentSegment() {
        writer.write(PlainMap.TRACK, point("m", 1, 1));
        round(HOUR);
        tables.forget(
                PlainMap.TRACK,
                BUCKET,
                tables.manifest(PlainMap.TRACK, BUCKET).segments().get(0).id());

        assertThat(values()).containsExactly("1");
        new MemoryStore(writer).compact();
        assertThat(tables.sharedEntries()).isOne();
        assertThat(values()).containsExactly("1");
    }

    @Test
    void aLongLogIsCompactedAgainInParts() {
        IntStream.range(0, 200).forEach(atMs -> writer.write(PlainMap.TRACK, point("m", atMs, atMs)));
        round(HOUR);
        tables.deleteBlock(
                tables.manifest(PlainMap.TRACK, BUCKET).segments().get(0).id(), 0);

        process(1000).upkeep(Duration.ZERO, HOUR).run();

        assertThat(tables.manifest(PlainMap.TRACK, BUCKET).segments()).hasSizeGreaterThan(2);
        assertThat(values()).hasSize(200);
    }

    @Test
    void aDamagedMetricKeepsItsPointsInTheLogAndHoldsUpNoOther() {
        writer.write(PlainMap.TRACK, point("m", 1, 1));
        new MemoryStore(writer).compact();
        tables.deleteBlock(
                tables.manifest(PlainMap.TRACK, BUCKET).segments().get(0).id(), 0);
        writer.write(PlainMap.TRACK, point("m", 2, 2));
        writer.write(scrape(1, 2));

        for (int round = 0; round < 3; round++) {
            assertThatThrownBy(() -> round(Duration.ZERO)).hasMessageContaining("metric m in the 28 days");
        }

        assertThat(tables.manifest(Track.pointsOf("m0"), BUCKET).segments())
                .allMatch(Segment::isFinal)
                .hasSize(1);
        assertThat(PlainMap.read(reader, new Selection(2, 2, Selection.ANY_SERIES)))
                .hasSize(1);
    }
}
