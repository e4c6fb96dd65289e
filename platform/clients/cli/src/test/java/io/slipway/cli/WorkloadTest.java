package io.slipway.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.client.json.Json;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The commands that apps, pods and jobs share. */
class WorkloadTest {
    private static final String CHANGE = "{\"deploymentId\":\"d1\",\"version\":\"v\"}";

    private final FakeDoor door = new FakeDoor();

    @BeforeEach
    void script() {
        String app = """
            {"id":"/api","instances":0,"version":"3","versionInfo":{"lastConfigChangeAt":"2"},"tasks":[
              {"id":"api.instance-bbbb._app.1","appId":"/api","instanceIndex":1,"version":"2","state":"TASK_RUNNING"},
              {"id":"api.instance-aaaa._app.1","appId":"/api","instanceIndex":0,"version":"1",
               "state":"TASK_RUNNING"}]}""";
        String row = """
            {"id":"/api","status":"releasing","reason":"","progress":"1 old, 1 new, waits for approval","held":true}""";
        door.on("GET /v2/apps/api", 200, "{\"app\":" + app + "}")
                .on("GET /v2/apps", 200, "{\"apps\":[" + app + "]}")
                .on("GET /slipway/v1/overview/services", 200, "{\"items\":[" + row + "],\"next\":null}")
                .on("GET /slipway/v1/overview/services/api", 200, row)
                .on("DELETE /v2/apps/api", 200, CHANGE);
    }

    @AfterEach
    void close() {
        door.close();
    }

    @Test
    void showsTheStateInTheWordsOfTheCluster() {
        assertThat(CommandRun.of(door, "app", "list").out()).contains("releasing: 1 old, 1 new, waits for approval");
        assertThat(CommandRun.of(door, "app", "status", "api").out())
                .contains("/api: 1 old, 1 new, waits for approval", "State: releasing", "slipway release promote /api");
    }

    @Test
    void tellsTheCanaryFromTheOldInstances() {
        assertThat(CommandRun.of(door, "app", "tasks", "api").out())
                .containsPattern("aaaa.* 0 \\(old\\)")
                .containsPattern("bbbb.* 1 \\(new\\)");
    }

    @Test
    void resumesWithTheInstancesFromBeforeTheStop() {
        door.on("GET /v2/apps/api/versions", 200, "{\"versions\":[\"3\",\"2\",\"1\"]}")
                .on("GET /v2/apps/api/versions/3", 200, "{\"instances\":0}")
                .on("GET /v2/apps/api/versions/2", 200, "{\"instances\":4}")
                .on("PUT /v2/apps/api", 200, CHANGE);

        assertThat(CommandRun.of(door, "app", "resume", "api").out()).startsWith("Resumed app /api with 4 instances");
        assertThat(door.bodies("PUT /v2/apps/api")).singleElement().asString().contains("\"instances\":4");
    }

    @ParameterizedTest
    @CsvSource({
        "app list, /slipway/v1/overview/services",
        "app list, /slipway/v1/problems",
        "app status api, /slipway/v1/overview/services/api",
        "status, /slipway/v1/overview/counts",
        "status, /slipway/v1/problems",
        "health --production, /slipway/v1/production",
        "app rollback api, /slipway/v1/workloads/api/rollback",
        "master finalize, /system/v1/format"
    })
    void missingRightsAreShownAsSuch(String command, String path) {
        door.on("GET " + path, 403, "{\"message\":\"ann lacks a role\"}");

        CommandRun run = CommandRun.of(door, command.split(" "));

        assertThat(run.err()).contains("ann lacks a role");
        assertThat(run.exitCode()).isNotZero();
    }

    @Test
    void theCommandsOfPodsLeaveAppsAlone() {
        assertThat(CommandRun.of(door, "pod", "remove", "api").err()).contains("'/api' is an app");
        assertThat(door.bodies("DELETE /v2/apps/api")).isEmpty();
    }

    @Test
    void aJobCanBeNamedLikeAnApp() {
        door.on("GET /v1/jobs/bank.backup", 200, "{\"id\":\"bank.backup\"}");

        assertThat(CommandRun.of(door, "job", "status", "/bank/backup").out()).startsWith("Job bank.backup");
        assertThat(CommandRun.of(door, "job", "exec", "/bank/backup").err())
                .contains("no task of bank.backup is running; 'slipway job tasks bank.backup'");
    }

    @Test
    void withJsonErrorsAreJson() {
        Json refused =
                Json.parse(CommandRun.of(door, "job", "show", "none", "--json").err());
        Json mistyped = Json.parse(
                CommandRun.of(door, "app", "scale", "api", "x", "--json").err());

        assertThat(refused.at("error", "status").number(0)).isEqualTo(404);
        assertThat(refused.at("error", "exitCode").number(0)).isEqualTo(1);
        assertThat(mistyped.at("error", "message").text("")).contains("'x' is not a whole number");
        assertThat(mistyped.at("error", "exitCode").number(0)).isEqualTo(2);
    }

    @Test
    void eventsAreFilteredByAppAndTime() {
        door.on("GET /system/events", 200, """
            {"next":5,"events":[
              {"id":1,"time":"2025-12-31T10:00:00Z","kind":"task-failed","app":"/shop/early"},
              {"id":2,"time":"2025-12-31T23:50:00Z","kind":"task-failed","app":"/shopping"},
              {"id":3,"time":"2025-12-31T23:51:00Z","kind":"task-taken","app":"/shop/api"},
              {"id":4,"time":"2025-12-31T23:52:00Z","kind":"task-failed","app":"/shop/api","framework":"f1"},
              {"id":5,"time":"2025-12-31T23:53:00Z","kind":"job-failed","job":"shop.report"}]}""");

        assertThat(CommandRun.of(door, "events", "--app", "/shop", "--since", "1h")
                        .out()
                        .lines())
                .containsExactly(
                        "2025-12-31T23:52:00Z  task-failed  app=/shop/api",
                        "2025-12-31T23:53:00Z  job-failed  job=shop.report");
        assertThat(CommandRun.of(door, "events", "--all").out()).contains("task-taken", "framework=f1");
    }
}
