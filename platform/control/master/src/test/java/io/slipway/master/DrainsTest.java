package io.slipway.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.master.testing.Bench;
import io.slipway.master.testing.FakeAgent;
import io.slipway.master.testing.FakeFramework;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.Call;
import io.slipway.mesosapi.ContainerInfo;
import io.slipway.mesosapi.Event;
import io.slipway.mesosapi.FrameworkInfo.Capability;
import io.slipway.mesosapi.KillPolicy;
import io.slipway.mesosapi.TaskId;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.mesosapi.TaskState;
import io.slipway.mesosapi.TaskStatus;
import io.slipway.mesosapi.TaskStatus.Reason;
import io.slipway.mesosapi.agent.ToAgent;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DrainsTest {
    private final Bench bench = new Bench();
    private final FakeAgent agent = bench.agent("a1", "cpus:4;mem:1024");
    private final FakeFramework framework = bench.framework(Capability.PARTITION_AWARE);

    @Test
    void drainsAnAgent() {
        TaskInfo task = running("t1");
        assertThat(call("DRAIN_AGENT", ",\"max_grace_period\":{\"nanoseconds\":5000000000}")
                        .status())
                .isEqualTo(200);
        assertThat(framework.takeStatus())
                .satisfies(status -> assertThat(status.state()).isEqualTo(TaskState.TASK_RUNNING))
                .satisfies(status -> assertThat(status.reason()).isEqualTo(Reason.REASON_AGENT_DRAINING))
                .satisfies(status -> assertThat(status.uuid()).isNull());
        assertThat(slaves()).contains("\"state\":\"DRAINING\"", "\"deactivated\":true", "\"active\":false");
        assertThat(slaves()).contains("\"not_offered\":\"the agent is draining by an operator\"");
        bench.pass(Duration.ofSeconds(58));
        assertThat(agent.take(ToAgent.Kill.class)).isEmpty();
        assertThat(notOffered()).contains(Map.of(agent.id(), "agent a1 is draining by an operator"));
        assertThat(slaves())
                .containsPattern(
                        "task t1 of framework test keeps running for [12] s, so that its framework can replace it");
        bench.pass(Duration.ofSeconds(4));
        assertThat(slaves()).contains("task t1 of framework test is being killed");
        assertThat(agent.take(ToAgent.Kill.class))
                .containsExactly(
                        new ToAgent.Kill(framework.id(), task.taskId(), new KillPolicy(Duration.ofSeconds(5))));
        TaskStatus killed = agent.report(task, TaskState.TASK_KILLED);
        TaskStatus update = framework.takeStatus();
        assertThat(update.reason()).isEqualTo(Reason.REASON_AGENT_DRAINING);
        assertThat(update.uuid()).isEqualTo(killed.uuid());
        framework.acknowledge(update);
        bench.pass(Duration.ofSeconds(2));
        assertThat(slaves()).contains("\"state\":\"DRAINED\"");
        assertThat(framework.take(Event.Offers.class)).isEmpty();
        assertThat(call("REACTIVATE_AGENT", "").status()).isEqualTo(200);
        assertThat(framework.take(Event.Offers.class)).hasSize(1);
        bench.pass(Duration.ofSeconds(1));
        assertThat(notOffered()).contains(Map.of());
    }

    @Test
    void tasksOnEveryNodeHaveTheirTurnAfterTheOthers() {
        TaskInfo web = FakeFramework.task("web", agent.id(), "cpus:1;mem:128");
        TaskInfo logs = FakeFramework.task("logs", agent.id(), "cpus:1;mem:128")
                .withLabels(Map.of(TaskInfo.EVERY_NODE_LABEL, "true"));
        logs = logs.withCommand(logs.command().withEnvironment(Map.of("MARATHON_APP_ID", "/ops/logs")));
        framework.launch(framework.takeOffer(), Duration.ZERO, logs, web);
        framework.acknowledge(agent.report(web, TaskState.TASK_RUNNING));
        framework.acknowledge(agent.report(logs, TaskState.TASK_RUNNING));
        framework.events.clear();

        call("DRAIN_AGENT", "");
        bench.pass(Duration.ofSeconds(70));
        assertThat(framework.takeStatus().taskId()).isEqualTo(web.taskId());
        assertThat(agent.take(ToAgent.Kill.class))
                .containsExactly(new ToAgent.Kill(framework.id(), web.taskId(), null));
        assertThat(slaves()).contains("a task of /ops/logs runs on every node");

        agent.report(web, TaskState.TASK_KILLED);
        framework.acknowledge(framework.takeStatus());
        bench.pass(Duration.ofSeconds(2));
        assertThat(framework.takeStatus())
                .extracting(TaskStatus::taskId, TaskStatus::reason)
                .containsExactly(logs.taskId(), Reason.REASON_AGENT_DRAINING);
    }

    private Optional<Map<AgentId, String>> notOffered() {
        return bench.master.schedulerGateway().agentsNotOffered();
    }

    @Test
    void aDeactivatedAgentIsNotOfferedAndKeepsItsTasksAfterAFailover() {
        running("t1");
        assertThat(call("DEACTIVATE_AGENT", "").status()).isEqualTo(200);
        framework.events.clear();
        bench.restart();
        assertThat(notOffered()).as("unknown before the first decision").isEmpty();
        bench.pass(Duration.ofSeconds(1));
        assertThat(notOffered().orElseThrow().values())
                .as("also while the agent is away")
                .containsExactly("agent " + agent.id() + " is deactivated by an operator");
        agent.register();
        framework.subscribe();
        bench.pass(Duration.ofMinutes(10));
        assertThat(framework.take(Event.Offers.class)).isEmpty();
        assertThat(agent.take(ToAgent.Kill.class)).isEmpty();
        assertThat(slaves()).contains("\"deactivated\":true").doesNotContain("drain_info");
    }

    /** The machine may be under maintenance. */
    @Test
    void aDeactivatedAgentRemainsDeactivatedAfterALongAbsence() {
        running("t1");
        call("DEACTIVATE_AGENT", "");
        agent.fallSilent();
        bench.pass(Duration.ofMinutes(2));
        agent.answersPings = true;
        agent.register();
        framework.events.clear();
        bench.pass(Duration.ofMinutes(10));
        assertThat(framework.take(Event.Offers.class)).isEmpty();
        assertThat(call("REACTIVATE_AGENT", "").status()).isEqualTo(200);
        assertThat(framework.take(Event.Offers.class)).hasSize(1);
    }

    @Test
    void aDrainContinuesAfterAFailover() {
        TaskInfo task = running("t1");
        call("DRAIN_AGENT", ",\"mark_gone\":true");
        bench.restart();
        agent.register();
        framework.subscribe();
        bench.pass(Duration.ofSeconds(62));
        assertThat(agent.take(ToAgent.Kill.class)).hasSize(1);
        agent.report(task, TaskState.TASK_KILLED);
        framework.acknowledge(framework.takeStatuses().stream()
                .filter(status -> status.state() == TaskState.TASK_KILLED)
                .findFirst()
                .orElseThrow());
        bench.pass(Duration.ofSeconds(2));
        assertThat(agent.take(ToAgent.Gone.class))
                .as("marked as gone after the drain")
                .hasSize(1);
        assertThat(slaves()).contains("\"slaves\":[]");
    }

    @Test
    void aNewMasterWaitsForAllAgentsBeforeItKillsTasks() {
        running("t1");
        FakeAgent other = bench.agent("a2", "cpus:1;mem:128");
        call("DRAIN_AGENT", "");
        bench.restart();
        agent.register();
        framework.subscribe();
        bench.pass(Duration.ofMinutes(3));
        assertThat(agent.take(ToAgent.Kill.class)).isEmpty();
        other.register();
        bench.pass(Duration.ofSeconds(62));
        assertThat(agent.take(ToAgent.Kill.class)).hasSize(1);
    }

    @Test
    void killsAllTasksAtTheDeadline() {
        running("t1");
        call("DRAIN_AGENT", ",\"deadline\":{\"nanoseconds\":10000000000}");
        bench.pass(Duration.ofSeconds(9));
        assertThat(agent.take(ToAgent.Kill.class)).isEmpty();
        bench.pass(Duration.ofSeconds(2));
        assertThat(agent.take(ToAgent.Kill.class)).hasSize(1);
    }

    @Test
    void theDeadlineContinuesAfterAFailover() {
        running("t1");
        call("DRAIN_AGENT", ",\"deadline\":{\"nanoseconds\":50000000000}");
        bench.pass(Duration.ofSeconds(40));
        bench.restart();
        agent.register();
        framework.subscribe();
        bench.pass(Duration.ofSeconds(8));
        assertThat(agent.take(ToAgent.Kill.class)).isEmpty();
        bench.pass(Duration.ofSeconds(9));
        assertThat(agent.take(ToAgent.Kill.class)).hasSize(1);
    }

    @Test
    void reportsTasksOfAnAgentMarkedGoneAsGoneByOperator() {
        running("t1");
        assertThat(call("MARK_AGENT_GONE", "").status()).isEqualTo(200);
        assertThat(framework.takeStates()).containsExactly(TaskState.TASK_GONE_BY_OPERATOR);
        assertThat(agent.take(ToAgent.Gone.class)).hasSize(1);
        assertThat(agent.closed).contains("marked gone by an operator");
        framework.reconcile(new Call.TaskRef(new TaskId("t1"), agent.id()));
        assertThat(framework.takeStates())
                .as("for a framework that missed the status update")
                .containsExactly(TaskState.TASK_GONE_BY_OPERATOR);
        assertThat(call("MARK_AGENT_GONE", "").status()).isEqualTo(404);
    }

    @Test
    void saysWhatIsWrongWithACall() {
        assertThat(post("{\"type\":\"DRAIN_AGENT\"}").text())
                .contains("Expecting 'drain_agent.agent_id.value' to be present");
        assertThat(call("DRAIN_AGENT", ",\"max_parallel\":0").text())
                .contains("drain_agent.max_parallel: 0; expected 1 or more");
        assertThat(call("DRAIN_AGENT", ",\"deadline\":5").text()).contains("deadline: 5; expected {\"nanoseconds\"");
        assertThat(call("DRAIN_AGENT", ",\"finish_limit\":{\"nanoseconds\":-1}").text())
                .contains("finish_limit: PT-0.000000001S; expected 0 or more");
        HttpResponse.Full unknown =
                post("{\"type\":\"DEACTIVATE_AGENT\",\"deactivate_agent\":{\"agent_id\":{\"value\":\"x\"}}}");
        assertThat(unknown.status()).isEqualTo(400);
        assertThat(unknown.text()).isEqualTo("No agent found with ID 'x'");
    }

    private HttpResponse.Full call(String type, String more) {
        return post("{\"type\":\"" + type + "\",\"" + type.toLowerCase(java.util.Locale.ROOT)
                + "\":{\"agent_id\":{\"value\":\"" + agent.id() + "\"}" + more + "}}");
    }

    private HttpResponse.Full post(String body) {
        return answer(HttpRequest.json("POST", "/api/v1", body));
    }

    private String slaves() {
        return answer(HttpRequest.get("/slaves")).text();
    }

    private HttpResponse.Full answer(HttpRequest request) {
        var answer = bench.master.handler().handle(request).toCompletableFuture();
        bench.time.settle();
        return (HttpResponse.Full) answer.join();
    }

    private TaskInfo running(String id) {
        TaskInfo task = framework.launch(id);
        framework.acknowledge(agent.report(task, TaskState.TASK_RUNNING));
        framework.events.clear();
        List<ToAgent> unused = agent.take(ToAgent.class);
        return task;
    }

    private static final String TEN_MINUTES = ",\"finish_limit\":{\"nanoseconds\":600000000000}";

    private static TaskInfo asRun(TaskInfo task) {
        return task.withCommand(task.command()
                .withEnvironment(Map.of(
                        "SLIPWAY_JOB_ID",
                        "report",
                        "SLIPWAY_JOB_RUN",
                        task.taskId().value())));
    }

    private TaskInfo task(String id) {
        return FakeFramework.task(id, agent.id(), "cpus:0.5;mem:64");
    }

    private void start(TaskInfo... tasks) {
        framework.launch(framework.takeOffer(), Duration.ZERO, tasks);
        for (TaskInfo task : tasks) {
            framework.acknowledge(agent.report(task, TaskState.TASK_RUNNING));
        }
        framework.events.clear();
    }

    private List<String> killedAfter(int seconds) {
        bench.pass(Duration.ofSeconds(seconds));
        return agent.take(ToAgent.Kill.class).stream()
                .map(kill -> kill.taskId().value())
                .distinct()
                .toList();
    }

    private List<String> told() {
        return framework.take(Event.Update.class).stream()
                .filter(update -> update.status().reason() == Reason.REASON_AGENT_DRAINING)
                .map(update -> update.status().taskId().value())
                .distinct()
                .toList();
    }

    private void failOver() {
        bench.restart();
        agent.register();
        framework.subscribe();
    }

    @Test
    void runsAndBuildsFinishUpToTheirLimitWhileOtherTasksMove() {
        start(
                asRun(task("r1")),
                asRun(task("r2")),
                task("build").withLabels(Map.of("JENKINS_CONTROLLER", "/ci")),
                task("driver").withLabels(Map.of(TaskInfo.FINISHES_LABEL, "Spark driver 7")),
                task("web"));
        bench.pass(Duration.ofMinutes(3));
        assertThat(answer(HttpRequest.get("/state")).text())
                .contains("\"text\":\"run r1 of job report has run for 3 min\"");
        assertThat(slaves()).doesNotContain("finishing");

        call("DRAIN_AGENT", TEN_MINUTES + ",\"max_parallel\":1");
        assertThat(killedAfter(70)).containsExactly("web");
        assertThat(slaves())
                .contains(
                        "run r1 of job report has run for 4 min, and is stopped in 8 min unless it ends",
                        "\"stops_in_seconds\":530")
                .contains("build agent build of /ci has run for", "Spark driver 7 has run for");
        told();
        assertThat(killedAfter(525)).containsExactly("web");
        assertThat(told()).as("reminded").containsExactlyInAnyOrder("r1", "r2", "build", "driver");
        assertThat(killedAfter(7)).contains("r1", "r2", "build", "driver");
        assertThat(slaves()).doesNotContain("finishing");
    }

    @Test
    void withoutALimitARunIsKilledLikeAnyTask() {
        start(asRun(task("r1")));
        call("DRAIN_AGENT", "");
        assertThat(slaves()).doesNotContain("finishing", "finish_limit");
        assertThat(killedAfter(58)).isEmpty();
        assertThat(killedAfter(4)).containsExactly("r1");
    }

    private TaskInfo database() {
        return task("db")
                .mounting(
                        List.of(new ContainerInfo.Mount("data", false, new ContainerInfo.Source.HostPath("/srv/db"))));
    }

    @Test
    void aTaskWithDataServesTheRunAndGetsItsNoticeAfterwards() {
        TaskInfo run = asRun(task("r1"));
        start(run, database());
        call("DRAIN_AGENT", TEN_MINUTES);
        assertThat(killedAfter(300)).isEmpty();
        assertThat(told()).containsExactly("r1");
        assertThat(slaves()).contains("task db of framework test has data here, and stops after the builds and jobs");

        framework.acknowledge(agent.report(run, TaskState.TASK_FINISHED));
        assertThat(killedAfter(58)).isEmpty();
        assertThat(told()).containsExactly("db");
        assertThat(killedAfter(5)).containsExactly("db");
    }

    @Test
    void theDeadlineEndsTheWaitAndLeavesHalfOfItToTasksWithData() {
        start(asRun(task("r1")), database());
        call("DRAIN_AGENT", TEN_MINUTES + ",\"deadline\":{\"nanoseconds\":200000000000}");
        assertThat(slaves()).contains("\"stops_in_seconds\":200");
        assertThat(killedAfter(158)).isEmpty();
        assertThat(killedAfter(38)).containsExactly("db");
        assertThat(killedAfter(6)).contains("r1");
    }

    @Test
    void theFinishLimitContinuesAfterAFailover() {
        start(asRun(task("r1")));
        call("DRAIN_AGENT", TEN_MINUTES);
        assertThat(killedAfter(400)).isEmpty();
        failOver();
        assertThat(killedAfter(195)).isEmpty();
        assertThat(killedAfter(60)).containsExactly("r1");
    }
}
