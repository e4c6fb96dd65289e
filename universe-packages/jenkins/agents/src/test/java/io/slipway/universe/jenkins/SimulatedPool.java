package io.slipway.universe.jenkins;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.HttpTransport;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.testing.SimulatedLoop;
import io.slipway.runtime.testing.SimulatedTime;
import io.slipway.simulation.jenkins.FakeJenkins;
import io.slipway.universe.framework.Environment;
import io.slipway.universe.framework.StateStore;
import io.slipway.universe.jenkins.pool.LabelExpression;
import io.slipway.universe.jenkins.pool.PoolStatus;
import io.slipway.universe.jenkins.pool.SavedState;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiPredicate;

/** A pool with two fake controllers and a fake cluster, on one thread and in simulated time. */
abstract class SimulatedPool {
    private static final BiPredicate<String, Set<String>> FITS =
            (expression, labels) -> LabelExpression.of(expression).matches(labels);
    private static final Map<String, Integer> MAXIMUM = Map.of("linux", 6, "big", 2, "once", 4);
    static final String TEMPLATES = """
        [{"name":"linux","labels":["jdk17"],"cpus":1,"mem":1024,"maximum":6,"idle_minutes":2},
         {"name":"big","labels":["docker","jdk17"],"cpus":4,"mem":8192,"maximum":2,"idle_minutes":1,
          "exclusive":true,"executors":2},
         {"name":"once","labels":["clean"],"cpus":0.5,"mem":512,"maximum":4,"one_shot":true,"exclusive":true}]
        """;
    static final String CONTROLLERS = """
        [{"name":"ci","url":"http://ci/jenkins","user":"pool"},
         {"name":"second","url":"http://second/jenkins","user":"pool"}]
        """;
    static final String[] LABELS = {"", "linux", "jdk17", "docker && jdk17", "clean", "!clean && linux", "once||big"};

    /** Survives restarts of the pool. */
    final StateStore<StateFormat.State> store = new StateStore<>() {
        private final StateFormat format = new StateFormat();
        private StateFormat.State saved = new StateFormat.State(null, null, SavedState.EMPTY);

        @Override
        public StateFormat.State read() {
            return saved;
        }

        @Override
        public void write(StateFormat.State state) {
            if (diskFull) {
                throw new UncheckedIOException(new IOException("No space left on device"));
            }
            saved = format.read(format.bytes(state));
        }
    };

    boolean diskFull;
    /** The response of {@code /mesos/roles}. */
    String roles = "{\"roles\":[]}";

    boolean appRemoved;
    String controllers = CONTROLLERS;

    /** The value of the secret with the token of the first controller. */
    String secret = "11aa22bb";

    SplittableRandom random;
    SimulatedTime time;
    FakeJenkins jenkins;
    FakeJenkins second;
    FakeCluster cluster;
    SimulatedLoop loop;
    AgentPool pool;
    private int starts;

    void setUp(long seed, String templates) {
        random = new SplittableRandom(seed);
        time = new SimulatedTime();
        jenkins = new FakeJenkins(time.newLoop("controller"), random.split(), FITS);
        second = new FakeJenkins(time.newLoop("second controller"), random.split(), FITS);
        cluster = new FakeCluster(time, random.split(), jenkins);
        cluster.others.put("second", second);
        start(templates);
    }

    void start(String templates) {
        Map<String, String> environment = new LinkedHashMap<>();
        environment.put("SLIPWAY_URL", "http://127.0.0.1:7070");
        environment.put("PORT_API", "4000");
        environment.put("JENKINS_CONTROLLERS", controllers);
        environment.put("JENKINS_TOKEN_RENAMED", "11aa22bb");
        environment.put("JENKINS_TOKEN_CI", "11aa22bb");
        environment.put("JENKINS_TOKEN_SECOND", "11aa22bb");
        environment.put("JENKINS_TEMPLATES", templates);
        loop = time.newLoop("pool " + starts++);
        pool = new AgentPool(
                PoolSettings.of(new Environment(environment)),
                loop,
                new Ids(random.split()),
                store,
                new AgentPool.Network() {
                    @Override
                    public HttpTransport to(URI controller) {
                        return controller.getHost().equals("second") ? second : jenkins;
                    }

                    @Override
                    public HttpTransport frontDoor() {
                        return new FakeFrontDoor();
                    }
                },
                on -> cluster);
        cluster.pool = pool::redeem;
        cluster.onBuildStart = pool::buildStarted;
        pool.start();
    }

    /** The parts of the front door that the pool reads. */
    private final class FakeFrontDoor implements HttpTransport {
        @Override
        public CompletableFuture<HttpResponse.Full> send(HttpRequest request) {
            if (request.path().equals("/v2/apps//jenkins-agents")) {
                return CompletableFuture.completedFuture(HttpResponse.json(appRemoved ? 404 : 200, """
{"app":{"env":{"JENKINS_TOKEN_CI":{"secret":"t"}},"secrets":{"t":{"source":"ci/token"}}}}
"""));
            }
            if (request.path().equals("/secrets/v1/secret/default/ci/token")) {
                return CompletableFuture.completedFuture(HttpResponse.json(200, "{\"value\":\"" + secret + "\"}"));
            }
            if (request.path().equals("/mesos/roles")) {
                return CompletableFuture.completedFuture(HttpResponse.json(200, roles));
            }
            return CompletableFuture.completedFuture(
                    request.path().equals("/mesos/slaves")
                            ? HttpResponse.json(
                                    200,
                                    "{\"slaves\":[{\"id\":\"machine-0\","
                                            + "\"resources\":{\"cpus\":8,\"mem\":16384,\"disk\":100000},"
                                            + "\"attributes\":{\"jdk\":\"{17," + " 21}\"}}]}")
                            : HttpResponse.json(200, "{\"data\":\"Connection refused\",\"offset\":18}"));
        }

        @Override
        public StreamHandle stream(HttpRequest request, StreamListener listener) {
            throw new AssertionError("the framework uses the fake cluster");
        }
    }

    PoolStatus status() {
        var answer = pool.status();
        time.settle();
        return answer.join().status();
    }

    void run(Duration duration) {
        long end = time.nanoTime() + duration.toNanos();
        while (time.nanoTime() < end && time.step()) {
            cluster.counts()
                    .forEach((template, count) ->
                            assertThat(count).as("agents of %s", template).isLessThanOrEqualTo(MAXIMUM.get(template)));
        }
        assertThat(cluster.mistakes).isEmpty();
        assertThat(jenkins.mistakes).isEmpty();
        assertThat(second.mistakes).isEmpty();
    }

    /** The pool's process is killed and starts again. */
    void restartPool(String templates) {
        loop.crash();
        cluster.forget();
        start(templates);
    }
}
