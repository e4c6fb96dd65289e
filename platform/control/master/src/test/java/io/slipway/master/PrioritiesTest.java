package io.slipway.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.allocator.Quota;
import io.slipway.master.testing.Bench;
import io.slipway.master.testing.FakeAgent;
import io.slipway.master.testing.FakeFramework;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.Call;
import io.slipway.mesosapi.Demand;
import io.slipway.mesosapi.Event;
import io.slipway.mesosapi.KillPolicy;
import io.slipway.mesosapi.Offer;
import io.slipway.mesosapi.PreemptionNotice;
import io.slipway.mesosapi.TaskId;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.mesosapi.TaskPriority;
import io.slipway.mesosapi.TaskState;
import io.slipway.mesosapi.TaskStatus;
import io.slipway.mesosapi.agent.ToAgent;
import io.slipway.resources.Resources;
import io.slipway.resources.Value;
import io.slipway.testing.SlowTest;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Preemption as any framework sees it, on one agent with 4 CPUs. */
class PrioritiesTest {
    private static final Duration LONG = Duration.ofDays(1);

    private final Bench bench = new Bench();
    private final FakeAgent agent = bench.agent("one", "cpus:4;mem:4096;ports:[80-90]");
    private final FakeFramework low = bench.framework("batch", LONG);
    private final Map<String, TaskInfo> tasks = new HashMap<>();
    private final FakeFramework high = bench.framework("web", LONG);

    private TaskInfo task(String id, int priority, int cpus, int noticeSeconds) {
        return FakeFramework.task(id, agent.id(), "mem:128;cpus:" + cpus)
                .withLabels(new TaskPriority(priority, "work", Duration.ofSeconds(noticeSeconds)).labels());
    }

    private void run(TaskInfo... all) {
        low.launch(low.takeOffer(), Duration.ZERO, all);
        for (TaskInfo task : all) {
            tasks.put(task.name(), task);
            low.acknowledge(agent.report(task, TaskState.TASK_RUNNING));
        }
        low.events.clear();
        high.events.clear();
    }

    private void fill(int noticeSeconds) {
        run(
                task("a", 1, 1, noticeSeconds),
                task("b", 2, 1, noticeSeconds),
                task("c", 3, 1, noticeSeconds),
                task("d", 4, 1, noticeSeconds));
    }

    private void want(FakeFramework framework, int priority, int count, int cpus) {
        framework.call(new Call.Waiting(
                List.of(new Demand(
                        "work", framework.info.roles().get(0), priority, count, Resources.of(cpus, 128, 0), 0)),
                Set.of()));
        pass(1);
    }

    private void pass(int seconds) {
        bench.pass(Duration.ofSeconds(seconds));
    }

    private List<String> killed() {
        return agent.take(ToAgent.Kill.class).stream()
                .map(kill -> kill.taskId().value())
                .toList();
    }

    private void end(String id) {
        low.acknowledge(agent.report(tasks.get(id), TaskState.TASK_KILLED));
    }

    private static List<Offer> withCpus(FakeFramework framework) {
        return framework.takeOffers().stream()
                .filter(offer -> offer.resources().milli("cpus") > 0)
                .toList();
    }

    private String reason() {
        List<Event.WaitingExplained> all = high.take(Event.WaitingExplained.class);
        return all.get(all.size() - 1).reasons().get("work");
    }

    private void quota(String role, Map<String, Value.Scalar> guarantees, Map<String, Value.Scalar> limits) {
        var changed = bench.master.changeQuotas(Map.of(role, new Quota(guarantees, limits)), true);
        bench.time.settle();
        assertThat(changed).isCompletedWithValue("");
    }

    private static Map<String, Value.Scalar> cpus(int amount) {
        return Map.of("cpus", Value.Scalar.of(amount));
    }

    @Test
    void victimsGetNoticeAndTheirRoomIsKeptUntilAllHaveEnded() {
        fill(10);
        want(high, 500, 1, 2);
        String message = "Preempted for work (priority 500); this task has priority 1";
        assertThat(low.takeStatuses())
                .hasSize(2)
                .first()
                .matches(status ->
                        PreemptionNotice.of(status).orElseThrow().message().equals(message));
        assertThat(reason())
                .isEqualTo("with priority 500 it preempts tasks of work on one, and waits for them to stop");
        assertThat(killed()).isEmpty();
        pass(10);
        assertThat(killed()).containsExactly("a", "b");

        end("a");
        assertThat(low.events)
                .noneMatch(event -> event instanceof Event.Offers offers
                        && offers.offers().get(0).resources().milli("cpus") > 0);
        assertThat(low.takeStatus())
                .extracting(TaskStatus::reason, TaskStatus::message)
                .containsExactly(TaskStatus.Reason.REASON_CONTAINER_PREEMPTED, message);
        assertThat(withCpus(high)).isEmpty();
        end("b");
        Offer offer = withCpus(high).get(0);
        assertThat(offer.promisedTo()).isEqualTo("work");
        high.launch(offer, LONG, task("new", 500, 2, 0));
        pass(60);
        assertThat(agent.tasks).containsKey(new TaskId("new"));
        assertThat(killed()).isEmpty();
    }

    @Test
    void oneLargeVictimServesSeveralTasks() {
        run(task("a", 1, 2, 0), task("b", 2, 2, 0));
        want(high, 500, 1, 1);
        want(high, 500, 2, 1);
        assertThat(killed()).containsExactly("a");
        end("a");
        assertThat(withCpus(high)).extracting(Offer::promisedTo).containsExactly("work", "work");
    }

    @Test
    void tasksWithoutOrWithTheSamePriorityStayAndNobodyGoesInVain() {
        run(task("a", 1, 1, 0), task("b", 500, 1, 0), FakeFramework.task("c", agent.id(), "cpus:2;mem:128"));
        want(high, 500, 1, 2);
        assertThat(killed()).isEmpty();
        assertThat(reason()).contains("finds too little to preempt");
    }

    @Test
    void roomThatAnotherFrameworkHoardsComesBeforeVictims() {
        high.call(new Call.Suppress(Set.of()));
        run(task("a", 1, 2, 0));
        want(high, 500, 1, 2);
        pass(1);
        assertThat(killed()).isEmpty();
        assertThat(withCpus(high)).hasSize(1);
    }

    @Test
    void whatAWorkloadCanSpareHoldsAcrossDemands() {
        fill(0);
        low.call(new Call.PreemptionTerms(Set.of(new TaskId("d")), Map.of(), Set.of(), Map.of("work", 1)));
        want(bench.framework(), 600, 1, 1);
        want(high, 500, 3, 1);
        assertThat(killed()).containsExactly("a", "d");
    }

    @Test
    void aFrameworkCanKeepATaskAfterItsNotice() {
        fill(5);
        want(high, 500, 1, 1);
        low.call(new Call.PreemptionTerms(Set.of(), Map.of(), Set.of(new TaskId("a")), Map.of()));
        pass(10);
        assertThat(killed()).containsExactly("b");
    }

    @Test
    void noRoleFallsBelowItsGuarantee() {
        fill(0);
        quota("batch", cpus(3), Map.of());
        want(high, 500, 1, 2);
        assertThat(reason()).contains("role batch would have less than its guarantee");
        want(high, 500, 4, 1);
        pass(10);
        assertThat(killed()).containsExactly("a");
    }

    @Test
    void aLimitEndsPreemption() {
        fill(0);
        quota("web", Map.of(), cpus(2));
        want(high, 500, 1, 3);
        assertThat(reason()).contains("quotas allow role web no more");
        want(high, 500, 4, 1);
        pass(10);
        assertThat(killed()).containsExactly("a", "b");
    }

    @Test
    void aRoleAtItsLimitPreemptsItsOwnTasksAndNeverExceedsIt() {
        run(task("a", 1, 1, 0), task("b", 2, 1, 0));
        quota("batch", Map.of(), cpus(2));
        FakeFramework urgent = bench.framework("batch", LONG);
        want(urgent, 500, 1, 1);
        pass(5);
        assertThat(killed()).containsExactly("a");
        assertThat(withCpus(urgent)).isEmpty();
        end("a");
        assertThat(withCpus(urgent)).hasSize(1);
    }

    @Test
    void theGracePeriodOfAVictimIsLimited() {
        fill(5);
        want(high, 500, 1, 1);
        low.call(new Call.Kill(new TaskId("a"), null, new KillPolicy(LONG)));
        assertThat(agent.take(ToAgent.Kill.class))
                .containsExactly(new ToAgent.Kill(low.id(), new TaskId("a"), new KillPolicy(TaskPriority.WAIT_MAX)));
    }

    @Test
    void aVictimThatNeverEndsIsNotWaitedForForever() {
        fill(0);
        want(high, 500, 1, 1);
        pass(20);
        assertThat(killed()).containsExactly("a", "a", "b");
    }

    @Test
    void aFrameworkThatDeclinesItsRoomDoesNotPreemptAgainAtOnce() {
        fill(0);
        want(high, 500, 1, 1);
        end("a");
        high.call(new Call.Suppress(Set.of()));
        high.decline(LONG, withCpus(high).get(0).id());
        low.launch(withCpus(low).get(0), LONG, task("again", 1, 1, 0));
        pass(50);
        assertThat(killed()).containsExactly("a");
    }

    @Test
    void roomIsReleasedWhenItsFrameworkLeaves() {
        fill(0);
        want(high, 500, 1, 1);
        high.disconnect();
        end("a");
        assertThat(withCpus(low)).hasSize(1);
    }

    @Test
    void aNewMasterWaitsForAVictimThatIsStopping() {
        fill(0);
        agent.report(tasks.get("d"), TaskState.TASK_KILLING);
        bench.restart();
        agent.register();
        low.subscribe();
        high.subscribe();
        want(high, 500, 1, 1);
        assertThat(killed()).containsOnly("d");
        end("d");
        assertThat(withCpus(high)).extracting(Offer::promisedTo).containsExactly("work");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void freeRoomGoesToTheHigherPriorityUnlessWorkWithoutOneHasItsTurn(boolean declared) {
        run(task("a", 900, 1, 0), task("b", 900, 3, 0).withResources(Resources.parse("cpus:3;mem:3968;ports:[80-90]")));
        want(low, 800, 1, 1);
        if (declared) {
            want(high, 10, 1, 1);
        }
        end("a");
        assertThat(withCpus(low)).hasSize(declared ? 1 : 0);
        assertThat(withCpus(high)).hasSize(declared ? 0 : 1);
    }

    @Test
    @SlowTest
    void aBurstOnManyAgentsTakesExactlyTheLowestTasks() {
        high.call(new Call.Suppress(Set.of()));
        fill(0);
        for (int node = 0; node < 500; node++) {
            AgentId id = bench.agent("node-" + node, "cpus:20;mem:2560").id();
            low.launch(
                    low.takeOffer(),
                    LONG,
                    IntStream.range(0, 20)
                            .mapToObj(i -> FakeFramework.task(id + "-" + i, id, "cpus:1;mem:128")
                                    .withLabels(Map.of(TaskPriority.LABEL, i < 4 ? "0" : "10")))
                            .toArray(TaskInfo[]::new));
        }
        want(low, 0, 5000, 1);
        want(high, 500, 1000, 2);
        assertThat(low.takeStatuses())
                .hasSize(2000)
                .allMatch(status -> status.message().endsWith("has priority 0"));
    }

    @Test
    void aPriorityThatCannotBeReadIsRefused() {
        low.launch(low.takeOffer(), LONG, task("a", 1, 1, 0).withLabels(Map.of(TaskPriority.LABEL, "high")));
        assertThat(low.takeStatus().message())
                .contains("SLIPWAY_PRIORITY is 'high'; expected a whole number from 0 to 1000");
    }

    @Test
    void aKillThatIsLostIsRepeatedInTheAgentsNextSession() {
        fill(0);
        want(high, 10, 1, 1);
        assertThat(killed()).containsExactly("a");

        agent.disconnect();
        agent.register();

        assertThat(killed()).containsExactly("a");
    }
}
