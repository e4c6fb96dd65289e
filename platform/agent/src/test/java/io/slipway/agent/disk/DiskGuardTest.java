package io.slipway.agent.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.agent.Agent;
import io.slipway.agent.AgentConfig;
import io.slipway.agent.lending.Lender;
import io.slipway.agent.logs.forward.ForwardSettings;
import io.slipway.agent.testing.RecordingMaster;
import io.slipway.agent.testing.SwitchedFetcher;
import io.slipway.agent.testing.TestTasks;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.mesosapi.TaskId;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.mesosapi.TaskState;
import io.slipway.mesosapi.TaskStatus;
import io.slipway.mesosapi.TaskStatus.Reason;
import io.slipway.mesosapi.agent.ToAgent;
import io.slipway.resources.Attributes;
import io.slipway.resources.Resources;
import io.slipway.runtime.component.ComponentContext;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.loop.ThreadEventLoop;
import io.slipway.runtime.metrics.Metrics;
import io.slipway.runtime.time.Clock;
import io.slipway.testing.Await;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An agent in this process, with real tasks and files. */
class DiskGuardTest {
    private static final String STAY = "; exec sleep 600";

    @TempDir
    Path work;

    private final RecordingMaster master = new RecordingMaster();
    private final SwitchedFetcher fetcher = new SwitchedFetcher();
    private final ThreadEventLoop loop = new ThreadEventLoop("agent", Clock.system(), 10_000);
    private Agent agent;
    private boolean mounted;

    private void open(boolean enforce) throws Exception {
        AgentConfig config = new AgentConfig(
                work,
                "127.0.0.1",
                5051,
                Resources.parse("cpus:2;mem:1024;disk:1000"),
                Attributes.NONE,
                "1.2.3",
                null,
                new AgentConfig.Containment(false, false, 10_000, 1 << 20, 5, enforce),
                Duration.ofDays(7),
                10,
                AgentConfig.Docker.NONE,
                false,
                Lender.Settings.DEFAULT,
                ForwardSettings.NONE);
        agent = Agent.start(
                config,
                new ComponentContext(loop, Ids.secure(), new Metrics(), (kind, fields) -> {}),
                master,
                fetcher,
                System.getenv());
        Await.get(agent.id());
    }

    @AfterEach
    void close() throws Exception {
        agent.close(true);
        loop.close();
        if (mounted) {
            assertThat(new ProcessBuilder("umount", "-l", work.toString())
                            .start()
                            .waitFor())
                    .isZero();
        }
    }

    private TaskId run(TaskInfo task, int diskMb) {
        master.send(new ToAgent.Run(TestTasks.FRAMEWORK, task.withResources(Resources.of(0.1, 32, diskMb))));
        return task.taskId();
    }

    private Path sandbox(TaskId task) throws Exception {
        return work.resolve("slaves/agent-1/frameworks/framework-1/executors/" + task + "/runs/latest")
                .toRealPath();
    }

    private String stopped(TaskId task) throws Exception {
        TaskStatus failed = master.report(task, TaskState.TASK_FAILED);
        assertThat(failed.reason()).isEqualTo(Reason.REASON_CONTAINER_LIMITATION_DISK);
        return failed.message();
    }

    private void assertRuns(TaskId task) {
        assertThat(master.reports(task)).last().extracting(TaskStatus::state).isEqualTo(TaskState.TASK_RUNNING);
    }

    @Test
    void onlyWhatATaskItselfWritesCountsAlsoAfterARestartOfTheAgent() throws Exception {
        open(true);
        TaskId modest = run(
                TestTasks.withUri(
                        TestTasks.shell("modest", "yes | head -c 4000000; touch done" + STAY), "http://x/y.tgz"),
                1);
        Await.until("fetch", () -> fetcher.started.size() == 1);
        Files.write(sandbox(modest).resolve("y.jar"), new byte[5 << 20]);
        fetcher.started.get(0).done().complete(null);
        TaskId without = run(TestTasks.shell("without", "head -c 3000000 /dev/zero >f; touch done" + STAY), 0);
        master.report(without, TaskState.TASK_RUNNING);
        Await.until(
                "output",
                () -> Files.exists(sandbox(modest).resolve("done"))
                        && Files.exists(sandbox(without).resolve("done")));
        agent.close(false);
        open(true);

        TaskId greedy = run(
                TestTasks.shell("shop_web.instance-1._app.1", "mkdir d; head -c 2500000 /dev/zero >d/stdout" + STAY),
                2);
        assertThat(stopped(greedy))
                .isEqualTo(
                        "disk limit exceeded: its sandbox holds 3 MiB of 2 MiB; set disk: 6 in the file of /shop/web, and run 'slipway deploy -f FILE'");
        assertThat(sandbox(greedy).resolve("d/stdout")).hasSize(2_500_000);
        assertRuns(modest);
        assertRuns(without);

        Files.write(sandbox(modest).resolve("own"), new byte[3 << 19]);
        assertThat(stopped(modest)).contains("holds 2 MiB of 1 MiB");
    }

    private static TaskInfo database(int attempt, String command) {
        return TestTasks.withVolume(
                TestTasks.shell("db.instance-1._app." + attempt, command + STAY), "db#data", "data");
    }

    @Test
    void aFullVolumeKeepsItsDataAndGetsNoWriterUntilThereIsRoom() throws Exception {
        open(true);
        assertThat(master.registrations().get(0).info().enforcesDisk()).isTrue();
        TaskId first = run(database(1, "head -c 1500000 /dev/zero >data/rows"), 1);
        assertThat(stopped(first))
                .startsWith("disk limit exceeded: its volume holds 2 MiB of 1 MiB; set its size: 4 in the file of /db");
        Path rows = sandbox(first).resolve("data/rows").toRealPath();
        HttpResponse.Full health = (HttpResponse.Full) Await.get(
                agent.handler().handle(HttpRequest.get("/system/health/v1")).toCompletableFuture());
        assertThat(health.text()).contains("\"sizeBytes\":1048576,\"remedy\":\"set its size: 4");

        assertThat(stopped(run(database(2, "echo more >>data/rows"), 1)))
                .startsWith("not started, disk limit exceeded: its volume holds 2 MiB");
        assertThat(rows).hasSize(1_500_000);

        Files.delete(rows);
        master.report(run(database(3, "true"), 1), TaskState.TASK_RUNNING);
    }

    @Test
    void withoutTheSettingAFullVolumeIsUsedAsBefore() throws Exception {
        open(true);
        stopped(run(database(1, "head -c 1500000 /dev/zero >data/rows"), 1));
        agent.close(true);
        open(false);
        master.report(run(database(2, "sleep 3; exit 0"), 1), TaskState.TASK_FINISHED);
        assertThat(master.registrations()).last().matches(last -> !last.info().enforcesDisk());
    }

    /** The reserve is 10 MiB. The writer takes it below 15 MiB before its second regular measurement, and ignores SIGTERM. */
    @Test
    @Needs(Need.ROOT)
    void aFastWriterWithoutASizeIsStoppedBeforeTheDiskIsFull() throws Exception {
        mounted = new ProcessBuilder("mount", "-t", "tmpfs", "-o", "size=200m", "tmpfs", work.toString())
                        .start()
                        .waitFor()
                == 0;
        open(true);
        assertThat(mounted).isTrue();
        try (RandomAccessFile ballast =
                new RandomAccessFile(work.resolve("ballast").toFile(), "rw")) {
            for (int i = 0; i < 170; i++) {
                ballast.write(new byte[1 << 20]);
            }
        }
        TaskId quiet = run(TestTasks.shell("quiet", "head -c 2000000 /dev/zero >f" + STAY), 0);
        TaskId writer = run(
                TestTasks.shell("writer", "trap '' TERM; while head -c 400000 /dev/zero >>f; do sleep 0.2; done"), 0);
        assertThat(stopped(writer))
                .startsWith("stopped, because the node's disk has only")
                .contains("MiB without a size");
        assertThat(Files.getFileStore(work).getUsableSpace()).isGreaterThan(1 << 20);
        assertRuns(quiet);
    }
}
