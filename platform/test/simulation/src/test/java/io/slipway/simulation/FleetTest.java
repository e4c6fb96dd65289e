package io.slipway.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.RandomSeeds;
import io.slipway.testing.SlowTest;
import java.time.Duration;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Many agents with several masters. */
@SlowTest
class FleetTest {
    private static final int AGENTS = Integer.getInteger("slipway.simulation.agents", 1_000);

    /** An odd seed has three masters, an even one five. */
    static LongStream seeds() {
        return RandomSeeds.isOneRequested() ? Seeds.all() : RandomSeeds.fixed(1, 1, 2);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void thousandAgentsBecomeStableAfterFaults(long seed) {
        FaultRun course = FaultRun.ofFleet(seed, AGENTS);
        course.run();
        assertThat(course.world().history().starts()).as("seed %d", seed).isGreaterThanOrEqualTo(AGENTS / 2);
        assertThat(Duration.ofNanos(course.world().time().nanoTime())).isGreaterThan(Duration.ofSeconds(120));
    }
}
