package io.slipway.pipeline.timeseries.ingest.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class OffsetTrackerTest {
    private final OffsetTracker tracker = new OffsetTracker();

    @Test
    void commitsOnlyUpToTheFirstUnfinishedMessage() {
        OffsetTracker.Chunk first = tracker.add(2, 10);
        OffsetTracker.Chunk second = tracker.add(1, 11);
        OffsetTracker.Chunk third = tracker.add(1, 12);

        second.finishOne();
        first.finishOne();
        assertThat(tracker.committable()).isEqualTo(-1);

        first.finishOne();
        assertThat(tracker.committable()).isEqualTo(11);
        assertThat(tracker.isDone()).isFalse();

        third.finishOne();
        assertThat(tracker.committable()).isEqualTo(12);
        assertThat(tracker.isDone()).isTrue();
    }

    @Test
    void commitsNoOffsetTwice() {
        tracker.add(1, 5).finishOne();
        assertThat(tracker.committable()).isEqualTo(5);
        assertThat(tracker.committable()).isEqualTo(5);

        tracker.committed(5);

        assertThat(tracker.committable()).isEqualTo(-1);
    }

    @Test
    void commitsAnOffsetAgainWhenItsMetadataChanged() {
        assertThat(tracker.committable("a")).as("nothing was ever committed").isEqualTo(-1);
        tracker.add(1, 5).finishOne();
        tracker.committable();
        tracker.committed(5, "a");

        assertThat(tracker.committable("a")).isEqualTo(-1);
        assertThat(tracker.committable("")).isEqualTo(5);
    }

    @Test
    void rejectsMoreFinishedMessagesThanAdded() {
        OffsetTracker.Chunk chunk = tracker.add(1, 5);
        chunk.finishOne();

        assertThatThrownBy(chunk::finishOne).isInstanceOf(IllegalStateException.class);
    }
}
