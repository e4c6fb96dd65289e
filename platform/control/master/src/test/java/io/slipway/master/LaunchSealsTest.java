package io.slipway.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.master.testing.Bench;
import io.slipway.master.testing.FakeAgent;
import io.slipway.master.testing.FakeFramework;
import io.slipway.mesosapi.CommandSecrets;
import io.slipway.mesosapi.FrameworkInfo.Capability;
import io.slipway.mesosapi.TaskId;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.mesosapi.TaskState;
import io.slipway.mesosapi.TaskStatus;
import io.slipway.mesosapi.agent.AgentInfo;
import io.slipway.mesosapi.agent.FromAgent;
import io.slipway.mesosapi.agent.ToAgent;
import io.slipway.mesosapi.json.MesosJson;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** An agent gets secrets only for what a master has launched there, whatever it reports. */
class LaunchSealsTest {
    private static final List<String> OWN = List.of("own value");

    private final Bench bench = new Bench();
    private final FakeAgent agent = bench.agent("a1", "cpus:4;mem:1024");
    private final FakeFramework framework = bench.framework(Capability.PARTITION_AWARE);

    @BeforeEach
    void storeSecrets() {
        bench.secrets.putAll(Map.of("own", "own value", "other", "other value"));
    }

    private void useCertificates() {
        bench.trust = new AgentTrust(true, name -> false);
        bench.restart();
        reconnect();
    }

    private void reconnect() {
        register(agent);
        framework.events.clear();
        framework.subscribe();
        bench.pass(Duration.ofSeconds(5));
    }

    private static void register(FakeAgent one) {
        one.register((FromAgent.Register) MesosJson.fromAgent(MesosJson.fromAgent(one.registration())));
    }

    private static TaskInfo task(FakeAgent on, String id, String secret) {
        return FakeFramework.withSecrets(
                FakeFramework.task(id, on.id(), "cpus:1;mem:128"), new CommandSecrets(Map.of("S", secret), Map.of()));
    }

    private TaskInfo launch(String id) {
        var offers = framework.takeOffers();
        framework.launch(offers.get(offers.size() - 1), Duration.ZERO, task(agent, id, "own"));
        return agent.tasks.get(new TaskId(id)).task();
    }

    private void claim(FakeAgent by, TaskInfo task) {
        TaskStatus status =
                TaskStatus.of(task.taskId(), TaskState.TASK_RUNNING, TaskStatus.Source.SOURCE_AGENT, bench.time.now());
        by.tasks.put(task.taskId(), new FromAgent.RunningTask(framework.id(), task, status));
        register(by);
    }

    /** Also checks that the front door is told the same. */
    private List<String> secrets(FakeAgent of, String task) {
        of.send(new FromAgent.AskSecrets(framework.id(), new TaskId(task)));
        List<String> values = of.take(ToAgent.Secrets.class).stream()
                .flatMap(answer -> answer.values().values().stream())
                .toList();
        CompletableFuture<Optional<Boolean>> runs = bench.master.runs(of.info.hostname(), new TaskId(task));
        bench.time.settle();
        assertThat(runs.join()).contains(!values.isEmpty());
        return values;
    }

    @Test
    void launchedTasksKeepTheirSecretsWithANewLeaderAndAfterARestore() {
        useCertificates();
        Runnable restore = bench.backup();
        launch("t1");
        assertThat(secrets(agent, "t1")).isEqualTo(OWN);

        for (Runnable change : List.of(bench::loseLeadership, bench::restart, restore)) {
            change.run();
            reconnect();
            assertThat(secrets(agent, "t1")).isEqualTo(OWN);
            claim(agent, task(agent, "invented", "other"));
            assertThat(secrets(agent, "invented")).isEmpty();
        }
    }

    @Test
    void aSealFitsNeitherOtherSecretsNorAnotherTask() {
        useCertificates();
        TaskInfo launched = launch("t1");
        bench.restart();

        agent.tasks.clear();
        claim(agent, task(agent, "t1", "other").withLabels(launched.labels()));
        claim(agent, task(agent, "t2", "own").withLabels(launched.labels()));

        assertThat(secrets(agent, "t1")).isEmpty();
        assertThat(secrets(agent, "t2")).isEmpty();
    }

    @Test
    void aSealIsOfNoUseUnderAnotherName() {
        useCertificates();
        launch("t1");
        agent.disconnect();
        AgentInfo was = agent.info;

        agent.info = new AgentInfo(was.id(), "a2", was.port(), was.resources(), was.attributes(), was.version());
        register(agent);

        assertThat(secrets(agent, "t1")).isEmpty();
    }

    @Test
    void aTaskFromBeforeTheKeyKeepsRunningButGetsNoSecrets() {
        assertThat(launch("old").labels()).isEmpty();
        useCertificates();

        assertThat(secrets(agent, "old")).isEmpty();
        assertThat(agent.take(ToAgent.Kill.class)).isEmpty();
        launch("new");
        assertThat(secrets(agent, "new")).isEqualTo(OWN);
    }

    @Test
    void aTaskThatIsLaunchedBeforeTheFirstTickHasASeal() {
        bench.trust = new AgentTrust(true, name -> false);
        bench.restart();
        register(agent);
        framework.events.clear();
        framework.subscribe();

        launch("t1");
        bench.pass(Duration.ofSeconds(5));
        assertThat(secrets(agent, "t1")).isEqualTo(OWN);
    }
}
