package io.slipway.universe.framework;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.Call;
import io.slipway.mesosapi.CommandInfo;
import io.slipway.mesosapi.Event;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.FrameworkInfo;
import io.slipway.mesosapi.Offer;
import io.slipway.mesosapi.OfferId;
import io.slipway.mesosapi.SchedulerGateway;
import io.slipway.mesosapi.TaskId;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.mesosapi.TaskState;
import io.slipway.mesosapi.TaskStatus;
import io.slipway.resources.Attributes;
import io.slipway.resources.Resources;
import io.slipway.resources.Revocable;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.testing.SimulatedLoop;
import io.slipway.runtime.testing.SimulatedTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The loop of offers with a recorded master, on simulated time. */
class FrameworkTest {
    private static final FrameworkId ID = new FrameworkId("framework-1");
    private static final AgentId AGENT = new AgentId("agent-1");

    private final SimulatedTime time = new SimulatedTime();
    private final SimulatedLoop loop = time.newLoop("service");
    private final Master master = new Master();
    private final Service service = new Service();
    private final Framework framework = new Framework(
            master,
            loop,
            new Ids(new Random(1)),
            service,
            Framework.describe(null, "data/batch", "batch", "host", "/data/batch"));

    /** Records calls. */
    private static final class Master implements SchedulerGateway {
        final List<Call> calls = new ArrayList<>();
        final List<FrameworkInfo> subscriptions = new ArrayList<>();
        Set<String> suppressed = Set.of();
        Optional<Listener> listener = Optional.empty();
        String refusal = "";

        @Override
        public Subscription subscribe(FrameworkInfo info, Set<String> suppressedRoles, Listener to) {
            subscriptions.add(info);
            suppressed = suppressedRoles;
            listener = Optional.of(to);
            send(
                    refusal.isEmpty()
                            ? new Event.Subscribed(
                                    Optional.ofNullable(info.id()).orElse(ID), Duration.ofSeconds(15), "master-1")
                            : new Event.Refused(refusal));
            return new Subscription() {
                @Override
                public void call(Call call) {
                    calls.add(call);
                }

                @Override
                public void close() {}
            };
        }

        void send(Event event) {
            listener.orElseThrow().onEvent(event);
        }

        <C extends Call> List<C> all(Class<C> type) {
            return calls.stream().filter(type::isInstance).map(type::cast).toList();
        }
    }

    /** Launches what waits, unless it cannot save its state. */
    private static final class Service implements Framework.Owner {
        final List<PendingTask> pending = new ArrayList<>();
        final List<String> tasks = new ArrayList<>();
        final List<TaskReport> reports = new ArrayList<>();
        boolean isDiskFull;

        @Override
        public void subscribed(FrameworkId id) {
            assertThat(id).isEqualTo(ID);
        }

        @Override
        public List<PendingTask> pending() {
            return List.copyOf(pending);
        }

        @Override
        public List<TaskInfo> launch(Offer offer, List<Framework.Launch> launches) {
            if (isDiskFull) {
                return List.of();
            }
            return launches.stream()
                    .map(launch -> {
                        String name = launch.task().key();
                        pending.remove(launch.task());
                        tasks.add(name);
                        return new TaskInfo(
                                name,
                                new TaskId(name),
                                offer.agentId(),
                                launch.resources(),
                                new CommandInfo(List.of(), Map.of(), true, "true", List.of(), null),
                                List.of(),
                                null,
                                null,
                                null,
                                Map.of(),
                                offer.role());
                    })
                    .toList();
        }

        @Override
        public List<String> tasks() {
            return tasks;
        }

        @Override
        public void task(TaskReport report) {
            reports.add(report);
        }
    }

    @BeforeEach
    void start() {
        loop.execute(framework::start);
        time.settle();
    }

    private void onLoop(Runnable action) {
        loop.execute(action);
        time.settle();
    }

    private void wait(String key, double cpus) {
        service.pending.add(new PendingTask(key, new Size(cpus, 100, 0), Map.of(), null));
        onLoop(framework::pendingAdded);
    }

    private void offer(String id, double cpus) {
        Resources resources = Resources.of(cpus, 1000.0, 1000.0);
        master.send(new Event.Offers(
                List.of(new Offer(new OfferId(id), ID, AGENT, "node-1", "batch", resources, Attributes.NONE))));
        time.settle();
    }

    @Test
    void needsOffersOnlyWhileTasksWait() {
        assertThat(master.suppressed).containsExactly("batch");
        wait("a", 1);
        assertThat(master.all(Call.Revive.class)).hasSize(1);

        offer("one", 4);

        assertThat(master.all(Call.Accept.class))
                .singleElement()
                .satisfies(accept -> assertThat(accept.offerIds()).containsExactly(new OfferId("one")));
        assertThat(master.all(Call.Suppress.class)).hasSize(1);
    }

    @Test
    void declinesAnOfferThatDoesNotFitForAShortTime() {
        wait("large", 8);
        offer("one", 4);
        assertThat(master.all(Call.Decline.class))
                .singleElement()
                .satisfies(decline -> assertThat(decline.filters().refuse()).isLessThan(Duration.ofSeconds(10)));
        assertThat(master.all(Call.Suppress.class)).as("it still waits").isEmpty();
    }

    @Test
    void declinesAnOfferWhenItCannotSaveTheLaunch() {
        service.isDiskFull = true;
        wait("a", 1);
        offer("one", 4);
        assertThat(master.all(Call.Accept.class)).isEmpty();
        assertThat(master.all(Call.Decline.class)).hasSize(1);
    }

    @Test
    void reconcilesAfterAFailoverOfTheMaster() {
        wait("a", 1);
        offer("one", 4);
        master.calls.clear();

        master.listener.orElseThrow().onClosed("the master is gone");
        time.settle();
        assertThat(framework.problem()).isEqualTo("the master is gone");
        time.advance(Duration.ofSeconds(1));

        assertThat(framework.problem()).isEmpty();
        assertThat(master.subscriptions).extracting(FrameworkInfo::id).containsExactly(null, ID);
        assertThat(master.all(Call.Reconcile.class))
                .extracting(call ->
                        call.tasks().stream().map(task -> task.taskId().value()).toList())
                .containsExactly(List.of("a"), List.of());
    }

    @Test
    void acknowledgesReports() {
        UUID uuid = new UUID(1, 2);
        master.send(new Event.Update(
                TaskStatus.of(new TaskId("a"), TaskState.TASK_LOST, TaskStatus.Source.SOURCE_AGENT, Instant.EPOCH)
                        .on(AGENT)
                        .withUuid(uuid)));
        time.settle();
        assertThat(service.reports)
                .containsExactly(
                        new TaskReport("a", TaskReport.State.ENDED, TaskReport.Cause.NONE, "agent-1", null, ""));
        assertThat(master.all(Call.Acknowledge.class))
                .extracting(Call.Acknowledge::uuid)
                .containsExactly(uuid);
    }

    @Test
    void teardownEndsWhenTheMasterConfirmsIt() {
        List<CompletableFuture<Void>> removed = new ArrayList<>();
        onLoop(() -> removed.add(framework.teardown()));
        assertThat(master.all(Call.Teardown.class)).hasSize(1);
        assertThat(removed.get(0)).isNotDone();

        master.refusal = "Framework has been removed";
        master.send(new Event.Refused(master.refusal));
        time.advance(Duration.ofSeconds(1));

        assertThat(removed.get(0)).isCompleted();
        int attempts = master.subscriptions.size();
        time.advance(Duration.ofMinutes(1));
        assertThat(master.subscriptions).as("it stays away").hasSize(attempts);
    }

    private void wait(String key, String workload, int priority, boolean revocable) {
        service.pending.add(new PendingTask(key, new Size(1, 100, 0), Map.of(), null)
                .of(workload, Sharing.NONE.with(priority, revocable)));
        onLoop(framework::pendingAdded);
    }

    @Test
    void saysNothingAboutPrioritiesOrLendingIfNoTaskUsesThem() {
        wait("a", 1);
        offer("one", 4);
        assertThat(master.calls)
                .doesNotHaveAnyElementsOfTypes(
                        Call.Waiting.class, Call.PreemptionTerms.class, Call.UpdateFramework.class);
    }

    @Test
    void servesTheHighestPriorityFirstButKeepsPromises() {
        wait("none", 1);
        wait("low", "reports", 1, false);
        wait("middle", "tests", 5, false);
        wait("high", "release", 9, false);
        offer("one", 1);
        master.send(new Event.Offers(List.of(new Offer(
                new OfferId("two"),
                ID,
                AGENT,
                "node-1",
                "batch",
                Resources.of(1, 100, 0),
                Attributes.NONE,
                List.of(),
                null,
                Set.of(),
                "reports"))));
        time.settle();
        assertThat(service.tasks).containsExactly("high", "low");
    }

    @Test
    void tellsEachMasterWhatWaitsAndWhereItCanRun() {
        Size size = new Size(1, 100, 0);
        framework.capacity(new Capacity(
                List.of(
                        new Machine("right", "a", size, size, Map.of("zone", "{a, b}", "jdk", "{17, 21}")),
                        new Machine("old-java", "b", size, size, Map.of("zone", "b", "jdk", "{17}")),
                        new Machine("elsewhere", "c", size, size, Map.of("zone", "c", "jdk", "{21}"))),
                "batch",
                Capacity.UNKNOWN.quota()));
        for (String key : List.of("a", "b")) {
            service.pending.add(
                    new PendingTask(key, size, Map.of("zone", "b"), "21-", "tests", Sharing.NONE.with(5, false)));
        }
        onLoop(framework::pendingAdded);
        onLoop(framework::pendingChanged);
        master.listener.orElseThrow().onClosed("the master is gone");
        time.settle();
        assertThat(framework.reason("tests").orElseThrow()).endsWith("the master is gone");
        time.advance(Duration.ofSeconds(1));

        assertThat(master.all(Call.Waiting.class))
                .flatMap(Call.Waiting::demands)
                .hasSize(2)
                .allSatisfy(demand -> {
                    assertThat(demand.count()).isEqualTo(2);
                    assertThat(demand.agents()).containsExactly(new AgentId("right"));
                });
        master.send(new Event.WaitingExplained(Map.of("tests", "room is being made")));
        time.settle();
        assertThat(framework.reason("tests")).contains("room is being made");
    }

    @Test
    void aBorrowerOnlyTakesWhatIsLentAndPreemptsNothing() {
        wait("a", "spare", 5, true);
        assertThat(master.all(Call.UpdateFramework.class))
                .singleElement()
                .asString()
                .contains("REVOCABLE_RESOURCES");
        offer("one", 4);
        assertThat(service.tasks).isEmpty();
        master.send(new Event.Offers(List.of(new Offer(
                new OfferId("two"),
                ID,
                AGENT,
                "node-1",
                "batch",
                Revocable.of(Resources.of(2, 500, 0)),
                Attributes.NONE))));
        time.settle();
        assertThat(service.tasks).containsExactly("a");
        assertThat(master.all(Call.Waiting.class)).isEmpty();
    }
}
