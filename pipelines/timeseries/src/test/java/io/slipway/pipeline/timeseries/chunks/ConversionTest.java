package io.slipway.pipeline.timeseries.chunks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.pipeline.timeseries.core.Bucket;
import io.slipway.pipeline.timeseries.core.Layout;
import io.slipway.pipeline.timeseries.core.Point;
import io.slipway.pipeline.timeseries.core.Selection;
import io.slipway.pipeline.timeseries.core.StoreException;
import io.slipway.pipeline.timeseries.core.StoredPoint;
import io.slipway.pipeline.timeseries.core.Tags;
import io.slipway.pipeline.timeseries.core.Track;
import io.slipway.pipeline.timeseries.core.Value;
import io.slipway.pipeline.timeseries.query.PointRemover;
import io.slipway.pipeline.timeseries.testing.MemoryStore;
import io.slipway.pipeline.timeseries.testing.MemoryTables;
import io.slipway.pipeline.timeseries.testing.PlainMap;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Changes at the worst moments of a conversion, such as deletions that fail after their rows and are repeated. */
class ConversionTest {
    private static final Bucket BUCKET = Bucket.of(0);
    private static final Conversion.Progress SILENT = (done, total) -> {};
    private static final Point UNWANTED = point(1, "a");

    private final Deque<Runnable> afterReadingTheLog = new ArrayDeque<>();
    private boolean logIsDown;
    private final MemoryTables tables = new MemoryTables(StorageFormat.ROWS) {
        @Override
        public synchronized CompletableFuture<Void> append(Track track, Bucket bucket, long version, byte[] entry) {
            return logIsDown
                    ? CompletableFuture.failedFuture(StoreException.retry("timed out"))
                    : super.append(track, bucket, version, entry);
        }

        @Override
        public synchronized void readLog(Track track, Bucket bucket, Versions versions, LogReader reader) {
            super.readLog(track, bucket, versions, reader);
            Optional.ofNullable(afterReadingTheLog.poll()).ifPresent(Runnable::run);
        }
    };
    private final PlainMap rows = new PlainMap();
    private final ChunkStorage chunks = MemoryStore.chunksOn(tables);
    private final MemoryStore store = new MemoryStore(new ConvertibleStorage(rows, chunks, tables));
    private final Conversion conversion = new Conversion(store, rows, chunks, tables);

    private static Point point(long atMs, String id) {
        return new Point("m", Tags.parse("id=" + id + ",s=" + atMs), atMs, Value.of(1));
    }

    @BeforeEach
    void writeRows() {
        store.setLayout("m", new Layout(List.of("s"), "id"));
        write(UNWANTED);
        write(point(2, "b"));
        write(point(Bucket.LENGTH_MS, "c"));
    }

    @Test
    void aDeletedPointStaysDeleted() {
        copyUntil(Segment.State.READY);
        failsHalfWay(this::deletePoint);

        deletePoint();

        assertThat(timesAfterConversion()).containsExactly(2L, Bucket.LENGTH_MS);
    }

    @Test
    void aDeletedRangeStaysDeleted() {
        Runnable deleteRange = () -> store.delete("m", 0, 1, Selection.ANY_SERIES);
        copyUntil(Segment.State.READY);
        failsHalfWay(deleteRange);

        deleteRange.run();

        assertThat(timesAfterConversion()).containsExactly(2L, Bucket.LENGTH_MS);
    }

    @Test
    void aCorrectedPointDoesNotCountTwice() {
        copyUntil(Segment.State.READY);
        write(point(3, "a"));
        failsHalfWay(() -> store.removeSuperseded("m", BUCKET));

        store.removeSuperseded("m", BUCKET);

        assertThat(timesAfterConversion()).containsExactly(2L, 3L, Bucket.LENGTH_MS);
    }

    /** The copy may have read the point already, which is then in neither rows nor chunks. */
    @Test
    void singlePointsAreNotDeletedWhileTheirBucketIsCopied() {
        whileCopying(() -> {
            assertThatThrownBy(this::deletePoint).hasMessageContaining("metric m in the 28 days from 1970-01-01");
            new PointRemover(store).remove(List.of(point(Bucket.LENGTH_MS, "c")));
        });
        deletePoint();

        assertThat(timesAfterConversion()).containsExactly(2L);
    }

    @Test
    void aStoppedPlanDoesNotKeepPointsFromBeingDeleted() {
        copyUntil(Segment.State.WRITING);

        deletePoint();

        assertThat(timesAfterConversion()).containsExactly(2L, Bucket.LENGTH_MS);
    }

    @Test
    void aCopyThatAnotherProcessGivesUpDoesNotCount() {
        Runnable giveUp = () -> {
            conversion.abandonCopies();
            deletePoint();
        };

        assertThatThrownBy(() -> whileCopying(giveUp)).hasMessageContaining("start the plan again");

        assertThat(timesAfterConversion()).containsExactly(2L, Bucket.LENGTH_MS);
    }

    @Test
    void aCorrectionThatFailsDuringTheCopyDoesNotCountTwiceAfterTheSwitch() {
        write(point(3, "a"));

        whileCopying(() -> failsHalfWay(() -> store.removeSuperseded("m", BUCKET)));

        assertThat(times()).containsExactly(2L, 3L, Bucket.LENGTH_MS);
    }

    @Test
    void aRepeatedCorrectionFindsWhatOnlyTheChunksStillHave() {
        copyUntil(Segment.State.READY);
        write(point(3, "a"));
        failsHalfWay(() -> store.removeSuperseded("m", BUCKET));

        assertThat(store.removeSuperseded("m", BUCKET)).isOne();
    }

    @Test
    void aRangeTakesTheSeriesAndBucketsThatOnlyAnOutdatedProgramHasWritten() {
        conversion.copy(SILENT);
        rows.write(PlainMap.TRACK, plain(1));
        rows.write(PlainMap.TRACK, List.of(plain(1).get(0).at(-5, Value.of(1))));

        store.delete("m", -9, 9, Selection.ANY_SERIES);

        assertThat(timesAfterConversion()).containsExactly(Bucket.LENGTH_MS);
    }

    @Test
    void aRowThatSeemsMissingDoesNotReplaceALaterValue() {
        conversion.copy(SILENT);
        write(point(4, "d")); // so that each look at the chunks reads the log
        rows.write(PlainMap.TRACK, plain(1));
        afterReadingTheLog.add(() -> {});
        afterReadingTheLog.add(() -> new ConvertibleStorage(rows, chunks, tables).write(PlainMap.TRACK, plain(2)));

        conversion.verify(SILENT);

        assertThat(afterReadingTheLog).isEmpty();
        assertThat(PlainMap.read(chunks, Selection.ALL)).contains(List.of("s=5", 5L, "", Value.of(2)));
    }

    private static List<StoredPoint> plain(long value) {
        return List.of(StoredPoint.read("m", Tags.parse("s=5"), "", 5, Value.of(value)));
    }

    private void write(Point point) {
        StoreException.await(
                store.write(List.of(StoredPoint.of(point, store.layouts()).withVersion(store.nextVersionUs()))));
    }

    private void deletePoint() {
        new PointRemover(store).remove(List.of(UNWANTED));
    }

    /** Stops the conversion when the copy of the first bucket has this state. */
    private void copyUntil(Segment.State state) {
        assertThatThrownBy(() -> conversion.copy((done, total) -> {
                    if (tables.manifest(PlainMap.TRACK, BUCKET).segments().stream()
                            .anyMatch(segment -> segment.state() == state)) {
                        throw new IllegalStateException("stopped");
                    }
                }))
                .hasMessage("stopped");
    }

    /** Converts, and does something else when the rows of the first bucket have been read. */
    private void whileCopying(Runnable meanwhile) {
        Deque<Runnable> once = new ArrayDeque<>(List.of(meanwhile));
        conversion.copy((done, total) -> {
            if (tables.manifest(PlainMap.TRACK, BUCKET).isCopyingRows()) {
                Optional.ofNullable(once.poll()).ifPresent(Runnable::run);
            }
        });
        assertThat(once).isEmpty();
    }

    private void failsHalfWay(Runnable deletion) {
        logIsDown = true;
        assertThatThrownBy(deletion::run).hasMessage("timed out");
        logIsDown = false;
    }

    private List<Object> timesAfterConversion() {
        conversion.copy(SILENT);
        assertThat(conversion.verify(SILENT)).isZero();
        conversion.dropRows();
        return times();
    }

    private List<Object> times() {
        return PlainMap.read(store.storage(), Selection.ALL).stream()
                .map(point -> point.get(1))
                .sorted()
                .toList();
    }
}
