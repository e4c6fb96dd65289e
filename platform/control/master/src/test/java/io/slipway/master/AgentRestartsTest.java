package io.slipway.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.http.HttpRequest;
import io.slipway.master.testing.Bench;
import io.slipway.master.testing.FakeAgent;
import io.slipway.master.testing.FakeFramework;
import io.slipway.mesosapi.FrameworkInfo.Capability;
import io.slipway.mesosapi.TaskState;
import io.slipway.mesosapi.agent.ToAgent;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Restarts of an agent's process that are announced with {@code AWAIT_AGENT}. */
class AgentRestartsTest {
    private static final Duration USUAL_LIMIT = Duration.ofSeconds(76);

    private final Bench bench = new Bench();
    private final FakeAgent agent = bench.agent("a1", "cpus:4;mem:1024");
    private final FakeFramework framework = bench.framework(Capability.PARTITION_AWARE);

    @BeforeEach
    void announce() {
        framework.acknowledge(agent.report(framework.launch("t1"), TaskState.TASK_RUNNING));
        framework.events.clear();
        assertThat(await("")).isEqualTo(200);
    }

    @Test
    void tasksOutliveASlowRestart() {
        agent.disconnect();
        bench.pass(Duration.ofMinutes(9));
        agent.register();

        assertThat(framework.takeStates()).isEmpty();
        assertThat(agent.take(ToAgent.Kill.class)).isEmpty();
    }

    @Test
    void anAgentThatStaysAwayIsUnreachableAfterTenMinutes() {
        agent.disconnect();
        bench.pass(Duration.ofSeconds(601));

        assertThat(framework.takeStates()).containsExactly(TaskState.TASK_UNREACHABLE);
        assertThat(await("")).as("too late").isEqualTo(400);
    }

    @Test
    void theUsualLimitAppliesOnceTheRestartIsOver() {
        agent.disconnect();
        agent.register();
        assertThat(await(",\"cancel\":true")).isEqualTo(200);
        agent.disconnect();
        bench.pass(USUAL_LIMIT);

        assertThat(framework.takeStates()).containsExactly(TaskState.TASK_UNREACHABLE);
    }

    /** In an upgrade, the first agent restarts right after the leader. */
    @Test
    void aNewMasterAwaitsAnAgentWhoseOldProcessReconnectsFirst() {
        bench.restart();
        assertThat(await("")).isEqualTo(200);
        agent.register();
        framework.subscribe();
        agent.disconnect();
        bench.pass(Duration.ofMinutes(9));

        assertThat(framework.takeStates()).doesNotContain(TaskState.TASK_UNREACHABLE);
        bench.pass(Duration.ofMinutes(2));
        assertThat(framework.takeStates()).containsExactly(TaskState.TASK_UNREACHABLE);
    }

    @Test
    void theUsualLimitAppliesWhenTheRestartNeverCame() {
        bench.pass(Duration.ofMinutes(10));
        agent.disconnect();
        bench.pass(Duration.ofSeconds(55));
        assertThat(framework.takeStates()).isEmpty();
        bench.pass(Duration.ofSeconds(21));

        assertThat(framework.takeStates()).containsExactly(TaskState.TASK_UNREACHABLE);
    }

    @Test
    void theWaitCanBeCancelled() {
        agent.disconnect();
        bench.pass(USUAL_LIMIT);
        assertThat(framework.takeStates()).isEmpty();

        assertThat(await(",\"cancel\":true")).isEqualTo(200);
        bench.pass(Duration.ofSeconds(1));

        assertThat(framework.takeStates()).containsExactly(TaskState.TASK_UNREACHABLE);
    }

    private int await(String more) {
        String call = "{\"type\":\"AWAIT_AGENT\",\"await_agent\":{\"agent_id\":{\"value\":\"%s\"}%s}}"
                .formatted(agent.id(), more);
        var answer = bench.master.handler().handle(HttpRequest.json("POST", "/api/v1", call));
        bench.time.settle();
        return answer.toCompletableFuture().join().status();
    }
}
