package io.slipway.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.scheduler.instance.VolumeLocation;
import io.slipway.testing.RandomSeeds;
import io.slipway.testing.SlowTest;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Data disappears only by a command that named it, or with its node, and then that is reported. */
class CombinedVolumesTest {
    static LongStream seeds() {
        return RandomSeeds.of(RandomSeeds.fixed(2, 1, 30), RandomSeeds.isLong() ? 3 : 0);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    @SlowTest
    void theRulesHoldWithAnyOtherFeaturesAndThroughRestores(long seed) {
        (seed % 2 == 0 ? CombinedRun.withDisasters(seed) : new CombinedRun(seed))
                .withVolumes()
                .run();
    }

    @Test
    @SlowTest
    void aFewRunsTakeAllKindsOfSteps() {
        Set<String> missing = new HashSet<>(Set.of("move", "restore", "wipe", "rename a service", "rename a volume"));
        for (int seed = 1; seed <= 5 && !missing.isEmpty(); seed++) {
            CombinedRun run = new CombinedRun(seed, List.of(CombinedRun.Feature.VOLUMES));
            run.run();
            missing.removeAll(run.volumes().done());
        }
        assertThat(missing).isEmpty();
    }

    @Test
    void aMoveThatDropsWritesIsDetected() {
        CombinedRun run = new CombinedRun(1, List.of(CombinedRun.Feature.VOLUMES));
        run.volumes().disks().bug = SimulatedDisks.Bug.READS_STALE_DATA;
        assertThatThrownBy(run::run).hasMessageFindingMatch("the last write that|the only complete copy");
    }

    /** The scheduler gives up instances on an unreachable node, although their tasks go on writing. */
    @Test
    void aSharedVolumeIsNotMovedFromUnderTasksThatWereGivenUp() {
        CombinedCluster cluster = new CombinedCluster(1);
        CombinedVolumes volumes =
                new CombinedVolumes(cluster, seconds -> cluster.world.pass(Duration.ofSeconds(seconds)));
        volumes.install();
        VolumeLocation files = volumes.volume("files").orElseThrow();
        SimulatedAgent agent = cluster.world.agents().stream()
                .filter(one -> files.agentId().equals(one.id()))
                .findFirst()
                .orElseThrow();
        agent.connections().partition(true);
        cluster.world.pass(Duration.ofMinutes(3));
        assertThat(volumes.move(files)).isFalse();
        assertThat(cluster.ask(
                        leader -> leader.scheduler().volumes(all -> all.stop(all.holdFor(files, "it is moved")))))
                .isEmpty();

        agent.connections().partition(false);
        cluster.world.pass(Duration.ofMinutes(3));
        assertThat(new TransferClient(cluster, volumes.disks(), () -> cluster.world.pass(Duration.ofSeconds(1)))
                        .run("move", files, "")
                        .state())
                .isEqualTo("done");
    }
}
