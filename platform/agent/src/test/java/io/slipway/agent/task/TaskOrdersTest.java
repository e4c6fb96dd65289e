package io.slipway.agent.task;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.agent.testing.RecordingMaster;
import io.slipway.agent.testing.SimulatedServices;
import io.slipway.agent.testing.SwitchedFetcher;
import io.slipway.agent.testing.TestTasks;
import io.slipway.mesosapi.TaskState;
import io.slipway.mesosapi.TaskStatus;
import io.slipway.mesosapi.TaskStatus.Reason;
import io.slipway.mesosapi.agent.FromAgent;
import io.slipway.mesosapi.agent.ToAgent;
import io.slipway.runtime.testing.SimulatedTime;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TaskOrdersTest {
    @TempDir
    Path work;

    private final SimulatedTime time = new SimulatedTime();
    private final SwitchedFetcher fetcher = new SwitchedFetcher();
    private final List<FromAgent> sent = new ArrayList<>();
    private TaskRegistry tasks;
    private TaskOrders orders;

    /** An agent that supports no kind of container. */
    @BeforeEach
    void start() throws Exception {
        TaskServices services = SimulatedServices.of(work, time, Map.of(), fetcher);
        tasks = new TaskRegistry(services, sent::add, Runnable::run);
        orders = new TaskOrders(tasks, services, sent::add);
        tasks.connected();
    }

    private TaskStatus onlyReport() {
        time.settle();
        assertThat(sent).hasSize(1);
        return ((FromAgent.Update) sent.get(0)).status();
    }

    @Test
    void failsATaskWhoseKindOfContainerIsNotSupportedBeforeItFetchesFiles() {
        orders.run(
                new ToAgent.Run(
                        TestTasks.FRAMEWORK, TestTasks.withUri(TestTasks.shell("one", "true"), "http://x/y.tgz")),
                RecordingMaster.AGENT);
        TaskStatus failed = onlyReport();
        assertThat(failed.state()).isEqualTo(TaskState.TASK_FAILED);
        assertThat(failed.reason()).isEqualTo(Reason.REASON_CONTAINER_LAUNCH_FAILED);
        assertThat(failed.message())
                .isEqualTo("this agent does not support containers of kind 'process'; run the task on an agent that"
                        + " does, or choose another kind");
        assertThat(fetcher.started).isEmpty();
        assertThat(tasks.all()).as("until the report is acknowledged").hasSize(1);
        orders.acknowledge(new ToAgent.Acknowledge(
                TestTasks.FRAMEWORK_ID, failed.taskId(), java.util.Objects.requireNonNull(failed.uuid())));
        assertThat(tasks.all()).isEmpty();
    }

    @Test
    void dropsATaskThatComesWhileTheAgentIsClosing() {
        tasks.close(true, () -> {});
        orders.run(new ToAgent.Run(TestTasks.FRAMEWORK, TestTasks.shell("late", "true")), RecordingMaster.AGENT);
        assertThat(onlyReport().state()).isEqualTo(TaskState.TASK_DROPPED);
        assertThat(orders.accepted()).isZero();
    }
}
