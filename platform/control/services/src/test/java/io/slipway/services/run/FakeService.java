package io.slipway.services.run;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.endpoints.AppEndpoints;
import io.slipway.endpoints.AppView;
import io.slipway.endpoints.EndpointPublisher;
import io.slipway.endpoints.SchedulerView;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.HttpTransport;
import io.slipway.http.LoopbackTransport;
import io.slipway.json.Json;
import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.Container;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.QueueItem;
import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.Task;
import io.slipway.marathonapi.VersionInfo;
import io.slipway.marathonapi.Volume;
import io.slipway.runtime.testing.SimulatedTime;
import java.net.URI;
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
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * A stateful service {@code /db} in simulated time, with the part of the scheduler's API that plans use and the nodes'
 * own ports. It checks that never two nodes are out of sync at once.
 */
public final class FakeService implements SchedulerView {
    public final List<String> killed = new ArrayList<>();
    public final List<String> wiped = new ArrayList<>();
    public final Map<String, String> operations = new HashMap<>();
    public final Map<Integer, String> obstacles = new HashMap<>();
    public final Map<Integer, Integer> generations = new HashMap<>();
    /** Nodes with data that has no other replica. */
    public final Set<Integer> singleReplicas = new HashSet<>();

    public final EndpointPublisher apps = new EndpointPublisher();
    public String label = "";
    public String warnings = "";
    /** The report of what settings delete. */
    public String deletions = "{\"deletes\":[]}";
    /** Since when the agents of nodes are unreachable. */
    public final Map<Integer, Instant> lost = new HashMap<>();

    public final Set<Integer> paused = new HashSet<>();
    /** Why nodes must not be replaced, by index. */
    public final Map<Integer, String> onlyCopies = new HashMap<>();

    /** How many of its last nodes have no task. */
    public int missing;

    public boolean oneHost;

    String deployment = "";
    boolean questions = true;
    boolean listsOperations = true;
    boolean watched;
    boolean deleted;
    boolean failing;
    int requests;

    /** Called before and after each request, so that a test can kill the leader there. */
    Runnable onRequest = () -> {};

    private final SimulatedTime time;
    private final Random random;
    private final int size;
    private final Map<Integer, Boolean> healthy = new HashMap<>();
    private final Map<Integer, Boolean> inSync = new HashMap<>();

    /** The number of the definition that each node runs. */
    final Map<Integer, Integer> definitions = new HashMap<>();

    /** Definitions with which no node gets healthy. */
    final Set<Integer> broken = new HashSet<>();

    private int definition;

    public FakeService(SimulatedTime time, Random random, int size) {
        this.time = time;
        this.random = random;
        this.size = size;
        for (int i = 0; i < size; i++) {
            generations.put(i, 0);
            healthy.put(i, true);
            inSync.put(i, true);
            definitions.put(i, 0);
        }
    }

    /** Changes the app: a deployment lasts until all nodes are healthy with this definition. */
    public void deploy(String id, int number) {
        deployment = id;
        definition = number;
        AppDefinition app = definition();
        apps.publish(apps.apps().with(app.id(), new AppEndpoints(app, List::of)));
    }

    private AppDefinition definition() {
        return AppDefinition.of(PathId.absolute("/db"))
                .instances(size)
                .labels(Map.of("SLIPWAY_SERVICE_PLANS", label, "SLIPWAY_SERVICE_WARNINGS", String.valueOf(watched)))
                .container(new Container(
                        Container.Type.MESOS,
                        null,
                        List.of(),
                        List.of(new Volume.Persistent("data", Volume.DiskType.ROOT, 10, null, null, List.of())),
                        null))
                .version(time.now())
                .versionInfo(VersionInfo.at(Instant.ofEpochSecond(definition)))
                .build();
    }

    private void endDeployment() {
        boolean done = definitions.values().stream().allMatch(each -> each == definition);
        if (done && !healthy.containsValue(false) && apps.apps().size() > 0) {
            deployment = "";
        }
    }

    String task(int index) {
        return "db.instance-" + index + "._app." + generations.get(index);
    }

    public HttpTransport node(URI address) {
        int index = address.getPort() - 9000;
        return new LoopbackTransport(
                request -> later(() -> nodeResponse(index, request)).thenCompose(answer -> answer));
    }

    /** Requests and responses take time, and either can be the last thing that a leader sees. */
    private <T> CompletableFuture<T> later(Supplier<T> call) {
        CompletableFuture<Void> arrived = new CompletableFuture<>();
        requests++;
        onRequest.run();
        var unused = time.after(delay(), () -> arrived.complete(null));
        return arrived.thenCompose(request -> {
            T answer = call.get();
            onRequest.run();
            CompletableFuture<T> response = new CompletableFuture<>();
            var unusedToo = time.after(delay(), () -> response.complete(answer));
            return response;
        });
    }

    private Duration delay() {
        return Duration.ofMillis(1 + random.nextInt(40));
    }

    private static CompletionStage<HttpResponse> json(int status, JsonNode json) {
        return CompletableFuture.completedFuture(HttpResponse.json(status, Json.bytes(json)));
    }

    @Override
    public CompletableFuture<Optional<AppView>> app(PathId id) {
        return later(() -> {
            endDeployment();
            AppDefinition app = definition();
            List<AppView.Member> members =
                    IntStream.range(0, size - missing).mapToObj(this::member).toList();
            return deleted || !id.equals(app.id())
                    ? Optional.empty()
                    : Optional.of(new AppView(
                            app,
                            List.of(app),
                            members,
                            deployment,
                            !deployment.isEmpty(),
                            queued(),
                            Optional.empty(),
                            "f-1"));
        });
    }

    private Optional<QueueItem> queued() {
        var offer = new QueueItem.UnusedOffer(
                "o", "a", "10.0.0.9", List.of(), time.now(), List.of(new QueueItem.Lack("mem", "2048", "1500")));
        var summary = new QueueItem.OffersSummary(1, 1, null, null, List.of(), List.of());
        return Optional.of(new QueueItem(
                        definition(), missing, Duration.ZERO, true, time.now(), summary, List.of(offer), List.of()))
                .filter(item -> missing > 0);
    }

    AppView.Member member(int i) {
        PathId app = PathId.absolute("/db");
        Task task = new Task(
                task(i),
                app,
                "10.0.0." + (oneHost ? 1 : i),
                lost.containsKey(i) ? "TASK_UNREACHABLE" : "TASK_RUNNING",
                "*",
                List.of(9000 + i),
                List.of(),
                List.of(),
                null,
                null,
                null,
                null,
                Instant.ofEpochSecond(definitions.get(i)),
                List.of(),
                List.of(new Task.LocalVolume(app, "data", "", "db#data#" + i)),
                null,
                "zone-" + i,
                i,
                "",
                List.of(),
                paused.contains(i),
                lost.get(i),
                null,
                "");
        return new AppView.Member(
                task, task.isRunning() && !task.paused() && healthy.get(i), Map.of("health", 9000 + i), "");
    }

    @Override
    public CompletableFuture<Boolean> pause(PathId app, int index, boolean pause) {
        return index >= size
                ? CompletableFuture.failedFuture(new ApiError(404, "no such instance"))
                : later(() -> pause ? paused.add(index) : paused.remove(index));
    }

    @Override
    public CompletableFuture<String> scale(RunSpec read, int instances) {
        throw new AssertionError("plans do not scale");
    }

    @Override
    public CompletableFuture<?> end(String id) {
        throw new AssertionError("plans do not end deployments");
    }

    @Override
    public CompletableFuture<?> kill(String task, boolean wipe) {
        return later(() -> {
            stop(task, wipe);
            return true;
        });
    }

    private void stop(String task, boolean wipe) {
        for (int i = 0; i < size; i++) {
            int index = i;
            if (task(i).equals(task) && !killed.contains(task)) {
                killed.add(task);
                if (wipe) {
                    wiped.add(task);
                }
                var unused = time.after(Duration.ofMillis(500 + random.nextInt(3000)), () -> restart(index));
            }
        }
    }

    private void restart(int index) {
        if (inSync.entrySet().stream().anyMatch(node -> node.getKey() != index && !node.getValue())) {
            throw new AssertionError("node " + index + " stopped while another was out of sync: " + inSync);
        }
        lost.remove(index);
        generations.merge(index, 1, Integer::sum);
        definitions.put(index, definition);
        healthy.put(index, false);
        inSync.put(index, false);
        if (broken.contains(definition)) {
            return;
        }
        Duration start = Duration.ofSeconds(1 + random.nextInt(5));
        var unused = time.after(start, () -> healthy.put(index, true));
        var unusedToo = time.after(start.plusSeconds(random.nextInt(8)), () -> inSync.put(index, true));
    }

    private CompletionStage<HttpResponse> nodeResponse(int index, HttpRequest request) {
        String path = request.path();
        if (path.equals("/questions/show-warnings")) {
            return json(200, Json.object().put("yes", true).put("reason", warnings));
        }
        if (path.equals("/questions/show-deletions")) {
            return json(200, Json.object().put("yes", deletions.startsWith("{")).put("reason", deletions));
        }
        if (path.equals("/questions/may-replace")) {
            String reason = onlyCopies.getOrDefault(
                    Integer.parseInt(request.query().first("node").orElseThrow()), "");
            return json(200, Json.object().put("yes", reason.isEmpty()).put("reason", reason));
        }
        if (path.startsWith("/questions/") && questions) {
            boolean stop = path.endsWith("may-stop");
            if (stop && singleReplicas.contains(index) && !request.query().flag("allow_unavailable", false)) {
                return json(200, Json.object().put("yes", false).put("reason", "too few replicas"));
            }
            boolean yes = stop ? !obstacles.containsKey(index) : Boolean.TRUE.equals(inSync.get(index));
            String reason = yes ? "" : stop ? obstacles.get(index) : "2 partitions are not in sync";
            return json(200, Json.object().put("yes", yes).put("reason", reason));
        }
        if (path.equals("/operations") && request.method().equals("GET")) {
            ObjectNode list = Json.object();
            list.putArray("operations");
            return listsOperations ? json(200, list) : json(404, Json.object());
        }
        if (path.equals("/operations")) {
            String step = Json.parse(request.body()).path("step").asText();
            operations.putIfAbsent(step, "RUNNING");
            var unused = time.after(Duration.ofSeconds(5), () -> operations.put(step, failing ? "FAILED" : "COMPLETE"));
            return json(202, run(step));
        }
        String step = path.substring(path.lastIndexOf('/') + 1);
        return operations.containsKey(step)
                ? json(200, run(step))
                : json(404, Json.object().put("reason", "unknown"));
    }

    private ObjectNode run(String step) {
        ObjectNode json = Json.object().put("status", operations.get(step)).put("result", "done");
        json.putObject("progress").put("done", 2).put("total", 5).put("unit", "tables");
        return json;
    }
}
