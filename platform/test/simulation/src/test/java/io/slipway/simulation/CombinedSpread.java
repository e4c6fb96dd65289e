package io.slipway.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.marathonapi.PathId;
import java.util.IntSummaryStatistics;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;
import java.util.stream.Stream;

/** The rules about the spread of the team's apps in a {@link CombinedRun}. They look at the processes on the machines. */
record CombinedSpread(CombinedCluster cluster, IntConsumer pass) {
    /** A move that a fault has spoilt is repeated after 5 minutes, and after a second one after 10. */
    private static final int REPAIR_SECONDS = 900;

    void install() {
        assertThat(cluster.ask(leader -> leader.scheduler().rebalanceAutomatically(true)))
                .contains(true);
    }

    /** Call it when all agents are back and have room. */
    void checkCalm() {
        await(
                "no app depends on one node",
                () -> Stream.of(CombinedCluster.WEB, CombinedCluster.POD)
                        .map(this::instances)
                        .noneMatch(counts -> counts.getMax() > 1 && counts.getMax() == counts.getSum()));
        await(
                "rebalancing ends with even apps",
                () -> cluster.spread("/shop", true).apps().isEmpty()
                        && Stream.of(CombinedCluster.WEB, CombinedCluster.POD)
                                .map(this::instances)
                                .allMatch(counts -> counts.getMax() - counts.getMin() <= 1));
    }

    private IntSummaryStatistics instances(PathId app) {
        return cluster.instancesByAgent(app).stream().mapToInt(count -> count).summaryStatistics();
    }

    private void await(String rule, BooleanSupplier holds) {
        for (int seconds = 0; !holds.getAsBoolean(); seconds += 5) {
            assertThat(seconds)
                    .as(() -> "seconds until " + rule + ": " + cluster.spread("/shop", false))
                    .isLessThan(REPAIR_SECONDS);
            pass.accept(5);
        }
    }
}
