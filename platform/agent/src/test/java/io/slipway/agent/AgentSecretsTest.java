package io.slipway.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.agent.lending.Lender;
import io.slipway.agent.logs.forward.ForwardSettings;
import io.slipway.agent.testing.RecordingMaster;
import io.slipway.agent.testing.SwitchedFetcher;
import io.slipway.agent.testing.TestTasks;
import io.slipway.mesosapi.CommandSecrets;
import io.slipway.mesosapi.HealthCheck;
import io.slipway.mesosapi.KillPolicy;
import io.slipway.mesosapi.TaskId;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.mesosapi.TaskState;
import io.slipway.mesosapi.agent.ToAgent;
import io.slipway.resources.Attributes;
import io.slipway.resources.Resources;
import io.slipway.runtime.component.ComponentContext;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.loop.ThreadEventLoop;
import io.slipway.runtime.metrics.Metrics;
import io.slipway.runtime.time.Clock;
import io.slipway.testing.Await;
import io.slipway.testing.SlowTest;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tasks get their secrets, and nothing else does. */
class AgentSecretsTest {
    private static final String VALUE = "it's \"s3cret\"\n$HOME";

    @TempDir
    Path work;

    private final RecordingMaster master = new RecordingMaster();
    private final ThreadEventLoop loop = new ThreadEventLoop("agent", Clock.system(), 10_000);
    private Agent agent;

    @BeforeEach
    void start() throws Exception {
        open();
        Await.get(agent.id());
    }

    private void open() {
        AgentConfig config = new AgentConfig(
                work,
                "127.0.0.1",
                5051,
                Resources.parse("cpus:2;mem:1024;disk:1000;ports:[31000-31009]"),
                Attributes.NONE,
                "1.2.3",
                null,
                AgentConfig.Containment.DEFAULT,
                Duration.ofDays(7),
                10,
                AgentConfig.Docker.NONE,
                false,
                Lender.Settings.DEFAULT,
                ForwardSettings.NONE);
        agent = Agent.start(
                config,
                new ComponentContext(loop, Ids.secure(), new Metrics()),
                master,
                new SwitchedFetcher(),
                System.getenv());
    }

    @AfterEach
    void close() {
        agent.close(true);
        loop.close();
    }

    private TaskId run(TaskInfo task) {
        master.send(new ToAgent.Run(TestTasks.FRAMEWORK, task));
        return task.taskId();
    }

    private Path sandbox(TaskId task) throws IOException {
        return work.resolve("slaves/agent-1/frameworks/framework-1/executors/" + task + "/runs/latest")
                .toRealPath();
    }

    private List<Path> filesWith(String text) throws IOException {
        List<Path> found = new ArrayList<>();
        Files.walkFileTree(work, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                if (attributes.isRegularFile() && contains(file, text)) {
                    found.add(file);
                }
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException gone) {
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult postVisitDirectory(Path folder, IOException gone) {
                return FileVisitResult.CONTINUE;
            }
        });
        return found;
    }

    private static boolean contains(Path file, String text) {
        try {
            return new String(Files.readAllBytes(file), java.nio.charset.StandardCharsets.UTF_8).contains(text);
        } catch (IOException e) {
            return false; // gone meanwhile
        }
    }

    @Test
    void theTaskAndItsChecksGetASecretVariableThatIsNeverWrittenToDisk() throws Exception {
        master.secrets.put("shop/db", VALUE);
        String digest = "printf %s \"$DB\" | cksum >sum; exec sleep 1000";
        HealthCheck check = new HealthCheck(
                new HealthCheck.Command("[ \"$(printf %s \"$DB\" | cksum)\" = \"$(cat sum)\" ]"),
                Duration.ZERO,
                Duration.ofMillis(50),
                Duration.ofSeconds(10),
                Duration.ofSeconds(10),
                3);
        TaskInfo task = TestTasks.with(
                TestTasks.withSecrets(
                        TestTasks.shell("one", digest), new CommandSecrets(Map.of("DB", "shop/db"), Map.of())),
                check);
        TaskId id = run(task);
        Await.until(
                "healthy", () -> master.reports(id).stream().anyMatch(report -> Boolean.TRUE.equals(report.healthy())));

        assertThat(Files.readString(sandbox(id).resolve("sum"))).isEqualTo(checksum());
        assertThat(filesWith("s3cret")).isEmpty();

        int asked = master.secretRequests();
        master.secrets.clear();
        int before = master.reports(id).size();
        agent.close(false);
        open();
        Await.until("registered again", () -> master.registrations().size() == 2);
        assertThat(master.registrations().get(1).tasks().toString()).doesNotContain("s3cret");
        master.send(new ToAgent.Kill(TestTasks.FRAMEWORK_ID, id, null));
        master.report(id, TaskState.TASK_KILLED);
        assertThat(master.secretRequests()).as("nothing is asked again").isEqualTo(asked);
        assertThat(master.reports(id).subList(before, master.reports(id).size()))
                .noneMatch(report -> Boolean.FALSE.equals(report.healthy()));
    }

    private static String checksum() throws Exception {
        Process process = new ProcessBuilder("cksum").start();
        try (var input = process.getOutputStream()) {
            input.write(VALUE.getBytes(java.nio.charset.StandardCharsets.UTF_8));
        }
        return new String(process.getInputStream().readAllBytes(), java.nio.charset.StandardCharsets.UTF_8);
    }

    @Test
    void onlyTheTasksUserCanReadASecretFileWhichIsDeletedWithTheTask() throws Exception {
        master.secrets.put("shop/key", VALUE);
        TaskId id = run(TestTasks.withSecrets(
                TestTasks.shell("one", "cmp keys/key keys/key && exec sleep 1000"),
                new CommandSecrets(Map.of(), Map.of("keys/key", "shop/key"))));
        master.report(id, TaskState.TASK_RUNNING);

        Path file = sandbox(id).resolve("keys/key");
        assertThat(Files.readString(file)).isEqualTo(VALUE);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file.toRealPath())))
                .isEqualTo("rw-------");
        assertThat(file.toRealPath().startsWith(work.toRealPath().resolve("slaves")))
                .as("where files are handed out")
                .isFalse();
        master.send(new ToAgent.Kill(TestTasks.FRAMEWORK_ID, id, null));
        master.report(id, TaskState.TASK_KILLED);
        Await.until("no secret is left", () -> filesWith("s3cret").isEmpty());
    }

    @Test
    void aTaskWithAMissingSecretFailsAndNamesIt() throws Exception {
        TaskId id = run(TestTasks.withSecrets(
                TestTasks.shell("one", "true"), new CommandSecrets(Map.of("DB", "shop/db"), Map.of())));

        assertThat(master.report(id, TaskState.TASK_FAILED).message())
                .isEqualTo("there is no secret 'shop/db'; create it with 'slipway secret create shop/db'");
    }

    @Test
    void aLostSessionLosesNoSecret() throws Exception {
        master.secrets.put("shop/db", VALUE);
        master.sendsSecrets(false);
        TaskId id = run(TestTasks.withSecrets(
                TestTasks.shell("one", "sleep 1000"), new CommandSecrets(Map.of("DB", "shop/db"), Map.of())));
        Await.until("asked", () -> master.secretRequests() == 1);
        TaskId killed = run(TestTasks.withSecrets(
                TestTasks.shell("two", "sleep 1000"), new CommandSecrets(Map.of("DB", "shop/db"), Map.of())));
        Await.until("asked", () -> master.secretRequests() == 2);
        master.send(new ToAgent.Kill(TestTasks.FRAMEWORK_ID, killed, null));
        master.report(killed, TaskState.TASK_KILLED);
        master.sendsSecrets(true);
        master.drop("the master is gone");

        master.report(id, TaskState.TASK_RUNNING);
    }

    private TaskId runApp(TaskInfo task) throws Exception {
        master.send(new ToAgent.Run(
                TestTasks.SCHEDULER,
                task.withCommand(task.command().withEnvironment(Map.of("SLIPWAY_URL", "http://door")))));
        master.report(task.taskId(), TaskState.TASK_RUNNING);
        awaitStarts(task.taskId(), 1);
        return task.taskId();
    }

    private List<String> starts(TaskId task) throws IOException {
        Path file = sandbox(task).resolve("stdout");
        return Files.exists(file) ? Files.readAllLines(file) : List.of();
    }

    private void awaitStarts(TaskId task, int count) throws Exception {
        Await.until(count + " starts of " + task, () -> starts(task).size() == count);
    }

    @Test
    @SlowTest
    void aRestartedAgentWithoutAMasterRestartsAppsWithTheirSecretsAndReportsThatLater() throws Exception {
        master.secrets.put("db", "s3cret");
        String program =
                "trap '' TERM; rm -f end; echo ${#DB} $(wc -c <key); until [ -e end ]; do sleep 0.1; done; exit 3";
        CommandSecrets secrets = new CommandSecrets(Map.of("DB", "db"), Map.of("key", "db"));
        TaskId app = runApp(TestTasks.withSecrets(TestTasks.shell("app", program), secrets));
        TaskId killed = runApp(TestTasks.shell("killed", program));
        TaskId sick = runApp(TestTasks.with(
                TestTasks.shell("sick", "rm -f end; echo started; exec sleep 1000"),
                new HealthCheck(
                        new HealthCheck.Command("[ ! -e end ]"),
                        Duration.ZERO,
                        Duration.ofMillis(200),
                        Duration.ofMinutes(1),
                        Duration.ofMinutes(1),
                        1)));
        TaskId foreign = run(TestTasks.shell("foreign", program));
        master.report(foreign, TaskState.TASK_RUNNING);
        awaitStarts(foreign, 1);
        Await.until(
                "health",
                () -> master.reports(sick).stream().anyMatch(report -> Boolean.TRUE.equals(report.healthy())));
        master.send(new ToAgent.Kill(TestTasks.FRAMEWORK_ID, killed, new KillPolicy(Duration.ofHours(1))));
        master.report(killed, TaskState.TASK_KILLING);
        master.answers(false);
        agent.close(false);
        open();
        Await.until("the recovery", () -> master.registrations().size() >= 2);

        for (TaskId task : List.of(killed, foreign, sick, app)) {
            Files.createFile(sandbox(task).resolve("end"));
        }
        awaitStarts(sick, 2);
        awaitStarts(app, 2);
        Files.createFile(sandbox(app).resolve("end"));
        awaitStarts(app, 3);
        master.answers(true);
        master.drop("the master is back");

        master.report(killed, TaskState.TASK_KILLED);
        master.report(foreign, TaskState.TASK_FAILED);
        Await.until(
                "the report",
                () -> master.reports(app).stream()
                        .anyMatch(report -> report.restarts() == 2
                                && report.message().startsWith("exited with 3; restarted by its agent")));
        Files.createFile(sandbox(app).resolve("end"));
        master.report(app, TaskState.TASK_FAILED);
        assertThat(starts(app)).containsExactly("6 6", "6 6", "6 6");
        assertThat(List.of(starts(killed), starts(foreign))).allMatch(lines -> lines.size() == 1);
        Await.until("no secret is left", () -> filesWith("s3cret").isEmpty());
    }
}
