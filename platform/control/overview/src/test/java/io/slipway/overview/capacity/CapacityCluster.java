package io.slipway.overview.capacity;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.jobs.state.JobsState;
import io.slipway.json.Json;
import io.slipway.marathonapi.AppRequests;
import io.slipway.marathonapi.AppUpdate;
import io.slipway.master.Master;
import io.slipway.master.MasterConfig;
import io.slipway.mesosapi.TaskId;
import io.slipway.mesosapi.TaskState;
import io.slipway.mesosapi.TaskStatus;
import io.slipway.mesosapi.agent.AgentGateway;
import io.slipway.mesosapi.agent.AgentInfo;
import io.slipway.mesosapi.agent.FromAgent;
import io.slipway.mesosapi.agent.TaskUsage;
import io.slipway.mesosapi.agent.ToAgent;
import io.slipway.replication.memory.MemoryDisk;
import io.slipway.replication.memory.MemoryLog;
import io.slipway.resources.Attributes;
import io.slipway.resources.Resources;
import io.slipway.resources.Revocable;
import io.slipway.runtime.component.ComponentContext;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.metrics.Metrics;
import io.slipway.runtime.testing.SimulatedTime;
import io.slipway.runtime.version.Build;
import io.slipway.scheduler.Scheduler;
import io.slipway.scheduler.SchedulerConfig;
import io.slipway.scheduler.operations.SchedulerApi;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** The real master and scheduler on simulated time, with agents whose tasks start and end at once. */
final class CapacityCluster {
    private final SimulatedTime time = new SimulatedTime();
    private final Ids ids = new Ids(new Random(1));
    private final CapacityApi api;
    private final Scheduler scheduler;
    final Master master;
    private int port = 5051;

    CapacityCluster() {
        MemoryLog log = MemoryLog.single(new MemoryDisk());
        master = Master.start(MasterConfig.of("test", "localhost", 7070, Build.VERSION), context("master"), log);
        scheduler = Scheduler.start(
                SchedulerConfig.of("localhost", () -> "http://127.0.0.1:7070"),
                context("scheduler"),
                log,
                master.schedulerGateway(),
                event -> {});
        api = new CapacityApi(scheduler, master, () -> CompletableFuture.completedFuture(JobsState.EMPTY));
        log.start();
        time.settle();
    }

    private ComponentContext context(String name) {
        return new ComponentContext(time.newLoop(name), ids, new Metrics());
    }

    Machine agent(String host, int cpus, String attributes) {
        return agent(host, cpus, attributes, Resources.UNRESERVED);
    }

    Machine agent(String host, int cpus, String attributes, String role) {
        Machine agent = new Machine();
        agent.session.send(new FromAgent.Register(
                new AgentInfo(
                        null,
                        host,
                        port++,
                        Resources.parse("cpus:" + cpus + ";mem:8192;disk:1000;ports:[31000-31999]")
                                .withRole(role),
                        Attributes.parse(attributes),
                        Build.VERSION),
                List.of(),
                List.of()));
        time.settle();
        return agent;
    }

    /** Returns whether the deployment has ended. */
    boolean deploy(String app) {
        AppUpdate update = new AppRequests().app(Json.parse(bytes(app)), null, AppRequests.Kind.WHOLE);
        await(scheduler
                .api()
                .updateApps(List.of(update), SchedulerApi.AppMode.PUT_WHOLE, new SchedulerApi.Options(true, false)));
        pass(Duration.ofMinutes(2));
        return !scheduler.snapshot().deploymentsByApp().containsKey(update.id());
    }

    void pass(Duration duration) {
        time.advance(duration);
    }

    JsonNode report(String query) {
        return ask(HttpRequest.get("/slipway/v1/capacity" + query), 200);
    }

    JsonNode fit(String definition) {
        return ask(fitRequest("", definition), 200);
    }

    static HttpRequest fitRequest(String query, String definition) {
        return HttpRequest.of("POST", "/slipway/v1/capacity/fit" + query, Headers.of(), bytes(definition));
    }

    JsonNode ask(HttpRequest request, int status) {
        HttpResponse.Full response =
                (HttpResponse.Full) await(api.handle(request).toCompletableFuture());
        assertThat(response.status()).as(response.text()).isEqualTo(status);
        return Json.parse(response.body());
    }

    <T> T await(CompletableFuture<T> answer) {
        time.advance(Duration.ofSeconds(1));
        return answer.orTimeout(2, TimeUnit.MINUTES).join();
    }

    private static byte[] bytes(String json) {
        return json.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
    }

    final class Machine implements AgentGateway.Listener {
        private final Map<TaskId, ToAgent.Run> tasks = new HashMap<>();
        final AgentGateway.Session session = master.agentGateway().open(this);

        /** Each task uses this much on average, and twice as much at its peak. */
        void report(double cpus, double mem, Duration observed, String lendable) {
            session.send(new FromAgent.Usage(
                    Revocable.of(Resources.parse(lendable)),
                    tasks.values().stream()
                            .map(run -> new TaskUsage(
                                    run.framework().id(), run.task().taskId(), cpus, 2 * cpus, mem, 2 * mem, observed))
                            .toList()));
            time.settle();
        }

        List<String> commands() {
            return tasks.values().stream()
                    .map(run -> run.task().command().value())
                    .sorted()
                    .toList();
        }

        @Override
        public void onMessage(ToAgent message) {
            if (message instanceof ToAgent.Run run) {
                tasks.put(run.task().taskId(), run);
                update(run, TaskState.TASK_RUNNING);
            } else if (message instanceof ToAgent.Kill kill && tasks.containsKey(kill.taskId())) {
                update(tasks.remove(kill.taskId()), TaskState.TASK_KILLED);
            } else if (message instanceof ToAgent.Ping) {
                session.send(new FromAgent.Pong());
            }
        }

        private void update(ToAgent.Run run, TaskState state) {
            TaskStatus status = TaskStatus.of(run.task().taskId(), state, TaskStatus.Source.SOURCE_EXECUTOR, time.now())
                    .withUuid(ids.uuid())
                    .on(run.task().agentId());
            session.send(new FromAgent.Update(run.framework().id(), status, state));
        }

        @Override
        public void onClosed(String reason) {
            tasks.clear();
        }
    }
}
