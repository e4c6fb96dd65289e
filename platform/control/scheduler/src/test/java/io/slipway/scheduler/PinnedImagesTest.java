package io.slipway.scheduler;

import static io.slipway.scheduler.TestCluster.PLAIN;
import static io.slipway.scheduler.TestCluster.id;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.json.Json;
import io.slipway.marathonapi.AppRequests;
import io.slipway.marathonapi.PodSpecs;
import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.RunSpecJson;
import io.slipway.marathonapi.Timestamps;
import io.slipway.mesosapi.TaskInfo;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A version keeps the image that it first ran, although the tag moves. */
class PinnedImagesTest {
    private static final String GOOD = "sha256:" + "a".repeat(64);
    private static final String BAD = "sha256:" + "b".repeat(64);
    private static final String APP =
            "{'id':'/web','cpus':0.1,'cmd':'one','container':{'type':'DOCKER','docker':{'image':'api','forcePullImage':true}}}";

    private final TestCluster cluster = new TestCluster();

    PinnedImagesTest() {
        cluster.master.agent(
                "a1", "cpus:16;mem:16384;disk:10000;ports:[31000-31999]", TaskInfo.ENGINE_ATTRIBUTE + ":docker");
    }

    private static JsonNode json(String text) {
        return Json.parse(text.replace('\'', '"'));
    }

    private RunSpec runThenMoveTheTag(Runnable create) {
        cluster.master.tasks.digest = GOOD;
        create.run();
        assertRuns(1, GOOD);
        cluster.master.tasks.digest = BAD;
        return cluster.snapshot().root().runSpec(id("/web")).orElseThrow();
    }

    private void assertRuns(int tasks, String digest) {
        cluster.untilDone();
        cluster.advance(Duration.ofSeconds(20));
        assertThat(cluster.master.tasks.all())
                .filteredOn(FakeTasks.FakeTask::live)
                .extracting(task -> task.image)
                .hasSize(tasks)
                .containsOnly("api@" + digest);
    }

    private String release(String app, String strategy) {
        return cluster.await(cluster.api()
                        .release(
                                new AppRequests().release(json("{'strategy':'" + strategy + "','apps':[" + app + "]}")),
                                PLAIN))
                .release();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void afterAnAbortAFailoverAndScaling(boolean snapshot) {
        runThenMoveTheTag(() -> release(APP, "rolling"));
        String canary = release(APP.replace("one", "two"), "canary");
        cluster.until(() -> cluster.running("/web") == 2);
        cluster.await(cluster.api().abortRelease(canary, true, PLAIN));
        assertRuns(1, GOOD);
        if (snapshot) {
            cluster.takeSnapshots();
            cluster.time.settle();
        }
        cluster.crashAndRestart();
        cluster.until(() -> cluster.api().isLeading());
        cluster.put("/web", "{'instances':3}");
        assertRuns(3, GOOD);
    }

    @Test
    void aRegistryIsToldOfEarlierVersionsAlsoOfARemovedApp() {
        runThenMoveTheTag(() -> release(APP, "rolling"));
        String templates = "'env':{'AGENTS':'image=r.example:5000/ci/java:21, http://r.example/page'},'cmd':'two'";
        release(APP.replace("'cmd':'one'", templates), "rolling");
        assertRuns(1, BAD);
        assertThat(cluster.await(cluster.scheduler().keptImages()).names())
                .containsOnly("api", "api@" + GOOD, "api@" + BAD, "r.example:5000/ci/java:21");

        cluster.await(cluster.api().deleteApp(id("/web"), false, PLAIN));
        cluster.untilDone();
        assertThat(cluster.await(cluster.scheduler().keptImages()).names()).contains("api");
    }

    @Test
    void aRollbackRestoresItAndTheSameFileDoesNot() {
        RunSpec first = runThenMoveTheTag(() -> release(APP, "rolling"));
        release(APP.replace("one", "two"), "rolling");
        assertRuns(1, BAD);
        release(RunSpecJson.write(first).toString(), "rolling");
        assertRuns(1, GOOD);

        release(APP.replace("one", "two"), "rolling");
        assertRuns(1, BAD);
        release(APP, "rolling");
        assertRuns(1, BAD);
    }

    @Test
    void aRestartTakesTheNewImageAndCanBeRolledBack() {
        RunSpec first = runThenMoveTheTag(() -> release(APP, "rolling"));
        cluster.await(cluster.api().restartApp(id("/web"), PLAIN));
        assertRuns(1, BAD);
        cluster.put("/web", "{'version':'" + Timestamps.format(first.version()) + "'}");
        assertRuns(1, GOOD);
    }

    private void putPod(String text, boolean create) {
        cluster.await(cluster.api().updatePod(PodSpecs.read(json(text), null).pod(), create, PLAIN));
    }

    @Test
    void alsoOfAPod() {
        String pod = "{'id':'/web','scaling':{'kind':'fixed','instances':1},'containers':["
                + "{'name':'one','resources':{'cpus':0.1,'mem':32},"
                + "'image':{'kind':'DOCKER','id':'api','forcePull':true}}]}";
        RunSpec first = runThenMoveTheTag(() -> putPod(pod, true));
        putPod(pod.replace("'instances':1", "'instances':2"), false);
        assertRuns(2, GOOD);
        putPod(pod.replace("one", "two"), false);
        assertRuns(1, BAD);
        putPod(RunSpecJson.write(first).toString(), false);
        assertRuns(1, GOOD);
    }
}
