package io.slipway.master;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.allocator.Quota;
import io.slipway.master.testing.Bench;
import io.slipway.master.testing.FakeAgent;
import io.slipway.master.testing.FakeFramework;
import io.slipway.mesosapi.Event;
import io.slipway.mesosapi.FrameworkInfo.Capability;
import io.slipway.mesosapi.Offer;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.mesosapi.agent.FromAgent;
import io.slipway.mesosapi.json.MesosJson;
import io.slipway.resources.Resources;
import io.slipway.resources.Revocable;
import io.slipway.resources.Value;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LendingTest {
    private static final String LENT = "cpus_revocable:4;mem_revocable:1024";

    private final Bench bench = new Bench();
    private final FakeAgent agent = bench.agent("a1", "cpus:4;mem:1024");

    private void lend(String resources) {
        agent.send(new FromAgent.Usage(Resources.parse(resources), List.of()));
    }

    private FakeFramework borrower(String role) {
        return bench.framework(role, Duration.ofDays(1), Capability.REVOCABLE_RESOURCES);
    }

    private TaskInfo task(String id, String resources) {
        return FakeFramework.task(id, agent.id(), resources);
    }

    private static Resources offered(FakeFramework framework) {
        return framework.takeOffers().stream().map(Offer::resources).reduce(Resources.EMPTY, Resources::plus);
    }

    @Test
    void onlyFrameworksWithTheCapabilityAreOfferedWhatIsLent() {
        lend(LENT);
        assertThat(offered(bench.framework())).hasToString("cpus:4;mem:1024");
        Resources lent = offered(borrower("*"));
        assertThat(lent).hasToString(LENT);
        JsonNode cpus = MesosJson.resources(lent).get(0);
        assertThat(cpus.path("name").asText()).isEqualTo("cpus");
        assertThat(cpus.path("revocable").toString()).isEqualTo("{}");
    }

    @Test
    void rolesShareWhatIsLent() {
        bench.framework();
        List<FakeFramework> both = List.of(borrower("a"), borrower("b"));
        lend(LENT);
        both.forEach(one -> assertThat(offered(one)).hasToString("cpus_revocable:2;mem_revocable:512"));
    }

    @Test
    void anOfferIsRescindedWhenTheAgentLendsLess() {
        bench.framework();
        FakeFramework framework = borrower("*");
        lend(LENT);
        Offer first = framework.takeOffer();
        lend("cpus_revocable:1;mem_revocable:64");
        bench.pass(Duration.ofSeconds(4));
        assertThat(framework.events).contains(new Event.Rescind(first.id()));
        assertThat(offered(framework)).hasToString("cpus_revocable:1;mem_revocable:64");
    }

    @Test
    void aNewMasterCountsBorrowersAndWaitsForANewEstimate() {
        lend(LENT);
        FakeFramework framework = borrower("*");
        framework.launch(framework.takeOffer(), Duration.ofHours(1), task("t", "cpus_revocable:3;mem_revocable:24"));
        bench.restart();
        agent.register();
        framework.subscribe();
        assertThat(offered(framework)).hasToString("cpus:4;mem:1024");
        lend(LENT);
        assertThat(offered(framework)).hasToString("cpus_revocable:1;mem_revocable:1000");
    }

    @Test
    void aLimitForBorrowingReplacesTheOrdinaryOne() {
        Quota quota =
                new Quota(Map.of(), Map.of(Resources.CPUS, Value.Scalar.of(0), Revocable.CPUS, Value.Scalar.of(3)));
        var unused = bench.master.changeQuotas(Map.of("a", quota), false);
        lend(LENT);
        assertThat(offered(borrower("a"))).hasToString("cpus_revocable:3;mem_revocable:1024");
    }

    @Test
    void refusesATaskThatMixesBothKinds() {
        lend(LENT);
        FakeFramework framework = borrower("*");
        framework.launch(framework.takeOffer(), Duration.ZERO, task("t", "cpus:1;cpus_revocable:1"));
        assertThat(framework.takeStatus().message()).contains("both revocable and non-revocable 'cpus'");
    }
}
