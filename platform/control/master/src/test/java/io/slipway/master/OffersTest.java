package io.slipway.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.master.testing.Bench;
import io.slipway.master.testing.FakeAgent;
import io.slipway.master.testing.FakeFramework;
import io.slipway.mesosapi.Call;
import io.slipway.mesosapi.Event;
import io.slipway.mesosapi.Filters;
import io.slipway.mesosapi.FrameworkInfo.Capability;
import io.slipway.mesosapi.Offer;
import io.slipway.mesosapi.SchedulerGateway;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.mesosapi.TaskState;
import io.slipway.mesosapi.TaskStatus;
import io.slipway.mesosapi.TaskStatus.Reason;
import io.slipway.mesosapi.agent.ToAgent;
import io.slipway.resources.Resources;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class OffersTest {
    private final Bench bench = new Bench();

    @Test
    void offersTheResourcesOfAgents() {
        FakeAgent agent = bench.agent("a1", "cpus:4;mem:1024;ports:[31000-31099]");
        FakeFramework framework = bench.framework();
        assertThat(framework.events.get(0)).isInstanceOf(Event.Subscribed.class);
        Offer offer = framework.takeOffer();
        assertThat(offer.agentId()).isEqualTo(agent.id());
        assertThat(offer.frameworkId()).isEqualTo(framework.id());
        assertThat(offer.hostname()).isEqualTo("a1");
        assertThat(offer.role()).isEqualTo("*");
        assertThat(offer.resources()).isEqualTo(Resources.parse("cpus:4;mem:1024;ports:[31000-31099]"));
        assertThat(offer.attributes()).isEqualTo(agent.info.attributes());
    }

    @Test
    void acceptingAnOfferLaunchesATaskAndFreesTheRest() {
        FakeAgent agent = bench.agent("a1", "cpus:4;mem:1024");
        FakeFramework framework = bench.framework();
        TaskInfo task = framework.launch("t1");
        assertThat(agent.take(ToAgent.Run.class)).containsExactly(new ToAgent.Run(framework.info, task));
        assertThat(framework.takeOffer().resources()).isEqualTo(Resources.parse("cpus:3;mem:896"));
    }

    @Test
    void filtersTheRestOfAnAcceptedOffer() {
        bench.agent("a1", "cpus:4;mem:1024");
        FakeFramework framework = bench.framework();
        Offer offer = framework.takeOffer();
        framework.launch(offer, Duration.ofSeconds(5), FakeFramework.task("t1", offer.agentId(), "cpus:1"));
        bench.pass(Duration.ofMillis(4999));
        assertThat(framework.takeOffers()).isEmpty();
        bench.pass(Duration.ofMillis(1));
        assertThat(framework.takeOffers()).as("exactly when the filter ends").hasSize(1);
    }

    @Test
    void offersDeclinedResourcesAgainAfterTheFilterOrARevive() {
        bench.agent("a1", "cpus:4;mem:1024");
        FakeFramework framework = bench.framework();
        framework.decline(Duration.ofSeconds(60), framework.takeOffer().id());
        bench.pass(Duration.ofSeconds(59));
        assertThat(framework.takeOffers()).isEmpty();
        framework.call(new Call.Revive(java.util.Set.of()));
        framework.decline(Duration.ofSeconds(5), framework.takeOffer().id());
        bench.pass(Duration.ofSeconds(5));
        assertThat(framework.takeOffers()).hasSize(1);
    }

    @Test
    void aFilterOfZeroDoesNotCauseAnEndlessLoop() {
        bench.agent("a1", "cpus:4;mem:1024");
        FakeFramework framework = bench.framework();
        framework.decline(Duration.ZERO, framework.takeOffer().id());
        assertThat(framework.takeOffers()).isEmpty();
        bench.pass(Offering.REFUSE_MIN);
        assertThat(framework.takeOffers()).hasSize(1);
    }

    @Test
    void sendsNoOffersToASuppressedFramework() {
        FakeFramework framework = bench.framework();
        framework.call(new Call.Suppress(java.util.Set.of()));
        bench.agent("a1", "cpus:4;mem:1024");
        bench.pass(Duration.ofMinutes(1));
        assertThat(framework.takeOffers()).isEmpty();
        framework.call(new Call.Revive(java.util.Set.of("*")));
        assertThat(framework.takeOffers()).hasSize(1);
    }

    @Test
    void aRepeatedCallLaunchesOnlyOnce() {
        FakeAgent agent = bench.agent("a1", "cpus:4;mem:1024");
        FakeFramework framework = bench.framework(Capability.PARTITION_AWARE);
        Offer offer = framework.takeOffer();
        TaskInfo task = FakeFramework.task("t1", offer.agentId(), "cpus:1");
        framework.launch(offer, Duration.ZERO, task);
        framework.launch(offer, Duration.ZERO, task);

        assertThat(agent.take(ToAgent.Run.class)).hasSize(1);
        assertThat(framework.takeStates())
                .as("no status update for the repeated call")
                .isEmpty();

        framework.launch(offer, Duration.ZERO, FakeFramework.task("t2", offer.agentId(), "cpus:1"));
        assertThat(framework.takeStates())
                .as("a different call is not a repeated one")
                .containsExactly(TaskState.TASK_DROPPED);
    }

    @Test
    void dropsTasksOfInvalidOffers() {
        FakeAgent agent = bench.agent("a1", "cpus:4;mem:1024");
        FakeFramework aware = bench.framework(Capability.PARTITION_AWARE);
        Offer offer = aware.takeOffer();
        agent.disconnect();
        assertThat(aware.take(Event.Rescind.class)).containsExactly(new Event.Rescind(offer.id()));
        aware.launch(offer, Duration.ZERO, FakeFramework.task("t1", offer.agentId(), "cpus:1"));
        TaskStatus dropped = aware.takeStatus();
        assertThat(dropped.state()).isEqualTo(TaskState.TASK_DROPPED);
        assertThat(dropped.reason()).isEqualTo(Reason.REASON_INVALID_OFFERS);
        assertThat(dropped.source()).isEqualTo(TaskStatus.Source.SOURCE_MASTER);
        assertThat(dropped.uuid()).isNull();
        assertThat(dropped.message())
                .isEqualTo("Task launched with invalid offers: Offer " + offer.id() + " is no longer valid");

        FakeFramework plain = bench.framework();
        plain.launch(offer, Duration.ZERO, FakeFramework.task("t2", offer.agentId(), "cpus:1"));
        assertThat(plain.takeStates()).containsExactly(TaskState.TASK_LOST);
    }

    @Test
    void rejectsOffersOfTwoAgentsInOneCall() {
        bench.agent("a1", "cpus:4;mem:1024");
        bench.agent("a2", "cpus:4;mem:1024");
        FakeFramework framework = bench.framework();
        List<Offer> offers = framework.takeOffers();
        framework.call(new Call.Accept(
                List.of(offers.get(0).id(), offers.get(1).id()),
                List.of(new Call.Operation.Launch(
                        List.of(FakeFramework.task("t1", offers.get(0).agentId(), "cpus:6")))),
                Filters.DEFAULT));
        TaskStatus status = framework.events.stream()
                .filter(Event.Update.class::isInstance)
                .map(event -> ((Event.Update) event).status())
                .findFirst()
                .orElseThrow();
        assertThat(status.message()).contains("Aggregated offers must belong to one single agent");
        assertThat(framework.takeOffers()).as("both are offered again").hasSize(2);
    }

    @Test
    void acceptsTwoOffersOfOneAgentInOneCall() {
        FakeAgent agent = bench.agent("a1", "cpus:4;mem:1024");
        FakeFramework framework = bench.framework();
        TaskInfo task = framework.launch("t1");
        Offer rest = framework.takeOffer();
        agent.report(task, TaskState.TASK_FINISHED);
        Offer freed = framework.takeOffer();
        agent.take(ToAgent.class);
        framework.call(new Call.Accept(
                List.of(rest.id(), freed.id()),
                List.of(new Call.Operation.Launch(List.of(FakeFramework.task("t2", agent.id(), "cpus:4;mem:1024")))),
                Filters.DEFAULT));
        assertThat(agent.take(ToAgent.Run.class)).hasSize(1);
    }

    @Test
    void rejectsATaskThatNeedsMoreThanIsOffered() {
        FakeAgent agent = bench.agent("a1", "cpus:4;mem:1024");
        FakeFramework framework = bench.framework();
        Offer offer = framework.takeOffer();
        framework.launch(
                offer,
                Duration.ZERO,
                FakeFramework.task("t1", offer.agentId(), "cpus:3"),
                FakeFramework.task("t2", offer.agentId(), "cpus:2"));
        assertThat(agent.take(ToAgent.Run.class))
                .extracting(run -> run.task().taskId().value())
                .containsExactly("t1");
        TaskStatus error = framework.takeStatus();
        assertThat(error.taskId().value()).isEqualTo("t2");
        assertThat(error.state()).isEqualTo(TaskState.TASK_ERROR);
        assertThat(error.reason()).isEqualTo(Reason.REASON_TASK_INVALID);
        assertThat(error.message()).isEqualTo("Task uses more resources [cpus:2] than available [cpus:1;mem:1024]");
    }

    @Test
    void rescindsAnUnansweredOfferAndPrefersOthers() {
        bench.agent("a1", "cpus:4;mem:1024");
        FakeFramework hoarder = bench.framework();
        hoarder.decline(Duration.ZERO, hoarder.takeOffer().id());
        bench.pass(Duration.ofSeconds(1));
        Offer offer = hoarder.takeOffer();
        FakeFramework waiting = bench.framework();
        assertThat(waiting.takeOffers()).isEmpty();
        bench.pass(Bench.CONFIG.offerTimeout().plusSeconds(1));
        assertThat(hoarder.take(Event.Rescind.class)).containsExactly(new Event.Rescind(offer.id()));
        assertThat(waiting.takeOffers()).hasSize(1);
    }

    @Test
    void rescindsOffersOfAFrameworkThatNeverAnswersWithinSeconds() {
        bench.agent("a1", "cpus:4;mem:1024");
        FakeFramework silent = bench.framework();
        Offer offer = silent.takeOffer();
        bench.pass(Offering.FIRST_ANSWER.plusSeconds(5));
        assertThat(silent.take(Event.Rescind.class))
                .as("no other framework waits")
                .isEmpty();
        FakeFramework waiting = bench.framework();
        bench.pass(Duration.ofSeconds(1));
        assertThat(silent.take(Event.Rescind.class)).containsExactly(new Event.Rescind(offer.id()));
        assertThat(waiting.takeOffers()).hasSize(1);
    }

    @Test
    void aFrameworkThatHasAnsweredBeforeKeepsItsOffersLonger() {
        bench.agent("a1", "cpus:4;mem:1024");
        FakeFramework slow = bench.framework();
        slow.launch("t1");
        bench.pass(Duration.ofSeconds(10));
        assertThat(slow.takeOffers()).isNotEmpty();
        bench.framework();
        bench.pass(Offering.FIRST_ANSWER.plusSeconds(5));
        assertThat(slow.take(Event.Rescind.class)).isEmpty();
    }

    @Test
    void waitReasonsNameFrameworksThatHoldOffers() {
        bench.agent("a1", "cpus:4;mem:1024");
        bench.agent("a2", "cpus:4;mem:1024");
        FakeFramework hoarder = bench.framework();
        FakeFramework waiting = bench.framework();
        bench.pass(Duration.ofSeconds(5));
        assertThat(bench.master.schedulerGateway().waitReasons(waiting.id()))
                .containsOnly(Map.entry(
                        "*", new SchedulerGateway.Withheld("2 agents are offered to framework test, for 5 s", false)));
        assertThat(bench.master.schedulerGateway().waitReasons(hoarder.id())).isEmpty();
    }

    @Test
    void offersFreedResourcesAtOnce() {
        FakeAgent agent = bench.agent("a1", "cpus:1;mem:128");
        FakeFramework framework = bench.framework();
        TaskInfo task = framework.launch("t1");
        agent.report(task, TaskState.TASK_RUNNING);
        framework.events.clear();
        agent.report(task, TaskState.TASK_FAILED);
        assertThat(framework.takeOffers())
                .as("before the status update is acknowledged")
                .hasSize(1);
    }

    @Test
    void holdsAnAgentBackForAFrameworkWithALargerTask() {
        FakeAgent agent = bench.agent("a1", "cpus:4;mem:512");
        FakeFramework small = bench.framework();
        TaskInfo first = small.launch("t1");
        TaskInfo second = small.launch("t2");
        TaskInfo third = small.launch("t3");
        TaskInfo fourth = small.launch("t4");
        FakeFramework large = bench.framework();
        for (TaskInfo ended : List.of(first, second)) {
            bench.pass(Duration.ofSeconds(6));
            agent.report(ended, TaskState.TASK_FAILED);
            large.decline(Duration.ofSeconds(5), large.takeOffer().id());
            small.takeOffers().forEach(offer -> small.launch(offer, Duration.ofSeconds(5), again(ended, offer)));
        }
        agent.report(third, TaskState.TASK_FAILED);
        bench.pass(Duration.ofSeconds(1));
        assertThat(bench.master
                        .schedulerGateway()
                        .waitReasons(small.id())
                        .get("*")
                        .message())
                .contains("agent a1 is held back for framework test, which waits for a larger task");
        agent.report(fourth, TaskState.TASK_FAILED);
        assertThat(large.takeOffers()).isNotEmpty();
    }

    private static TaskInfo again(TaskInfo ended, Offer offer) {
        return FakeFramework.task(ended.taskId().value() + "-again", offer.agentId(), "cpus:1;mem:128");
    }
}
