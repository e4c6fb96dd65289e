package io.slipway.systemtests;

import static org.apache.mesos.v1.Protos.TaskState.TASK_FAILED;
import static org.apache.mesos.v1.Protos.TaskState.TASK_KILLED;
import static org.apache.mesos.v1.Protos.TaskState.TASK_RUNNING;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.apache.mesos.v1.Protos;
import org.apache.mesos.v1.scheduler.Protos.Call;
import org.apache.mesos.v1.scheduler.Protos.Event;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A foreign framework with its own executor, and operators, all with the protobuf classes of Mesos. */
@SystemTest(defaultPorts = true)
class MesosFrameworksSystemTest {
    private static final ByteString DATA = ByteString.copyFrom(new byte[] {0, -1, -128, 10});

    @TempDir
    static Path folder;

    private static Slipway slipway;
    private final ProtobufFramework framework = new ProtobufFramework();

    @BeforeAll
    static void up() {
        slipway = Slipway.up(folder.resolve("home"), "--agents", "1", "--resources", "cpus:4;mem:4096");
    }

    @AfterAll
    static void down() {
        slipway.close();
    }

    @BeforeEach
    void subscribe() throws IOException {
        framework.subscribe(slipway.url());
    }

    @AfterEach
    void tearDown() throws IOException {
        framework.send(framework.call(Call.Type.TEARDOWN));
        Slipway.await(
                "all executors to end",
                Duration.ofMinutes(1),
                () -> slipway.json("/agent/" + agent() + "/containers").isEmpty() ? true : null);
    }

    private static String agent() {
        return slipway.json("/mesos/slaves").at("/slaves/0/id").asText();
    }

    private static <B extends Message.Builder> Message parse(B builder, String text) throws IOException {
        TextFormat.merge(text, builder);
        return builder.build();
    }

    private static org.apache.mesos.v1.master.Protos.Response master(String call) throws IOException {
        return org.apache.mesos.v1.master.Protos.Response.parseFrom(new ProtobufClient(slipway.url() + "/mesos/api/v1")
                .call(parse(org.apache.mesos.v1.master.Protos.Call.newBuilder(), call)));
    }

    private static org.apache.mesos.v1.agent.Protos.Response agent(String call) throws IOException {
        return org.apache.mesos.v1.agent.Protos.Response.parseFrom(
                new ProtobufClient(slipway.url() + "/slave/" + agent() + "/api/v1")
                        .call(parse(org.apache.mesos.v1.agent.Protos.Call.newBuilder(), call)));
    }

    private void message(Protos.Offer on, Protos.ExecutorInfo executor, ByteString data) throws IOException {
        framework.send(framework
                .call(Call.Type.MESSAGE)
                .setMessage(Call.Message.newBuilder()
                        .setAgentId(on.getAgentId())
                        .setExecutorId(executor.getExecutorId())
                        .setData(data)));
    }

    @Test
    void anExecutorRunsTasksAndSurvivesTheLossOfMasterAndAgent() throws Exception {
        Protos.ExecutorInfo executor = ProtobufFramework.echo("echo");
        Protos.Offer offer = framework.launch(executor, DATA, "one", "two");
        Protos.TaskStatus running = framework.await("one", TASK_RUNNING);
        assertThat(running.getData()).isEqualTo(DATA);
        assertThat(running.getExecutorId()).isEqualTo(executor.getExecutorId());
        framework.await("two", TASK_RUNNING);
        message(offer, executor, DATA);
        assertThat(framework.next(Event.Type.MESSAGE).getMessage().getData()).isEqualTo(DATA);
        assertThat(agent("type: GET_CONTAINERS").getGetContainers().getContainersList())
                .singleElement()
                .satisfies(container -> assertThat(
                                container.getResourceStatistics().getMemLimitBytes())
                        .isGreaterThanOrEqualTo(288L << 20));

        slipway.kill();
        slipway.start();
        framework.subscribe(slipway.url());
        framework.send(
                framework.call(Call.Type.KILL).setKill(Call.Kill.newBuilder().setTaskId(running.getTaskId())));
        framework.await("one", TASK_KILLED);
        assertThat(framework.launch(executor, DATA, "three").getExecutorIdsList())
                .containsExactly(executor.getExecutorId());
        assertThat(framework.await("three", TASK_RUNNING).getContainerStatus())
                .as("the same process")
                .isEqualTo(running.getContainerStatus());

        message(offer, executor, ByteString.copyFromUtf8("exit"));
        assertThat(framework.await("two", TASK_FAILED).getReason())
                .isEqualTo(Protos.TaskStatus.Reason.REASON_EXECUTOR_TERMINATED);
        assertThat(framework.next(Event.Type.FAILURE).getFailure().getStatus()).isEqualTo(3 << 8);
    }

    @Test
    void anExecutorGetsAGroupAsAWholeAndDecidesAboutItsEnd() throws Exception {
        Protos.ExecutorInfo executor = ProtobufFramework.echo("pair");
        Protos.Offer offer = framework.launchGroup(executor, "left", "right");
        Protos.TaskStatus left = framework.await("left", TASK_RUNNING);
        assertThat(left.getData().toStringUtf8()).isEqualTo("run left among 2");
        assertThat(framework.await("right", TASK_RUNNING).getData().toStringUtf8())
                .isEqualTo("run right among 2");

        framework.send(
                framework.call(Call.Type.KILL).setKill(Call.Kill.newBuilder().setTaskId(left.getTaskId())));
        framework.await("left", TASK_KILLED);
        message(offer, executor, ByteString.copyFromUtf8("exit"));
        assertThat(framework.await("right", TASK_FAILED).getMessage())
                .as("it was not killed")
                .contains("its executor has ended");
    }

    @Test
    void anExecutorThatCannotStartFailsItsTasksWithTheCause() throws Exception {
        framework.launch(ProtobufFramework.executor("broken", "exit 7"), DATA, "lost");

        assertThat(framework.await("lost", TASK_FAILED).getMessage()).contains("its executor has ended", "7");
        assertThat(framework
                        .next(Event.Type.FAILURE)
                        .getFailure()
                        .getExecutorId()
                        .getValue())
                .isEqualTo("broken");
    }

    @Test
    void operatorsSeeEverythingAsProtobuf() throws Exception {
        var changes = ProtobufFramework.read(
                new ProtobufClient(slipway.url() + "/api/v1")
                        .subscribe(parse(org.apache.mesos.v1.master.Protos.Call.newBuilder(), "type: SUBSCRIBE")),
                org.apache.mesos.v1.master.Protos.Event.parser());
        assertThat(ProtobufFramework.next(changes, "the state", any -> true)
                        .getSubscribed()
                        .getGetState()
                        .getGetAgents()
                        .getAgentsCount())
                .isOne();
        Protos.ExecutorInfo executor = ProtobufFramework.echo("watched");
        Protos.Offer offer = framework.launch(executor, DATA, "seen");
        framework.await("seen", TASK_RUNNING);
        assertThat(ProtobufFramework.next(changes, "the task", event -> event.hasTaskAdded())
                        .getTaskAdded()
                        .getTask()
                        .getName())
                .isEqualTo("seen");
        assertThat(ProtobufFramework.next(changes, "its state", event -> event.hasTaskUpdated())
                        .getTaskUpdated()
                        .getState())
                .isEqualTo(TASK_RUNNING);

        master("type: UPDATE_WEIGHTS update_weights { weight_infos { role: 'batch' weight: 2.5 } }");
        master(
                "type: UPDATE_QUOTA update_quota { quota_configs { role: 'batch' limits { key: 'cpus' value { value: 2 } } } }");
        master(
                "type: UPDATE_MAINTENANCE_SCHEDULE update_maintenance_schedule { schedule { windows { machine_ids { hostname: '"
                        + offer.getHostname() + "' } unavailability { start { nanoseconds: 1 } } } } }");
        framework.next(Event.Type.INVERSE_OFFERS);
        for (var type : org.apache.mesos.v1.master.Protos.Call.Type.values()) {
            if (type.name().startsWith("GET_") && !type.name().endsWith("LOGGING_LEVEL")) {
                String request = "type: " + type + (type.name().equals("GET_METRICS") ? " get_metrics {}" : "");
                assertThat(master(request).getAllFields()).as(type.name()).hasSize(2);
            }
        }
        assertThat(master("type: GET_WEIGHTS").getGetWeights().getWeightInfos(0).getWeight())
                .isEqualTo(2.5);
        assertThat(master("type: GET_EXECUTORS").getGetExecutors().getExecutorsCount())
                .isOne();
        assertThat(master("type: GET_MAINTENANCE_STATUS")
                        .getGetMaintenanceStatus()
                        .getStatus()
                        .getDrainingMachines(0)
                        .getStatusesCount())
                .isOne();
        master("type: UPDATE_MAINTENANCE_SCHEDULE update_maintenance_schedule { schedule {} }");
        checkAgent(offer);

        framework.send(framework
                .call(Call.Type.SHUTDOWN)
                .setShutdown(Call.Shutdown.newBuilder()
                        .setAgentId(offer.getAgentId())
                        .setExecutorId(executor.getExecutorId())));
        framework.await("seen", TASK_KILLED);
    }

    private static void checkAgent(Protos.Offer offer) throws IOException {
        for (String type : List.of("HEALTH", "VERSION", "FLAGS", "METRICS", "AGENT", "STATE", "OPERATIONS")) {
            assertThat(agent("type: GET_" + type).getAllFields()).as(type).hasSize(2);
        }
        assertThat(agent("type: GET_TASKS").getGetTasks().getLaunchedTasksList())
                .extracting(Protos.Task::getName)
                .containsExactly("seen");
        String sandbox = "/framework/" + offer.getFrameworkId().getValue() + "/executor/watched/latest";
        assertThat(agent("type: LIST_FILES list_files { path: '" + sandbox + "' }")
                        .getListFiles()
                        .getFileInfosList())
                .anyMatch(file -> file.getPath().endsWith("/stdout") && (file.getMode() & 0170400) == 0100400);
        assertThat(agent("type: READ_FILE read_file { path: '" + sandbox + "/stdout' offset: 3 length: 5 }")
                        .getReadFile()
                        .getData()
                        .toStringUtf8())
                .as("of SUBSCRIBED")
                .isEqualTo("SCRIB");
    }
}
