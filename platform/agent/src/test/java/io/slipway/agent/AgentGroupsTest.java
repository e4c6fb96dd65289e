package io.slipway.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.agent.testing.RecordingMaster;
import io.slipway.agent.testing.SwitchedFetcher;
import io.slipway.agent.testing.TestTasks;
import io.slipway.mesosapi.Bytes;
import io.slipway.mesosapi.ContainerInfo;
import io.slipway.mesosapi.ContainerInfo.Mount;
import io.slipway.mesosapi.ContainerInfo.Source;
import io.slipway.mesosapi.ExecutorId;
import io.slipway.mesosapi.ExecutorInfo;
import io.slipway.mesosapi.TaskGroup;
import io.slipway.mesosapi.TaskId;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.mesosapi.TaskState;
import io.slipway.mesosapi.TaskStatus;
import io.slipway.mesosapi.agent.ToAgent;
import io.slipway.runtime.component.ComponentContext;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.loop.ThreadEventLoop;
import io.slipway.runtime.metrics.Metrics;
import io.slipway.runtime.time.Clock;
import io.slipway.testing.Await;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tasks that start, share folders and end together. */
class AgentGroupsTest {
    private static final TaskId FIRST = new TaskId("first");
    private static final TaskId SECOND = new TaskId("second");
    private static final TaskGroup GROUP = new TaskGroup("pair", List.of(FIRST, SECOND));

    @TempDir
    Path work;

    private final RecordingMaster master = new RecordingMaster();
    private final ThreadEventLoop loop = new ThreadEventLoop("agent", Clock.system(), 10_000);
    private Agent agent;

    @BeforeEach
    void open() throws Exception {
        agent = Agent.start(
                AgentConfig.of(work, "127.0.0.1", 5051, "1"),
                new ComponentContext(loop, Ids.secure(), new Metrics()),
                master,
                new SwitchedFetcher(),
                System.getenv());
        Await.get(agent.id());
    }

    @AfterEach
    void close() {
        agent.close(true);
        loop.close();
    }

    private static ContainerInfo folder(String path, Source source) {
        return ContainerInfo.of(List.of(new Mount(path, false, source)));
    }

    private static ContainerInfo shared(String path) {
        return folder(path, new Source.GroupFolder("news"));
    }

    private void run(TaskInfo task) {
        master.send(new ToAgent.Run(TestTasks.FRAMEWORK, task));
    }

    private void run(TaskId task, String script, String folder) {
        run(TestTasks.shell(task.value(), script).of(GROUP).in(shared(folder)));
    }

    private static List<TaskState> states(List<TaskStatus> reports) {
        return reports.stream().map(TaskStatus::state).toList();
    }

    @Test
    void startsAGroupTogetherWithItsFolder() throws Exception {
        run(FIRST, "echo written > data/news; sleep 1000", "data");
        run(TestTasks.shell("alone", "exit 0"));
        master.report(new TaskId("alone"), TaskState.TASK_FINISHED);
        assertThat(master.reports(FIRST)).as("waits for the second").isEmpty();
        run(SECOND, "until grep written in/it/news; do sleep 0.1; done", "in/it");
        master.report(FIRST, TaskState.TASK_RUNNING);
        master.report(SECOND, TaskState.TASK_FINISHED);
        run(TestTasks.shell("later", "exit 0"));
        master.report(new TaskId("later"), TaskState.TASK_FINISHED);
        assertThat(states(master.reports(FIRST)))
                .as("a task that has done its work leaves the others alone")
                .containsExactly(TaskState.TASK_RUNNING);
    }

    @Test
    void endsAGroupWithTheFirstTaskThatFails() throws Exception {
        run(FIRST, "sleep 1000", "data");
        run(SECOND, "exit 7", "data");
        assertThat(master.report(SECOND, TaskState.TASK_FAILED).exitCode()).isEqualTo(7);
        master.report(FIRST, TaskState.TASK_KILLED);
    }

    @Test
    void killsATaskThatWaitsForAnotherWhichCannotStart() throws Exception {
        run(FIRST, "sleep 1000", "data");
        run(TestTasks.shell("second", "exit 0").of(GROUP).in(folder("etc", new Source.HostPath("etc"))));
        assertThat(master.report(SECOND, TaskState.TASK_ERROR).message())
                .isEqualTo("container volume 'etc' needs an absolute host path, or a container image");
        assertThat(master.report(FIRST, TaskState.TASK_KILLED).message()).isEqualTo("killed before it started");
        run(TestTasks.shell("alone", "exit 0").in(shared("data")));
        assertThat(master.report(new TaskId("alone"), TaskState.TASK_ERROR).message())
                .contains("this task is not one of a group");
    }

    private void runByExecutor(String script, TaskId... tasks) {
        TaskInfo plain = TestTasks.shell("any", script);
        ExecutorInfo executor = new ExecutorInfo(
                new ExecutorId("pair"),
                "",
                plain.command(),
                plain.resources(),
                null,
                Bytes.NONE,
                Map.of(),
                Duration.ZERO);
        run(executor.asTask(plain.agentId(), plain.role()));
        for (TaskId task : tasks) {
            run(TestTasks.shell(task.value(), "true").by(executor, Bytes.NONE).of(GROUP));
        }
    }

    @Test
    void aKillEndsAllOfAGroupThatItsExecutorHasNotGot() throws Exception {
        runByExecutor("sleep 1000", FIRST, SECOND);
        master.send(new ToAgent.Kill(Objects.requireNonNull(TestTasks.FRAMEWORK.id()), SECOND, null));

        master.report(SECOND, TaskState.TASK_KILLED);
        master.report(FIRST, TaskState.TASK_KILLED);
    }

    @Test
    void aGroupFailsWithItsExecutor() throws Exception {
        runByExecutor("until [ -e ../../../later/runs/latest ]; do sleep 0.05; done; exit 7", FIRST, SECOND);
        run(TestTasks.shell("later", "exit 0"));

        assertThat(master.report(FIRST, TaskState.TASK_FAILED).message()).contains("its executor has ended");
        assertThat(master.report(SECOND, TaskState.TASK_FAILED).message()).contains("its executor has ended");
    }

    @Test
    void endsAGroupThatLostATaskWhileTheAgentWasAway() throws Exception {
        run(FIRST, "sleep 1000", "data");
        run(SECOND, "echo $$; exec sleep 1000", "data");
        master.report(FIRST, TaskState.TASK_RUNNING);
        master.report(SECOND, TaskState.TASK_RUNNING);
        Path stdout = work.resolve("slaves/agent-1/frameworks/framework-1/executors/second/runs/latest/stdout");
        Await.until("pid", () -> Files.readString(stdout).endsWith("\n"));
        agent.close(false);
        ProcessHandle process = ProcessHandle.of(
                        Long.parseLong(Files.readString(stdout).trim()))
                .orElseThrow();
        process.destroyForcibly();
        Await.until("ended", () -> !process.isAlive());
        open();
        master.report(SECOND, TaskState.TASK_FAILED);
        master.report(FIRST, TaskState.TASK_KILLED);
    }

    @Test
    void namesTheKindOfContainerThatItDoesNotSupport() throws Exception {
        run(TestTasks.shell("image", "exit 0")
                .in(new ContainerInfo(
                        ContainerInfo.Type.DOCKER,
                        "nginx:1.9.14",
                        false,
                        false,
                        List.of(),
                        null,
                        List.of(),
                        List.of(),
                        null)));
        assertThat(master.report(new TaskId("image"), TaskState.TASK_FAILED).message())
                .contains("does not support containers of kind 'docker'");
    }
}
