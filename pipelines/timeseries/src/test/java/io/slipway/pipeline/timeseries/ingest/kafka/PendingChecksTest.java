package io.slipway.pipeline.timeseries.ingest.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.pipeline.timeseries.model.Bucket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PendingChecksTest {
    private final PendingChecks pending = new PendingChecks();

    private static PendingChecks.Key key(long number) {
        return new PendingChecks.Key("crimes", new Bucket(number * Bucket.LENGTH_MS));
    }

    @Test
    void checksABucketOnceItGetsNoMorePoints() {
        pending.onWritten(key(1), 0);
        pending.onWritten(key(1), 900);
        assertThat(pending.due(1800)).isNull();
        assertThat(pending.due(1900)).isEqualTo(key(1));
        pending.onChecked(key(1), 1900, 2000);
        assertThat(pending.count()).isZero();
        assertThat(pending.due(10_000)).isNull();
    }

    @Test
    void checksABucketPeriodicallyWhileItGetsPoints() {
        for (long now = 0; now < 60_000; now += 500) {
            pending.onWritten(key(1), now);
            assertThat(pending.due(now)).isNull();
        }
        pending.onWritten(key(1), 60_000);
        assertThat(pending.due(60_000)).isEqualTo(key(1));
        pending.onWritten(key(1), 62_000);
        pending.onChecked(key(1), 60_000, 70_000);
        assertThat(pending.count())
                .as("points stored during a check may have been missed")
                .isOne();
        pending.onWritten(key(1), 269_500);
        assertThat(pending.due(269_999)).as("after a check of 10 s").isNull();
        assertThat(pending.due(270_000)).isEqualTo(key(1));
    }

    @Test
    void convertsPendingChecksToTextAndBack() {
        for (long number : new long[] {-3, -2, -1, 5, 7, 8}) {
            pending.onWritten(key(number), 0);
        }
        assertThat(pending.text()).isEqualTo("crimes=-3..-1,5,7..8");
        PendingChecks next = new PendingChecks();
        next.add(pending.text(), 0);
        assertThat(next.text()).isEqualTo(pending.text());
        assertThat(next.count()).isEqualTo(6);
    }

    @Test
    void mergesRangesWhenTheTextIsTooLongForKafka() {
        for (long number = 0; number < 3000; number += 2) {
            pending.onWritten(key(number), 0);
        }
        assertThat(pending.text()).isEqualTo("crimes=0..2998");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                " ",
                "consumer-1",
                "crimes=",
                "crimes=x",
                "crimes=1..",
                "crimes=1..99999999999",
                "=1",
                "a=1 ="
            })
    void ignoresInvalidTexts(String note) {
        pending.add(note, 0);
        assertThat(pending.count()).isLessThanOrEqualTo(1);
    }
}
