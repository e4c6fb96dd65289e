package io.slipway.universe.spark;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.HttpTransport;
import io.slipway.json.Json;
import io.slipway.resources.Resources;
import io.slipway.runtime.testing.SimulatedLoop;
import io.slipway.simulation.SimulatedAgent;
import io.slipway.simulation.World;
import io.slipway.universe.framework.Environment;
import io.slipway.universe.framework.StateStore;
import io.slipway.universe.spark.application.ApplicationSpec;
import io.slipway.universe.spark.application.ApplicationView;
import io.slipway.universe.spark.application.Claim;
import io.slipway.universe.spark.application.Executor;
import io.slipway.universe.spark.application.Profile;
import io.slipway.universe.spark.application.Wanted;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The real service for Spark in a simulated cluster, with drivers that use dynamic allocation. */
final class SimulatedSpark {
    static final Profile EXECUTOR = new Profile(0, 1, 1024, 1408);
    private static final Duration HEARTBEAT = Duration.ofSeconds(10);

    private final World world;
    private final SparkScheduler scheduler;
    private final Map<String, Claim> claims = new LinkedHashMap<>();
    private final Map<String, Integer> wanted = new LinkedHashMap<>();
    private final Map<String, ApplicationView> views = new LinkedHashMap<>();

    SimulatedSpark(World world) {
        this.world = world;
        SparkSettings settings = SparkSettings.of(new Environment(Map.of(
                "SLIPWAY_URL", "http://127.0.0.1:7070",
                "PORT_API", "31000",
                "SPARK_LIBRARIES", "mvn:org.apache.spark:spark-sql_2.13:4.2.0")));
        SimulatedLoop loop = world.time().newLoop("spark");
        scheduler = new SparkScheduler(
                settings,
                loop,
                world.ids(),
                new InMemory(),
                new FrontDoor(),
                on -> world.network().newConnections());
        scheduler.start();
        SimulatedLoop drivers = world.time().newLoop("drivers");
        var unused = drivers.every(HEARTBEAT, () -> List.copyOf(wanted.keySet()).forEach(this::report));
    }

    private static final class InMemory implements StateStore<SavedState> {
        private SavedState saved = SavedState.EMPTY;

        @Override
        public SavedState read() {
            return saved;
        }

        @Override
        public void write(SavedState state) {
            saved = state;
        }
    }

    /** The front door's view of the simulated agents. */
    private final class FrontDoor implements HttpTransport {
        @Override
        public CompletableFuture<HttpResponse.Full> send(HttpRequest request) {
            if (!request.path().equals("/mesos/slaves")) {
                return CompletableFuture.completedFuture(HttpResponse.message(404, "not there"));
            }
            ObjectNode json = Json.object();
            ArrayNode agents = json.putArray("slaves");
            for (SimulatedAgent agent : world.agents()) {
                ObjectNode one = agents.addObject().put("hostname", agent.hostname());
                one.put("id", String.valueOf(agent.id()))
                        .putObject("attributes")
                        .put("jdk", "{21}");
                put(one.putObject("resources"), agent.total());
                put(one.putObject("used_resources"), agent.used());
            }
            return CompletableFuture.completedFuture(HttpResponse.json(200, json.toString()));
        }

        private static void put(ObjectNode json, Resources resources) {
            json.put("cpus", resources.milli("cpus") / 1000.0);
            json.put("mem", resources.milli("mem") / 1000);
        }

        @Override
        public StreamHandle stream(HttpRequest request, StreamListener to) {
            throw new UnsupportedOperationException("nothing here is streamed");
        }
    }

    /** Sets how many executors an application can keep busy. Those above are idle and released. */
    void want(String application, int executors) {
        wanted.put(application, executors);
        report(application);
    }

    void want(String application, int executors, Claim claim) {
        claims.put(application, claim);
        want(application, executors);
    }

    private void report(String application) {
        int target = wanted.getOrDefault(application, 0);
        List<Integer> idle = new ArrayList<>();
        List<Executor> live = live(application);
        for (int i = target; i < live.size(); i++) {
            idle.add(live.get(i).id());
        }
        ApplicationSpec spec = new ApplicationSpec(
                application,
                application,
                "ann",
                "spark://x@h:1",
                "",
                "",
                0,
                0,
                List.of(),
                Map.of(),
                Map.of(),
                claims.get(application));
        var unused = scheduler
                .update(spec, List.of(new Wanted(EXECUTOR, target)), idle)
                .thenAccept(view -> view.ifPresent(now -> views.put(application, now)));
    }

    private List<Executor> live(String application) {
        return Optional.ofNullable(views.get(application)).stream()
                .flatMap(view -> view.executors().stream())
                .filter(one -> one.state() != Executor.State.ENDED && !one.released())
                .toList();
    }

    /** The running executors of an application, as its driver knows them. */
    int executors(String application) {
        return (int) live(application).stream()
                .filter(one -> one.state() == Executor.State.RUNNING)
                .count();
    }

    /** Why an application waits; empty if it does not. */
    String waiting(String application) {
        return Optional.ofNullable(views.get(application))
                .map(ApplicationView::waiting)
                .orElse("");
    }
}
