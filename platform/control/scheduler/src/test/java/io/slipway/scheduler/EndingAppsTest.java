package io.slipway.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.json.Json;
import io.slipway.marathonapi.AppRequests;
import io.slipway.mesosapi.TaskState;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Apps whose instances stay ended after the exit code 0. */
class EndingAppsTest {
    private static final String APP = "{'id':'/seed','cmd':'%s','cpus':0.1,'labels':{'SLIPWAY_MAY_END':'true'}%s}";
    private static final String CHECK = ",'healthChecks':[{'protocol':'COMMAND','command':{'value':'true'}}]";

    private final TestCluster cluster = TestCluster.with("cpus:4;mem:4096;disk:10000;ports:[31000-31999]");

    private void release(String strategy, String apps) {
        String json = "{'strategy':'" + strategy + "','maxFailures':1,'apps':[" + apps + "]}";
        cluster.await(cluster.api()
                .release(new AppRequests().release(Json.parse(json.replace('\'', '"'))), TestCluster.PLAIN));
    }

    private void end(TaskState state) {
        cluster.until(() -> cluster.running("/seed") == 1);
        cluster.master.tasks.end(
                cluster.master.tasks.live("seed").get(0), state, "exited", state == TaskState.TASK_FINISHED ? 0 : 1);
        cluster.advance(Duration.ofSeconds(30));
    }

    private void assertLiveAfter(int runs) {
        cluster.until(
                () -> cluster.snapshot().releases().stream()
                        .allMatch(one -> one.status().state().isEnd()),
                Duration.ofHours(1));
        assertThat(cluster.snapshot().releases())
                .extracting(one -> one.status().state().text())
                .containsOnly("live");
        assertThat(cluster.master.tasks.launched("seed")).hasSize(runs);
        assertThat(cluster.snapshot().queue()).isEmpty();
        assertThat(cluster.snapshot().lastFailure(TestCluster.id("/seed"))).isEmpty();
        assertThat(cluster.scheduler()
                        .snapshot()
                        .wanted(cluster.snapshot()
                                .root()
                                .runSpec(TestCluster.id("/seed"))
                                .orElseThrow()))
                .isZero();
    }

    @Test
    void anEndCompletesTheReleaseAndOutlastsFailovers() {
        String apps = APP.formatted("one", CHECK) + ",{'id':'/web','cmd':'serve','dependencies':['/seed']}";
        release("rolling", apps);
        end(TaskState.TASK_FINISHED);
        for (int i = 0; i < 2; i++) {
            cluster.crashAndRestart();
            cluster.advance(Duration.ofMinutes(2));
            cluster.takeSnapshots();
            cluster.time.settle();
        }
        release("rolling", apps);
        assertLiveAfter(1);
        assertThat(cluster.running("/web")).isOne();
    }

    @ParameterizedTest
    @ValueSource(strings = {"rolling", "blue-green"})
    void aNewVersionRunsOnce(String strategy) {
        release("rolling", APP.formatted("one", ""));
        end(TaskState.TASK_FINISHED);
        release(strategy, APP.formatted("two", ""));
        end(TaskState.TASK_FINISHED);
        assertLiveAfter(2);
    }

    @Test
    void aRestartRunsItOnItsData() {
        release(
                "rolling",
                APP.formatted(
                        "one",
                        ",'container':{'type':'MESOS','volumes':[{'containerPath':'d','mode':'RW','persistent':{'size':10}}]}"));
        end(TaskState.TASK_FINISHED);
        cluster.await(cluster.api().restartApp(TestCluster.id("/seed"), TestCluster.PLAIN));
        end(TaskState.TASK_FINISHED);
        assertLiveAfter(2);
        assertThat(cluster.scheduler().snapshot().volumes()).hasSize(1);
        cluster.await(cluster.api().deleteApp(TestCluster.id("/seed"), false, TestCluster.PLAIN));
        cluster.untilDone();
        assertThat(cluster.scheduler().snapshot().instances()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"TASK_FAILED", "TASK_KILLED", "TASK_GONE"})
    void anyOtherEndIsReplaced(TaskState state) {
        cluster.put("/seed", APP.formatted("one", ""));
        end(state);
        assertThat(cluster.running("/seed")).isOne();
    }

    @Test
    void anAppWithoutTheLabelIsReplaced() {
        cluster.put("/seed", "{'cmd':'one'}");
        end(TaskState.TASK_FINISHED);
        assertThat(cluster.running("/seed")).isOne();
    }
}
