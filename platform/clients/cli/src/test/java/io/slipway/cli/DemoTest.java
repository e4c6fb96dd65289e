package io.slipway.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.client.json.Json;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The demo with a scripted cluster: packages start after a few requests, the pipeline stores all rows that are sent.
 */
class DemoTest {
    private static final Json SINK = Json.parse("{\"instances\":1,\"tasksRunning\":1,\"cpus\":0.2,\"mem\":320,"
            + "\"cmd\":\"java -cp 'lib/*' io.slipway.pipeline.timeseries.SinkProgram\",\"env\":{\"A\":\"b\"},"
            + "\"portDefinitions\":[{\"port\":10001,\"name\":\"http\"}],\"version\":\"v\"}");

    private final FakeDoor door = new FakeDoor();
    private final FakeDoor sink = new FakeDoor();
    private final FakeDoor query = new FakeDoor();
    private final FakeDoor source = new FakeDoor();
    private final FakeDoor node = new FakeDoor();
    private final PackagedApps cluster = new PackagedApps(
            door, List.of("/kafka", "/k3", "/cassandra", "/timeseries/sink", "/timeseries/query", "/demo-source"));
    private final List<String> done = cluster.done;
    private int looks;
    private volatile boolean builds;
    private int stored = 5;
    private int mostPoints = 1_000;
    private int unchecked = 2;

    @TempDir
    private Path home;

    @BeforeEach
    void script() {
        door.on("GET /ping", 200, "\"pong\"")
                .on(
                        "GET /v2/groups/timeseries",
                        http -> cluster.has("/timeseries/sink")
                                ? HttpResponse.json(
                                        200,
                                        "{\"id\":\"/timeseries\",\"apps\":[{\"id\":\"/timeseries/sink\"},"
                                                + "{\"id\":\"/timeseries/query\"}]}")
                                : HttpResponse.json(404, "{\"message\":\"none\"}"));
        for (String id : List.of("/kafka", "/k3", "/cassandra")) {
            cluster.show(id, this::service);
        }
        cluster.show("/timeseries/sink", app -> merged(running(app, sink), SINK));
        cluster.show("/timeseries/query", app -> running(app, query));
        cluster.show("/demo-source", app -> running(app, source));
        scriptPrograms();
    }

    /** Kafka starts after a few requests. Both services report their content at their second port. */
    private Json service(Json app) {
        boolean starts = app.get("id").text("").equals("/kafka") && ++looks <= 3;
        String fetching = "fetching" + (builds ? " the rest of Slipway (building, module 50/66)" : "");
        Json task = starts
                ? Json.parse("{\"id\":\"t\",\"state\":\"TASK_STAGING\"}")
                        .with("statusMessage", fetching + ": 3 of 46 files")
                : Json.parse("{\"id\":\"t\",\"state\":\"TASK_RUNNING\",\"host\":\"127.0.0.1\",\"ports\":[1,"
                        + port(node) + "]}");
        return app.with("instances", 1)
                .with("tasksRunning", starts ? 0 : 1)
                .with("tasks", Json.array(List.of(task)))
                .with("portDefinitions", Json.parse("[{\"name\":\"client\"},{\"name\":\"health\"}]"))
                .with("container", Json.parse("{\"volumes\":[{\"persistent\":{\"size\":4096}}]}"));
    }

    private static Json merged(Json app, Json more) {
        Json merged = app;
        for (Map.Entry<String, Json> field : more.fields().entrySet()) {
            merged = merged.with(field.getKey(), field.getValue());
        }
        return merged.with("labels", app.get("labels").with("SLIPWAY_JDK", "17-"));
    }

    private static Json running(Json app, FakeDoor endpoint) {
        return app.with("instances", 1)
                .with("tasksRunning", 1)
                .with(
                        "tasks",
                        Json.parse("[{\"id\":\"t\",\"state\":\"TASK_RUNNING\",\"host\":\"127.0.0.1\",\"ports\":["
                                + port(endpoint) + "]}]"));
    }

    private static String port(FakeDoor endpoint) {
        return endpoint.url().replaceFirst(".*:", "");
    }

    private boolean replaying() {
        return cluster.has("/demo-source");
    }

    private void scriptPrograms() {
        source.on(
                "GET /status",
                200,
                "{\"program\":\"source\",\"state\":\"done\",\"rowsRead\":12,\"rowsSent\":10,"
                        + "\"rowsDeadLettered\":2,\"lastDeadLetter\":\"a.csv:7: no date\",\"done\":true}");
        sink.on("GET /status", http -> {
            if (replaying() && stored < 14) {
                stored += 3;
            }
            return HttpResponse.json(
                    200,
                    "{\"program\":\"sink\",\"pointsStored\":" + stored + ",\"deadLettered\":" + (stored >= 14 ? 1 : 0)
                            + ",\"lag\":0,\"batchesInFlight\":0,\"unchecked\":"
                            + (stored >= 14 && unchecked > 0 ? unchecked-- : unchecked) + "}");
        });
        query.on("GET /status", 200, "{\"program\":\"query\"}")
                .on("GET /api/v1/metricnames", 200, "{\"results\":[\"crimes\"]}")
                .on("GET /extent", 200, "{\"start\":1001,\"end\":1016}")
                .on("POST /api/v1/datapoints/query", this::count);
    }

    /**
     * One crime per millisecond from 1001 to 1016, thefts first. Like the real service, it refuses to read many at
     * once.
     */
    private HttpResponse count(HttpRequest http) {
        Json asked = Json.parse(http.text());
        long start = Math.max(1001, asked.get("start_absolute").number(0));
        long end = Math.min(1016, asked.get("end_absolute").number(0));
        if (!http.text().contains("\"crimes\"")) {
            return HttpResponse.json(200, "{\"queries\":[{\"results\":[{\"tags\":{},\"values\":[]}]}]}");
        }
        if (end - start + 1 > mostPoints) {
            return HttpResponse.json(
                    400, "{\"errors\":[\"the query of metric crimes matches more than " + mostPoints + " points\"]}");
        }
        long thefts = Math.max(0, Math.min(end, 1007) - start + 1);
        return HttpResponse.json(
                200,
                "{\"queries\":[{\"results\":[" + result("THEFT", thefts) + ","
                        + result("ARSON", end - start + 1 - thefts) + "]}]}");
    }

    private static String result(String type, long count) {
        return "{\"group_by\":[{\"name\":\"tag\",\"tags\":[\"type\"],\"group\":{\"type\":\"" + type
                + "\"}}],\"values\":[[1," + count + "]]}";
    }

    @AfterEach
    void close() {
        List.of(door, sink, query, source, node).forEach(FakeDoor::close);
    }

    private CommandRun demo(String... more) {
        List<String> args = new ArrayList<>(List.of("demo", "--home", home.toString()));
        args.addAll(List.of(more));
        return CommandRun.of(door, args.toArray(String[]::new));
    }

    @Test
    void saysThatAProgramIsBeingBuilt() {
        builds = true;
        assertThat(demo().err()).contains("\nkafka: building the rest of Slipway\n");
    }

    @Test
    void storesAllRowsAndPrintsTheResult() {
        CommandRun run = demo("--rows", "12");
        assertThat(run.exitCode()).as(run.err()).isZero();
        assertThat(done)
                .containsExactly(
                        "create /kafka",
                        "create /cassandra",
                        "create /timeseries",
                        "create /demo-source",
                        "remove /demo-source");
        assertThat(unchecked).as("it waits until all rows are checked").isZero();
        assertThat(run.err())
                .contains("\nkafka: downloading\ncassandra: ready\ntimeseries: ready\n")
                .contains("all rows are stored except 2 that were rejected");
        assertThat(run.out().lines().map(line -> line.replaceAll(" +", " ")))
                .contains(
                        "Rows sent 10",
                        "Rows stored 9",
                        "Rows dead-lettered 3",
                        "The last rejected row is a.csv:7: no date",
                        "Points stored 16",
                        "ARSON 9",
                        "THEFT 7",
                        "Chart: " + door.url() + "/service/timeseries/");
        Json created = Json.parse(door.bodies("POST /v2/apps").get(2));
        assertThat(created.get("cmd").text("")).endsWith("io.slipway.pipeline.timeseries.SourceProgram");
        assertThat(created.get("env").toString())
                .isEqualTo("{\"A\":\"b\",\"SOURCE\":\"sample\",\"ROWS\":\"12\",\"RATE\":\"0\"}");
        assertThat(created.get("cpus").decimal(0)).isEqualTo(0.1);
        assertThat(created.get("labels").toString())
                .isEqualTo("{\"SLIPWAY_JDK\":\"17-\",\"SLIPWAY_DEMO\":\"pipeline\"}");
        assertThat(created.get("portDefinitions").toString()).isEqualTo("[{\"port\":0,\"name\":\"http\"}]");
    }

    @Test
    void countsPointsWithSeveralQueries() {
        mostPoints = 3;
        assertThat(demo().out().lines().map(line -> line.replaceAll(" +", " ")))
                .contains("Points stored 16", "ARSON 9", "THEFT 7")
                .noneMatch(line -> line.contains("could be counted"));
    }

    @Test
    void reportsUnreadableMetrics() {
        query.on("POST /api/v1/datapoints/query", 503, "{\"errors\":[\"cannot read metric crimes\"]}");
        assertThat(demo().out()).contains("Not all points of metric crimes were counted: cannot read metric crimes");
    }

    @Test
    void reportsAnInvalidFileImmediately() throws IOException {
        Path file = Files.writeString(home.resolve("sensor.csv"), "timestamp,value\n1,2\n");
        cluster.show(
                "/demo-source",
                app -> app.with("instances", 1)
                        .with(
                                "lastTaskFailure",
                                Json.parse("{\"taskId\":\"t\",\"slaveId\":\"S1\",\"exitCode\":1,"
                                        + "\"state\":\"TASK_FAILED\",\"message\":\"exit code 1\"}")));
        CommandRun run = demo("--file", file.toString());
        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.err()).contains("sensor.csv: it ended with exit code 1");
        assertThat(done).contains("remove /demo-source");
    }

    private void installed(String value) {
        Map<String, String> mark = value.isEmpty() ? Map.of() : Map.of("SLIPWAY_DEMO", value);
        cluster.put("/kafka", "kafka", mark);
        cluster.put("/cassandra", "cassandra", mark);
        Map<String, String> group = new TreeMap<>(mark);
        group.put("SLIPWAY_PACKAGE_GROUP", "/timeseries");
        cluster.put("/timeseries/sink", "timeseries", group);
        cluster.put("/timeseries/query", "timeseries", group);
    }

    @Test
    void canBeRepeated() {
        installed("");
        cluster.put("/demo-source", "", Map.of("SLIPWAY_DEMO", "pipeline")); // from an interrupted run
        CommandRun run = demo("--json", "--url", door.url() + ",http://127.0.0.1:1");
        assertThat(run.exitCode()).as(run.err()).isZero();
        assertThat(done).containsExactly("remove /demo-source", "create /demo-source", "remove /demo-source");
        Json result = Json.parse(run.out());
        assertThat(result.get("rowsSent").number(0)).isEqualTo(10);
        assertThat(result.get("byType").toString()).isEqualTo("{\"ARSON\":9,\"THEFT\":7}");
        assertThat(result.get("chart").text("")).isEqualTo(door.url() + "/service/timeseries/");
        assertThat(cluster.labels("/kafka").get("SLIPWAY_DEMO").isMissing())
                .as("existing packages are not labelled as the demo's")
                .isTrue();
    }

    @Test
    void waitsOnlyForTheServicesOfThePipeline() {
        installed("");
        cluster.put("/a/kafka", "kafka", Map.of()); // first in the list, and never starts
        byte[] options = "{\"kafka\":{\"app\":\"k3\"}}".getBytes(StandardCharsets.UTF_8);
        Map<String, String> labels = Map.of(
                "SLIPWAY_PACKAGE_GROUP",
                "/timeseries",
                "DCOS_PACKAGE_OPTIONS",
                Base64.getEncoder().encodeToString(options));
        cluster.put("/timeseries/sink", "timeseries", labels);
        cluster.put("/timeseries/query", "timeseries", labels);
        assertThat(demo().err())
                .contains("the pipeline /timeseries is configured to use kafka at /k3, which does not exist");

        cluster.put("/k3", "kafka", Map.of());
        CommandRun run = demo();
        assertThat(run.exitCode()).as(run.err()).isZero();
        assertThat(run.err()).contains("kafka: already installed as /k3").contains("as /cassandra");
        assertThat(done).containsExactly("create /demo-source", "remove /demo-source");
    }

    @Test
    void waitsForAConflictingDeployment() {
        installed("");
        AtomicInteger asked = new AtomicInteger();
        door.on("POST /v2/apps", http -> {
            if (asked.incrementAndGet() < 3) {
                return HttpResponse.json(409, "{\"message\":\"App is locked\",\"deployments\":[{\"id\":\"d\"}]}");
            }
            cluster.put("/demo-source", "", Map.of("SLIPWAY_DEMO", "pipeline"));
            return HttpResponse.json(201, http.text());
        });
        CommandRun run = demo();
        assertThat(run.exitCode()).as(run.err()).isZero();
        assertThat(run.err()).contains("/demo-source: waiting for another deployment");
    }

    @Test
    void waitsForAStartingCluster() {
        AtomicInteger asked = new AtomicInteger();
        door.on("GET /ping", http -> HttpResponse.json(asked.incrementAndGet() < 5 ? 503 : 200, "\"pong\""));
        CommandRun run = demo();
        assertThat(run.exitCode()).as(run.err()).isZero();
        assertThat(run.err()).contains("cluster: starting");
        assertThat(home.resolve("demo-cluster.json")).doesNotExist();
    }

    @Test
    void timesOutWithTheReasonWhenAPackageDoesNotStart() {
        looks = -1_000_000;
        door.on(
                "GET /v2/queue",
                200,
                "{\"queue\":[{\"app\":{\"id\":\"/kafka\"},\"count\":1,"
                        + "\"reasonsInWords\":[\"agent 127.0.0.1 has no JDK of 17 or newer\"]}]}");
        CommandRun run = demo("--timeout", "20");
        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.err())
                .contains("timed out after 20 s waiting for the packages to start")
                .contains("agent 127.0.0.1 has no JDK of 17 or newer");
    }

    @Test
    void removesOnlyItsOwnPackagesAndData() {
        looks = 3;
        installed("pipeline");
        cluster.put("/demo-source", "", Map.of("SLIPWAY_DEMO", "pipeline"));
        cluster.put("/k3", "kafka", Map.of());
        cluster.put("/jenkins", "jenkins", Map.of("SLIPWAY_DEMO", "ci"));
        node.on("GET /contents", 200, "{\"topics\":[\"timeseries-points\"],\"keyspaces\":[\"timeseries\"]}");
        assertThat(demo("--stop").exitCode()).isEqualTo(2);
        assertThat(done).isEmpty();

        CommandRun run = demo("--stop", "--yes");
        assertThat(run.exitCode()).as(run.err()).isZero();
        assertThat(done)
                .containsExactly(
                        "remove /demo-source with data",
                        "uninstall /timeseries",
                        "uninstall /cassandra with data",
                        "uninstall /kafka with data");
        assertThat(run.err())
                .contains("/kafka (package kafka), with the data on its disk of 4 GiB: topics timeseries-points\n")
                .contains("the demo did not install them: /k3");
        assertThat(run.out()).isEqualTo("Cleaned up.\n");
    }

    @Test
    void removesOtherDataOnlyAfterConfirmation() {
        looks = 3;
        installed("pipeline");
        node.on("GET /contents", 200, "{\"topics\":[\"orders\"],\"keyspaces\":[\"timeseries\"]}");
        CommandRun run = demo("--stop");
        assertThat(run.exitCode()).isEqualTo(2);
        assertThat(run.err())
                .contains("topics that the demo did not create: orders")
                .contains("nothing was removed")
                .contains("--yes");
        assertThat(done).isEmpty();

        assertThat(demo("--stop", "--yes").exitCode()).isZero();
        assertThat(done).hasSize(3);
    }

    @Test
    void namesThePackagesThatItDidNotInstall() {
        installed("");
        CommandRun run = demo("--stop", "--yes");
        assertThat(run.exitCode()).isZero();
        assertThat(done).isEmpty();
        assertThat(run.err()).contains("stay with all their data", "/timeseries", "/kafka");
        assertThat(run.out()).doesNotContain("Cleaned up");
    }

    @Test
    void stopsItsClusterUnlessOtherAppsAreRunning() throws Exception {
        Process cluster = new ProcessBuilder("sleep", "600").start();
        try {
            Files.writeString(
                    home.resolve("demo-cluster.json"),
                    Json.object()
                            .with("pid", cluster.pid())
                            .with(
                                    "startedAt",
                                    cluster.info().startInstant().orElseThrow().toString())
                            .toString());
            this.cluster.put("/shop", "", Map.of());
            CommandRun busy = demo("--stop");
            assertThat(busy.err()).contains("also runs /shop").contains("kill " + cluster.pid());
            assertThat(cluster.isAlive()).isTrue();

            door.on("GET /v2/apps", 200, "{\"apps\":[]}");
            CommandRun idle = demo("--stop");
            assertThat(idle.err()).contains("stopped the cluster");
            assertThat(cluster.isAlive()).isFalse();
        } finally {
            cluster.destroyForcibly();
        }
    }

    @Test
    void hasNothingToCleanUpWithoutACluster() {
        CommandRun run = CommandRun.of(
                Map.of("SLIPWAY_URL", "http://127.0.0.1:1"), "", "demo", "--stop", "--home", home.toString());
        assertThat(run.exitCode()).isZero();
        assertThat(run.out()).startsWith("There is nothing to clean up").contains("start it with 'slipway up'");
    }

    @Test
    void explainsHowToStartACluster() {
        CommandRun run =
                CommandRun.of(Map.of("SLIPWAY_URL", "http://127.0.0.1:1"), "", "demo", "--home", home.toString());
        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.err())
                .contains("cannot reach a cluster at http://127.0.0.1:1")
                .contains("'slipway up'");
    }

    @Test
    void refusesAMissingFile() {
        CommandRun run = demo("--file", "/no/such.csv");
        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.err()).contains("'/no/such.csv'");
        assertThat(done).isEmpty();
    }

    /** A pipeline with a batch program, and a job that runs for a few requests. */
    private void scriptBatch(int cpus) {
        AtomicInteger asked = new AtomicInteger();
        cluster.show(
                "/timeseries/query",
                app -> running(app, query)
                        .with(
                                "cmd",
                                "CASSANDRA_CONTACT_POINTS=$(java Endpoints) && exec java -cp 'pipeline/*'"
                                        + " a.QueryProgram")
                        .with("env", Json.parse("{\"CASSANDRA_KEYSPACE\":\"timeseries\"}"))
                        .with(
                                "fetch",
                                Json.parse("[{\"uri\":\"mvn:d:d:1\",\"destPath\":\"discovery\"},"
                                        + "{\"uri\":\"mvn:p:p:1\",\"destPath\":\"pipeline\"}]")));
        door.on(
                        "POST /package/describe",
                        200,
                        "{\"package\":{\"resource\":{\"assets\":{\"uris\":"
                                + "{\"batch\":\"mvn:io.slipway:pipeline-batch:1\"}}}}}")
                .on(
                        "GET /mesos/slaves",
                        200,
                        "{\"slaves\":[{\"id\":\"a1\",\"active\":true,\"resources\":{\"cpus\":" + cpus
                                + "},\"used_resources\":{\"cpus\":" + cpus + "}}]}")
                // An app has one CPU, and builds have the rest.
                .on("GET /v2/apps", 200, "{\"apps\":[{\"id\":\"/shop\",\"cpus\":1}]}")
                .on("GET /v2/tasks", 200, "{\"tasks\":[{\"appId\":\"/shop\",\"slaveId\":\"a1\"}]}")
                .on("GET /system/v1/about", 200, "{\"features\":{\"auth\":false}}")
                .on("POST /v0/scheduled-jobs", http -> HttpResponse.json(201, http.text()))
                .on("POST /v1/jobs/demo-batch/runs", 201, "{\"id\":\"r1\",\"status\":\"INITIAL\"}")
                .on(
                        "GET /v1/jobs/demo-batch/runs/r1",
                        http -> HttpResponse.json(
                                200,
                                "{\"id\":\"r1\",\"status\":\"" + (asked.incrementAndGet() < 9 ? "ACTIVE" : "SUCCESS")
                                        + "\"}"))
                .on("GET /service/spark/v1/submissions", 200, "[{\"id\":\"driver-1\",\"state\":\"running\"}]")
                .on(
                        "GET /service/spark/v1/applications",
                        200,
                        "[{\"submission\":\"driver-1\"," + "\"reason\":\"1 executor waits for memory\"}]");
        query.on(
                "GET /api/v1/rollups",
                200,
                "{\"metric\":\"crimes\",\"run\":{\"points\":16},\"days\":[{}],"
                        + "\"hotSpots\":[{\"south\":41.75,\"north\":41.76,\"west\":-87.74,\"east\":-87.73,\"points\":9}]}");
    }

    @Test
    void countsTheStoredEventsWithANightlyJob() {
        scriptBatch(4);

        CommandRun run = demo("--batch");

        assertThat(run.exitCode()).as(run.err()).isZero();
        assertThat(done).contains("create /spark");
        assertThat(run.err()).contains("batch job: Spark is counting, 1 executor waits for memory");
        assertThat(run.out().lines().map(line -> line.replaceAll(" +", " ")))
                .contains("Batch job: 16 points of crimes on 1 day, 1 hot spot", "41.75 to 41.76 -87.74 to -87.73 9");
        Json job = Json.parse(door.bodies("POST /v0/scheduled-jobs").get(0));
        assertThat(job.at("run", "cmd").text(""))
                .startsWith("CASSANDRA_CONTACT_POINTS=$(java Endpoints) && exec slipway spark submit --wait ")
                .contains("--metric crimes --zone America/Chicago");
        assertThat(job.at("run", "artifacts").items())
                .extracting(file -> file.get("destPath").text(""))
                .containsExactly("discovery", "batch");
        assertThat(job.at("labels", "SLIPWAY_DEMO").text("")).isEqualTo("pipeline");
    }

    @Test
    void refusesABatchJobThatWouldOnlyWait() {
        scriptBatch(2);

        CommandRun run = demo("--batch");

        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.err())
                .contains("needs 1.25 free CPUs")
                .contains("apps leave 1.00")
                .contains("slipway up --resources");
        assertThat(done).as("nothing was sent").doesNotContain("create /demo-source");
    }

    @Test
    void removesItsJobButNotThatOfSomeoneElse() {
        String job = "{\"id\":\"demo-batch\",\"labels\":{\"SLIPWAY_DEMO\":\"%s\"}}";
        door.on("GET /v1/jobs/demo-batch", 200, job.formatted("mine")).on("DELETE /v1/jobs/demo-batch", 200, "{}");
        assertThat(demo("--stop", "--yes").out()).startsWith("There is nothing to clean up");

        door.on("GET /v1/jobs/demo-batch", 200, job.formatted("pipeline"));
        assertThat(demo("--stop", "--yes").err()).contains("  job demo-batch\n", "removed the job demo-batch");
        assertThat(door.bodies("DELETE /v1/jobs/demo-batch")).hasSize(1);
    }

    @Test
    void installsNothingIfNoAgentCanGetTheJavaOfAPackage() {
        door.on("POST /package/render", http -> {
            String name = Json.parse(http.text()).get("packageName").text("");
            Json labels = Json.object().with("SLIPWAY_JDK", name.equals("cassandra") ? "17" : "17-");
            return HttpResponse.json(
                    200,
                    Json.object()
                            .with("marathonJson", Json.object().with("id", name).with("labels", labels))
                            .toString());
        });
        door.on("GET /mesos/slaves", 200, """
        {"slaves": [{"id": "S1", "hostname": "a", "active": true, "attributes": {"jdk": "{25}"}}]}
        """);
        door.on("GET /package/bundles", 200, "{}").on("GET /agent/S1/java", 200, "{\"problem\":\"has JDK 25\"}");

        CommandRun run = demo();

        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.err()).contains("cassandra needs Java 17. Agent a has JDK 25.");
        assertThat(done).isEmpty();
    }
}
