package io.slipway.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.scheduler.release.ReleaseStatus;
import io.slipway.simulation.CombinedRun.Feature;
import io.slipway.testing.RandomSeeds;
import io.slipway.testing.SlowTest;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Features that pass their own tests must also work together. */
class CombinedFeaturesTest {
    static LongStream seeds() {
        return RandomSeeds.of(RandomSeeds.fixed(265, 1, 100), RandomSeeds.isLong() ? 3 : 2);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    @SlowTest
    void theRulesHoldForAnyChoiceOfFeatures(long seed) {
        new CombinedRun(seed).run();
    }

    /** With the new version's labels, the old tasks got requests at the wrong port (7), or none (9). */
    @ParameterizedTest
    @ValueSource(longs = {7, 9})
    @SlowTest
    void oldTasksAreReachedWhileTheNewVersionHasOtherPorts(long seed) {
        new CombinedRun(seed, List.of(Feature.RELEASES, Feature.AUTOSCALING)).run();
    }

    @Test
    void anAbortUndoesTheAutoscalingOfTheNewVersion() {
        new CombinedRun(
                        26,
                        List.of(
                                Feature.RELEASES,
                                Feature.AUTOSCALING,
                                Feature.SCALING,
                                Feature.DRAINS,
                                Feature.QUOTAS,
                                Feature.PODS,
                                Feature.FAILOVERS,
                                Feature.CRASHES))
                .run();
    }

    static LongStream crowdedSeeds() {
        return RandomSeeds.fixed(1, 1, 10);
    }

    @ParameterizedTest
    @MethodSource("crowdedSeeds")
    @SlowTest
    void theRulesHoldInAFullClusterWithPrioritiesAndLending(long seed) {
        CombinedRun.crowded(seed).run();
    }

    @Test
    @SlowTest
    void prioritiesAndLendingComeToRestAfterDrainsAndFailovers() {
        CombinedRun run =
                new CombinedRun(3, List.of(Feature.PRIORITIES, Feature.LENDING, Feature.DRAINS, Feature.FAILOVERS));
        run.run();
        assertThat(run.neighbours().preemptions()).isPositive();
        assertThat(run.neighbours().evictions()).isPositive();
    }

    /** Its agent returns from being unreachable, and loses the connection again while the kill is on its way. */
    @Test
    void aReplacedTaskIsKilledAlthoughTheFirstKillIsLost() {
        new CombinedRun(335).run();
    }

    @Test
    void tasksFollowTheAddressesOfTheirAgents() {
        new CombinedRun(41, List.of(Feature.ADDRESSES, Feature.FAILOVERS)).run();
    }

    @Test
    @SlowTest
    void launchesThatAreLostInAFailoverDoNotFailARelease() {
        boolean lost = false;
        for (int seed = 1; seed < 20; seed++) {
            int delayMs = Math.max(0, seed - 8) * 5; // with some seeds, a launch is faster than the answer
            CombinedCluster cluster = new CombinedCluster(seed);
            cluster.send("POST", "/slipway/v1/releases", """
                    {"apps":[{"id":"/shop/web","cmd":"serve","cpus":0.1,"instances":4}]}""");
            cluster.world.pass(Duration.ofMillis(delayMs));
            cluster.leader().orElseThrow().node().crash();
            cluster.world.pass(Duration.ofMinutes(5));

            assertThat(cluster.leader()
                            .orElseThrow()
                            .node()
                            .apps()
                            .releases()
                            .get(0)
                            .status()
                            .state())
                    .isEqualTo(ReleaseStatus.State.LIVE);
            lost |= cluster.processes().stream()
                    .allMatch(process -> process.id().endsWith(".2"));
        }
        assertThat(lost).as("some crash came between the launch and the agents").isTrue();
    }
}
