package io.slipway.master;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.json.Json;
import io.slipway.json.JsonException;
import io.slipway.master.testing.Bench;
import io.slipway.master.testing.FakeAgent;
import io.slipway.master.testing.FakeFramework;
import io.slipway.mesosapi.Call;
import io.slipway.mesosapi.FrameworkInfo;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.mesosapi.TaskPriority;
import io.slipway.mesosapi.TaskState;
import io.slipway.mesosapi.agent.ToAgent;
import io.slipway.mesosapi.json.MesosJson;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Room that is kept for frameworks whose demands are odd, or do not last. */
class PromisesTest {
    private static final Duration LONG = Duration.ofDays(1);

    private final Bench bench = new Bench();
    private final FakeAgent agent = bench.agent("one", "cpus:4;mem:4096");
    private final FakeFramework low = bench.framework("batch", LONG);
    private final FakeFramework high = bench.framework("web", LONG);
    private final TaskInfo victim = FakeFramework.task("victim", agent.id(), "cpus:4;mem:4096")
            .withLabels(new TaskPriority(0, "batch", Duration.ZERO).labels());

    PromisesTest() {
        low.launch(low.takeOffer(), Duration.ZERO, victim);
        low.acknowledge(agent.report(victim, TaskState.TASK_RUNNING));
    }

    private void want(int count, String resources) {
        ObjectNode call = Json.object().put("type", "REQUEST");
        call.withArray("/request/waiting/demands")
                .addObject()
                .put("workload", "web")
                .put("role", "web")
                .put("priority", 9)
                .put("count", count)
                .put("resources", resources);
        high.call(MesosJson.call(call));
        bench.pass(Duration.ofSeconds(2));
    }

    private void endVictim() {
        assertThat(agent.take(ToAgent.Kill.class)).hasSize(1);
        low.acknowledge(agent.report(victim, TaskState.TASK_KILLED));
    }

    @ParameterizedTest
    @ValueSource(strings = {"slots:{a}", "slots:[1-2]", "slots(web):1;slots:[1-2]", "cpus(web):1"})
    void refusesADemandForWhatCannotBePromised(String resources) {
        assertThatThrownBy(() -> want(1, resources))
                .isInstanceOf(JsonException.class)
                .hasMessageContaining("expected amounts and ports");
    }

    @Test
    void countlessTinyTasksGetALimitedNumberOfOffers() {
        want(Integer.MAX_VALUE, "mem:0.001");
        endVictim();
        assertThat(high.takeOffers().stream()
                        .filter(offer -> offer.promisedTo() != null)
                        .count())
                .isEqualTo(100);
    }

    @Test
    void roomIsNotOfferedForARoleThatItsFrameworkHasLeft() {
        want(1, "cpus:4;mem:4096");
        FrameworkInfo was = high.info;
        high.call(new Call.UpdateFramework(
                new FrameworkInfo(
                        was.id(),
                        was.name(),
                        was.user(),
                        List.of("other"),
                        was.failoverTimeout(),
                        was.checkpoint(),
                        was.hostname(),
                        was.principal(),
                        was.webuiUrl(),
                        was.capabilities(),
                        was.labels()),
                Set.of("other")));
        endVictim();
        assertThat(high.takeOffers()).isEmpty();
        assertThat(low.takeOffer().resources()).isEqualTo(victim.resources());
    }
}
