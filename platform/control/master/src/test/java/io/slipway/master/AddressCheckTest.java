package io.slipway.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.http.HealthPage;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.LoopbackTransport;
import io.slipway.master.health.ClusterHealth;
import io.slipway.master.health.HealthApi;
import io.slipway.master.testing.Bench;
import io.slipway.master.testing.FakeAgent;
import io.slipway.master.testing.FakeFramework;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class AddressCheckTest {
    private final Bench bench = new Bench();
    private final FakeAgent agent = bench.agent("a1", "cpus:4;mem:1024");
    private final FakeFramework framework = bench.framework();
    private CompletableFuture<HttpResponse> answer = new CompletableFuture<>();
    private int asked;
    private final ClusterHealth.Agents agents = info -> CompletableFuture.completedFuture(Optional.of(request -> {
        asked++;
        return answer;
    }));
    private final AddressCheck check = new AddressCheck(
            bench.master,
            agents,
            bench.time.newLoop("check"),
            (host, ip) -> CompletableFuture.completedFuture(ip.equals("10.0.0.22")));

    private void registerFrom(String ip) {
        agent.disconnect();
        framework.events.clear();
        check.registering(agent.info, ip);
        agent.register();
    }

    private void answerAs(String id) {
        answer = CompletableFuture.completedFuture(new HealthPage("a1", "a1", "1", "agent", id).answer(List.of()));
        bench.pass(Duration.ofSeconds(13));
    }

    @Test
    void anAgentGetsNoTasksUntilItAnswersAtItsAddress() {
        registerFrom("10.0.0.23");
        bench.pass(Duration.ofSeconds(30));
        answerAs("another");

        assertThat(framework.takeOffers()).isEmpty();
        var report = new LoopbackTransport(
                        new HealthApi(new ClusterHealth(List::of, bench.master, agents, bench.time), "1"))
                .send(HttpRequest.get("/nodes/a1/units/slipway-agent"));
        bench.time.settle();
        assertThat(report.join().text())
                .contains(
                        "It gets no tasks: the agent does not answer at its address a1:5051, and connects from 10.0.0.23");

        answerAs(agent.id().value());
        assertThat(framework.takeOffers()).isNotEmpty();
    }

    @Test
    void anAgentThatIsBackAtItsAddressNeedNotAnswer() {
        registerFrom("10.0.0.23");
        registerFrom("10.0.0.22");

        assertThat(framework.takeOffers()).hasSize(1);
        bench.pass(Duration.ofSeconds(30));
        assertThat(bench.master.schedulerGateway().agentsNotOffered()).contains(Map.of());
        assertThat(asked).isEqualTo(1);
    }

    @Test
    void stopsAskingAnAgentThatHasLeft() {
        registerFrom("10.0.0.23");
        agent.disconnect();
        bench.pass(Duration.ofMinutes(5));

        assertThat(asked).isEqualTo(2);
    }
}
