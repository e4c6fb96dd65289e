package io.slipway.universe.jenkins;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.mesosapi.TaskId;
import io.slipway.simulation.jenkins.FakeJenkins;
import io.slipway.universe.jenkins.pool.PoolStatus;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Agents with a priority, when the cluster wants them gone or refuses them. */
class PreemptedAgentsTest extends SimulatedPool {
    private static final String LINUX = "[{\"name\":\"linux\",\"maximum\":6,\"priority\":20}]";

    @BeforeEach
    void startPool() {
        setUp(1, LINUX);
        cluster.machine(16, 32_768);
    }

    private void build(String job, int seconds) {
        jenkins.build(job, "linux", Duration.ofSeconds(seconds));
        run(Duration.ofSeconds(15));
    }

    private String busyAgent() {
        build("long", 40);
        return cluster.tasks().iterator().next();
    }

    @Test
    void anIdleAgentIsOfferedFirstAndLeavesAtOnce() {
        String busy = busyAgent();
        build("short", 1);
        String idle = jenkins.done.get(0).node();
        assertThat(cluster.terms.idle()).containsExactly(new TaskId(idle));
        assertThat(cluster.terms.workingSince()).containsOnlyKeys(new TaskId(busy));

        cluster.preempt(idle, false);
        run(Duration.ofSeconds(1));
        assertThat(cluster.tasks()).containsExactly(busy);
    }

    @Test
    void aBusyAgentFinishesItsBuildAndTakesNoOther() {
        String busy = busyAgent();
        cluster.preempt(busy, false);
        run(Duration.ofSeconds(1));
        restartPool(LINUX);
        assertThat(status().agents().get(0).problem()).isEqualTo("Preempted for /web");
        for (int i = 0; i < 12; i++) {
            jenkins.build("next", "linux", Duration.ofSeconds(40));
        }
        run(Duration.ofMinutes(3));

        assertThat(jenkins.lostBuilds).isEmpty();
        assertThat(jenkins.done).hasSize(13).extracting(FakeJenkins.Build::node).containsOnlyOnce(busy);
    }

    @Test
    void aBuildThatLosesItsAgentIsListedWithTheReason() {
        cluster.preempt(busyAgent(), true);
        run(Duration.ofSeconds(3));
        assertThat(status().broken()).extracting(PoolStatus.Broken::why).containsExactly("Preempted for /web");
        assertThat(jenkins.nodes()).isEmpty();
    }

    @Test
    void anEvictionBeforeTheAgentConnectsIsNoFailureOfItsTemplate() {
        cluster.cutOff = true;
        cluster.preempt(busyAgent(), true);
        run(Duration.ofSeconds(1));
        assertThat(status().templates().get(0).problem()).isNull();
        assertThat(cluster.tasks()).hasSize(1);
    }

    @Test
    void anotherPriorityReplacesTheAgents() {
        build("short", 1);
        assertThat(cluster.tasks()).hasSize(1);
        restartPool(LINUX.replace("20", "30"));
        run(Duration.ofSeconds(10));
        assertThat(cluster.tasks()).isEmpty();
    }

    @Test
    void aRefusalIsShownAndOnlyTheNextBuildAsksAgain() {
        cluster.refusal = "the priority is too high";
        build("first", 1);
        run(Duration.ofMinutes(15));
        assertThat(cluster.refused).isOne();
        assertThat(status().controllers().get(0).queue().get(0).reason()).endsWith(cluster.refusal);

        cluster.refusal = "";
        build("second", 1);
        assertThat(jenkins.done).hasSize(2);
    }
}
