package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.resources.Resources;
import io.slipway.simulation.jenkins.FakeJenkins;
import io.slipway.simulation.jenkins.FakeJenkinsServer;
import io.slipway.simulation.share.Demand;
import io.slipway.simulation.share.FairShares;
import io.slipway.testing.Checkout;
import io.slipway.testing.LongTest;
import io.slipway.testing.Part;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Kafka, Cassandra, Spark, apps and the builds of two controllers share one cluster, and the builds want more than there
 * is. Everything is real but the controllers and their agents' programs, which are scripts, because so many JVMs would
 * overload a small machine.
 */
@LongTest(guards = {"allocator", "master", "placement", "batch"})
@SystemTest(part = Part.SERVICES)
class MixedClusterSystemTest {
    private static final Duration LONG = Duration.ofMinutes(10);
    private static final int CPUS = 10;
    private static final int MEMORY = 16384;
    private static final Resources BUILD = Resources.of(0.5, 64, 0);
    private static final Resources LARGE_BUILD = Resources.of(1.5, 128, 0);
    private static final int SAMPLES = 40;

    /** Shares cannot be closer than a task, and what an agent had is free for a moment. */
    private static final double TOLERANCE_CPUS = 2;

    private static final Path SAMPLE = Checkout.path("pipelines/timeseries/sample/crimes-1000.csv");

    @TempDir
    Path folder;

    private final ScheduledExecutorService feeder = Executors.newSingleThreadScheduledExecutor();
    private final Map<String, FakeJenkinsServer> controllers = new TreeMap<>();
    private Slipway slipway;

    @BeforeEach
    void up() {
        slipway = Slipway.up(
                folder.resolve("home"),
                "--stop-tasks",
                "--resources",
                "cpus:" + CPUS + ";mem:" + MEMORY + ";disk:40000");
    }

    @AfterEach
    void down() {
        feeder.shutdownNow();
        slipway.close();
        controllers.values().forEach(FakeJenkinsServer::close);
    }

    private Slipway.Outcome run(String... command) {
        Slipway.Outcome outcome = Slipway.run(Map.of("SLIPWAY_URL", slipway.url()), LONG, command);
        assertThat(outcome.exitCode())
                .as(() -> outcome.out() + outcome.err() + batchOutput())
                .isZero();
        return outcome;
    }

    private String batchOutput() {
        Slipway.Outcome log = slipway.cli("job", "log", "demo-batch");
        return log.out() + log.err();
    }

    /** Starts a pool of agents with a role of its own, for a controller whose queue never ends. */
    private void builds(String role, Resources size, Duration shortest) throws IOException {
        FakeJenkinsServer controller = new FakeJenkinsServer();
        controllers.put(role, controller);
        Path token = Files.writeString(folder.resolve("token"), FakeJenkinsServer.TOKEN);
        run("secret", "create", role + "/token", "--value-file", token.toString());
        Path jdk = FakeJenkinsServer.jdk(folder.resolve("jdk"));
        ObjectNode options = Slipway.JSON.createObjectNode();
        options.putObject("service").put("name", role).put("role", role);
        options.putObject("controller")
                .put("url", controller.url())
                .put("user", FakeJenkinsServer.USER)
                .put("token", role + "/token");
        options.put(
                "templates",
                "[{\"name\":\"linux\",\"cpus\":" + cpus(size) + ",\"mem\":" + size.milli(Resources.MEM) / 1000
                        + ",\"maximum\":100,\"one_shot\":true,\"env\":{\"JAVA_HOME\":\"" + jdk + "\"}}]");
        Path file = Files.writeString(folder.resolve(role + ".json"), options.toString());
        run("package", "install", "jenkins-agents", "--wait", "--options", file.toString());
        var unused = feeder.scheduleWithFixedDelay(
                () -> controller.on(jenkins -> refill(jenkins, shortest)), 0, 200, TimeUnit.MILLISECONDS);
    }

    private static boolean refill(FakeJenkins jenkins, Duration shortest) {
        while (jenkins.queue().size() < 2 * CPUS) {
            int number = jenkins.done.size() + jenkins.queue().size() + jenkins.building();
            jenkins.build("job" + number, "linux", shortest.plusMillis(number % 10 * 300L), false);
        }
        return true;
    }

    private static double cpus(Resources size) {
        return size.milli(Resources.CPUS) / 1000.0;
    }

    private int done(String role) {
        return controllers.get(role).on(jenkins -> jenkins.done.size());
    }

    @Test
    void everybodyDoesItsWorkAndBuildsShareTheRest() throws Exception {
        String app = "{\"id\":\"/shop/web\",\"instances\":2,\"cpus\":0.25,\"mem\":32,\"cmd\":\"sleep 100000\"}";
        assertThat(slipway.send("PUT", "/v2/apps/shop/web", app).statusCode()).isLessThan(300);
        builds("jenkins", BUILD, Duration.ofSeconds(2));
        builds("nightly", LARGE_BUILD, Duration.ofSeconds(4));
        Slipway.await(
                "both kinds of builds to run", LONG, () -> done("jenkins") > 5 && done("nightly") > 1 ? true : null);

        // Kafka and Cassandra start, the pipeline stores every row, and a Spark program reads them again.
        JsonNode demo =
                run("demo", "--batch", "--json", "--file", SAMPLE.toString()).json();
        int rows = CrimeRows.ofCsv(SAMPLE).size();
        assertThat(demo.path("rowsStored").asInt()).as(demo.toString()).isEqualTo(rows);
        assertThat(demo.at("/batch/run/points").asInt()).isEqualTo(rows);
        assertThat(slipway.running("shop/web")).hasSize(2);

        Map<String, Integer> before = Map.of("jenkins", done("jenkins"), "nightly", done("nightly"));
        List<Map<String, Resources>> samples = new CopyOnWriteArrayList<>();
        var unused = feeder.scheduleWithFixedDelay(() -> samples.add(allocated()), 0, 500, TimeUnit.MILLISECONDS);
        Slipway.await("enough samples", LONG, () -> samples.size() >= SAMPLES ? true : null);
        List<Resources> free =
                samples.stream().map(this::withoutServices).distinct().toList();
        assertThat(free).as("services keep what they have").hasSize(1);
        Map<String, Integer> exact = FairShares.of(
                free,
                Map.of(),
                Map.of(),
                List.of(
                        new Demand("jenkins", "jenkins", BUILD, 0, 1000),
                        new Demand("nightly", "nightly", LARGE_BUILD, 0, 1000)));
        exact.forEach((role, tasks) -> assertThat(samples.stream()
                        .mapToDouble(sample -> cpus(sample.getOrDefault(role, Resources.EMPTY)))
                        .average()
                        .orElse(0))
                .as("CPUs of %s, exact %s of %s; %s", role, exact, free, samples)
                .isCloseTo(tasks * cpus(role.equals("jenkins") ? BUILD : LARGE_BUILD), within(TOLERANCE_CPUS)));
        controllers.forEach((role, controller) -> {
            assertThat(done(role)).as(role).isGreaterThan(before.get(role));
            List<String> mistakes = controller.on(jenkins -> List.copyOf(jenkins.mistakes));
            assertThat(mistakes).isEmpty();
            List<String> lost = controller.on(jenkins -> List.copyOf(jenkins.lostBuilds));
            assertThat(lost).as("no build was stopped for others").isEmpty();
        });
    }

    /** The resources of all tasks, by role. */
    private Map<String, Resources> allocated() {
        Map<String, Resources> all = new TreeMap<>();
        for (JsonNode role : slipway.json("/mesos/roles").path("roles")) {
            all.put(
                    role.path("name").asText(),
                    Resources.of(
                            role.at("/allocated/cpus").asDouble(),
                            role.at("/allocated/mem").asDouble(),
                            0));
        }
        return all;
    }

    /** What apps and Spark leave of the machine. */
    private Resources withoutServices(Map<String, Resources> allocated) {
        Resources free = Resources.of(CPUS, MEMORY, 0);
        for (Map.Entry<String, Resources> role : allocated.entrySet()) {
            free = controllers.containsKey(role.getKey()) ? free : free.minus(role.getValue());
        }
        return free;
    }
}
