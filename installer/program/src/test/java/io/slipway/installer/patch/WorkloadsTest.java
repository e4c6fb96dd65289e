package io.slipway.installer.patch;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.client.App;
import io.slipway.client.Task;
import io.slipway.client.json.Json;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class WorkloadsTest {
    private static Workloads web(int instances, int healthy) {
        Json app = Json.parse("{\"id\":\"/web\",\"healthChecks\":[{}],\"tasksRunning\":3}")
                .with("instances", instances)
                .with("tasksHealthy", healthy);
        return new Workloads(
                List.of(new App(app)),
                List.of(new Task(Json.object().with("appId", "/web").with("host", "a1"))),
                List.of());
    }

    @Test
    void expectsAsManyHealthyInstancesAsBeforeUnlessTheAppHasShrunk() {
        Map<String, Integer> before = web(3, 2).serving("a1");

        assertThat(web(3, 1).missing(before)).hasValue("/web has 1 of 2 healthy instances");
        assertThat(web(3, 2).missing(before)).isEmpty();
        assertThat(web(1, 1).missing(before)).isEmpty();
        assertThat(web(3, 2).serving("a2")).isEmpty();
    }
}
