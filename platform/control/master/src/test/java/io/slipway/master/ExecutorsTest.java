package io.slipway.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.master.journal.Deactivation;
import io.slipway.master.testing.Bench;
import io.slipway.master.testing.FakeAgent;
import io.slipway.master.testing.FakeFramework;
import io.slipway.master.view.FrameworkView;
import io.slipway.master.view.MasterView;
import io.slipway.mesosapi.Bytes;
import io.slipway.mesosapi.Call;
import io.slipway.mesosapi.CommandInfo;
import io.slipway.mesosapi.Event;
import io.slipway.mesosapi.ExecutorId;
import io.slipway.mesosapi.ExecutorInfo;
import io.slipway.mesosapi.Filters;
import io.slipway.mesosapi.FrameworkInfo;
import io.slipway.mesosapi.Offer;
import io.slipway.mesosapi.TaskGroup;
import io.slipway.mesosapi.TaskId;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.mesosapi.TaskState;
import io.slipway.mesosapi.TaskStatus;
import io.slipway.mesosapi.agent.ToAgent;
import io.slipway.resources.Resources;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The master starts an executor with its first task, charges it, and tells the framework only of its end. */
class ExecutorsTest {
    private static final ExecutorId ID = new ExecutorId("worker");

    private final Bench bench = new Bench();
    private final FakeAgent agent = bench.agent("a", "cpus:4;mem:1024");
    private final FakeFramework framework =
            bench.framework(Duration.ofHours(1), FrameworkInfo.Capability.PARTITION_AWARE);

    private TaskInfo task(String id, String executorResources) {
        TaskInfo plain = FakeFramework.task(id, agent.id(), "cpus:1;mem:128");
        ExecutorInfo executor = new ExecutorInfo(
                ID,
                "",
                plain.command(),
                Resources.parse(executorResources),
                null,
                Bytes.NONE,
                Map.of(),
                ExecutorInfo.SHUTDOWN_GRACE);
        return plain.withCommand(CommandInfo.NONE).by(executor, Bytes.NONE);
    }

    /** Returns what the agent is told to run. */
    private List<TaskInfo> launch(Offer offer, TaskInfo... tasks) {
        framework.launch(offer, Duration.ZERO, tasks);
        return agent.take(ToAgent.Run.class).stream().map(ToAgent.Run::task).toList();
    }

    private FrameworkView view() {
        CompletableFuture<MasterView> view = bench.master.view();
        bench.time.settle();
        return view.join().frameworks().get(0);
    }

    @Test
    void oneExecutorServesSeveralTasksAndIsChargedUntilItEnds() {
        List<TaskInfo> sent =
                launch(framework.takeOffer(), task("t1", "cpus:0.5;mem:64"), task("t2", "cpus:0.5;mem:64"));

        assertThat(sent).extracting(TaskInfo::runsExecutor).containsExactly(true, false, false);
        Offer rest = framework.takeOffer();
        assertThat(rest.resources()).isEqualTo(Resources.parse("cpus:1.5;mem:704"));
        assertThat(rest.executors()).containsExactly(ID);
        assertThat(view().tasks()).hasSize(2);

        agent.report(sent.get(0), TaskState.TASK_RUNNING);
        assertThat(agent.take(ToAgent.Acknowledge.class)).as("by the master").hasSize(1);
        framework.reconcile();
        assertThat(framework.takeStatuses())
                .extracting(status -> status.taskId().value())
                .containsExactly("t1", "t2");

        agent.report(sent.get(0), TaskState.TASK_FAILED);
        assertThat(framework.take(Event.ExecutorEnded.class))
                .extracting(Event.ExecutorEnded::executorId)
                .containsExactly(ID);
        assertThat(view().used()).isEqualTo(Resources.parse("cpus:2;mem:256"));
        assertThat(view().completed()).isEmpty();
    }

    private List<TaskInfo> launchGroup(String executorResources, String... ids) {
        TaskGroup group =
                new TaskGroup(ID.value(), Stream.of(ids).map(TaskId::new).toList());
        List<TaskInfo> tasks = Stream.of(ids)
                .map(id -> task(id, executorResources)
                        .withCommand(
                                FakeFramework.task(id, agent.id(), "cpus:1").command())
                        .of(group))
                .toList();
        framework.call(new Call.Accept(
                List.of(framework.takeOffer().id()),
                List.of(new Call.Operation.LaunchGroup(tasks)),
                new Filters(Duration.ZERO)));
        return agent.take(ToAgent.Run.class).stream().map(ToAgent.Run::task).toList();
    }

    @Test
    void aGroupStartsItsExecutorOnce() {
        assertThat(launchGroup("cpus:0.5", "t1", "t2"))
                .extracting(TaskInfo::runsExecutor)
                .containsExactly(true, false, false);
        assertThat(launchGroup("cpus:0.5", "t3"))
                .extracting(TaskInfo::runsExecutor)
                .containsExactly(false);
        assertThat(view().used()).isEqualTo(Resources.parse("cpus:3.5;mem:384"));
    }

    @Test
    void aGroupThatOnlyFitsWithoutItsExecutorIsRefusedAsAWhole() {
        assertThat(launchGroup("cpus:2.5", "t1", "t2")).isEmpty();
        assertThat(framework.takeStatuses())
                .hasSize(2)
                .allSatisfy(
                        status -> assertThat(status.message()).contains("Task and its executor use more resources"));
    }

    @Test
    void aNewMasterLearnsOfTheExecutorFromItsAgent() {
        launch(framework.takeOffer(), task("t1", "cpus:0.5"));
        bench.restart();
        agent.register();
        framework.events.clear();
        framework.subscribe();
        Offer offer = framework.takeOffer();

        assertThat(offer.resources().amount(Resources.CPUS)).isEqualTo(2.5);
        assertThat(launch(offer, task("t2", "cpus:0.5")))
                .extracting(task -> task.taskId().value())
                .containsExactly("t2");
    }

    @Test
    void anExecutorThatDiffersOrDoesNotFitIsRefused() {
        TaskInfo forged = FakeFramework.task(ID.task(agent.id()).value(), agent.id(), "cpus:0.1");

        assertThat(launch(
                        framework.takeOffer(),
                        task("large", "cpus:3.5"),
                        task("t1", "cpus:1"),
                        task("other", "cpus:0.2"),
                        forged))
                .hasSize(2);

        assertThat(framework.takeStatuses())
                .extracting(TaskStatus::message)
                .satisfiesExactly(
                        first -> assertThat(first).contains("Task and its executor use more resources"),
                        second -> assertThat(second).contains("not compatible with existing ExecutorInfo"),
                        third -> assertThat(third).contains("is invalid"));
    }

    @Test
    void aDrainEndsTheExecutorAfterItsTasks() {
        List<TaskInfo> sent = launch(framework.takeOffer(), task("t1", "cpus:0.5"));
        bench.master.deactivate(
                agent.id(), now -> new Deactivation(new Deactivation.Drain(now, null, false, Duration.ZERO, 9), false));
        bench.pass(Duration.ofSeconds(2));
        assertThat(agent.take(ToAgent.Kill.class))
                .extracting(ToAgent.Kill::taskId)
                .containsOnly(sent.get(1).taskId());

        agent.report(sent.get(1), TaskState.TASK_KILLED);
        bench.pass(Duration.ofSeconds(2));
        assertThat(agent.take(ToAgent.Kill.class))
                .extracting(ToAgent.Kill::taskId)
                .containsOnly(sent.get(0).taskId());
    }
}
