package io.slipway.pipeline.timeseries.ingest.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.pipeline.timeseries.model.Bucket;
import io.slipway.pipeline.timeseries.model.StoredPoint;
import io.slipway.pipeline.timeseries.model.Value;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class BackpressureTest {
    private static final long MAX_BYTES = 100_000;

    private final Backpressure backpressure = new Backpressure(MAX_BYTES, 4);
    private final Batcher batcher = new Batcher(1000, Backpressure.bufferLimit(MAX_BYTES));
    private int rows;

    @Test
    void pausesWhenTheBufferIsFull() {
        while (batcher.bufferedBytes() <= MAX_BYTES) {
            assertThat(backpressure.isPaused(batcher, 0)).isFalse();
            add();
        }

        assertThat(backpressure.isPaused(batcher, 0)).isTrue();
    }

    @Test
    void pausesWhileEnoughBatchesAreReadyAndResumesBeforeTheyRunOut() {
        var singleRows = new Batcher(1, Long.MAX_VALUE);
        var roomy = new Backpressure(Long.MAX_VALUE, 4);
        while (!roomy.isPaused(singleRows, 0)) {
            add(singleRows, "m", "x".repeat(300 * 1024));
        }
        assertThat(singleRows.readyBatches()).isEqualTo(5);

        while (roomy.isPaused(singleRows, 0)) {
            singleRows.finished(Objects.requireNonNull(singleRows.next(0, 0)));
        }
        assertThat(singleRows.readyBatches()).isEqualTo(2);
    }

    @Test
    void neverPausesWhileNoBatchIsReady() {
        while (!backpressure.isPaused(batcher, 0)) {
            add();
        }
        int written = 0;
        while (batcher.next(0, Long.MAX_VALUE) != null) {
            written++;
        }

        assertThat(written).isPositive();
        assertThat(batcher.bufferedBytes()).isPositive();
        assertThat(backpressure.isPaused(batcher, 0)).isFalse();
    }

    @Test
    void pausesWhileTooManyDeadLettersAreInFlight() {
        assertThat(backpressure.isPaused(batcher, 10_000)).isFalse();
        assertThat(backpressure.isPaused(batcher, 10_001)).isTrue();
        assertThat(backpressure.isPaused(batcher, 5_001)).isTrue();
        assertThat(backpressure.isPaused(batcher, 5_000)).isFalse();
        assertThat(backpressure.isPaused(batcher, 10_000)).isFalse();
    }

    @Test
    void waitsForLargerBatchesOnlyWhileTheStoreIsBusy() {
        assertThat(Backpressure.lingerMs(0, 128)).isEqualTo(100);
        assertThat(Backpressure.lingerMs(31, 128)).isEqualTo(100);
        assertThat(Backpressure.lingerMs(32, 128)).isEqualTo(1000);
        assertThat(Backpressure.lingerMs(0, 1)).isEqualTo(100);
    }

    private void add() {
        add(batcher, "m" + rows++, "");
    }

    private void add(Batcher to, String metric, String detail) {
        StoredPoint placed = new StoredPoint(metric, "s", new Bucket(0), 5, detail, 0, Value.of(1));
        var message = new Received("t", 0, 0, 0, new byte[0]);
        to.add(new Batcher.Pending(placed, message, new OffsetTracker().add(1, 1)), 0);
    }
}
