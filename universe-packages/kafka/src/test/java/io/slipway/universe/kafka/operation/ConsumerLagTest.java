package io.slipway.universe.kafka.operation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class ConsumerLagTest {
    @Test
    void countsOnlyMessagesThatCanStillBeRead() {
        assertThat(ConsumerLag.of(0, 100, OptionalLong.of(40))).isEqualTo(60);
        assertThat(ConsumerLag.of(90, 100, OptionalLong.of(40))).isEqualTo(10);
        assertThat(ConsumerLag.of(0, 10, OptionalLong.of(40))).isZero();
    }

    @Test
    void aGroupWithoutCommitsNeedsOneConsumerIfThereAreMessages() {
        assertThat(ConsumerLag.of(0, 100, OptionalLong.empty())).isEqualTo(1);
        assertThat(ConsumerLag.of(100, 100, OptionalLong.empty())).isZero();
    }
}
