package io.slipway.pipeline.timeseries.storage.cassandra;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class BoundedClockTest {
    private Instant machine = Instant.parse("2027-01-01T00:00:30Z");
    private long nanos = -5;

    @Test
    void followsTheMachineUnlessThatJumpsAhead() {
        var clock = new BoundedClock(() -> machine, () -> nanos);
        clock.observe(Instant.parse("2027-01-01T00:00:00Z"));
        assertThat(clock.instant()).isEqualTo(machine);

        machine = Instant.parse("2099-01-01T00:00:00Z");
        nanos += Duration.ofHours(1).toNanos();

        assertThat(clock.instant()).isEqualTo("2027-01-01T01:01:00Z");
    }
}
