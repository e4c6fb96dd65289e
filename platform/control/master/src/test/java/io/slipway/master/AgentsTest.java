package io.slipway.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.master.testing.Bench;
import io.slipway.master.testing.FakeAgent;
import io.slipway.master.testing.FakeFramework;
import io.slipway.master.view.Change;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.Call;
import io.slipway.mesosapi.Event;
import io.slipway.mesosapi.FrameworkInfo.Capability;
import io.slipway.mesosapi.TaskId;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.mesosapi.TaskState;
import io.slipway.mesosapi.TaskStatus;
import io.slipway.mesosapi.TaskStatus.Reason;
import io.slipway.mesosapi.agent.AgentInfo;
import io.slipway.mesosapi.agent.FromAgent;
import io.slipway.mesosapi.agent.ToAgent;
import io.slipway.resources.Attributes;
import io.slipway.resources.Resources;
import io.slipway.runtime.version.Build;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class AgentsTest {
    private static final Duration UNREACHABLE = Duration.ofSeconds(76);

    private final Bench bench = new Bench();
    private final FakeAgent agent = bench.agent("a1", "cpus:4;mem:1024");
    private final FakeFramework aware = bench.framework(Capability.PARTITION_AWARE);

    @Test
    void tasksContinueDuringAShortDisconnection() {
        TaskInfo task = running("t1", aware);
        agent.disconnect();
        bench.pass(Duration.ofSeconds(60));
        agent.register();
        assertThat(aware.take(Event.Update.class)).isEmpty();
        assertThat(agent.take(ToAgent.Kill.class)).isEmpty();
        assertThat(agent.tasks).containsKey(task.taskId());
    }

    @Test
    void marksAnAgentAsUnreachableAfterFiveUnansweredPings() {
        running("t1", aware);
        agent.fallSilent();
        bench.pass(Duration.ofSeconds(74));
        assertThat(aware.take(Event.Update.class)).isEmpty();
        assertThat(agent.take(ToAgent.Ping.class)).hasSize(4);
        bench.pass(Duration.ofSeconds(2));
        Event.Failure failure = new Event.Failure(agent.id(), "Agent is unreachable: health check timed out");
        assertThat(aware.events).contains(failure);
        TaskStatus status = aware.takeStatus();
        assertThat(status.state()).isEqualTo(TaskState.TASK_UNREACHABLE);
        assertThat(status.reason()).isEqualTo(Reason.REASON_AGENT_REMOVED);
        assertThat(agent.closed).isEqualTo("no answer to pings");
    }

    @Test
    void partitionAwareFrameworksKeepTheTasksOfAReturningAgent() {
        TaskInfo task = running("t1", aware);
        agent.disconnect();
        bench.pass(UNREACHABLE);
        assertThat(aware.takeStates()).containsExactly(TaskState.TASK_UNREACHABLE);
        aware.reconcile(new io.slipway.mesosapi.Call.TaskRef(task.taskId(), null));
        assertThat(aware.takeStates()).containsExactly(TaskState.TASK_UNREACHABLE);
        agent.register();
        assertThat(aware.events)
                .filteredOn(Event.Update.class::isInstance)
                .singleElement()
                .satisfies(event -> {
                    TaskStatus status = ((Event.Update) event).status();
                    assertThat(status.state()).isEqualTo(TaskState.TASK_RUNNING);
                    assertThat(status.reason()).isEqualTo(Reason.REASON_AGENT_REREGISTERED);
                });
        assertThat(aware.takeOffer().resources()).isEqualTo(Resources.parse("cpus:3;mem:896"));
        assertThat(agent.take(ToAgent.Kill.class)).isEmpty();
    }

    @Test
    void killsTheTasksOfAReturningAgentWithoutPartitionAwareness() {
        aware.decline(Duration.ofDays(1), aware.takeOffer().id());
        FakeFramework plain = bench.framework();
        TaskInfo task = running("t1", plain);
        agent.disconnect();
        bench.pass(UNREACHABLE);
        assertThat(plain.takeStates()).containsExactly(TaskState.TASK_LOST);
        agent.register();
        assertThat(agent.take(ToAgent.Kill.class)).containsExactly(new ToAgent.Kill(plain.id(), task.taskId(), null));
        agent.disconnect();
        agent.register();
        assertThat(agent.take(ToAgent.Kill.class))
                .as("the first one may have been lost")
                .hasSize(1);
    }

    @Test
    void aNewMasterKnowsUnreachableAgents() {
        TaskInfo task = running("t1", aware);
        agent.disconnect();
        bench.pass(UNREACHABLE);
        bench.restart();
        aware.subscribe();
        aware.events.clear();
        aware.reconcile(new io.slipway.mesosapi.Call.TaskRef(task.taskId(), agent.id()));
        assertThat(aware.takeStates()).containsExactly(TaskState.TASK_UNREACHABLE);
        agent.register();
        assertThat(aware.takeStates()).containsExactly(TaskState.TASK_RUNNING);
    }

    @Test
    void reportsATaskAsGoneIfItsReturningAgentDoesNotHaveIt() {
        TaskInfo started = running("t1", aware);
        aware.launch("t2");
        agent.disconnect();
        agent.tasks.clear();
        aware.events.clear();
        agent.register();
        assertThat(aware.takeStatuses())
                .extracting(status -> status.taskId().value() + " " + status.state())
                .containsExactly("t1 TASK_GONE", "t2 TASK_DROPPED");
        assertThat(started.taskId().value()).isEqualTo("t1");
    }

    @Test
    void reportsAnUnreachableTaskAsGoneIfItsReturningAgentDoesNotHaveIt() {
        running("t1", aware);
        agent.disconnect();
        bench.pass(UNREACHABLE);
        agent.tasks.clear();
        aware.events.clear();
        agent.register();
        assertThat(aware.events)
                .anySatisfy(event -> assertThat(event)
                        .isInstanceOfSatisfying(
                                Event.Update.class,
                                update -> assertThat(update.status().state()).isEqualTo(TaskState.TASK_GONE)));
        assertThat(aware.takeOffer().resources()).isEqualTo(Resources.parse("cpus:4;mem:1024"));
    }

    @Test
    void aNewMasterGetsTheTasksFromTheAgents() {
        TaskInfo task = running("t1", aware);
        bench.restart();
        agent.register();
        aware.events.clear();
        aware.subscribe();
        assertThat(aware.takeOffer().resources()).isEqualTo(Resources.parse("cpus:3;mem:896"));
        TaskStatus finished = agent.report(task, TaskState.TASK_FINISHED);
        assertThat(aware.takeStatus()).isEqualTo(finished);
        assertThat(agent.take(ToAgent.Kill.class)).isEmpty();
    }

    @Test
    void marksAnAgentAsUnreachableThatDoesNotReregisterWithANewMaster() {
        TaskInfo task = running("t1", aware);
        bench.restart();
        aware.subscribe();
        bench.pass(Bench.CONFIG.reregisterTimeout().plusSeconds(1));
        aware.events.clear();
        aware.reconcile(new io.slipway.mesosapi.Call.TaskRef(task.taskId(), agent.id()));
        assertThat(aware.takeStates()).containsExactly(TaskState.TASK_UNREACHABLE);
    }

    @Test
    void aNewSessionReplacesTheAgentsPreviousOne() {
        running("t1", aware);
        agent.register();
        assertThat(agent.closed).isEqualTo("replaced by a newer session of this agent");
        agent.messages.clear();
        bench.pass(Duration.ofSeconds(15));
        assertThat(agent.take(ToAgent.Ping.class)).hasSize(1);
    }

    @Test
    void refusesASecondAgentAtTheAddressOfAConnectedOne() {
        FakeAgent other = new FakeAgent(bench, "a1", "cpus:1", Attributes.NONE);
        other.register();
        assertThat(other.take(ToAgent.Refused.class)).hasSize(1);
        assertThat(other.closed).contains("is connected from a1:5051");
        assertThat(agent.closed).isNull();
    }

    @Test
    void refusesAnAgentWithACopiedWorkFolder() {
        FakeAgent copy = new FakeAgent(bench, "a2", "cpus:1", Attributes.NONE);
        copy.info = copy.info.withId(agent.id());
        copy.register();
        assertThat(copy.take(ToAgent.Refused.class))
                .singleElement()
                .satisfies(refused -> assertThat(refused.reason()).contains("give this agent its own work folder"));
    }

    @Test
    void refusesAnAgentThatIsTooOldAndLeavesItsTasksAlone() {
        running("t1", aware);
        agent.disconnect();
        runs("0.3.0+9603ca02");
        assertThat(agent.messages)
                .containsExactly(new ToAgent.Refused("agent a1 runs Slipway 0.3.0, but Slipway " + Build.VERSION
                        + " needs 0.4.0 or later: upgrade it to 0.4.0 first"));

        runs("0.4.0+46463b6c");
        assertThat(agent.take(ToAgent.Registered.class)).hasSize(1);
        assertThat(agent.take(ToAgent.Kill.class)).isEmpty();
        assertThat(aware.take(Event.Update.class)).isEmpty();
    }

    @Test
    void anAgentThatIsTooOldIsNotToldThatItIsGone() {
        agent.send(new FromAgent.Unregister());
        runs("0.3.0");
        assertThat(agent.messages).singleElement().isInstanceOf(ToAgent.Refused.class);
    }

    private void runs(String version) {
        AgentInfo was = agent.info;
        agent.info = new AgentInfo(was.id(), was.hostname(), was.port(), was.resources(), was.attributes(), version);
        agent.messages.clear();
        agent.register();
    }

    @Test
    void anAgentWithoutItsDataReplacesThePreviousOneAtItsAddress() {
        AgentId before = agent.id();
        running("t1", aware);
        agent.disconnect();
        agent.wipe();
        aware.events.clear();
        agent.register();
        assertThat(agent.id()).isNotEqualTo(before);
        assertThat(aware.takeStates()).containsExactly(TaskState.TASK_GONE);
    }

    @Test
    void tasksOfAnUnregisteredAgentAreGone() {
        running("t1", aware);
        agent.send(new FromAgent.Unregister());
        assertThat(aware.takeStates()).containsExactly(TaskState.TASK_GONE);
        bench.restart();
        aware.subscribe();
        bench.pass(Duration.ofMinutes(11));
        assertThat(aware.take(Event.Failure.class))
                .as("its return is not expected")
                .isEmpty();
    }

    @Test
    void killsTasksOfAnEndedFrameworkWhenTheirAgentReturns() {
        FakeFramework shortLived = bench.framework(Duration.ofSeconds(10), Capability.PARTITION_AWARE);
        aware.decline(Duration.ofDays(1), aware.takeOffer().id());
        running("t1", shortLived);
        agent.disconnect();
        shortLived.disconnect();
        bench.pass(Duration.ofSeconds(11));
        agent.messages.clear();
        agent.register();
        assertThat(agent.take(ToAgent.ShutdownFramework.class))
                .containsExactly(new ToAgent.ShutdownFramework(shortLived.id()));
        assertThat(agent.tasks).isEmpty();
    }

    @Test
    void restoresAFrameworkFromAnAgentsData() {
        running("t1", aware);
        Bench fresh = new Bench();
        FakeAgent moved = new FakeAgent(fresh, "a1", "cpus:4;mem:1024", Attributes.NONE);
        moved.info = agent.info;
        moved.register();
        moved.disconnect();
        FromAgent.Register register =
                new FromAgent.Register(agent.info, List.copyOf(agent.tasks.values()), List.of(aware.info));
        moved.register(register);
        assertThat(moved.take(ToAgent.ShutdownFramework.class)).isEmpty();
        FakeFramework back = new FakeFramework(fresh, aware.info);
        back.subscribe();
        back.events.clear();
        back.reconcile();
        assertThat(back.takeStates()).containsExactly(TaskState.TASK_RUNNING);
    }

    /** Otherwise its resources would be offered to others while it runs. */
    @Test
    void aRepeatedRegistrationDoesNotRemoveNewTasks() {
        FromAgent.Register before = agent.registration();
        agent.disconnect();
        aware.events.clear();
        agent.register(before);
        running("t1", aware);
        aware.events.clear();
        agent.messages.clear();

        agent.send(before);

        assertThat(agent.take(ToAgent.class)).isEmpty();
        assertThat(aware.take(Event.Update.class)).isEmpty();
        aware.reconcile();
        assertThat(aware.takeStates()).containsExactly(TaskState.TASK_RUNNING);
    }

    @Test
    void losesNoTaskWhenTheMasterIsDisconnectedFromAllAgents() {
        running("t1", aware);
        FakeAgent other = bench.agent("a2", "cpus:4;mem:1024");
        agent.fallSilent();
        other.disconnect();
        bench.pass(Duration.ofHours(5));
        assertThat(aware.take(Event.Update.class)).isEmpty();
        other.register();
        bench.pass(Duration.ofMinutes(5).minusSeconds(1));
        assertThat(aware.take(Event.Update.class))
                .as("no update while agents have time to return")
                .isEmpty();
        bench.pass(Duration.ofSeconds(3));
        assertThat(aware.takeStates())
                .as("the network works again, and one agent is silent")
                .contains(TaskState.TASK_UNREACHABLE);
    }

    @Test
    void aNewMasterMarksNoAgentAsUnreachableWhileNoneAnswers() {
        TaskInfo task = running("t1", aware);
        bench.agent("a2", "cpus:4;mem:1024");
        bench.restart();
        aware.subscribe();
        bench.pass(Bench.CONFIG.reregisterTimeout().multipliedBy(3));
        aware.events.clear();
        aware.reconcile(new io.slipway.mesosapi.Call.TaskRef(task.taskId(), agent.id()));
        assertThat(aware.takeStatuses()).isEmpty();
        agent.register();
        aware.events.clear();
        aware.reconcile(new io.slipway.mesosapi.Call.TaskRef(task.taskId(), agent.id()));
        assertThat(aware.takeStates()).containsExactly(TaskState.TASK_RUNNING);
    }

    @Test
    void removesALongUnreachableAgentAndRefusesItsReturn() {
        running("t1", aware);
        agent.disconnect();
        bench.pass(UNREACHABLE);
        AgentId before = agent.id();
        aware.events.clear();
        bench.pass(Bench.CONFIG.goneAfter());
        assertThat(aware.takeStates()).containsExactly(TaskState.TASK_GONE);
        bench.restart();
        aware.subscribe();
        agent.messages.clear();
        agent.register();
        assertThat(agent.take(ToAgent.Gone.class)).hasSize(1);
        assertThat(agent.closed).contains("marked as gone");
        assertThat(aware.takeStates())
                .as("tasks that were reported as gone do not return")
                .isEmpty();
        agent.wipe();
        agent.register();
        assertThat(agent.id()).isNotEqualTo(before);
    }

    @Test
    void agentsSpreadReconnectionsAsTheirNumberGrows() {
        assertThat(agent.take(ToAgent.Spread.class)).containsExactly(new ToAgent.Spread(Duration.ofMillis(1)));
        for (int i = 2; i <= 8; i++) {
            bench.agent("a" + i, "cpus:1");
        }
        assertThat(agent.take(ToAgent.Spread.class))
                .as("only with the next ping")
                .isEmpty();
        bench.pass(Duration.ofSeconds(16));
        assertThat(agent.take(ToAgent.Spread.class)).containsExactly(new ToAgent.Spread(Duration.ofMillis(8)));
        bench.pass(Duration.ofSeconds(16));
        assertThat(agent.take(ToAgent.Spread.class)).as("sent once").isEmpty();
    }

    @Test
    void doesNotOfferAnAgentThatIsLowOnResources() throws Exception {
        running("t1", aware);
        aware.decline(Duration.ZERO, aware.takeOffer().id());
        bench.pass(Duration.ofSeconds(1));
        assertThat(aware.take(Event.Offers.class)).hasSize(1);
        FromAgent.Pressure disk = new FromAgent.Pressure(FromAgent.Pressure.Kind.DISK, "disk: 1 MiB left");
        agent.send(new FromAgent.Conditions(List.of(disk)));
        assertThat(aware.take(Event.Rescind.class)).hasSize(1);
        bench.pass(Duration.ofMinutes(1));
        assertThat(aware.take(Event.Offers.class)).isEmpty();
        var view = bench.master.view();
        var rejections = bench.master.rejections();
        bench.time.settle();
        assertThat(view.get().agents().get(0).notOffered()).isEqualTo("the agent is low on disk: 1 MiB left");
        assertThat(rejections.get())
                .anySatisfy(rejection -> assertThat(rejection.words()).contains("disk: 1 MiB left"));
        assertThat(agent.take(ToAgent.Kill.class)).isEmpty();
        agent.disconnect();
        agent.register();
        assertThat(aware.take(Event.Offers.class))
                .as("a new session has no reported pressure")
                .hasSize(1);
        agent.send(new FromAgent.Conditions(List.of(disk)));
        aware.events.clear();
        agent.send(new FromAgent.Conditions(List.of()));
        assertThat(aware.takeOffer().resources()).isEqualTo(Resources.parse("cpus:3;mem:896"));
    }

    @Test
    void completesAReconciliationWhenTheAgentRegisters() {
        running("after-the-backup", aware);
        bench.restart();
        aware.subscribe();
        aware.reconcile(new Call.TaskRef(new TaskId("in-the-backup"), agent.id()));
        aware.reconcile();
        bench.pass(Duration.ofSeconds(9));
        assertThat(aware.takeStatuses()).isEmpty();

        agent.register();

        assertThat(aware.takeStatuses())
                .extracting(status -> status.taskId().value() + " " + status.state())
                .containsExactly("in-the-backup TASK_GONE", "after-the-backup TASK_RUNNING");
        agent.register();
        assertThat(aware.takeStatuses()).as("answered once").isEmpty();
    }

    @Test
    void aReconciliationDoesNotOvertakeTheUpdatesOfAnEndedTask() {
        TaskInfo task = aware.launch("t1");
        TaskStatus running = agent.report(task, TaskState.TASK_RUNNING);
        agent.report(task, TaskState.TASK_GONE);
        bench.restart();
        aware.events.clear();
        aware.subscribe();
        aware.reconcile(new Call.TaskRef(task.taskId(), agent.id()));

        agent.register();
        aware.reconcile();
        agent.resend(running, TaskState.TASK_GONE);

        assertThat(aware.takeStates()).containsExactly(TaskState.TASK_RUNNING);
    }

    @Test
    void tellsSubscribersAndFrameworksOfAnAgentsNewAddress() {
        List<String> told = new ArrayList<>();
        bench.master.watch(new Change.Listener() {
            @Override
            public boolean onChange(Change change) {
                if (change instanceof Change.AgentAdded added) {
                    told.add(added.agent().info().hostname());
                }
                return true;
            }

            @Override
            public void onClosed() {}
        });
        agent.disconnect();
        FakeAgent moved = new FakeAgent(bench, "a2", "cpus:4;mem:1024", Attributes.NONE);
        moved.info = moved.info.withId(agent.id());

        moved.register();
        bench.pass(Duration.ofSeconds(3));

        assertThat(told).containsExactly("a2");
        assertThat(bench.master.schedulerGateway().agentHosts()).isEqualTo(Map.of(agent.id(), "a2"));
    }

    private TaskInfo running(String id, FakeFramework framework) {
        TaskInfo task = framework.launch(id);
        framework.acknowledge(agent.report(task, TaskState.TASK_RUNNING));
        framework.events.removeIf(Event.Update.class::isInstance);
        return task;
    }

    @Test
    void offersAnAgentWhoseEngineIsDownWithAMark() {
        running("t1", aware);
        aware.events.clear();
        agent.send(new FromAgent.Conditions(List.of(new FromAgent.Pressure(FromAgent.Pressure.Kind.ENGINE, "down"))));
        bench.pass(Duration.ofSeconds(1));
        assertThat(aware.takeOffer().attributes().values()).containsKey("container-engine-down");
        agent.send(new FromAgent.Conditions(List.of()));
        bench.pass(Duration.ofSeconds(1));
        assertThat(aware.takeOffer().attributes().values()).doesNotContainKey("container-engine-down");
    }
}
