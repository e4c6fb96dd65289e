package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.testing.SystemTest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The autoscaler with real tasks, as users see it. */
@SystemTest
class AutoscaleSystemTest {
    private static final Duration SOON = Duration.ofSeconds(90);
    private static final String POLICY = "\"autoscale\":{\"max\":3,\"cpu\":10,\"warmUpSeconds\":0}";

    /** Only the first instance is busy, and only a little. */
    private static final String APP =
            "{\"id\":\"/busy\",\"instances\":1,\"cpus\":0.02,\"mem\":32,\"taskKillGracePeriodSeconds\":0,\"cmd\":\""
                    + "test $SLIPWAY_INSTANCE_INDEX = 0 || exec sleep 1000; while :; do i=0; while [ $i -lt 5000 ]; do i=$((i+1)); done; sleep 0.1; done\"%s}";

    @Test
    void aBusyAppGrowsAndKeepsItsInstancesThroughDeployments(@TempDir Path folder) {
        try (Slipway slipway = Slipway.withTeam(folder.resolve("home"))) {
            slipway.send("POST", "/v2/apps", APP.formatted(""));
            String task = settled(slipway, 1).at("/tasks/0/id").asText();

            Slipway.Outcome on =
                    slipway.cli("app", "autoscale", "/busy", "--max", "3", "--cpu", "10", "--warm-up", "0s");
            assertThat(on.out()).as(on.err()).contains("autoscaled from 1 to 3 instances");
            JsonNode grown = settled(slipway, 3);
            assertThat(grown.path("tasks").findValuesAsText("id")).contains(task);
            assertThat(slipway.get("/system/events?kind=autoscale-changed").body())
                    .contains("/busy", "target 10 %", "max is 3");
            assertThat(slipway.get("/v2/apps/busy", "User-Agent", "python-requests/2.31")
                            .body())
                    .doesNotContain("autoscale");

            HttpResponse<String> same =
                    slipway.send("PUT", "/v2/apps/busy?partialUpdate=false", APP.formatted("," + POLICY));
            assertThat(same.headers().allValues("X-Slipway-Warning"))
                    .singleElement()
                    .asString()
                    .contains("only the start value", "keeps its 3");
            assertThat(settled(slipway, 3).path("version")).isEqualTo(grown.path("version"));
            JsonNode beforeGrowing = slipway.json("/v2/apps/busy/versions").at("/versions/1");
            assertThat(slipway.send("PUT", "/v2/apps/busy", "{\"version\":" + beforeGrowing + "}")
                            .statusCode())
                    .isEqualTo(200);
            assertThat(settled(slipway, 3).path("version")).isEqualTo(grown.path("version"));

            assertThat(slipway.cli("app", "autoscale", "/busy").out())
                    .contains("/busy: 3 instances")
                    .containsPattern("1 +3 +cpu: ");
            assertThat(slipway.send("PATCH", "/v2/apps/busy", "{\"autoscale\":{}}")
                            .statusCode())
                    .isEqualTo(200);
            Slipway.await(
                    "autoscaling to end",
                    SOON,
                    () -> slipway.json("/slipway/v1/autoscale").path("apps").isEmpty() ? true : null);
            assertThat(settled(slipway, 3).path("tasks").findValuesAsText("id")).contains(task);
        }
    }

    private static JsonNode settled(Slipway slipway, int instances) {
        return Slipway.await(instances + " instances to run", SOON, () -> {
            JsonNode app = slipway.json("/v2/apps/busy").path("app");
            return app.path("tasksRunning").asInt() == instances
                            && app.path("deployments").isEmpty()
                    ? app
                    : null;
        });
    }
}
