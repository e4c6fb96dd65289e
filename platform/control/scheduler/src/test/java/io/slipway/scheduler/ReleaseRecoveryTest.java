package io.slipway.scheduler;

import static io.slipway.scheduler.TestCluster.FORCE;
import static io.slipway.scheduler.TestCluster.PLAIN;
import static io.slipway.scheduler.TestCluster.id;
import static io.slipway.scheduler.TestCluster.update;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.marathonapi.ReleasePolicy;
import io.slipway.marathonapi.ReleaseRequest;
import io.slipway.mesosapi.Call;
import io.slipway.mesosapi.TaskState;
import io.slipway.scheduler.FakeTasks.Behaviour;
import io.slipway.scheduler.FakeTasks.FakeTask;
import io.slipway.scheduler.deployment.Answered;
import io.slipway.scheduler.operations.SchedulerApi.AppMode;
import io.slipway.scheduler.operations.SchedulerApi.Options;
import io.slipway.scheduler.operations.SchedulerApi.StartedRelease;
import io.slipway.scheduler.release.Release;
import io.slipway.scheduler.release.ReleaseStatus.Problem;
import io.slipway.scheduler.release.ReleaseStatus.State;
import io.slipway.testing.SlowTest;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Releases end as they would have, whenever the scheduler dies. */
@SlowTest
class ReleaseRecoveryTest {
    private static final String BIG = "cpus:16;mem:16384;disk:10000;ports:[31000-31999]";
    private static final String CHECKED = "'cpus':0.1,'mem':32,'instances':2,'maxLaunchDelaySeconds':1,"
            + "'healthChecks':[{'protocol':'COMMAND','command':{'value':'true'}}]}";
    private static final int EVENTS = 40;
    private static final String OLD = "{'cmd':'old'," + CHECKED;
    private static final String NEW = "{'cmd':'new'," + CHECKED;

    private final TestCluster cluster = TestCluster.with(BIG, BIG);

    @BeforeEach
    void theOldVersionRuns() {
        cluster.put("/web", OLD);
        cluster.untilDone();
        cluster.advance(Duration.ofSeconds(5));
    }

    /** When the scheduler dies: after each few events of the first seconds, then every few seconds until it is late. */
    static int[] moments() {
        return IntStream.range(0, EVENTS + 20).toArray();
    }

    private void pass(int moment) {
        for (int i = 0; i < 5 * Math.min(moment, EVENTS); i++) {
            cluster.time.step();
        }
        cluster.advance(Duration.ofSeconds(4L * Math.max(0, moment - EVENTS)));
    }

    private void newVersion(Behaviour behaviour) {
        cluster.master.tasks.behaviour = task -> task.command().value().equals("new") ? behaviour : Behaviour.RUN;
    }

    private CompletableFuture<StartedRelease> release(String app, boolean autoRollback, Options options) {
        ReleasePolicy how = new ReleasePolicy(
                ReleasePolicy.Strategy.ROLLING, autoRollback, Duration.ofSeconds(60), 3, Duration.ofSeconds(5));
        return cluster.api().release(new ReleaseRequest(List.of(update(app, NEW)), how), options);
    }

    private Release only() {
        assertThat(cluster.snapshot().releases()).hasSize(1);
        return cluster.snapshot().releases().get(0);
    }

    /** Begins a release, dies on the way, and returns how the release ended. */
    private Release after(int moment, String app, boolean autoRollback) {
        cluster.await(release(app, autoRollback, PLAIN));
        die(moment);
        return ended();
    }

    private void die(int moment) {
        pass(moment);
        if (moment % 2 == 0) {
            cluster.takeSnapshots();
            cluster.time.settle();
        }
        cluster.crashAndRestart();
        cluster.until(() -> cluster.api().isLeading());
    }

    private Release ended() {
        cluster.until(() -> only().status().state().isEnd(), Duration.ofMinutes(10));
        cluster.untilDone();
        assertThat(cluster.master.tasks.violations).isEmpty();
        assertThat(only().plan().before()).isEmpty();
        return only();
    }

    private void assertRuns(String command) {
        cluster.until(() -> cluster.master.tasks.live("web").size() == 2);
        assertThat(cluster.master.tasks.live("web"))
                .allMatch(task -> command.equals(task.info.command().value()));
    }

    @ParameterizedTest
    @MethodSource("moments")
    void getsLive(int moment) {
        Release release = after(moment, "/web", true);

        assertThat(release.status().state()).isEqualTo(State.LIVE);
        assertThat(release.status().problem()).isNull();
        assertRuns("new");
    }

    @ParameterizedTest
    @MethodSource("moments")
    void isRolledBackWhenItFails(int moment) {
        newVersion(Behaviour.FAIL);
        List<FakeTask> before = cluster.master.tasks.live("web");
        Release release = after(moment, "/web", true);

        assertThat(release.status().state()).isEqualTo(State.ROLLED_BACK);
        assertThat(release.status().problem().message()).endsWith("tasks of the new version failed");
        assertThat(release.status().deployments()).hasSize(2);
        assertThat(before).as("the old tasks have served all the time").allMatch(FakeTask::live);
        assertRuns("old");
    }

    @ParameterizedTest
    @MethodSource("moments")
    @SlowTest
    void isRolledBackWhenItIsLate(int moment) {
        newVersion(Behaviour.RUN_UNHEALTHY);
        Release release = after(moment, "/web", true);

        assertThat(release.status().state()).isEqualTo(State.ROLLED_BACK);
        assertThat(release.status().problem().kind()).isEqualTo(Problem.Kind.LATE);
        assertRuns("old");
    }

    @ParameterizedTest
    @MethodSource("moments")
    @SlowTest
    void isLateAndStaysWhenNobodyWantsItBack(int moment) {
        newVersion(Behaviour.RUN_UNHEALTHY);
        cluster.await(release("/web", false, PLAIN));
        die(moment);
        cluster.until(() -> only().status().state().isEnd());

        assertThat(only().status().state()).isEqualTo(State.FAILED);
        assertThat(only().status().problem().kind()).isEqualTo(Problem.Kind.LATE);
        assertThat(cluster.snapshot().deployments()).hasSize(1);
    }

    @ParameterizedTest
    @MethodSource("moments")
    @SlowTest
    void isOvertaken(int moment) {
        newVersion(Behaviour.RUN_UNHEALTHY);
        cluster.await(release("/web", true, PLAIN));
        pass(moment / 2);
        cluster.await(
                cluster.api().updateApps(List.of(update("/web", "{'cmd':'newest'}")), AppMode.PUT_PARTIAL, FORCE));
        die(moment / 3);

        assertThat(ended().status().state()).isEqualTo(State.FAILED);
        assertThat(only().status().problem().kind()).isEqualTo(Problem.Kind.OVERTAKEN);
        assertRuns("newest");
    }

    @ParameterizedTest
    @MethodSource("moments")
    @SlowTest
    void anAppThatWasNotThereIsRemovedAgain(int moment) {
        newVersion(Behaviour.FAIL);
        Release release = after(moment, "/shop/more", true);

        assertThat(release.status().state()).isEqualTo(State.ROLLED_BACK);
        assertThat(cluster.snapshot().root().app(id("/shop/more"))).isEmpty();
        assertThat(cluster.snapshot().root().group(id("/shop"))).isEmpty();
        assertRuns("old");
    }

    @ParameterizedTest
    @MethodSource("moments")
    @SlowTest
    void aFailoverDuringTheRollbackChangesNothing(int moment) {
        newVersion(Behaviour.FAIL);
        cluster.await(release("/web", true, PLAIN));
        cluster.until(() -> only().status().state() == State.ROLLING_BACK);
        die(moment / 2);

        assertThat(ended().status().state()).isEqualTo(State.ROLLED_BACK);
        assertThat(only().status().deployments()).hasSize(2);
        assertRuns("old");
    }

    /** A new master hears of tasks that ended meanwhile when their agents come back to it. */
    @Test
    void isNotJudgedByWhatWasBeforeTheFailover() {
        ReleasePolicy how = new ReleasePolicy(
                ReleasePolicy.Strategy.ROLLING, true, Duration.ofSeconds(60), 3, Duration.ofSeconds(5));
        ReleaseRequest request =
                new ReleaseRequest(List.of(update("/web", "{'cmd':'new','cpus':0.1,'mem':32,'instances':2}")), how);
        cluster.await(cluster.api().release(request, PLAIN));
        cluster.untilDone();
        cluster.crash();
        cluster.master.tasks.live("web").forEach(task -> cluster.master.tasks.end(task, TaskState.TASK_FAILED, "x", 1));
        cluster.advance(Duration.ofSeconds(10));
        cluster.until(() -> cluster.time.now().getEpochSecond() % 10 == 7); // agents report again every 10 s
        cluster.master.lost = call -> call instanceof Call.Reconcile;
        cluster.start();
        cluster.until(() -> cluster.api().isLeading());
        cluster.until(() -> only().status().state().isEnd());

        assertThat(only().status().state()).isEqualTo(State.LIVE);
        assertThat(only().status().failures()).isEqualTo(2);
        assertRuns("new");
    }

    @Test
    void theSameRequestBeginsOneRelease() {
        Options keyed = new Options(false, false, new Answered.Request("k1", "digest"));
        StartedRelease first = cluster.await(release("/web", true, keyed));
        die(0);

        assertThat(cluster.await(release("/web", true, keyed)).release()).isEqualTo(first.release());
        assertThat(ended().id()).isEqualTo(first.release());
    }

    @Test
    void theNumberOfInstancesIsNobodysRelease() {
        newVersion(Behaviour.FAIL);
        cluster.await(release("/web", true, PLAIN));
        cluster.await(cluster.api().updateApps(List.of(update("/web", "{'instances':3}")), AppMode.PUT_PARTIAL, FORCE));

        assertThat(ended().status().state()).isEqualTo(State.ROLLED_BACK);
        cluster.until(() -> cluster.running("/web") == 3);
        assertThat(cluster.master.tasks.live("web"))
                .allMatch(task -> "old".equals(task.info.command().value()));
    }

    /** Ending that deployment would leave the other app half replaced. */
    @Test
    void endsNoDeploymentOfOtherAppsToRollBack() {
        cluster.put("/other", OLD);
        cluster.untilDone();
        cluster.master.tasks.behaviour = task -> task.command().value().equals("new")
                ? Behaviour.FAIL
                : task.command().value().equals("stuck") ? Behaviour.RUN_UNHEALTHY : Behaviour.RUN;
        cluster.await(release("/web", true, PLAIN));
        String both = cluster.await(cluster.api()
                        .updateApps(
                                List.of(update("/web", "{'instances':3}"), update("/other", "{'cmd':'stuck'}")),
                                AppMode.PUT_PARTIAL,
                                FORCE))
                .id();
        cluster.until(() -> only().status().state().isEnd());

        assertThat(only().status().state()).isEqualTo(State.ROLLBACK_FAILED);
        assertThat(only().status().rollbackProblem().message()).contains("deployment " + both);
        assertThat(cluster.snapshot().deployments()).hasSize(1);
    }

    @Test
    void canBeAbortedWithRollback() {
        newVersion(Behaviour.RUN_UNHEALTHY);
        String id = cluster.await(release("/web", false, PLAIN)).release();
        cluster.advance(Duration.ofSeconds(3));
        cluster.await(cluster.api().abortRelease(id, true, PLAIN));

        assertThatThrownBy(() -> cluster.await(cluster.api().abortRelease(id, true, PLAIN)))
                .hasMessageContaining("is being rolled back already");
        assertThat(ended().status().state()).isEqualTo(State.ROLLED_BACK);
        assertRuns("old");
        assertThatThrownBy(() -> cluster.await(cluster.api().abortRelease(id, true, PLAIN)))
                .hasMessageContaining("has ended already: it is rolled-back");
        assertThatThrownBy(() -> cluster.await(cluster.api().abortRelease("x", true, PLAIN)))
                .hasMessageContaining("does not exist");
    }

    @Test
    void canBeAbortedAsItIs() {
        newVersion(Behaviour.RUN_UNHEALTHY);
        String id = cluster.await(release("/web", true, PLAIN)).release();
        cluster.advance(Duration.ofSeconds(3));
        cluster.await(cluster.api().abortRelease(id, false, PLAIN));

        assertThat(only().status().state()).isEqualTo(State.FAILED);
        assertThat(only().status().problem().kind()).isEqualTo(Problem.Kind.ABORTED);
        assertThat(cluster.snapshot().deployments()).isEmpty();
        assertThat(cluster.snapshot().root().app(id("/web")).orElseThrow().cmd())
                .isEqualTo("new");
    }

    @Test
    void tellsEachChange() {
        newVersion(Behaviour.FAIL);
        cluster.await(release("/web", true, PLAIN));
        ended();

        assertThat(cluster.count("release_changed_event")).isEqualTo(3);
    }
}
