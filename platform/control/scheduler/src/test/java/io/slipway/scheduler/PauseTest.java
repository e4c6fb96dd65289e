package io.slipway.scheduler;

import static io.slipway.scheduler.TestCluster.PLAIN;
import static io.slipway.scheduler.TestCluster.id;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.marathonapi.Task;
import io.slipway.mesosapi.TaskState;
import io.slipway.scheduler.FakeTasks.Behaviour;
import io.slipway.scheduler.FakeTasks.FakeTask;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** An operator stops an instance to look into it, and everything that it has stays reserved. */
class PauseTest {
    private static final String BIG = "cpus:16;mem:16384;disk:10000;ports:[31000-31999]";
    private static final String DB = "{'cmd':'run-db','cpus':0.1,'mem':32,'instances':2,'portDefinitions':[{'port':0}],"
            + "'healthChecks':[{'protocol':'MESOS_TCP','portIndex':0}],"
            + "'container':{'type':'MESOS','volumes':[{'containerPath':'data','mode':'RW','persistent':{'size':100}}]}}";

    private final TestCluster cluster = TestCluster.with(BIG, BIG);

    @AfterEach
    void holdsInvariants() {
        assertThat(cluster.master.tasks.violations).isEmpty();
    }

    private Task node(int index) {
        return cluster.snapshot().tasks(id("/db")).stream()
                .filter(task -> task.instanceIndex() == index)
                .findFirst()
                .orElseThrow();
    }

    private boolean isIdle(int index) {
        return cluster.snapshot().tasks(id("/db")).stream()
                .anyMatch(task -> task.instanceIndex() == index && task.paused() && task.isRunning());
    }

    private String command(Task task) {
        return cluster.master.tasks.all().stream()
                .filter(each -> each.info.taskId().value().equals(task.id()))
                .map(each -> each.info.command().value())
                .findFirst()
                .orElseThrow();
    }

    private void pause(int index, boolean pause) {
        assertThat(cluster.await(cluster.api().pause(id("/db"), index, pause, PLAIN)))
                .isTrue();
    }

    @Test
    void aPausedInstanceKeepsItsPlaceUntilItIsResumed() {
        cluster.put("/db", DB);
        cluster.untilDone();
        Task before = node(1);
        pause(1, true);
        cluster.until(() -> isIdle(1));
        Task idle = node(1);
        assertThat(command(idle)).startsWith("exec sleep");
        assertThat(idle.host()).isEqualTo(before.host());
        assertThat(idle.ports()).isEqualTo(before.ports());
        assertThat(idle.localVolumes()).isEqualTo(before.localVolumes());
        assertThat(cluster.scheduler().endpoints().apps().get(id("/db")).endpoints())
                .as("nobody sends requests to it")
                .extracting(endpoint -> endpoint.taskId())
                .containsExactly(node(0).id());
        assertThat(cluster.await(cluster.api().pause(id("/db"), 1, true, PLAIN)))
                .as("it is paused already")
                .isFalse();

        cluster.takeSnapshots();
        cluster.crashAndRestart();
        cluster.until(() -> cluster.api().isLeading() && isIdle(1));
        cluster.advance(Duration.ofMinutes(10));
        assertThat(node(1).id()).as("nothing restarts it").isEqualTo(idle.id());
        cluster.master.tasks.all().stream()
                .filter(FakeTask::live)
                .filter(task -> task.info.taskId().value().equals(idle.id()))
                .findFirst()
                .ifPresent(task -> cluster.master.tasks.end(task, TaskState.TASK_FAILED, "lost power", 1));
        cluster.until(() -> isIdle(1) && !node(1).id().equals(idle.id()));

        pause(1, false);
        cluster.until(() -> cluster.running("/db") == 2 && node(1).isHealthy());
        assertThat(command(node(1))).isEqualTo("run-db");
        assertThat(node(1).localVolumes()).isEqualTo(before.localVolumes());
    }

    @Test
    void anInstanceThatFailsAgainAndAgainCanBePausedAtOnce() {
        cluster.master.tasks.behaviour =
                task -> task.command().value().equals("run-db") ? Behaviour.FAIL : Behaviour.RUN;
        cluster.put("/db", DB);
        cluster.advance(Duration.ofMinutes(20));
        assertThat(cluster.running("/db")).isZero();
        pause(0, true);
        cluster.until(() -> isIdle(0), Duration.ofSeconds(5));
        assertThat(node(0).lastFailures()).isNotEmpty();
    }

    @Test
    void aDeploymentWaitsForAPausedInstance() {
        cluster.put("/db", DB);
        cluster.untilDone();
        pause(0, true);
        cluster.until(() -> isIdle(0));
        cluster.put("/db", "{'cmd':'run-db --new'}");
        cluster.advance(Duration.ofMinutes(10));
        assertThat(cluster.snapshot().deployments()).hasSize(1);
        assertThat(cluster.snapshot().deployments().get(0).reasonsInWords().toString())
                .contains("1 is paused until somebody resumes it");
        pause(0, false);
        cluster.untilDone();
        assertThat(List.of(command(node(0)), command(node(1)))).containsOnly("run-db --new");
    }

    @Test
    void refusesAnInstanceThatDoesNotExist() {
        cluster.put("/db", DB);
        assertThatThrownBy(() -> cluster.await(cluster.api().pause(id("/db"), 7, true, PLAIN)))
                .hasMessageContaining("has no instance with the index 7");
        assertThatThrownBy(() -> cluster.await(cluster.api().pause(id("/no"), 0, true, PLAIN)))
                .hasMessageContaining("'/no' does not exist");
    }
}
