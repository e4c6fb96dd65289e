package io.slipway.universe.kafka.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MoveThrottleTest {

    @Test
    void onlyTheDefaultRateRises() {
        assertThat(MoveThrottle.of(Map.of()).bytesPerSecond(Duration.ofMinutes(29)))
                .isEqualTo(50_000_000);
        assertThat(MoveThrottle.of(Map.of()).bytesPerSecond(Duration.ofHours(1)))
                .isEqualTo(200_000_000);
        assertThat(MoveThrottle.of(Map.of("throttle", "3")).bytesPerSecond(Duration.ofDays(9)))
                .isEqualTo(3_000_000);
        assertThatThrownBy(() -> MoveThrottle.of(Map.of("throttle", "fast")))
                .hasMessageContaining("'throttle' is 'fast'");
    }
}
