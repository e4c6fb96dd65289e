package io.slipway.pipeline.timeseries.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.pipeline.timeseries.core.Bucket;
import io.slipway.pipeline.timeseries.core.StoredPoint;
import io.slipway.pipeline.timeseries.core.Value;
import java.util.HashSet;
import java.util.Objects;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class BatcherTest {
    /** Memory of a row with one character of detail and an empty message. */
    private static final long ROW = 402;

    private final OffsetTracker.Chunk chunk = new OffsetTracker().add(100_000, 100_000);

    @Test
    void isReadyWhenFull() {
        var batcher = new Batcher(3, 100_000);
        add(batcher, "a", 0, 1);
        add(batcher, "b", 0, 1);
        add(batcher, "a", 0, 1);
        assertThat(batcher.next(0, 1000)).isNull();

        add(batcher, "a", 0, 1);

        assertThat(batcher.next(0, 1000).rows())
                .hasSize(3)
                .allMatch(row -> row.point().series().equals("a"));
        assertThat(batcher.next(0, 1000)).isNull();
        assertThat(batcher.bufferedBytes()).isEqualTo(ROW);
    }

    @Test
    void isReadyAfterTheLingerTimeOldestFirst() {
        var batcher = new Batcher(3, 100_000);
        add(batcher, "a", 0, 1);
        add(batcher, "b", 10, 1);

        assertThat(batcher.next(999, 1000)).isNull();
        assertThat(batcher.next(1000, 1000).rows().get(0).point().series()).isEqualTo("a");
        assertThat(batcher.next(1000, 1000)).isNull();
        assertThat(batcher.next(1010, 1000).rows().get(0).point().series()).isEqualTo("b");
    }

    @Test
    void isReadyWhenItsSeriesReachesTheNextBucket() {
        var batcher = new Batcher(3, 100_000);
        addAt(batcher, "a", 0);
        addAt(batcher, "b", 0);
        addAt(batcher, "a", Bucket.LENGTH_MS);

        assertThat(batcher.next(0, 1000).points()).singleElement().satisfies(point -> {
            assertThat(point.series()).isEqualTo("a");
            assertThat(point.bucket()).isEqualTo(new Bucket(0));
        });
        assertThat(batcher.next(0, 1000)).isNull();
    }

    @Test
    void keepsBatchesLargeIfRowsAreNotSortedByTime() {
        var random = new SplittableRandom(3);
        var batcher = new Batcher(100, Long.MAX_VALUE);
        for (int row = 0; row < 100_000; row++) {
            addAt(batcher, "a", random.nextLong(50 * Bucket.LENGTH_MS));
        }

        assertThat(batcher.readyBatches()).as("1000 if all were full").isLessThan(1150);
    }

    @Test
    void writesARareSeriesAlthoughFullBatchesNeverRunOut() {
        var batcher = new Batcher(2, 100_000);
        add(batcher, "rare", 0, 1);
        var written = new StringBuilder();
        for (long now = 0; now < 8000; now += 1000) {
            add(batcher, "a", now, 1);
            add(batcher, "a", now, 1);
            written.append(batcher.next(now, 1000).points().get(0).series()).append(' ');
        }

        assertThat(written).hasToString("a a a a a a rare a ");
    }

    @Test
    void isReadyWhenTheBufferIsFull() {
        var batcher = new Batcher(10, 4 * ROW);
        for (String series : new String[] {"a", "b", "c", "d"}) {
            add(batcher, series, 0, 1);
        }
        assertThat(batcher.bufferedBytes()).isEqualTo(4 * ROW);
        assertThat(batcher.isFull()).isFalse();
        assertThat(batcher.next(0, 1_000_000)).isNull();

        add(batcher, "e", 0, 1);

        assertThat(batcher.isFull()).isTrue();
        assertThat(batcher.next(0, 1_000_000).rows().get(0).point().series()).isEqualTo("a");
        assertThat(batcher.next(0, 1_000_000)).isNull();
    }

    @Test
    void staysBelowTheSizeThatCassandraRefuses() {
        var batcher = new Batcher(1000, 1);
        for (int i = 0; i < 100; i++) {
            add(batcher, "a", 0, 5000);
        }
        int rows = 0;
        for (Batcher.Batch batch = batcher.next(0, 0); batch != null; batch = batcher.next(0, 0)) {
            assertThat(batch.rows().stream()
                            .mapToInt(row -> row.point().sizeBytes())
                            .sum())
                    .isLessThan(50 * 1024);
            rows += batch.rows().size();
        }
        assertThat(rows).isEqualTo(100);
    }

    @Test
    void losesNoRowAndMixesNoPartitions() {
        var random = new SplittableRandom(7);
        var batcher = new Batcher(20, 200 * ROW);
        var seen = new HashSet<Long>();
        long now = 0;
        for (int i = 0; i < 20_000; i++) {
            now += random.nextInt(2);
            StoredPoint placed = new StoredPoint(
                    "m", "s" + random.nextInt(30), new Bucket(random.nextInt(3)), i, "", 0, Value.of(1));
            batcher.add(new Batcher.Pending(placed, message(), chunk), now);
            for (Batcher.Batch batch = batcher.next(now, 50); batch != null; batch = batcher.next(now, 50)) {
                take(batch, seen);
            }
        }
        for (Batcher.Batch batch = batcher.next(now + 50, 50); batch != null; batch = batcher.next(now + 50, 50)) {
            take(batch, seen);
        }
        assertThat(seen).hasSize(20_000);
        assertThat(batcher.bufferedBytes()).isZero();
        assertThat(batcher.bufferedRows()).isZero();
    }

    private static void take(Batcher.Batch batch, HashSet<Long> seen) {
        StoredPoint first = batch.rows().get(0).point();
        assertThat(batch.rows()).hasSizeLessThanOrEqualTo(20);
        for (Batcher.Pending row : batch.rows()) {
            assertThat(row.point().series()).isEqualTo(first.series());
            assertThat(row.point().bucket()).isEqualTo(first.bucket());
            assertThat(seen.add(row.point().atMs())).isTrue();
        }
    }

    @Test
    void writesOneBatchOfAMetricAtATime() {
        var batcher = new Batcher(1, Long.MAX_VALUE);
        batcher.setByMetric(true);
        addAt(batcher, "a", 1);
        addAt(batcher, "b", Bucket.LENGTH_MS);
        Batcher.Batch first = Objects.requireNonNull(batcher.next(0, 0));
        addAt(batcher, "a", 1);

        assertThat(first.rows()).hasSize(2);
        assertThat(batcher.next(60_000, 0)).as("the correction waits").isNull();
        batcher.finished(first);
        assertThat(batcher.next(60_000, 0)).isNotNull();
    }

    private void addAt(Batcher batcher, String series, long at) {
        StoredPoint placed = new StoredPoint("m", series, Bucket.of(at), at, "", 0, Value.of(1));
        batcher.add(new Batcher.Pending(placed, message(), chunk), 0);
    }

    private void add(Batcher batcher, String series, long now, int detail) {
        StoredPoint placed = new StoredPoint("m", series, new Bucket(0), 5, "x".repeat(detail), 0, Value.of(1));
        batcher.add(new Batcher.Pending(placed, message(), chunk), now);
    }

    private static Received message() {
        return new Received("t", 0, 0, 0, new byte[0]);
    }
}
