package io.slipway.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.master.journal.Maintenance;
import io.slipway.master.testing.Bench;
import io.slipway.master.testing.FakeAgent;
import io.slipway.master.testing.FakeFramework;
import io.slipway.master.view.InverseAnswer;
import io.slipway.mesosapi.Call;
import io.slipway.mesosapi.Event;
import io.slipway.mesosapi.Filters;
import io.slipway.mesosapi.FrameworkInfo;
import io.slipway.mesosapi.InverseOffer;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.mesosapi.Unavailability;
import io.slipway.mesosapi.agent.ToAgent;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class MaintenanceTest {
    private static final List<Maintenance.Machine> MACHINE = List.of(new Maintenance.Machine("A", ""));
    private static final Unavailability TIME =
            new Unavailability(Instant.parse("2030-01-01T00:00:00Z"), Duration.ofHours(1));

    private final Bench bench = new Bench();
    private final FakeAgent agent = bench.agent("a", "cpus:4;mem:1024");
    private final FakeFramework framework =
            bench.framework(Duration.ofHours(1), FrameworkInfo.Capability.PARTITION_AWARE);

    private <T> T await(CompletableFuture<T> result) {
        bench.time.settle();
        return result.join();
    }

    private String schedule() {
        return await(bench.master.scheduleMaintenance(List.of(new Maintenance.Window(MACHINE, TIME))));
    }

    @Test
    void frameworksWithTasksAreAskedAndTheirAnswerIsShown() {
        framework.launch("t");
        assertThat(schedule()).isEmpty();
        bench.pass(Duration.ofSeconds(3));
        List<Event.InverseOffers> asked = framework.take(Event.InverseOffers.class);
        assertThat(asked).hasSize(1);
        InverseOffer offer = asked.get(0).offers().get(0);
        assertThat(offer.unavailability()).isEqualTo(TIME);

        framework.call(new Call.AnswerInverseOffers(false, List.of(offer.id()), new Filters(Duration.ofMinutes(1))));
        bench.pass(Duration.ofSeconds(50));
        assertThat(await(bench.master.view()).inverseAnswers())
                .extracting(InverseAnswer::accepted)
                .containsExactly(false);
        assertThat(framework.take(Event.InverseOffers.class)).isEmpty();
        bench.pass(Duration.ofSeconds(20));
        assertThat(framework.take(Event.InverseOffers.class)).hasSize(1);

        await(bench.master.scheduleMaintenance(List.of()));
        assertThat(framework.take(Event.RescindInverseOffer.class)).hasSize(1);
    }

    @Test
    void aMachineThatIsDownLosesItsTasksAndIsOfferedAgainAfterwards() {
        TaskInfo task = framework.launch("t");
        assertThat(await(bench.master.setMachinesDown(MACHINE, true))).contains("not part of a maintenance schedule");
        schedule();
        assertThat(await(bench.master.setMachinesDown(MACHINE, true))).isEmpty();
        assertThat(agent.take(ToAgent.Kill.class))
                .extracting(ToAgent.Kill::taskId)
                .contains(task.taskId());
        assertThat(await(bench.master.scheduleMaintenance(List.of()))).contains("must stay in the schedule");

        bench.restart();
        agent.register();
        framework.events.clear();
        framework.subscribe();
        bench.pass(Duration.ofSeconds(10));
        assertThat(framework.takeOffers()).isEmpty();

        assertThat(await(bench.master.setMachinesDown(MACHINE, false))).isEmpty();
        assertThat(framework.takeOffer().unavailability()).isNull();
        assertThat(await(bench.master.view()).maintenance()).isEqualTo(Maintenance.NONE);
    }

    @Test
    void offersSayWhenTheirAgentWillBeDown() {
        framework.takeOffer();
        schedule();

        assertThat(framework.takeOffer().unavailability()).isEqualTo(TIME);
    }

    @Test
    void weightsOutliveTheMaster() {
        await(bench.master.changeWeights(Map.of("*", 4.0)));
        bench.restart();

        assertThat(await(bench.master.view()).weights()).containsEntry("*", 4.0);
    }
}
