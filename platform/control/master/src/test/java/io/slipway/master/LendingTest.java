package io.slipway.master;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.allocator.Quota;
import io.slipway.master.testing.Bench;
import io.slipway.master.testing.FakeAgent;
import io.slipway.master.testing.FakeFramework;
import io.slipway.mesosapi.Bytes;
import io.slipway.mesosapi.Call;
import io.slipway.mesosapi.CommandInfo;
import io.slipway.mesosapi.Conversion;
import io.slipway.mesosapi.Event;
import io.slipway.mesosapi.ExecutorId;
import io.slipway.mesosapi.ExecutorInfo;
import io.slipway.mesosapi.Filters;
import io.slipway.mesosapi.FrameworkInfo.Capability;
import io.slipway.mesosapi.Offer;
import io.slipway.mesosapi.PersistentVolume;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.mesosapi.agent.FromAgent;
import io.slipway.mesosapi.agent.ToAgent;
import io.slipway.mesosapi.json.MesosJson;
import io.slipway.resources.Resources;
import io.slipway.resources.Revocable;
import io.slipway.resources.Value;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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

    private static void accept(FakeFramework framework, Call.Operation operation) {
        framework.call(new Call.Accept(
                List.of(framework.takeOffer().id()), List.of(operation), new Filters(Duration.ofSeconds(1))));
    }

    @Test
    void refusesABorrowerWithAVolume() {
        lend(LENT);
        FakeFramework framework = borrower("*");
        TaskInfo plain = task("t", LENT);
        List<PersistentVolume> volumes = List.of(new PersistentVolume("v", "data", 1));
        framework.launch(
                framework.takeOffer(),
                Duration.ZERO,
                new TaskInfo(
                        "t",
                        plain.taskId(),
                        agent.id(),
                        plain.resources(),
                        plain.command(),
                        volumes,
                        null,
                        null,
                        null,
                        Map.of(),
                        "*"));
        assertThat(framework.takeStatus().message()).contains("persistent volumes cannot use revocable");
        assertThat(agent.tasks).isEmpty();
    }

    @Test
    void refusesAllOfAGroupInWhichOnlySomeBorrow() {
        lend(LENT);
        FakeFramework framework = borrower("*");
        accept(framework, new Call.Operation.LaunchGroup(List.of(task("a", "cpus:1;mem:32"), task("b", LENT))));
        assertThat(framework.takeStatuses())
                .hasSize(2)
                .allMatch(status -> status.message().contains("all or none must use revocable"));
        bench.pass(Duration.ofSeconds(2));
        assertThat(offered(framework)).isEqualTo(Resources.parse("cpus:4;mem:1024;" + LENT));
    }

    @Test
    void refusesToReserveWhatIsLent() {
        lend(LENT);
        FakeFramework framework = borrower("a");
        accept(
                framework,
                new Conversion(Conversion.Type.RESERVE, Resources.parse("cpus_revocable(a):1"), Resources.EMPTY, "op"));
        assertThat(framework.take(Event.OperationUpdate.class))
                .singleElement()
                .asString()
                .contains("revocable resources cannot be reserved");
        bench.pass(Duration.ofSeconds(2));
        assertThat(offered(framework)).isEqualTo(Resources.parse("cpus:4;mem:1024;" + LENT));
    }

    @Test
    void refusesToGuaranteeWhatIsLentEvenByForce() {
        var problem = bench.master.changeQuotas(
                Map.of("a", new Quota(Map.of(Revocable.MEM, Value.Scalar.of(1)), Map.of())), true);
        bench.time.settle();
        assertThat(problem.join()).contains("cannot be guaranteed");
    }

    private TaskInfo delegated(String resources, String ofExecutor) {
        TaskInfo plain = task("t", resources);
        ExecutorInfo executor = new ExecutorInfo(
                new ExecutorId("e"),
                "",
                plain.command(),
                Resources.parse(ofExecutor),
                null,
                Bytes.NONE,
                Map.of(),
                Duration.ZERO);
        return plain.withCommand(CommandInfo.NONE).by(executor, Bytes.NONE);
    }

    @Test
    void anExecutorBorrowsWithItsTask() {
        lend(LENT);
        FakeFramework framework = borrower("*");
        framework.launch(
                framework.takeOffer(),
                Duration.ZERO,
                delegated("cpus_revocable:1;mem_revocable:100", "cpus_revocable:1;mem_revocable:24"));
        assertThat(agent.take(ToAgent.Run.class))
                .extracting(run -> run.task().options().memLimit())
                .containsExactly(124.0, null);
        assertThat(Revocable.lent(offered(framework))).hasToString("cpus_revocable:2;mem_revocable:900");
    }

    @ParameterizedTest
    @CsvSource({"cpus:1,cpus_revocable:1", "cpus_revocable:1,cpus:1"})
    void refusesATaskOfAnotherKindThanItsExecutor(String ofTask, String ofExecutor) {
        lend(LENT);
        FakeFramework framework = borrower("*");
        framework.launch(framework.takeOffer(), Duration.ZERO, delegated(ofTask, ofExecutor));
        assertThat(framework.takeStatus().message()).contains("both or neither");
        assertThat(agent.tasks).isEmpty();
    }
}
