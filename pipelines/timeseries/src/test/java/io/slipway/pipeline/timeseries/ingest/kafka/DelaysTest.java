package io.slipway.pipeline.timeseries.ingest.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DelaysTest {
    private static final long NOW = 1_700_000_000_000L;

    private final Delays delays = new Delays();

    @Test
    void leavesOutTheSlowestHundredth() {
        delays.add(990, 5, NOW);
        delays.add(10, 60_000, NOW);

        assertThat(delays.slowestMs(NOW)).isEqualTo(5);
        delays.add(1, 60_000, NOW);
        assertThat(delays.slowestMs(NOW)).isBetween(60_000L, 67_500L);
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 1, 7, 8, 9, 15, 16, 17, 100, 1000, 1023, 1024, 1_000_000_007, Long.MAX_VALUE / 2})
    void isAtMostAnEighthTooHigh(long ms) {
        delays.add(1, ms, NOW);

        assertThat(delays.slowestMs(NOW)).isBetween(ms, ms + ms / 8);
    }

    @Test
    void forgetsDelaysAfterTwentySeconds() {
        assertThat(delays.slowestMs(NOW)).isEqualTo(-1);
        delays.add(1, 300, NOW);

        assertThat(delays.slowestMs(NOW + 9_999)).isBetween(300L, 337L);
        assertThat(delays.slowestMs(NOW + 20_000)).isEqualTo(-1);
    }

    @Test
    void treatsMessagesFromTheFutureAsNew() {
        delays.add(1, -5000, NOW);

        assertThat(delays.slowestMs(NOW)).isZero();
    }
}
