package io.slipway.pipeline.timeseries.ingest.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.pipeline.timeseries.model.Bucket;
import io.slipway.pipeline.timeseries.model.StoredPoint;
import io.slipway.pipeline.timeseries.model.Value;
import java.util.HashSet;
import java.util.Objects;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class BatcherTest {
    /** Memory of a row with one character of detail and an empty message. */
    private static final long ROW = 402;

    /** A batch is full with two details of this length. */
    private static final int HALF = 250 * 1024;

    private final OffsetTracker.Chunk chunk = new OffsetTracker().add(100_000, 100_000);

    @Test
    void isReadyWhenFull() {
        var batcher = new Batcher(3, Long.MAX_VALUE);
        add(batcher, "a", 0, HALF);
        add(batcher, "b", 0, 1);
        add(batcher, "a", 0, HALF);
        assertThat(batcher.next(0, 1000)).isNull();

        add(batcher, "a", 0, HALF);

        assertThat(batcher.next(0, 1000).points())
                .hasSize(2)
                .allMatch(point -> point.metric().equals("a"));
        assertThat(batcher.next(0, 1000)).isNull();
        assertThat(batcher.bufferedRows()).isEqualTo(2);
    }

    @Test
    void isReadyAfterTheLingerTimeOldestFirst() {
        var batcher = new Batcher(3, 100_000);
        add(batcher, "a", 0, 1);
        add(batcher, "b", 10, 1);

        assertThat(batcher.next(999, 1000)).isNull();
        assertThat(batcher.next(1000, 1000).rows().get(0).point().metric()).isEqualTo("a");
        assertThat(batcher.next(1000, 1000)).isNull();
        assertThat(batcher.next(1010, 1000).rows().get(0).point().metric()).isEqualTo("b");
    }

    @Test
    void writesARareMetricAlthoughFullBatchesNeverRunOut() {
        var batcher = new Batcher(2, Long.MAX_VALUE);
        add(batcher, "rare", 0, 1);
        add(batcher, "a", 0, HALF);
        var written = new StringBuilder();
        for (long now = 0; now < 8000; now += 1000) {
            add(batcher, "a", now, HALF);
            add(batcher, "a", now, HALF);
            Batcher.Batch batch = batcher.next(now, 1000);
            batcher.finished(batch);
            written.append(batch.points().get(0).metric()).append(' ');
        }

        assertThat(written).hasToString("a a a a a a rare a ");
    }

    @Test
    void isReadyWhenTheBufferIsFull() {
        var batcher = new Batcher(10, 4 * ROW);
        for (String metric : new String[] {"a", "b", "c", "d"}) {
            add(batcher, metric, 0, 1);
        }
        assertThat(batcher.bufferedBytes()).isEqualTo(4 * ROW);
        assertThat(batcher.isFull()).isFalse();
        assertThat(batcher.next(0, 1_000_000)).isNull();

        add(batcher, "e", 0, 1);

        assertThat(batcher.isFull()).isTrue();
        assertThat(batcher.next(0, 1_000_000).rows().get(0).point().metric()).isEqualTo("a");
        assertThat(batcher.next(0, 1_000_000)).isNull();
    }

    @Test
    void losesNoRowAndMixesNoMetrics() {
        var random = new SplittableRandom(7);
        var batcher = new Batcher(20, 200 * ROW);
        var seen = new HashSet<Long>();
        long now = 0;
        for (int i = 0; i < 20_000; i++) {
            now += random.nextInt(2);
            StoredPoint placed = new StoredPoint(
                    "m" + random.nextInt(30), "s", new Bucket(random.nextInt(3)), i, "", 0, Value.of(1));
            batcher.add(new Batcher.Pending(placed, message(), chunk), now);
            for (Batcher.Batch batch = batcher.next(now, 50); batch != null; batch = batcher.next(now, 50)) {
                take(batch, seen);
                batcher.finished(batch);
            }
        }
        for (Batcher.Batch batch = batcher.next(now + 50, 50); batch != null; batch = batcher.next(now + 50, 50)) {
            take(batch, seen);
            batcher.finished(batch);
        }
        assertThat(seen).hasSize(20_000);
        assertThat(batcher.bufferedBytes()).isZero();
        assertThat(batcher.bufferedRows()).isZero();
    }

    private static void take(Batcher.Batch batch, HashSet<Long> seen) {
        StoredPoint first = batch.rows().get(0).point();
        for (Batcher.Pending row : batch.rows()) {
            assertThat(row.point().metric()).isEqualTo(first.metric());
            assertThat(seen.add(row.point().atMs())).isTrue();
        }
    }

    @Test
    void writesOneBatchOfAMetricAtATime() {
        var batcher = new Batcher(1, Long.MAX_VALUE);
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

    private void add(Batcher batcher, String metric, long now, int detail) {
        StoredPoint placed = new StoredPoint(metric, "s", new Bucket(0), 5, "x".repeat(detail), 0, Value.of(1));
        batcher.add(new Batcher.Pending(placed, message(), chunk), now);
    }

    private static Received message() {
        return new Received("t", 0, 0, 0, new byte[0]);
    }
}
