package io.slipway.agent.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.agent.checkpoint.Checkpoints;
import io.slipway.agent.checkpoint.ReportRecord;
import io.slipway.agent.checkpoint.TaskRecord;
import io.slipway.agent.identity.AgentEvents;
import io.slipway.agent.identity.AgentIdentity;
import io.slipway.agent.machine.Boot;
import io.slipway.agent.task.TaskRegistry;
import io.slipway.agent.task.TaskRun;
import io.slipway.agent.task.TaskServices;
import io.slipway.agent.testing.RecordingMaster;
import io.slipway.agent.testing.SimulatedServices;
import io.slipway.agent.testing.SwitchedFetcher;
import io.slipway.agent.testing.TestTasks;
import io.slipway.mesosapi.ContainerId;
import io.slipway.mesosapi.TaskState;
import io.slipway.mesosapi.agent.AgentInfo;
import io.slipway.resources.Attributes;
import io.slipway.resources.Resources;
import io.slipway.runtime.testing.SimulatedTime;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TaskRecoveryTest {
    @TempDir
    Path work;

    @Test
    void failsATaskWhoseContainerItCannotLookFor() throws Exception {
        SimulatedTime time = new SimulatedTime();
        TaskServices services = SimulatedServices.of(work, time, Map.of(), new SwitchedFetcher());
        TaskRegistry tasks = new TaskRegistry(services, message -> {}, Runnable::run);
        AgentInfo info = new AgentInfo(RecordingMaster.AGENT, "h", 1, Resources.EMPTY, Attributes.NONE, "1");
        AgentIdentity identity = new AgentIdentity(info, services.checkpoints(), services.blocking());
        TaskRecord record = new TaskRecord(
                TestTasks.FRAMEWORK,
                TestTasks.shell("task", "true"),
                new ContainerId("c"),
                work.resolve("sandbox"),
                time.now());
        Checkpoints.Found found =
                new Checkpoints.Found(List.of(new Checkpoints.Entry(record, ReportRecord.NONE)), List.of());
        AtomicInteger done = new AtomicInteger();
        new TaskRecovery(services, tasks, new AgentEvents(services.events(), identity, "h"))
                .recover(found, new Boot(Optional.empty()), false, done::incrementAndGet);
        time.settle();
        assertThat(done).hasValue(1);
        TaskRun run = tasks.all().iterator().next();
        assertThat(run.latest().state()).isEqualTo(TaskState.TASK_FAILED);
        assertThat(run.latest().message())
                .startsWith("the agent could not find its container after a restart: ")
                .contains("containers of kind 'process'");
    }
}
