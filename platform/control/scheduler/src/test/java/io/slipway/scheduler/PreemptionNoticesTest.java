package io.slipway.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.marathonapi.PathId;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.Call;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A master with outdated knowledge gives notice to more instances than an app can spare. */
class PreemptionNoticesTest {
    private static final String AGENT = "cpus:2;mem:1024;disk:10000;ports:[31000-31999]";

    private final TestCluster cluster = TestCluster.with(AGENT, AGENT);

    @ParameterizedTest
    @CsvSource({"1, false, 0", "0.75, false, 1", "0.5, false, 2", "0.5, true, 0", "0.25, true, 1"})
    void onlyThoseAboveTheHealthCapacityStop(double capacity, boolean otherIsDrained, int stopped) {
        cluster.put(
                "/web",
                "{'cmd':'sleep 100','instances':4,'priority':1,'upgradeStrategy':{'minimumHealthCapacity':" + capacity
                        + "}}");
        cluster.untilDone();
        List<String> noticed = cluster.snapshot().tasks(PathId.absolute("/web")).stream()
                .filter(task -> task.host().equals("a1.local"))
                .map(task -> task.id())
                .toList();
        if (otherIsDrained) {
            cluster.master.drain("a2");
        }
        cluster.master.tasks.preempt(new AgentId("a1"));
        cluster.advance(Duration.ofSeconds(2));

        assertThat(calls(Call.Kill.class)
                        .map(kill -> kill.taskId().value())
                        .filter(noticed::contains)
                        .distinct())
                .hasSize(stopped);
        assertThat(calls(Call.PreemptionTerms.class)
                        .flatMap(terms -> terms.kept().stream())
                        .filter(task -> noticed.contains(task.value())))
                .hasSize(2 - stopped);
    }

    private <C extends Call> Stream<C> calls(Class<C> type) {
        return cluster.master.calls.stream().filter(type::isInstance).map(type::cast);
    }
}
