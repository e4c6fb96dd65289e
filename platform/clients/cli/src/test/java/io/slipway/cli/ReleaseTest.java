package io.slipway.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.client.json.Json;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ReleaseTest {
    private static final String RUNNING = "{\"id\":\"97c1-a\",\"state\":\"deploying\",\"ended\":false,"
            + "\"startedAt\":\"2025-12-31T23:58:00.000Z\",\"since\":\"2025-12-31T23:58:00.000Z\","
            + "\"apps\":[{\"id\":\"/shop/cart\",\"version\":\"2025-12-31T23:58:00.000Z\"}],\"deployments\":[\"d1\"]}";
    private static final String FAILED = "{\"id\":\"55aa-b\",\"state\":\"rollback-failed\",\"ended\":true,"
            + "\"startedAt\":\"2025-12-31T23:00:00.000Z\",\"since\":\"2025-12-31T23:30:00.000Z\","
            + "\"problem\":{\"kind\":\"failed\",\"message\":\"3 tasks failed\"},"
            + "\"rollbackProblem\":{\"kind\":\"late\",\"message\":\"too late\"},"
            + "\"apps\":[{\"id\":\"/a\",\"version\":\"v2\",\"versionBefore\":\"v1\"}],\"deployments\":[\"d2\",\"d3\"]}";

    private final FakeDoor door = new FakeDoor();

    @BeforeEach
    void serve() {
        door.on("GET /slipway/v1/releases", 200, "{\"releases\":[" + RUNNING + "," + FAILED + "]}");
    }

    @AfterEach
    void close() {
        door.close();
    }

    @Test
    void listsReleases() {
        assertThat(CommandRun.of(door, "release", "list").out()).isEqualTo("""
            RELEASE  STATE            AGE     APPS        PROBLEM
            97c1-a   deploying        2 min   /shop/cart
            55aa-b   rollback-failed  60 min  /a          too late
            """);
        assertThat(Json.parse(CommandRun.of(door, "release", "list", "--json").out())
                        .items())
                .hasSize(2);
        door.on("GET /slipway/v1/releases", 200, "{\"releases\":[]}");
        assertThat(CommandRun.of(door, "release", "list").out()).isEqualTo("There are no releases.\n");
    }

    @Test
    void showsWhatWentWrong() {
        assertThat(CommandRun.of(door, "release", "show", "55").out()).isEqualTo("""
            Release 55aa-b, rollback-failed for 30 min
              /a  v1 -> v2
              problem      3 tasks failed
              rollback     too late
            """);
        assertThat(CommandRun.of(door, "release", "show", "x").err())
                .isEqualTo("slipway: no release 'x'; 'slipway release list' shows running and recent releases.\n");
    }

    @Test
    void releasesAndTheirDeploymentsAreFoundByEachOthersIds() {
        door.on("GET /v2/deployments", 200, "[{\"id\":\"d3\"}]");

        assertThat(CommandRun.of(door, "release", "show", "d3").out()).startsWith("Release 55aa-b");
        assertThat(CommandRun.of(door, "deployment", "show", "55aa").out()).startsWith("Deployment d3");
    }

    @Test
    void theIdOfAReleaseDoesNotCancelItsRollback() {
        String rollingBack = FAILED.replace("rollback-failed", "rolling-back");
        door.on("GET /slipway/v1/releases", 200, "{\"releases\":[" + rollingBack + "]}");
        door.on("GET /v2/deployments", 200, "[{\"id\":\"d3\"}]");

        assertThat(CommandRun.of(door, "deployment", "cancel", "55aa").err()).contains("55aa-b is rolling-back");
    }

    @Test
    void abortsAndRollsBackUnlessToldToKeepIt() {
        door.on("POST /slipway/v1/releases/97c1-a/abort", 200, RUNNING);

        assertThat(CommandRun.of(door, "release", "abort", "97c1").out())
                .startsWith("Aborted release 97c1-a; it is being rolled back.");
        assertThat(CommandRun.of(door, "release", "abort", "97c1", "--keep").out())
                .isEqualTo("Aborted release 97c1-a.\n");
        assertThat(door.asked.stream()
                        .filter(request -> request.method().equals("POST"))
                        .map(request -> request.query().first("rollback").orElse("")))
                .containsExactly("true", "false");
    }
}
