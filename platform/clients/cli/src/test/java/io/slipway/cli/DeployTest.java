package io.slipway.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.client.json.Json;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DeployTest {
    private static final String OLD = "2025-12-30T00:00:00.000Z";
    private static final String NEW = "2025-12-31T00:00:00.000Z";
    private static final String BACK = "2025-12-31T01:00:00.000Z";
    private static final String BEGIN = "POST /slipway/v1/releases";

    private final FakeDoor door = new FakeDoor();
    private final Deque<Json> looks = new ArrayDeque<>();
    private boolean stuck;
    private int polls;

    /** What has become of the release, by how often it was asked for; by default it is live with the last look. */
    private IntFunction<Json> release =
            poll -> release(stuck || looks.size() > 1 ? "deploying" : "live", List.of("dep-1"));

    @TempDir
    Path folder;

    @BeforeEach
    void serve() {
        door.on("GET /v2/apps/shop/cart", http -> {
            Json app = looks.size() > 1 ? looks.removeFirst() : looks.getFirst();
            return HttpResponse.json(200, Json.object().with("app", app).toString());
        });
        door.on("GET /v2/deployments", http -> HttpResponse.json(200, stuck ? "[{\"id\":\"dep-1\"}]" : "[]"));
        door.on(BEGIN, http -> planned(http, 201, release("deploying", List.of("dep-1"))));
        door.on(
                "GET /slipway/v1/releases/rel-1",
                http -> HttpResponse.json(200, release.apply(++polls).toString()));
    }

    private static Json release(String state, List<String> deployments) {
        return Json.object()
                .with("id", "rel-1")
                .with("state", state)
                .with("ended", !List.of("deploying", "rolling-back").contains(state))
                .with("since", NEW)
                .with("apps", Json.parse("[{\"id\":\"/shop/cart\"}]"))
                .with("deployments", Json.texts(deployments));
    }

    /** An answer with the plan for the one app of the request. */
    private static HttpResponse planned(HttpRequest request, int status, Json answer) {
        Json sent = Json.parse(request.text()).get("apps").items().get(0);
        Json change = Json.parse(
                        "{\"action\":\"restart\",\"before\":{\"cmd\":\"serve\",\"instances\":1,\"healthChecks\":[{}]}}")
                .with("id", sent.get("id"))
                .with("after", sent);
        return HttpResponse.json(
                status, answer.with("changes", Json.array(List.of(change))).toString());
    }

    private static Json problem(String kind, String message) {
        return Json.object().with("kind", kind).with("message", message);
    }

    /** The app in the request that began the release. */
    private Json released() {
        return Json.parse(door.bodies(BEGIN).get(0)).get("apps").items().get(0);
    }

    @AfterEach
    void close() {
        door.close();
    }

    /**
     * The next response for the app: configured at {@code version}, with tasks {@code "index state version"}, and + for
     * healthy ones.
     */
    private void look(String version, String... tasks) {
        List<Json> all = java.util.Arrays.stream(tasks).map(DeployTest::task).toList();
        long healthy = all.stream()
                .filter(task -> !task.get("healthCheckResults").isMissing())
                .count();
        looks.add(Json.parse("{\"id\":\"/shop/cart\",\"cmd\":\"serve\",\"instances\":1,\"healthChecks\":[{}]}")
                .with("version", version)
                .with("versionInfo", Json.object().with("lastConfigChangeAt", version))
                .with("tasksHealthy", healthy)
                .with("tasksRunning", healthy)
                .with("tasks", Json.array(all)));
    }

    private static Json task(String text) {
        String[] words = text.split(" ");
        boolean healthy = words[1].endsWith("+");
        Json task = Json.object()
                .with("id", "task-" + words[0])
                .with("instanceIndex", Long.parseLong(words[0]))
                .with("state", "TASK_" + words[1].replace("+", ""))
                .with("version", words[2])
                .with("host", "node-" + words[0])
                .with("slaveId", "agent-1")
                .with("ports", Json.array(List.of(Json.of(31000))));
        return healthy ? task.with("healthCheckResults", Json.parse("[{\"alive\":true}]")) : task;
    }

    private Json failing(Json app, int number) {
        return app.with(
                "lastTaskFailure",
                Json.object()
                        .with("taskId", "task-f" + number)
                        .with("host", "node-1")
                        .with("slaveId", "agent-1")
                        .with("version", NEW)
                        .with("message", "the process ended with exit code 3"));
    }

    private String definition(String json) throws Exception {
        return Files.writeString(folder.resolve("app.json"), json).toString();
    }

    private CommandRun deploy(Map<String, String> environment, String... arguments) {
        List<String> all = new java.util.ArrayList<>(List.of("deploy"));
        all.addAll(List.of(arguments));
        Map<String, String> whole = new java.util.HashMap<>(environment);
        whole.put("SLIPWAY_URL", door.url());
        return CommandRun.of(whole, "", all.toArray(String[]::new));
    }

    @Test
    void reportsEachEventOfARelease() throws Exception {
        look(OLD, "0 RUNNING+ " + OLD);
        look(NEW, "0 RUNNING+ " + OLD, "1 STAGING " + NEW);
        look(NEW, "0 RUNNING+ " + OLD, "1 RUNNING " + NEW);
        look(NEW, "0 KILLING " + OLD, "1 RUNNING+ " + NEW);
        look(NEW, "1 RUNNING+ " + NEW);

        String file = definition("{\"id\":\"/shop/cart\",\"cmd\":\"serve ${v}\",\"healthChecks\":[{}]}");
        CommandRun run = deploy(
                Map.of("GIT_COMMIT", "4f2a91c0ffee00", "BUILD_URL", "http://ci/job/cart/7/"),
                "-f",
                file,
                "--var",
                "v=2");

        assertThat(run.exitCode()).as(run.err()).isZero();
        assertThat(run.err()).isEqualTo("""
            00:00  releasing /shop/cart to URL
                   commit 4f2a91c0ffee, build http://ci/job/cart/7/
                   /shop/cart: cmd serve -> serve 2
            00:00  started release rel-1
            00:00  in a browser: URL/ui/releases/rel-1
            00:00  instance 1 is starting on node-1
            00:00  instance 1 is running on node-1:31000
            00:01  instance 0 is stopping (previous version)
            00:01  instance 1 is healthy
            00:01  instance 0 has stopped (previous version)
            00:01  live: 1 of 1 instance running, 1 healthy
            """.replace("URL", door.url()));
        assertThat(run.out()).isEqualTo("""
            Released /shop/cart in 1 s.
              version    URL/v2/apps/shop/cart/versions/2025-12-31T00:00:00.000Z
              roll back  slipway app rollback /shop/cart --to 2025-12-30T00:00:00.000Z
            """.replace("URL", door.url()));
        assertThat(door.asked.stream()
                        .filter(request -> request.method().equals("POST"))
                        .map(request -> request.headers().first("Idempotency-Key")))
                .as("needed for retries")
                .hasSize(1)
                .doesNotContain(Optional.empty());
        Json sent = released();
        assertThat(sent.get("instances").number(0)).as("unchanged").isEqualTo(1);
        assertThat(sent.at("labels", "SLIPWAY_GIT_COMMIT").text("")).isEqualTo("4f2a91c0ffee00");
        assertThat(sent.at("labels", "SLIPWAY_BUILD_URL").text("")).isEqualTo("http://ci/job/cart/7/");
    }

    @Test
    void linksOfABuildUseTheUrlOfTheMaster() throws Exception {
        look(OLD, "0 RUNNING+ " + OLD);
        look(NEW, "1 RUNNING+ " + NEW);
        door.on(
                "GET /system/v1/masters",
                200,
                "{\"masters\":[{\"id\":\"m1\",\"role\":\"follower\"},"
                        + "{\"id\":\"m2\",\"role\":\"leader\",\"url\":\"https://m2:7070\"}]}");

        String file = definition("{\"id\":\"/shop/cart\",\"cmd\":\"serve\",\"healthChecks\":[{}]}");
        CommandRun run = deploy(Map.of("HOST", "127.0.0.1"), "-f", file);

        assertThat(run.out()).contains("https://m2:7070/v2/apps/shop/cart/versions/" + NEW);
    }

    private static final Json THREE_FAILED = problem("failed", "3 tasks of the new version failed");

    private void failThreeTimes() {
        look(OLD, "0 RUNNING+ " + OLD);
        for (int i = 1; i <= 3; i++) {
            look(NEW, "0 RUNNING+ " + OLD);
            looks.add(failing(looks.removeLast(), i));
        }
        release = poll -> poll < 3
                ? release("deploying", List.of("dep-1"))
                : release("failed", List.of("dep-1")).with("problem", THREE_FAILED);
        door.on(
                "GET /agent/agent-1/state",
                200,
                "{\"frameworks\":[{\"executors\":[{\"id\":\"task-f3\",\"directory\":\"/box\"}]}]}");
        door.on("GET /agent/agent-1/files/read", http -> {
            if (http.query().first("path").orElse("").matches(".*[.][0-9]")) {
                return HttpResponse.json(404, "{\"message\":\"no such file\"}");
            }
            String text = "starting\n\u001b[31mno such table\u001b[0m: carts";
            int offset = http.query().first("offset").map(Integer::parseInt).orElse(-1);
            return HttpResponse.json(
                    200,
                    Json.object()
                            .with("offset", offset < 0 ? text.length() : offset)
                            .with("data", offset < 0 ? "" : text.substring(Math.min(offset, text.length())))
                            .toString());
        });
    }

    @Test
    void reportsFailedTasksWithTheReason() throws Exception {
        failThreeTimes();
        stuck = true;
        String file = definition("{\"id\":\"/shop/cart\",\"cmd\":\"crash\"}");

        CommandRun run = deploy(Map.of(), "-f", file, "--json");

        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.err())
                .contains("failed: 3 tasks of the new version failed")
                .contains("task task-f3 on node-1: the process ended with exit code 3")
                .contains("| starting\n")
                .contains("| no such table: carts\n")
                .contains("'slipway deployment cancel rel-1' rolls it back");
        Json result = Json.parse(run.out());
        assertThat(result.get("outcome").text("")).isEqualTo("failed");
        assertThat(result.get("culprits").items()).hasSize(3);
    }

    private static Json failed(int number) {
        return Json.object()
                .with("taskId", "shop_cart.instance-1._app." + number)
                .with("host", "node-1")
                .with("slaveId", "agent-1")
                .with("version", OLD)
                .with("timestamp", "2025-12-30T00:00:0" + number + ".000Z")
                .with("message", "exited with 7");
    }

    /** The same definition again: its instance is waiting, so earlier failures are only reported once it has a task. */
    @Test
    void retriedReleaseIgnoresEarlierFailures() throws Exception {
        look(OLD);
        looks.add(looks.removeLast().with("lastTaskFailure", failed(5)));
        look(OLD, "0 RUNNING+ " + OLD);
        Json app = looks.removeLast();
        Json task = app.get("tasks")
                .items()
                .get(0)
                .with("lastFailures", Json.array(List.of(failed(5), failed(4), failed(3), failed(2), failed(1))));
        looks.add(app.with("tasks", Json.array(List.of(task))));

        CommandRun run = deploy(Map.of(), "-f", definition("{\"id\":\"/shop/cart\",\"cmd\":\"serve\"}"), "--force");

        assertThat(run.exitCode()).as(run.err()).isZero();
        assertThat(run.err()).doesNotContain("failed");
    }

    @Test
    void showsStdoutIfStderrHasNoReason() throws Exception {
        failThreeTimes();
        Map<String, String> files = Map.of(
                "/box/stderr",
                        "[slipway 2026-01-01T00:00:00Z] fetching a.txt\n[slipway 2026-01-01T00:00:01Z] fetched all\n",
                "/box/stdout", "no database at DB_URL\n");
        door.on("GET /agent/agent-1/files/read", http -> {
            String text = files.get(http.query().first("path").orElse(""));
            if (text == null) {
                return HttpResponse.json(404, "{\"message\":\"no such file\"}");
            }
            int offset = http.query().first("offset").map(Integer::parseInt).orElse(-1);
            return HttpResponse.json(
                    200,
                    Json.object()
                            .with("offset", offset < 0 ? text.length() : offset)
                            .with("data", offset < 0 ? "" : text.substring(Math.min(offset, text.length())))
                            .toString());
        });

        CommandRun run = deploy(Map.of(), "-f", definition("{\"id\":\"/shop/cart\",\"cmd\":\"crash\"}"));

        assertThat(run.err())
                .contains("the last lines of its stdout:\n       | no database at DB_URL\n")
                .doesNotContain("fetching");
    }

    @Test
    void waitsForARestartingMaster() throws Exception {
        look(OLD, "0 RUNNING+ " + OLD);
        look(NEW, "1 RUNNING+ " + NEW);
        String file = definition("{\"id\":\"/shop/cart\",\"cmd\":\"serve\",\"healthChecks\":[{}]}");
        AtomicInteger asked = new AtomicInteger();
        door.on(
                "GET /v2/apps/shop/cart",
                http -> asked.incrementAndGet() < 60
                        ? HttpResponse.json(503, "{\"message\":\"no master leads\"}")
                        : HttpResponse.json(
                                200,
                                Json.object()
                                        .with("app", looks.size() > 1 ? looks.removeFirst() : looks.getFirst())
                                        .toString()));
        door.on("GET /v2/deployments", 200, "[]");

        CommandRun late = deploy(Map.of(), "-f", file, "--timeout", "20s");
        CommandRun run = deploy(Map.of(), "-f", file);

        assertThat(late.exitCode()).isEqualTo(1);
        assertThat(late.err())
                .contains("no master responds (no master leads); retrying for up to 20 s\n")
                .endsWith("slipway: no master leads\n");
        assertThat(run.exitCode()).as(run.err()).isZero();
        assertThat(run.err()).contains("slipway: the cluster responds again\n");
    }

    @Test
    void reportsFileAndLineOfErrors() throws Exception {
        look(OLD, "0 RUNNING+ " + OLD);
        door.on(
                BEGIN,
                422,
                "{\"message\":\"Invalid"
                        + " JSON\",\"details\":[{\"path\":\"/apps(0)/mem\",\"errors\":[\"error.expected.jsnumber\"],\"hints\":[\"got"
                        + " \\\"1GB\\\", expected a number, in MiB: write 1024\"]}]}");
        String file = definition("{\"id\": \"/shop/cart\",\n \"cpus\": 1,\n \"mem\": \"${mem}\"\n}");

        CommandRun refused = deploy(Map.of(), "-f", file, "--var", "mem=1GB");
        assertThat(refused.exitCode()).isEqualTo(2);
        assertThat(refused.err())
                .endsWith("1 error, and nothing was changed:\n  " + file
                        + ":3: /mem: got \"1GB\", expected a size such as 512Mi or 2Gi\n");
        assertThat(deploy(Map.of(), "-f", file, "--var", "mem=1Gi").err())
                .endsWith("nothing was changed: the request has 1 error:\n  " + file
                        + ":3: /mem: got \"1GB\", expected a number, in MiB: write 1024\n");

        assertThat(deploy(Map.of(), "-f", definition("{\"id\": \"/a\",\n \"cpus\": 1, \"cpus\": 2}"))
                        .err())
                .isEqualTo("slipway: " + file + ": /cpus is given twice in line 2; remove one of them.\n");

        CommandRun broken = deploy(Map.of(), "-f", definition("{\"id\": \"/a\",\n}"));
        assertThat(broken.exitCode()).isEqualTo(2);
        assertThat(broken.err()).isEqualTo("slipway: " + file + ":1:12: a comma before '}'; remove it.\n");
    }

    @Test
    void acceptsWindowsFiles() throws Exception {
        look(OLD, "0 RUNNING+ " + OLD);
        door.on(BEGIN, http -> planned(http, 200, Json.object()));
        String text = "\uFEFF{\"id\": \"/shop/cart\",\r\n \"cmd\": \"echo ${msg} é\"}\r\n";
        Path file = folder.resolve("app.json");
        Path variables = Files.writeString(folder.resolve("a.env"), "\uFEFFmsg=ö\r\n");

        for (Charset encoding : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE)) {
            Files.write(file, text.getBytes(encoding));
            CommandRun run = deploy(Map.of(), "-f", file.toString(), "--var-file", variables.toString(), "--dry-run");
            assertThat(run.exitCode()).as(run.err()).isZero();
            assertThat(run.out()).contains("cmd serve -> echo ö é");
        }
        Files.write(file, text.substring(1).getBytes(StandardCharsets.ISO_8859_1));
        CommandRun latin = deploy(Map.of(), "-f", file.toString());
        assertThat(latin.exitCode()).isEqualTo(2);
        assertThat(latin.err()).contains(file + ":2:22: the byte 0xE9 is not UTF-8", "save the file as UTF-8");
    }

    @Test
    void warnsAboutMissingHealthChecks() throws Exception {
        look(OLD, "0 RUNNING+ " + OLD);
        door.on(BEGIN, http -> planned(http, 200, Json.object()));
        String definition = "{\"id\":\"/shop/cart\",\"cmd\":\"serve $PORT0 \\u001b[31m\",\"cpus\":null}";

        CommandRun run = deploy(Map.of(), "-f", definition(definition), "--dry-run");

        assertThat(run.out())
                .contains("cmd serve -> serve $PORT0 \\u001b[31m; health removed")
                .contains("warning: /shop/cart: it has no 'health'");
    }

    @Test
    void reportsNodesWithoutNewTasksWhileInstancesWait() throws Exception {
        look(OLD, "0 RUNNING+ " + OLD);
        look(NEW);
        stuck = true;
        door.on("GET /v2/queue", 200, "{\"queue\":[{\"count\":1,\"app\":{\"id\":\"/shop/cart\"},\"delay\":{}}]}");
        door.on(
                "GET /mesos/slaves",
                200,
                "{\"slaves\":[{\"hostname\":\"n1\",\"not_offered\":\"runs short of disk: 2 MiB free of 64 MiB\"}]}");

        CommandRun run =
                deploy(Map.of(), "-f", definition("{\"id\":\"/shop/cart\",\"cmd\":\"serve\"}"), "--timeout", "20s");

        assertThat(run.err())
                .containsOnlyOnce("waiting: no agent has offered resources yet")
                .containsOnlyOnce("n1 gets no new tasks: runs short of disk: 2 MiB free of 64 MiB");
    }

    @Test
    void restoresThePreviousVersion() throws Exception {
        failThreeTimes();
        look(BACK, "0 RUNNING+ " + BACK);
        look(BACK, "0 RUNNING+ " + BACK);
        release = poll -> poll < 3
                ? release("deploying", List.of("dep-1"))
                : release(poll < 5 ? "rolling-back" : "rolled-back", List.of("dep-1", "dep-2"))
                        .with("problem", THREE_FAILED);

        CommandRun run =
                deploy(Map.of(), "-f", definition("{\"id\":\"/shop/cart\",\"cmd\":\"crash\"}"), "--auto-rollback");

        assertThat(run.exitCode()).as(run.err()).isEqualTo(4);
        assertThat(run.err()).contains("rolling back\n").endsWith("""
            slipway: /shop/cart was not released: 3 tasks of the new version failed.
            It is rolled back.
            """);
        assertThat(Json.parse(door.bodies(BEGIN).get(0)).get("autoRollback").flag(false))
                .as("the cluster does it, also when this process is gone")
                .isTrue();
    }

    @Test
    void timesOut() throws Exception {
        look(OLD, "0 RUNNING+ " + OLD);
        look(NEW, "0 RUNNING+ " + OLD, "1 RUNNING " + NEW);
        stuck = true;

        CommandRun run =
                deploy(Map.of(), "-f", definition("{\"id\":\"/shop/cart\",\"cmd\":\"hang\"}"), "--timeout", "20");

        assertThat(run.exitCode()).isEqualTo(3);
        assertThat(run.err()).contains("it was not live after 20 s").contains("on node-1: it is not healthy");
    }

    @Test
    void invalidDefinitionsExitWithTwo() throws Exception {
        look(OLD, "0 RUNNING+ " + OLD);
        String file = definition("{\"id\":\"/shop/cart\",\"cmd\":\"${a} ${b}\"}");
        CommandRun missing = deploy(Map.of(), "-f", file, "--var", "c=1");
        assertThat(missing.exitCode()).isEqualTo(2);
        assertThat(missing.err())
                .contains("variables without a value: a, b")
                .contains("--var c has no effect: '" + file + "' does not contain ${c}");

        door.on(BEGIN, 422, "{\"message\":\"Object is not valid\",\"details\":[]}");
        CommandRun refused = deploy(Map.of(), "-f", definition("{\"id\":\"/shop/cart\",\"cpus\":-1}"));
        assertThat(refused.exitCode()).isEqualTo(2);
        assertThat(refused.err()).contains("nothing was changed: Object is not valid");
    }

    @Test
    void reportsTheConflictingDeployment() throws Exception {
        look(OLD, "0 RUNNING+ " + OLD);
        door.on(
                BEGIN,
                409,
                "{\"message\":\"App is locked by one or more deployments.\",\"deployments\":[{\"id\":\"dep-7\"}]}");

        CommandRun run = deploy(Map.of(), "-f", definition("{\"id\":\"/shop/cart\",\"cmd\":\"x\"}"));

        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.err()).contains("slipway deployment show dep-7").contains("--force");
    }

    @Test
    void aDryRunChangesNothing() throws Exception {
        door.on(
                "POST /slipway/v1/capacity/fit",
                200,
                "{\"workloads\":[{\"summary\":\"no room\",\"reasons\":[\"too large\"]}]}");
        look(OLD, "0 RUNNING+ " + OLD);
        door.on(BEGIN, http -> {
            assertThat(http.query().first("dryRun")).contains("true");
            return planned(
                    http,
                    200,
                    Json.parse(
                            "{\"steps\":[{\"actions\":[{\"action\":\"RestartApplication\",\"app\":\"/shop/cart\"}]}]}"));
        });

        CommandRun run = deploy(Map.of(), "-f", definition("{\"id\":\"/shop/cart\",\"cmd\":\"new\"}"), "--dry-run");

        assertThat(run.exitCode()).isZero();
        assertThat(run.out()).isEqualTo("""
            /shop/cart: cmd serve -> new; health removed
            step 1: RestartApplication /shop/cart
            no room
              too large
            Nothing was changed: this was a dry run.
            """);
    }

    @Test
    void showsTheHistoryAndRollsBack() {
        look(NEW, "1 RUNNING+ " + NEW);
        door.on("GET /v2/apps/shop/cart/versions", 200, "{\"versions\":[\"" + NEW + "\",\"" + OLD + "\"]}");
        door.on(
                "GET /v2/apps/shop/cart/versions/" + NEW,
                200,
                "{\"id\":\"/shop/cart\",\"cmd\":\"b\",\"instances\":9,\"version\":\"" + NEW
                        + "\",\"labels\":{\"SLIPWAY_GIT_COMMIT\":"
                        + "\"4f2a91c\",\"SLIPWAY_BUILD_URL\":\"http://ci/7/\\u001b[2J\"}}");
        door.on(
                "GET /v2/apps/shop/cart/versions/" + OLD,
                200,
                "{\"id\":\"/shop/cart\",\"cmd\":\"a\",\"instances\":9,\"version\":\"" + OLD + "\"}");
        door.on(
                "GET /system/v1/audit",
                200,
                "{\"audit\":[{\"time\":\"2025-12-31T00:00:00.040Z\",\"who\":\"ann\",\"concerns\":\"/shop/cart\","
                        + "\"outcome\":\"done\"}]}");

        CommandRun history = CommandRun.of(door, "app", "history", "shop/cart");
        assertThat(history.err()).isEmpty();
        assertThat(history.out()).isEqualTo("""
            VERSION                   AGE   RUNNING  USER  COMMIT   CHANGES
            2025-12-31T00:00:00.000Z  24 h  1        ann   4f2a91c  cmd a -> b
            2025-12-30T00:00:00.000Z  2 d   -        -     -        (the oldest known version)
            Builds:
              2025-12-31T00:00:00.000Z  http://ci/7/\\u001b[2J
            """);

        door.on(
                "GET /slipway/v1/workloads/shop/cart/rollback",
                200,
                "{\"apps\":[{\"id\":\"/shop/cart\",\"cmd\":\"a\",\"instances\":1}]}");
        CommandRun back = CommandRun.of(door, "app", "rollback", "shop/cart");
        assertThat(back.exitCode()).as(back.err()).isZero();
        Json sent = released();
        assertThat(sent.get("cmd").text("")).isEqualTo("a");
    }

    @Test
    void showsTheChangesAndUrlsThatTheClusterHasFound() throws Exception {
        look(OLD, "0 RUNNING+ " + OLD);
        Json changes = Json.parse("""
[{"id":"/shop/cart","action":"restart","reasons":["image api is now sha256:22"],
  "before":{"portDefinitions":[{"port":1,"name":"http"}]},"after":{"portDefinitions":[{"port":1}]}}]""");
        door.on(
                BEGIN,
                201,
                release("deploying", List.of("dep-1"))
                        .with("changes", changes)
                        .with("warnings", Json.texts(List.of("no registry")))
                        .toString());
        release = poll -> release("live", List.of("dep-1"))
                .with("apps", Json.parse("[{\"id\":\"/shop/cart\",\"urls\":[\"http://shop.test/\"]}]"));

        CommandRun run = deploy(Map.of(), "-f", definition("{\"id\":\"/shop/cart\",\"cmd\":\"serve\"}"));

        assertThat(run.err())
                .contains("/shop/cart: portDefinitions changed; image api is now sha256:22", "warning: no registry");
        assertThat(run.out()).contains("  url        http://shop.test/\n");
    }
}
