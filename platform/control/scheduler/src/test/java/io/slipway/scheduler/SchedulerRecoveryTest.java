package io.slipway.scheduler;

import static io.slipway.scheduler.TestCluster.PLAIN;
import static io.slipway.scheduler.TestCluster.id;
import static io.slipway.scheduler.TestCluster.update;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.marathonapi.Task;
import io.slipway.mesosapi.Call;
import io.slipway.mesosapi.TaskState;
import io.slipway.runtime.loop.Failures;
import io.slipway.scheduler.FakeTasks.FakeTask;
import io.slipway.scheduler.deployment.Answered;
import io.slipway.scheduler.operations.SchedulerApi.AppMode;
import io.slipway.scheduler.operations.SchedulerApi.Deployment;
import io.slipway.scheduler.operations.SchedulerApi.Options;
import io.slipway.testing.SlowTest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class SchedulerRecoveryTest {
    private static final String BIG = "cpus:16;mem:16384;disk:10000;ports:[31000-31999]";
    private static final String CHECKED =
            "'cmd':'sleep 100','cpus':0.1,'mem':32,'healthChecks':[{'protocol':'COMMAND','command':{'value':'true'}}]";

    private final TestCluster cluster = TestCluster.with(BIG, BIG);

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void recoversRunningTasksWithoutRestartingThem(boolean snapshot) {
        cluster.put("/web", "{" + CHECKED + ",'instances':5}");
        cluster.untilDone();
        List<Task> before = cluster.snapshot().tasks(id("/web"));
        String framework = cluster.snapshot().frameworkId().orElseThrow();
        if (snapshot) {
            cluster.takeSnapshots();
            cluster.advance(Duration.ofSeconds(1));
        }
        cluster.crashAndRestart();
        cluster.until(() -> cluster.api().isLeading() && cluster.count("scheduler_reregistered_event") == 1);
        assertThat(cluster.snapshot().tasks(id("/web")))
                .as("health is known before any status update")
                .isEqualTo(before);
        cluster.advance(Duration.ofMinutes(1));
        assertThat(cluster.snapshot().tasks(id("/web"))).isEqualTo(before);
        assertThat(cluster.master.tasks.launched("web")).hasSize(5);
        assertThat(cluster.snapshot().frameworkId()).contains(framework);
        assertThat(cluster.snapshot().appVersions(id("/web"))).hasSize(1);
    }

    @Test
    void nextTermFinishesWhatTheLastOneAccepted() {
        cluster.until(() -> cluster.count("scheduler_registered_event") == 1);
        var accepted = create(PLAIN);
        cluster.api().abdicate();

        assertThat(cluster.await(accepted).created()).containsExactly(id("/web"));
        cluster.untilDone();
        cluster.advance(Duration.ofMinutes(1));

        assertThat(cluster.count("scheduler_reregistered_event")).isEqualTo(1);
        assertThat(cluster.master.tasks.launched("web"))
                .hasSize(cluster.snapshot().root().app(id("/web")).orElseThrow().instances());
    }

    /** Repeats a request, as a front door does when the leader stops before it answered. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void repeatedRequestGetsTheSameAnswerAndTakesEffectOnce(boolean snapshot) {
        Options keyed = new Options(false, false, new Answered.Request("k1", "digest"));
        Deployment first = cluster.await(create(keyed));
        cluster.untilDone();
        if (snapshot) {
            cluster.takeSnapshots();
            cluster.advance(Duration.ofSeconds(1));
        }
        cluster.crashAndRestart();
        cluster.until(() -> cluster.api().isLeading());

        Deployment again = cluster.await(create(keyed));

        assertThat(again.id()).isEqualTo(first.id());
        assertThat(again.version()).isEqualTo(first.version());
        assertThat(again.created()).containsExactly(id("/web"));
        assertThat(cluster.snapshot().appVersions(id("/web"))).hasSize(1);
        assertThatThrownBy(() -> cluster.await(create(new Options(false, false, new Answered.Request("k1", "other")))))
                .hasMessageContaining("belongs to another request");
        assertThatThrownBy(() -> cluster.await(create(PLAIN))).hasMessageContaining("already exists");
    }

    private CompletableFuture<Deployment> create(Options options) {
        return cluster.api().updateApps(List.of(update("/web", "{" + CHECKED + "}")), AppMode.CREATE, options);
    }

    @Test
    void publishesTheWholeStateWhenItBecomesTheLeader() {
        cluster.put("/web", "{" + CHECKED + ",'instances':2}");
        cluster.untilDone();
        cluster.crashAndRestart();
        while (!cluster.api().isLeading()) {
            assertThat(cluster.time.step()).isTrue();
        }
        assertThat(cluster.snapshot().tasks(id("/web"))).hasSize(2);
    }

    @Test
    void followerPublishesReplicatedRecords() {
        cluster.put("/web", "{" + CHECKED + ",'instances':2}");
        cluster.untilDone();
        List<Task> before = cluster.snapshot().tasks(id("/web"));
        CompletableFuture<?> doubtful =
                cluster.api().updateApps(List.of(update("/more", "{" + CHECKED + "}")), AppMode.CREATE, PLAIN);
        cluster.log().loseLeadership(0);
        cluster.advance(Duration.ofSeconds(5));

        assertThat(doubtful).isCompletedExceptionally();
        assertThat(cluster.api().isLeading()).isFalse();
        assertThat(cluster.snapshot().tasks(id("/web"))).isEqualTo(before);
        assertThat(cluster.snapshot().root().app(id("/more"))).isEmpty();
    }

    @Test
    void sendsNoCallBeforeItsRecordsAreDurable() {
        String volume = ",'container':{'type':'MESOS','volumes':[{'containerPath':'data','mode':'RW',"
                + "'persistent':{'size':100}}]}";
        cluster.put("/db", "{" + CHECKED + volume + ",'instances':2}");
        cluster.untilDone();
        cluster.slowDisk(Duration.ofMinutes(5));
        CompletableFuture<?> deleted = cluster.api().deleteApp(id("/db"), true, PLAIN);
        CompletableFuture<?> created =
                cluster.api().updateApps(List.of(update("/more", "{" + CHECKED + "}")), AppMode.CREATE, PLAIN);
        cluster.master.calls.clear();
        cluster.advance(Duration.ofSeconds(15));
        cluster.master.disconnect(null);
        cluster.advance(Duration.ofMinutes(3));

        assertThat(deleted).isNotDone();
        assertThat(created).isNotDone();
        assertThat(cluster.master.calls).noneMatch(call -> call instanceof Call.Kill);
        assertThat(cluster.master.calls).noneMatch(call -> call instanceof Call.DestroyVolumes);
        assertThat(cluster.master.calls).noneMatch(SchedulerRecoveryTest::asksAboutMore);

        cluster.slowDisk(Duration.ZERO);
        cluster.until(() -> created.isDone() && deleted.isDone(), Duration.ofMinutes(10));
        cluster.untilDone();
        assertThat(cluster.master.tasks.live("db")).isEmpty();
        assertThat(cluster.running("/more")).isEqualTo(1);
        assertThat(cluster.master.destroyed).isNotEmpty();
    }

    /**
     * After a new subscription, the call that destroys a volume waits for the log; then the connection with this call
     * breaks.
     */
    @Test
    void forgetsAVolumeOnlyAfterTheMasterGotTheDestroyCall() {
        String volume = ",'container':{'type':'MESOS','volumes':[{'containerPath':'data','mode':'RW',"
                + "'persistent':{'size':100}}]}";
        cluster.put("/db", "{" + CHECKED + volume + "}");
        cluster.untilDone();
        cluster.await(cluster.api().deleteApp(id("/db"), true, PLAIN));
        cluster.untilDone();
        cluster.master.destroyed.clear();
        cluster.slowDisk(Duration.ofSeconds(90));
        CompletableFuture<?> unused = cluster.api()
                .updateApps(List.of(update("/other", "{'cmd':'sleep 1','instances':0}")), AppMode.CREATE, PLAIN);
        cluster.time.settle();
        cluster.master.disconnect(null);
        List<Call> said = new ArrayList<>();
        cluster.master.lost = call -> call instanceof Call.DestroyVolumes && said.add(call);
        cluster.until(() -> !said.isEmpty(), Duration.ofMinutes(5));
        cluster.master.disconnect(null);
        cluster.master.lost = call -> false;
        cluster.slowDisk(Duration.ZERO);

        cluster.advance(Duration.ofMinutes(5));
        assertThat(cluster.master.destroyed).isNotEmpty();
    }

    private static boolean asksAboutMore(Call call) {
        return call instanceof Call.Reconcile asked
                && asked.tasks().stream().anyMatch(task -> task.taskId().value().startsWith("more"));
    }

    @Test
    void rejectsChangesWhileTheLogIsOverloaded() {
        cluster.limitWaitingChanges(20);
        List<CompletableFuture<?>> answers = new ArrayList<>();
        for (int i = 0; i < 40; i++) {
            answers.add(cluster.api()
                    .updateApps(List.of(update("/app" + i, "{'cmd':'sleep 1','instances':0}")), AppMode.CREATE, PLAIN));
            cluster.time.settle();
        }
        assertThat(answers.get(0)).isNotDone();
        assertThat(answers).anyMatch(answer -> refused(answer));
        int taken = (int) answers.stream().filter(answer -> !refused(answer)).count();

        cluster.advance(Duration.ofSeconds(10));
        assertThat(cluster.snapshot().root().allApps())
                .as("all accepted apps exist")
                .hasSize(taken);
        CompletableFuture<?> again = cluster.api()
                .updateApps(List.of(update("/again", "{'cmd':'sleep 1','instances':0}")), AppMode.CREATE, PLAIN);
        cluster.advance(Duration.ofSeconds(1));
        assertThat(again).isCompleted();
    }

    private static boolean refused(CompletableFuture<?> answer) {
        return answer.handle((done, failure) ->
                        failure != null && Failures.cause(failure) instanceof RejectedExecutionException)
                .getNow(false);
    }

    @Test
    void reconcilesTasksThatEndedWhileItWasDown() {
        cluster.put("/web", "{" + CHECKED + ",'instances':3}");
        cluster.untilDone();
        cluster.crash();
        List<FakeTask> tasks = cluster.master.tasks.live("web");
        cluster.master.tasks.end(tasks.get(0), TaskState.TASK_FAILED, "died alone", 3);
        cluster.advance(Duration.ofSeconds(30));
        cluster.start();
        cluster.until(() -> cluster.running("/web") == 3
                && cluster.master.tasks.launched("web").size() == 4);
        cluster.advance(Duration.ofSeconds(15));
        assertThat(cluster.snapshot().lastFailure(id("/web")).orElseThrow().message())
                .isEqualTo("died alone");
    }

    @Test
    void replacesOnlyInstancesOfAnAgentLostWhileItWasDown() {
        cluster.put("/web", "{" + CHECKED + ",'instances':4}");
        cluster.untilDone();
        cluster.crash();
        cluster.master.lose("a1");
        cluster.start();
        cluster.until(() -> cluster.master.tasks.launched("web").size() == 6 && cluster.running("/web") == 4);
        cluster.advance(Duration.ofMinutes(1));
        assertThat(cluster.master.tasks.launched("web")).hasSize(6);
    }

    /**
     * Crashes the scheduler after each number of events of a deployment. The result is always the same as without a
     * crash.
     */
    @ParameterizedTest
    @MethodSource("steps")
    @SlowTest
    void deploymentsContinueAfterACrash(int steps) {
        cluster.put("/db", "{" + CHECKED + ",'instances':1}");
        cluster.put(
                "/web",
                "{" + CHECKED + ",'instances':3,'upgradeStrategy':{'minimumHealthCapacity':0.5,"
                        + "'maximumOverCapacity':0.0}}");
        cluster.untilDone();
        CompletableFuture<?> asked = cluster.api()
                .updateApps(
                        List.of(
                                update("/db", "{'cmd':'sleep 2'}"),
                                update("/web", "{'cmd':'sleep 3','instances':4,'dependencies':['/db']}")),
                        AppMode.PUT_PARTIAL,
                        PLAIN);
        for (int i = 0; i < steps; i++) {
            cluster.time.step();
        }
        boolean promised = asked.isDone();
        cluster.crashAndRestart();
        cluster.until(() -> cluster.count("scheduler_reregistered_event") >= 1);
        cluster.until(() -> cluster.snapshot().deployments().isEmpty());
        boolean changed = "sleep 3"
                .equals(cluster.snapshot().root().app(id("/web")).orElseThrow().cmd());
        assertThat(changed || !promised).as("confirmed changes are durable").isTrue();
        String expected = changed ? "sleep 3" : "sleep 100";
        cluster.until(() -> cluster.master.tasks.live("web").size() == (changed ? 4 : 3));
        assertThat(cluster.master.tasks.live("web"))
                .allMatch(task -> expected.equals(task.info.command().value()));
        assertThat(cluster.master.tasks.launched("db")).hasSize(changed ? 2 : 1);
        assertThat(cluster.master.tasks.violations).isEmpty();
    }

    static int[] steps() {
        return java.util.stream.IntStream.range(0, 160)
                .filter(i -> i % 2 == 0)
                .map(i -> i * 3)
                .toArray();
    }

    @Test
    void recoversAfterLosingLeadershipWithoutACrash() {
        cluster.put("/web", "{" + CHECKED + ",'instances':3}");
        cluster.untilDone();
        cluster.log().loseLeadership(0);
        cluster.until(() -> !cluster.api().isLeading());
        cluster.log().lead();
        cluster.until(() -> cluster.api().isLeading() && cluster.count("scheduler_reregistered_event") == 1);
        cluster.advance(Duration.ofSeconds(30));
        assertThat(cluster.running("/web")).isEqualTo(3);
        assertThat(cluster.master.tasks.launched("web")).hasSize(3);
    }

    @Test
    void repeatsALaunchThatNeverReachedTheMaster() {
        cluster.master.lost = call -> call instanceof io.slipway.mesosapi.Call.Accept;
        cluster.put("/web", "{" + CHECKED + "}");
        cluster.advance(Duration.ofSeconds(5));
        cluster.master.lost = call -> false;
        cluster.until(() -> cluster.running("/web") == 1, Duration.ofMinutes(5));
        assertThat(cluster.snapshot().tasks(id("/web")).get(0).id()).endsWith("._app.2");
    }
}
