package io.slipway.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class AppOutageTest {
    private static final String APP = """
            {"id":"/web","instances":1,"tasksRunning":1}""";

    @Test
    void anAppThatIsDownForItsUsersIsNotShownAsRunning() {
        try (FakeDoor door = new FakeDoor()) {
            door.on("GET /v2/apps", 200, "{\"apps\":[" + APP + "]}");
            door.on("GET /v2/apps/web", 200, "{\"app\":" + APP + "}");
            door.on("GET /v2/queue", 200, "{}");
            door.on("GET /v2/pods/::status", 200, "[]");
            assertThat(CommandRun.of(door, "app", "list").out()).contains("running");

            door.on("GET /slipway/v1/problems", 200, """
                    {"problems":[{"kind":"app-failing","subject":"/web","severity":"critical","cause":"no backend"}]}""");

            assertThat(CommandRun.of(door, "app", "list").out()).contains("unavailable: no backend");
            assertThat(CommandRun.of(door, "app", "status", "/web").out()).contains("Critical problem: no backend");
        }
    }
}
