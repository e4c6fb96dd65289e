package io.slipway.scheduler;

import static io.slipway.scheduler.TestCluster.id;
import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.endpoints.AppView;
import io.slipway.endpoints.Endpoint;
import io.slipway.marathonapi.DeploymentInfo;
import io.slipway.marathonapi.ReadinessResult;
import io.slipway.scheduler.operations.SchedulerApi;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A deployment goes on only when its new instances are ready. */
class ReadinessTest {
    private static final String BIG = "cpus:16;mem:16384;disk:10000;ports:[31000-31999]";
    private static final String CHECK =
            ",'readinessChecks':[{'name':'warm','portName':'api','intervalSeconds':2,'timeoutSeconds':1}]";

    private final TestCluster cluster = TestCluster.with(BIG);

    private void put(String command, String check) {
        cluster.put(
                "/web",
                "{'cmd':'" + command + "','cpus':0.1,'mem':32,'instances':2,'portDefinitions':[{'name':'api'}],"
                        + "'upgradeStrategy':{'minimumHealthCapacity':1,'maximumOverCapacity':0.5}" + check + "}");
    }

    private List<FakeTasks.FakeTask> live(String command) {
        return cluster.master.tasks.live("web").stream()
                .filter(task -> command.equals(task.info.command().value()))
                .toList();
    }

    @Test
    void anOldInstanceStaysUntilItsReplacementIsReadyAlsoAcrossRestarts() {
        put("old", "");
        cluster.untilDone();

        put("new", CHECK);
        cluster.advance(Duration.ofMinutes(1));
        cluster.crashAndRestart();
        cluster.advance(Duration.ofMinutes(1));
        cluster.takeSnapshots();
        cluster.crashAndRestart();
        cluster.advance(Duration.ofMinutes(1));

        assertThat(live("old")).hasSize(2);
        assertThat(live("new")).hasSize(1);
        DeploymentInfo waiting = cluster.snapshot().deployments().get(0);
        assertThat(waiting.reasonsInWords())
                .anyMatch(reason -> reason.contains("1 runs but does not pass its readiness check yet (answered 503)"));
        assertThat(waiting.currentActions().get(0).readinessCheckResults())
                .containsExactly(new ReadinessResult(
                        "warm", live("new").get(0).info.taskId().value(), false, null));
        assertThat(cluster.scheduler().endpoints().apps().get(id("/web")).endpoints())
                .filteredOn(endpoint -> endpoint.state() == Endpoint.State.READY)
                .hasSize(2);

        cluster.master.tasks.makeReady(live("new").get(0));
        cluster.advance(Duration.ofMinutes(1));
        assertThat(live("old")).hasSize(1);
        live("new").forEach(cluster.master.tasks::makeReady);
        cluster.untilDone();

        assertThat(live("old")).isEmpty();
        assertThat(cluster.snapshot().readiness(id("/web")))
                .as("only during a deployment")
                .isEmpty();
    }

    @Test
    void instancesThatNeverGotReadyStillCountWhenTheyAreReplaced() {
        put("old", CHECK);
        cluster.advance(Duration.ofMinutes(1));

        cluster.await(cluster.api()
                .updateApps(
                        List.of(TestCluster.update("/web", "{'cmd':'new'}")),
                        SchedulerApi.AppMode.PUT_PARTIAL,
                        TestCluster.FORCE));
        cluster.advance(Duration.ofMinutes(1));

        assertThat(live("old")).hasSize(2);
    }

    @Test
    void plansCountTheSameInstancesAsDeployments() {
        put("new", CHECK);
        cluster.until(() -> cluster.running("/web") == 2);
        cluster.master.tasks.makeReady(live("new").get(0));
        cluster.advance(Duration.ofMinutes(1));

        AppView view = cluster.scheduler().view().app(id("/web")).join().orElseThrow();
        assertThat(view.members()).extracting(AppView.Member::serving).containsExactlyInAnyOrder(true, false);
        assertThat(view.members().get(0).ports()).containsOnlyKeys("api");

        cluster.scheduler().close();
        cluster.advance(Duration.ofSeconds(1));
        assertThat(cluster.scheduler().view().app(id("/web")))
                .as("it does not lead")
                .isCompletedExceptionally();
    }
}
