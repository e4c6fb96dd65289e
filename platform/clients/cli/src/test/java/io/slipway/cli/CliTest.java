package io.slipway.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.client.json.Json;
import io.slipway.http.HttpResponse;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class CliTest {
    private static final String APP = """
        {"app":{"id":"/shop/cart","cmd":"serve","instances":2,"cpus":0.5,"mem":2048,"tasksRunning":1,"tasksStaged":1,
         "version":"2026-01-01T00:00:00.000Z","deployments":[{"id":"dep-1"}],
         "tasks":[
          {"id":"shop_cart.instance-1._app.1","appId":"/shop/cart","host":"127.0.0.1","ports":[31000],
           "state":"TASK_RUNNING","startedAt":"2025-12-31T23:55:00.000Z","slaveId":"agent-1"},
          {"id":"shop_cart.instance-2._app.1","appId":"/shop/cart","host":"127.0.0.1","ports":[31001],
           "state":"TASK_STAGING","stagedAt":"2025-12-31T23:59:50.000Z","slaveId":"agent-1",
           "statusMessage":"fetching: 12 of 46 files, 8 of 45 MiB"}],
         "lastTaskFailure":{"appId":"/shop/cart","taskId":"shop_cart.instance-0._app.1","state":"TASK_FAILED",
           "message":"the process ended with exit code 3","exitCode":3,"host":"127.0.0.1","slaveId":"agent-1",
           "timestamp":"2025-12-31T23:59:00.000Z"}}}
        """;

    private final FakeDoor door = new FakeDoor();

    @AfterEach
    void close() {
        door.close();
    }

    private FakeDoor withCart() {
        return door.on("GET /v2/apps/shop/cart", 200, APP)
                .on("GET /v2/apps", 200, "{\"apps\":[{\"id\":\"/shop/cart\",\"instances\":2,\"tasksRunning\":1}]}")
                .on(
                        "GET /v2/queue",
                        200,
                        "{\"queue\":[{\"app\":{\"id\":\"/shop/cart\"},\"count\":1,\"delay\":{\"timeLeftSeconds\":12},\"reasonsInWords\":[\"agent"
                                + " 127.0.0.1 has 512 MiB memory free, 2048 MiB are needed\"]}]}")
                .on(
                        "GET /v2/deployments",
                        200,
                        "[{\"id\":\"dep-1\",\"version\":\"2025-12-31T23:59:30.000Z\",\"affectedApps\":[\"/shop/cart\"],"
                                + "\"currentStep\":1,\"totalSteps\":2,\"currentActions\":[{\"action\":\"ScaleApplication\","
                                + "\"app\":\"/shop/cart\"}],\"steps\":[{\"actions\":[{\"action\":\"ScaleApplication\","
                                + "\"app\":\"/shop/cart\"}]},{\"actions\":[{\"action\":\"StartApplication\","
                                + "\"app\":\"/shop/pay\"}]}]}]")
                .on(
                        "GET /agent/agent-1/state",
                        200,
                        "{\"frameworks\":[{\"executors\":[{\"id\":\"shop_cart.instance-1._app.1\",\"directory\":\"/box/1\"}],"
                                + "\"completed_executors\":[{\"id\":\"shop_cart.instance-0._app.1\","
                                + "\"directory\":\"/box/0\"}]}]}")
                .on("GET /agent/agent-1/files/read", http -> {
                    if (http.query().first("path").orElse("").matches(".*[.][0-9]")) {
                        return HttpResponse.json(404, "{\"message\":\"no such file\"}");
                    }
                    String path = http.query().first("path").orElse("");
                    String text = path.equals("/box/0/stderr")
                            ? "starting\ncannot bind: address in use\n"
                            : path.equals("/box/0/stdout") ? "" : "one\ntwo\nthree\n";
                    int offset =
                            http.query().first("offset").map(Integer::parseInt).orElse(-1);
                    return HttpResponse.json(
                            200,
                            offset < 0
                                    ? "{\"data\":\"\",\"offset\":" + text.length() + "}"
                                    : Json.object()
                                            .with("offset", offset)
                                            .with("data", text.substring(Math.min(offset, text.length())))
                                            .toString());
                });
    }

    @Test
    void reportsWhyAnAppDoesNotStart() {
        CommandRun run = CommandRun.of(withCart(), "app", "status", "shop/cart");
        assertThat(run.err()).isEmpty();
        assertThat(run.out()).isEqualTo("""
            /shop/cart: 1 of 2 instances running, 1 starting, deploying
              TASK                         STATE     HOST       PORTS  AGE
              shop_cart.instance-1._app.1  running   127.0.0.1  31000  5 min
              shop_cart.instance-2._app.1  starting  127.0.0.1  31001  10 s   fetching: 12 of 46 files, 8 of 45 MiB
            1 instance is waiting:
              agent 127.0.0.1 has 512 MiB memory free, 2048 MiB are needed
            Last failure, 60 s ago on 127.0.0.1: the process ended with exit code 3
              task shop_cart.instance-0._app.1, exit code 3
              | starting
              | cannot bind: address in use
            Deployment dep-1, step 1 of 2: ScaleApplication /shop/cart
            More: URL/ui/service/shop/cart
            """.replace("URL", door.url()));
        assertThat(run.exitCode()).isZero();
    }

    @Test
    void copiesAFileOfASandbox(@TempDir Path folder) throws IOException {
        Path to = folder.resolve("cart.log");
        String[] command = {"app", "cp", "shop/cart", "logs/today.log", to.toString()};
        CommandRun run = CommandRun.of(withCart(), command);
        assertThat(run.out()).as(run.err()).isEqualTo(to + ": 14 bytes\n");
        assertThat(to).hasContent("one\ntwo\nthree\n");

        Files.writeString(to, "mine");
        assertThat(CommandRun.of(door, command).err())
                .isEqualTo("slipway: " + to + " exists. Use --force to overwrite it.\n");
        assertThat(CommandRun.of(door, "app", "cp", "shop/cart", "x", folder.toString())
                        .exitCode())
                .isZero();
        door.on("GET /agent/agent-1/files/read", 502, "{\"message\":\"the agent is gone\"}");
        assertThat(CommandRun.of(door, "app", "cp", "shop/cart", "x", to.toString(), "--force")
                        .exitCode())
                .isEqualTo(1);
        assertThat(to).hasContent("mine");
        assertThat(folder.toFile().list()).containsExactlyInAnyOrder("cart.log", "x");
    }

    @Test
    void negativeLineCountsAreUsageErrors() {
        for (String noun : List.of("app", "node")) {
            CommandRun run = CommandRun.of(withCart(), noun, "log", "shop/cart", "-n", "-1");
            assertThat(run.exitCode()).isEqualTo(2);
            assertThat(run.err()).contains("--lines -1: expected 0 or more");
        }
    }

    @Test
    void showsPortNamesOfTheTasksVersion() {
        String task = "{\"id\":\"t%s\",\"appId\":\"/k1\",\"host\":\"h\",\"ports\":[%s],\"state\":\"TASK_RUNNING\","
                + "\"startedAt\":\"2025-12-31T23:55:00.000Z\",\"version\":\"2025-0%s-01T00:00:00.000Z\"}";
        String tasks = "\"tasks\":[" + task.formatted(1, "31000,31001", 3) + "," + task.formatted(2, "31002", 1) + "]";
        String app = "\"id\":\"/k1\",\"instances\":2,\"portDefinitions\":[{\"name\":\"broker\"},{\"name\":\"health\"}],"
                + "\"versionInfo\":{\"lastConfigChangeAt\":\"2025-02-01T00:00:00.000Z\"}";
        door.on("GET /v2/apps/k1", 200, "{\"app\":{" + app + "," + tasks + "}}")
                .on("GET /v2/apps", 200, "{\"apps\":[{" + app + "}]}")
                .on("GET /v2/tasks", 200, "{" + tasks + "}")
                .on(
                        "GET /v2/apps/k1/versions/2025-01-01T00:00:00.000Z",
                        200,
                        "{\"portDefinitions\":[{\"name\":\"old\"}]}");
        for (String[] command : List.of(new String[] {"app", "tasks", "k1"}, new String[] {"app", "tasks"})) {
            assertThat(CommandRun.of(door, command).out())
                    .contains("  broker 31000, health 31001  ")
                    .contains("  old 31002  ");
        }
        assertThat(Json.parse(CommandRun.of(door, "app", "tasks", "k1", "--json")
                                .out())
                        .items()
                        .get(0)
                        .get("portNames"))
                .hasToString("[\"broker\",\"health\"]");
    }

    @Test
    void suggestsSimilarApps() {
        CommandRun run = CommandRun.of(withCart(), "app", "show", "/shop/crat");
        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.err()).isEqualTo("slipway: there is no app '/shop/crat'. Did you mean '/shop/cart'?\n");
    }

    @Test
    void listsAppsWithWaitReasons() {
        CommandRun run = CommandRun.of(withCart(), "app", "list");
        assertThat(run.out()).isEqualTo("""
            APP         CPUS  MEM    RUNNING  HEALTH  STATE
            /shop/cart  0     0 MiB  1/2      -       waiting: agent 127.0.0.1 has 512 MiB memory free, 2048 MiB are needed
            """);
    }

    /** A pod with two containers, and one of its two instances running. */
    private FakeDoor withPod() {
        return withCart().on("GET /v2/pods/::status", 200, """
            [{"id":"/web","status":"DEGRADED","spec":{"scaling":{"kind":"fixed","instances":2},
              "executorResources":{"cpus":0.1,"mem":32},
              "containers":[{"resources":{"cpus":0.1,"mem":32}},{"resources":{"cpus":0.3,"mem":64}}]},
              "instances":[{"status":"STABLE"},{"status":"PENDING"}]}]
            """);
    }

    @Test
    void listsPodsToo() {
        assertThat(CommandRun.of(withPod(), "app", "list").out())
                .contains("/web        0.5   128 MiB  1/2      -       pod of 2 containers, not ready");
        assertThat(CommandRun.of(door, "app", "show", "web").out()).startsWith("/web: 1 of 2 instances running");
        door.on("DELETE /v2/pods/web", 202, "{\"deploymentId\":\"d1\",\"version\":\"v\"}");
        assertThat(CommandRun.of(door, "app", "remove", "web").out()).isEqualTo("Deleted pod /web, deployment d1.\n");
    }

    @Test
    void removesTasksThatHaveNoDefinition() {
        withPod().on("DELETE /v2/apps/later", 200, "{\"deploymentId\":\"d1\",\"version\":\"v\"}");
        assertThat(CommandRun.of(door, "app", "remove", "later").out()).contains("Deleted app /later");
        assertThat(CommandRun.of(door, "app", "remove", "/shop/crat").err()).contains("Did you mean '/shop/cart'?");
    }

    @Test
    void addsAnAppFromOneFile(@TempDir Path folder) throws Exception {
        String file =
                Files.writeString(folder.resolve("a.json"), "{\"id\":\"/a\"}").toString();
        door.on("POST /v2/apps", 201, "{\"id\":\"/a\",\"deployments\":[{\"id\":\"d1\"}]}");
        assertThat(CommandRun.of(door, "app", "add", file).out()).isEqualTo("Created app /a, deployment d1.\n");
        assertThat(CommandRun.of(door, "app", "add", "-f", file).out()).isEqualTo("Created app /a, deployment d1.\n");
        assertThat(CommandRun.of(door, "app", "add").err()).contains("expected one file");
        assertThat(CommandRun.of(door, "app", "add", file, "-f", file).err()).contains("expected one file");
    }

    @Test
    void showsTheStepsOfADeployment() {
        CommandRun run = CommandRun.of(withCart(), "deployment", "show", "dep");
        assertThat(run.out()).startsWith("""
            Deployment dep-1, running for 30 s
              1. now   ScaleApplication /shop/cart
              2.       StartApplication /shop/pay
            /shop/cart: 1 of 2 instances running, 1 starting, deploying
            """);
    }

    @Test
    void showsTheLastLinesOfEveryTask() {
        door.on("GET /slipway/v1/logs", 200, "{\"more\":true}"); // the search has stopped early, so the files are read
        CommandRun run =
                CommandRun.of(withCart(), "app", "log", "shop/cart", "--task", "shop_cart.instance-1", "-n", "2");
        assertThat(run.out()).isEqualTo("two\nthree\n");
        CommandRun errors =
                CommandRun.of(door, "app", "log", "shop/cart", "--stderr", "--task", "shop_cart.instance-0", "--json");
        assertThat(Json.parse(errors.out()).items().get(0).get("lines").texts())
                .containsExactly("starting", "cannot bind: address in use");
    }

    @Test
    void showsEveryInvalidField(@TempDir Path folder) throws Exception {
        door.on(
                "POST /v2/apps",
                422,
                "{\"message\":\"Object is not"
                        + " valid\",\"details\":[{\"path\":\"/upgradeStrategy/minimumHealthCapacity\",\"errors\":[\"is"
                        + " greater than 1\"]},{\"path\":\"/id\",\"errors\":[\"a\",\"b\"]}]}");
        Path file = Files.writeString(folder.resolve("app.json"), "{\"id\":\"/x\"}");
        CommandRun run = CommandRun.of(door, "app", "add", "-f", file.toString());
        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.err()).isEqualTo("""
            slipway: the request has 3 errors:
              FILE: /upgradeStrategy/minimumHealthCapacity: is greater than 1
              FILE:1: /id: a
              FILE:1: /id: b
            """.replace("FILE", file.toString()));
    }

    @Test
    void reportsTheLineOfAJsonError() {
        CommandRun run = CommandRun.withInput(door, "{\n  \"id\": oops\n}", "app", "add", "-f", "-");
        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.err()).isEqualTo("slipway: standard input:2:9: text without quotes; put it in double quotes.\n");
        CommandRun missing = CommandRun.of(door, "app", "add", "-f", "/no/such/file");
        assertThat(missing.err()).isEqualTo("slipway: /no/such/file: there is no such file.\n");
    }

    @Test
    void waitsForTheEndOfADeployment() {
        AtomicInteger looks = new AtomicInteger();
        door.on("PUT /v2/apps/shop/cart", 200, "{\"version\":\"v\",\"deploymentId\":\"dep-9\"}")
                .on(
                        "GET /v2/apps/shop/cart",
                        200,
                        "{\"app\":{\"id\":\"/shop/cart\",\"instances\":3,\"tasksRunning\":3}}")
                .on(
                        "GET /v2/deployments",
                        http -> HttpResponse.json(
                                200,
                                looks.incrementAndGet() < 3
                                        ? "[{\"id\":\"dep-9\",\"currentStep\":1,\"totalSteps\":1}]"
                                        : "[]"));
        assertThat(CommandRun.of(door, "app", "scale", "shop/cart", "-1").err())
                .contains("INSTANCES -1: expected 0 or more");
        CommandRun run = CommandRun.of(door, "app", "scale", "shop/cart", "3", "--wait");
        assertThat(run.exitCode()).as(run.err()).isZero();
        assertThat(door.bodies("PUT /v2/apps/shop/cart")).containsExactly("{\"instances\":3}");
        assertThat(run.out()).isEqualTo("Scaled app /shop/cart to 3.\n");
        assertThat(run.err()).isEqualTo("step 1 of 1; /shop/cart 3 of 3 instances running\n");
    }

    @Test
    void reportsFailedTasksWhileWaiting() {
        AtomicInteger looks = new AtomicInteger();
        door.on("PUT /v2/apps/shop/cart", 200, "{\"version\":\"v\",\"deploymentId\":\"dep-9\"}")
                .on(
                        "GET /v2/apps/shop/cart",
                        http -> HttpResponse.json(
                                200,
                                "{\"app\":{\"id\":\"/shop/cart\",\"instances\":1,\"version\":\"v\",\"tasksRunning\":"
                                        + (looks.get() < 2 ? 0 : 1)
                                        + ",\"lastTaskFailure\":{\"message\":\"fetch failed\",\"version\":\"v\"}}}"))
                .on(
                        "GET /v2/deployments",
                        http -> HttpResponse.json(
                                200,
                                looks.incrementAndGet() < 2
                                        ? "[{\"id\":\"dep-9\",\"currentStep\":1,\"totalSteps\":1}]"
                                        : "[]"));
        CommandRun run = CommandRun.of(door, "app", "scale", "shop/cart", "1", "--wait");
        assertThat(run.err())
                .isEqualTo("step 1 of 1; /shop/cart 0 of 1 instance running (the last task failed: fetch failed)\n");
    }

    @Test
    void reportsMissingResourcesWhileWaiting() {
        withCart()
                .on("PUT /v2/apps/shop/cart", 200, "{\"version\":\"v\",\"deploymentId\":\"dep-1\"}")
                .on(
                        "GET /v2/apps/shop/cart",
                        200,
                        "{\"app\":{\"id\":\"/shop/cart\",\"instances\":2,\"tasksRunning\":1}}");
        CommandRun run = CommandRun.of(door, "app", "scale", "shop/cart", "2", "--wait", "--timeout", "1s");
        assertThat(run.err())
                .startsWith("step 1 of 2; /shop/cart 1 of 2 instances running"
                        + " (1 instance is waiting: agent 127.0.0.1 has 512 MiB memory free, 2048 MiB are needed)\n");
    }

    @Test
    void timesOutWithTheReason() {
        withCart().on("PUT /v2/apps/shop/cart", 200, "{\"version\":\"v\",\"deploymentId\":\"dep-1\"}");
        CommandRun run = CommandRun.of(door, "app", "scale", "shop/cart", "3", "--wait", "--timeout", "5s");
        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.err())
                .contains("timed out after 5 s waiting for deployment dep-1")
                .contains("agent 127.0.0.1 has 512 MiB memory free, 2048 MiB are needed")
                .contains("slipway deployment cancel dep-1");
    }

    @Test
    void reportsTheOwnerOfTheLock() {
        withCart()
                .on(
                        "PUT /v2/apps/shop/cart",
                        409,
                        "{\"message\":\"App is locked by one or more"
                                + " deployments.\",\"deployments\":[{\"id\":\"dep-1\"}]}");
        CommandRun run = CommandRun.of(door, "app", "update", "shop/cart", "mem=64", "env={\"A\":\"b\"}");
        assertThat(door.bodies("PUT /v2/apps/shop/cart")).containsExactly("{\"mem\":64,\"env\":{\"A\":\"b\"}}");
        assertThat(run.err()).contains("slipway deployment show dep-1").contains("--force");
    }

    @Test
    void smallCpuValuesAreNotRoundedToZero() {
        door.on("GET /v2/apps", 200, "{\"apps\":[{\"id\":\"/a\",\"cpus\":0.02,\"mem\":32,\"instances\":1}]}")
                .on("GET /v2/queue", 200, "{\"queue\":[]}");
        assertThat(CommandRun.of(door, "app", "list").out()).contains("/a   0.02  32 MiB");
    }

    @Test
    void reportsUsageErrors() {
        assertThat(CommandRun.of(door, "pakage", "list").err())
                .startsWith("slipway: unknown command 'pakage'.\n")
                .contains("slipway package");
        assertThat(CommandRun.of(door, "package", "instal", "kafka").err())
                .startsWith("slipway: unknown command 'instal'.\n");
        assertThat(CommandRun.of(door, "node", "list", "--urll", "x").err())
                .startsWith("slipway: unknown option '--urll'.\n");
        assertThat(CommandRun.of(door, "app", "remove", "/a", "/b").err())
                .startsWith("slipway: unexpected argument '/b'.\n");
        assertThat(CommandRun.of(door, "app", "scale", "/a", "two").err()).contains("'two' is not a whole number.\n");
        assertThat(CommandRun.of(door, "job", "add", "a", "--cpus", "many").err())
                .contains("'many' is not a number.\n");
        assertThat(CommandRun.of(door, "package", "repo", "add", "a", "http://a", "--index", "-1")
                        .err())
                .contains("--index is -1; expected 0");
    }

    @Test
    void quickStatusMatchesTheFullCommand() {
        withCart()
                .on("GET /slipway/v1/overview/counts", 200, "{\"apps\":1,\"tasksRunning\":1}")
                .on(
                        "GET /mesos/slaves",
                        200,
                        "{\"slaves\":[{\"id\":\"a\",\"hostname\":\"127.0.0.1\",\"active\":true,"
                                + "\"resources\":{\"cpus\":4,\"mem\":8192,\"disk\":1000},\"used_resources\":{\"cpus\":0.5,\"mem\":512},"
                                + "\"attributes\":{\"jdk\":\"{17}\"}}]}");
        CommandRun quick = CommandRun.of(door, "status");
        CommandRun tree = CommandRun.of(door, "status", "--url=" + door.url());
        assertThat(quick.out()).isEqualTo("Slipway 0.1.0 at " + door.url() + "\n" + """
            Nodes        1 of 1 active
            CPUs         0.5 of 4 booked
            Memory       512 MiB of 8 GiB booked
            Apps         1, 1 task running
            Jobs         none
            Deployments  1 running
            Waiting      1 instance; 'slipway app list' says why
            Problems     none
            More         URL/ui/
            """.replace("URL", door.url()));
        assertThat(tree.out()).isEqualTo(quick.out());
        assertThat(CommandRun.of(door, "node", "list").out()).isEqualTo("""
            NODE       STATE   CPUS   MEM            DISK            ATTRIBUTES  VERSION  ID
            127.0.0.1  active  0.5/4  512 MiB/8 GiB  0 MiB/1000 MiB  jdk={17}    -        a
            """);
    }

    @Test
    void explainsHowToStartAClusterWhenNoneResponds() {
        CommandRun run = CommandRun.of(Map.of("SLIPWAY_URL", "http://127.0.0.1:1"), "", "app", "list");
        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.err())
                .startsWith("slipway: cannot reach a cluster at http://127.0.0.1:1 (")
                .contains("'slipway up'")
                .contains("SLIPWAY_URL");
        CommandRun quick = CommandRun.of(Map.of("SLIPWAY_URL", "http://127.0.0.1:1"), "", "status");
        assertThat(quick.err()).startsWith("slipway: cannot reach a cluster at http://127.0.0.1:1 (");
        assertThat(quick.exitCode()).isEqualTo(1);
    }

    @Test
    void remoteClustersAreNotStartedLocally() {
        CommandRun run = CommandRun.of(Map.of("SLIPWAY_URL", "http://slipway.invalid:1"), "", "app", "list");
        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.err())
                .startsWith("slipway: cannot reach a cluster at http://slipway.invalid:1 (")
                .contains("Check that its masters are running", "SLIPWAY_URL")
                .doesNotContain("'slipway up'");
    }

    @Test
    void suggestsSimilarOptions() {
        CommandRun option = CommandRun.of(door, "app", "list", "--jsno");
        assertThat(option.exitCode()).isEqualTo(2);
        assertThat(option.err()).contains("'--jsno'").contains("--json").contains("'slipway app list --help'");
        assertThat(CommandRun.of(door, "app", "list", "--ulr", "x").err()).contains("Did you mean --url?");
        assertThat(CommandRun.of(door, "--hlep").err()).contains("Did you mean --help?");
        CommandRun noun = CommandRun.of(door, "aps");
        assertThat(noun.exitCode()).isEqualTo(2);
        assertThat(noun.err()).contains("'aps'");
        CommandRun number = CommandRun.of(door, "app", "scale", "/x", "many");
        assertThat(number.exitCode()).isEqualTo(2);
        assertThat(number.err()).contains("'many'").contains("INSTANCES");
        CommandRun address = CommandRun.of(door, "app", "list", "--url", "localhost:7070");
        assertThat(address.exitCode()).isEqualTo(2);
        assertThat(address.err()).contains("'localhost:7070'").contains("http://127.0.0.1:7070");
        CommandRun bare = CommandRun.of(door, "app");
        assertThat(bare.exitCode()).isEqualTo(2);
        assertThat(bare.err()).contains("Usage: slipway app").contains("restart");
    }

    @ParameterizedTest
    @ValueSource(strings = {"status", "app list", "cluster list"})
    void reportsAnUnreadableConfigurationFolder(String command) {
        CommandRun run = CommandRun.of(Map.of("SLIPWAY_CONFIG", "/dev/null"), "", command.split(" "));

        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.err())
                .startsWith("slipway: cannot read /dev/null/current")
                .doesNotContain("\tat ");
    }

    @Test
    void printsItsVersion() {
        CommandRun run = CommandRun.of(door, "version", "--json");
        assertThat(Json.parse(run.out()).get("version").text("")).matches("\\d+\\.\\d+\\.\\d+.*");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "app list",
                "app show",
                "app status",
                "app add",
                "app update",
                "app scale",
                "app restart",
                "app remove",
                "app tasks",
                "app log",
                "deployment list",
                "deployment show",
                "deployment cancel",
                "release list",
                "release show",
                "release abort",
                "package search",
                "package describe",
                "package install",
                "package list",
                "package update",
                "package uninstall",
                "package lock",
                "node list",
                "node drain",
                "node activate",
                "node remove",
                "status",
                "version"
            })
    void everyCommandHasHelpWithExamples(String command) {
        String[] words = (command + " --help").split(" ");
        CommandRun run = CommandRun.of(door, words);
        assertThat(run.exitCode()).isZero();
        assertThat(run.out())
                .startsWith("Usage: slipway " + command)
                .contains("Examples:")
                .contains("  slipway " + command)
                .contains("--json");
    }

    /** Paragraphs are only wrapped at the width of the terminal. */
    @Test
    void helpFitsTheTerminal() {
        assertThat(CommandRun.of(door, "deploy", "--help").out())
                .contains("4 failed and\nrolled back; 5 waits for a person (--until-hold).\n")
                .contains("written as ${name}.", "$${name} for a literal ${name}.")
                .contains("  slipway deploy -f app.json\n  slipway deploy -f app.json --var version");
    }

    @Test
    void acceptsAdditionalSubcommands() {
        @CommandLine.Command(name = "up", description = "Starts a cluster.")
        class Up implements Runnable {
            @Override
            public void run() {}
        }
        assertThat(CommandTree.commandLine(io.slipway.cli.connection.Context.ofProcess(), List.of(new Up()))
                        .getUsageMessage())
                .contains("up ", "Starts a cluster.", "package ");
    }
}
