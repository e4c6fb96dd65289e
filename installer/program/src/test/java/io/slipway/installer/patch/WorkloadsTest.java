package io.slipway.installer.patch;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.client.App;
import io.slipway.client.Pod;
import io.slipway.client.Task;
import io.slipway.client.json.Json;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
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

    private static Pod pod(String name, String volume) {
        return new Pod(Json.parse("""
            {"id":"/%1$s","spec":{"volumes":[%2$s]},
             "instances":[{"agentHostname":"a1","id":"%1$s.1"}]}""".formatted(name, volume)));
    }

    @Test
    void podsWithPersistentVolumesStopLikeApps() {
        Workloads pods =
                new Workloads(List.of(), List.of(), List.of(pod("db", "{\"persistent\":{}}"), pod("web", "{}")));

        assertThat(pods.tiedPodInstances("a1")).isEqualTo(Map.of("db.1", "/db"));
        assertThat(pods.interrupted("a1")).containsExactly("/db");
        assertThat(pods.tiedPodInstances("a2")).isEmpty();
        assertThat(pods.interrupted("a2")).isEmpty();
    }

    @Test
    void expectsAsManyHealthyInstancesAsBeforeUnlessTheAppHasShrunk() {
        Map<String, Integer> before = web(3, 2).serving("a1");

        assertThat(web(3, 1).missing(before)).hasValue("/web has 1 of 2 healthy instances");
        assertThat(web(3, 2).missing(before)).isEmpty();
        assertThat(web(1, 1).missing(before)).isEmpty();
        assertThat(web(3, 2).serving("a2")).isEmpty();
    }

    @Test
    void theLastInstanceIsOnlySparedIfNoOtherHostCouldRunIt() {
        assertThat(web(1, 1).ableToSpare("a1", Set.of("/web"), false).apps()).isEmpty();
        assertThat(web(1, 1).ableToSpare("a1", Set.of("/web"), true).apps()).hasSize(1);
        assertThat(web(1, 1).ableToSpare("a1", Set.of(), true).apps()).isEmpty();
    }

    @Test
    void theOnlyAgentSparesAllInstances() {
        Workloads one = web(2, 2);
        Workloads two =
                new Workloads(one.apps(), Collections.nCopies(2, one.tasks().get(0)), List.of());

        assertThat(two.ableToSpare("a1", Set.of("/web"), true).apps()).hasSize(1);
        assertThat(two.ableToSpare("a1", Set.of("/web"), false).apps()).isEmpty();
    }
}
