package io.slipway.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class AlertTest {
    private static final String RECEIVERS = "/slipway/v1/alerts/receivers/";

    private final FakeDoor door =
            new FakeDoor().on("PUT " + RECEIVERS + "ops", 200, "{}").on("PATCH " + RECEIVERS + "ops", 200, "{}");

    @AfterEach
    void close() {
        door.close();
    }

    @Test
    void sendsOnlyTheGivenOptions() {
        CommandRun.withInput(door, "https://a.example/x\n", "alert", "add", "ops", "--to-file", "-", "--team", "a,b");
        CommandRun.of(door, "alert", "update", "ops", "--every", "4h");
        CommandRun.of(door, "alert", "update", "ops", "--all");

        assertThat(door.bodies("PUT " + RECEIVERS + "ops"))
                .containsExactly("{\"url\":\"https://a.example/x\",\"teams\":[\"a\",\"b\"],\"fallback\":false}");
        assertThat(door.bodies("PATCH " + RECEIVERS + "ops"))
                .containsExactly("{\"everySeconds\":14400}", "{\"teams\":[],\"fallback\":false}");
        assertThat(CommandRun.of(door, "alert", "add", "ops").err()).contains("--url names the cluster");
    }

    @Test
    void testsAllReceiversAndFailsIfOneDoes() {
        door.on("GET /slipway/v1/alerts", 200, "{\"receivers\":[{\"name\":\"dead\"},{\"name\":\"ops\"}]}")
                .on("POST " + RECEIVERS + "dead/test", 424, "{\"message\":\"dead has not accepted the test\"}")
                .on("POST " + RECEIVERS + "ops/test", 200, "{}");

        CommandRun run = CommandRun.of(door, "alert", "test");

        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.out()).isEqualTo("dead has not accepted the test\nops has accepted the test\n");
    }
}
