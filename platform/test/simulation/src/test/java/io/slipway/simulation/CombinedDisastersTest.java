package io.slipway.simulation;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.testing.RandomSeeds;
import io.slipway.testing.SlowTest;
import java.time.Duration;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The other features go on while masters are restored, former ones come back, and clocks jump. */
class CombinedDisastersTest {
    static LongStream seeds() {
        return RandomSeeds.of(RandomSeeds.fixed(1, 1, 30), RandomSeeds.isLong() ? 3 : 0);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    @SlowTest
    void theRulesHoldThroughRestoresAndJumpsOfClocks(long seed) {
        CombinedRun.withDisasters(seed).run();
    }

    @Test
    void anAgentThatForgetsItsEpochIsDetected() {
        CombinedCluster cluster = new CombinedCluster(1);
        CombinedRestores restores =
                new CombinedRestores(cluster, seconds -> cluster.world.pass(Duration.ofSeconds(seconds)));
        restores.letAgentsForget();
        assertThatThrownBy(restores::loseAllMasters).hasMessageContaining("went back to a former master");
    }
}
