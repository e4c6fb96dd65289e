package io.slipway.history;

import io.slipway.endpoints.Counts;
import io.slipway.endpoints.ProxyKind;
import io.slipway.endpoints.TrafficLedger;
import io.slipway.history.measure.AgentReading;
import io.slipway.history.measure.Observation;
import io.slipway.history.measure.Round;
import io.slipway.history.series.Span;
import io.slipway.history.store.HistoryStore;
import io.slipway.http.LoopbackTransport;
import io.slipway.http.Router;
import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.Group;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.VersionInfo;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.SchedulerGateway;
import io.slipway.mesosapi.TaskState;
import io.slipway.mesosapi.TaskStatus;
import io.slipway.resources.Attributes;
import io.slipway.resources.Resources;
import io.slipway.runtime.collections.PersistentMap;
import io.slipway.runtime.testing.SimulatedTime;
import io.slipway.scheduler.instance.Condition;
import io.slipway.scheduler.instance.Failure;
import io.slipway.scheduler.instance.Goal;
import io.slipway.scheduler.instance.Instance;
import io.slipway.scheduler.instance.InstanceId;
import io.slipway.scheduler.instance.Run;
import io.slipway.scheduler.release.Release;
import io.slipway.scheduler.snapshot.SchedulerSnapshot;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The app {@code /shop/web} on the agents {@code a} and {@code b}, whose rounds go into a store. */
final class FakeCluster {
    static final PathId ID = PathId.absolute("/shop/web");

    final SimulatedTime time = new SimulatedTime();
    final List<Instance> instances = new ArrayList<>();
    final List<Release> releases = new ArrayList<>();
    final List<RunSpec> versions = new ArrayList<>();
    final Set<String> answering = new HashSet<>(Set.of("a", "b"));
    final Map<String, Counts> requests = new HashMap<>();
    final HistoryApi api;
    private final List<Failure> failures = new ArrayList<>();
    private final Random random = new Random(1);
    private final HistoryStore store;
    private @Nullable Observation last;

    FakeCluster(HistoryStore store) {
        this.store = store;
        api = new HistoryApi(
                store,
                new Sources(
                        () -> true,
                        this::snapshot,
                        () -> CompletableFuture.failedFuture(new IOException("no leader")),
                        agent -> CompletableFuture.completedFuture(Optional.empty()),
                        this::traffic,
                        new LoopbackTransport(new Router())),
                time,
                false);
    }

    RunSpec deploy() {
        versions.add(
                0,
                AppDefinition.of(ID)
                        .cmd("true")
                        .labels(Map.of("DCOS_SERVICE_NAME", "web"))
                        .build()
                        .withVersion(time.now(), VersionInfo.at(time.now())));
        return versions.get(0);
    }

    Instance start(String agent) {
        return start(InstanceId.generate(ID, time.now(), random), 1, agent);
    }

    Instance start(InstanceId id, int incarnation, String agent) {
        Instant now = time.now();
        Instant version = versions.get(0).version();
        Run run = new Run(
                new AgentId(agent),
                agent,
                "*",
                Resources.of(1, 64, 0),
                List.of(),
                List.of(),
                Attributes.NONE,
                now,
                now,
                null,
                null,
                "",
                null);
        Instance instance = new Instance(
                id, ID, version, version, 0, Goal.RUNNING, Condition.RUNNING, now, now, incarnation, null, run);
        instances.removeIf(one -> one.id().equals(id));
        instances.add(instance);
        return instance;
    }

    void exhaustMemory(Instance instance) {
        failures.add(
                0,
                new Failure(
                        ID,
                        instance.taskId(),
                        TaskState.TASK_FAILED,
                        TaskStatus.Source.SOURCE_AGENT,
                        TaskStatus.Reason.REASON_CONTAINER_LIMITATION_MEMORY,
                        "too large",
                        137,
                        instance.placed().agentId(),
                        instance.placed().hostname(),
                        instance.version(),
                        time.now()));
    }

    void changeLeader() {
        last = null;
        time.advance(Duration.ofSeconds(Span.ROUND_SECONDS));
    }

    void round() throws IOException {
        time.advance(Duration.ofSeconds(Span.ROUND_SECONDS));
        long round = Span.round(time.now());
        Observation now = new Observation(
                round,
                snapshot(),
                Stream.of("a", "b")
                        .map(id -> new Observation.Node(id, Resources.of(4, 1024, 0), Resources.EMPTY))
                        .toList(),
                answering.stream().collect(Collectors.toMap(id -> id, this::reading)),
                traffic());
        store.record(
                round,
                List.copyOf(Round.rows(now, last, Span.time(store.lastBefore(round)))
                        .values()));
        last = now;
    }

    private TrafficLedger.Period traffic() {
        return new TrafficLedger.Period(Map.copyOf(requests), Set.of(ProxyKind.FRONT_DOOR), Span.ROUND_SECONDS);
    }

    /** As an agent of 0.1.0 answers. Each task uses half a CPU and 1 MiB. */
    private AgentReading reading(String agent) {
        String task = "{'source':'%s','statistics':{'timestamp':%s,'cpus_user_time_secs':%s,"
                + "'mem_rss_bytes':1048576,'mem_limit_bytes':2097152}}";
        return AgentReading.parse(instances.stream()
                .filter(one -> one.placed().hostname().equals(agent))
                .map(one -> task.replace('\'', '"')
                        .formatted(
                                one.taskId().value(),
                                time.now().getEpochSecond(),
                                Duration.between(one.since(), time.now()).toSeconds() / 2.0))
                .collect(Collectors.joining(",", "[", "]"))
                .getBytes(StandardCharsets.UTF_8));
    }

    private SchedulerSnapshot snapshot() {
        SchedulerGateway master = (SchedulerGateway) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {SchedulerGateway.class}, (self, method, arguments) -> {
                    throw new AssertionError("the history asks for no offers");
                });
        Group root = Group.empty(PathId.ROOT, time.now());
        return new SchedulerSnapshot(
                List.of(),
                time.now(),
                List.of(versions.isEmpty() ? root : root.withRunSpec(versions.get(0), time.now())),
                PersistentMap.<PathId, List<RunSpec>>of().with(ID, List.copyOf(versions)),
                PersistentMap.<PathId, List<Instance>>of().with(ID, List.copyOf(instances)),
                Map.of(ID, List.copyOf(failures)),
                List.of(),
                List.copyOf(releases),
                Map.of(),
                Map.of(),
                Map.of(),
                Map.of(),
                null,
                master,
                time);
    }
}
