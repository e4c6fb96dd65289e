package io.slipway.universe.jenkins.pool;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class BuildStatsTest {
    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
    private static final String WHY = "out of memory: the kernel killed 1 process of the task at its limit of 1 GiB";

    private final BuildStats stats = new BuildStats(Map.of());
    private final Agent agent = new Agent("slipway-linux-1", "main", "linux", NOW);

    @Test
    void recordsWhyTheAgentOfABuildEnded() {
        agent.builds = List.of("shop #12");
        agent.endMessage = WHY;
        stats.taskEnded(agent, NOW);
        assertThat(stats.broken())
                .containsExactly(
                        new PoolStatus.Broken("slipway-linux-1", "linux", List.of("shop #12"), NOW, null, WHY));
    }

    @Test
    void ignoresAgentsThatAreIdleOrHaveNoNode() {
        stats.taskEnded(agent, NOW);
        agent.builds = List.of("shop #12");
        agent.node(Agent.NodeState.GONE, Instant.EPOCH);
        stats.taskEnded(agent, NOW);
        assertThat(stats.broken()).isEmpty();
    }
}
