package io.slipway.scheduler;

import static io.slipway.scheduler.TestCluster.FORCE;
import static io.slipway.scheduler.TestCluster.PLAIN;
import static io.slipway.scheduler.TestCluster.id;
import static io.slipway.scheduler.TestCluster.update;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.json.Json;
import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.AppRequests;
import io.slipway.marathonapi.ChangeReview;
import io.slipway.marathonapi.EnvValue;
import io.slipway.marathonapi.JobRunner;
import io.slipway.marathonapi.PathId;
import io.slipway.scheduler.operations.SchedulerApi.AppMode;
import io.slipway.scheduler.operations.SchedulerApi.KillMode;
import io.slipway.scheduler.release.Release;
import io.slipway.scheduler.release.ReleaseStatus.State;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Releases that wait for jobs, on simulated time. */
class ReleaseJobsTest {
    private static final String BIG = "cpus:16;mem:16384;disk:10000;ports:[31000-31999]";
    private static final String APP = "'cpus':0.1,'mem':32,'instances':2,'maxLaunchDelaySeconds':1,"
            + "'healthChecks':[{'protocol':'COMMAND','command':{'value':'true'}}]}";
    private static final String WEB = "{'id':'/web','cmd':'new','env':{'DB':'x'}," + APP;
    private static final String JOB = "{'from':'/web','cmd':'migrate','env':{'MODE':'y'},'timeoutSeconds':300}";

    private final TestCluster cluster = TestCluster.with(BIG, BIG);
    private final Runner runner = new Runner();

    private static final class Runner implements JobRunner {
        final Map<String, Report> runs = new HashMap<>();
        final List<AppDefinition> started = new ArrayList<>();

        @Override
        public void check(List<AppDefinition> jobs, ChangeReview review, boolean dryRun) {
            if (jobs.get(0).id().name().equals("foreign")) {
                throw new ApiError(403, "not yours");
            }
        }

        @Override
        public CompletableFuture<Report> start(String release, AppDefinition job) {
            if (runs.putIfAbsent(release + job.id(), new Report(false, false, "")) == null) {
                started.add(job);
            }
            return follow(release, job.id(), false);
        }

        @Override
        public CompletableFuture<Report> follow(String release, PathId job, boolean stop) {
            if (stop) {
                runs.remove(release + job);
            }
            return CompletableFuture.completedFuture(runs.getOrDefault(release + job, new Report(true, false, "gone")));
        }

        void end(boolean well) {
            runs.replaceAll((id, run) -> run.ended() ? run : new Report(true, well, well ? "" : "exit 3"));
        }
    }

    @BeforeEach
    void theOldVersionRuns() {
        cluster.scheduler().runJobsWith(runner);
        cluster.put("/web", "{'cmd':'old'," + APP);
        cluster.untilDone();
    }

    private void begin(String strategy, String apps, String jobs) {
        String json = "{'strategy':'" + strategy + "','timeoutSeconds':30,'apps':[" + apps + "],'jobs':[" + jobs + "]}";
        cluster.await(cluster.api().release(new AppRequests().release(Json.parse(json.replace('\'', '"'))), PLAIN));
    }

    private Release last() {
        List<Release> all = cluster.snapshot().releases();
        return all.get(all.size() - 1);
    }

    private List<String> commands(String app) {
        return cluster.master.tasks.live(app).stream()
                .map(task -> task.info.command().value())
                .toList();
    }

    private void pass() {
        cluster.advance(Duration.ofSeconds(20));
    }

    private void failOver() {
        cluster.crashAndRestart();
        cluster.scheduler().runJobsWith(runner);
        cluster.until(() -> cluster.api().isLeading());
    }

    private void assertEnds(State state, String command) {
        cluster.until(() -> last().status().state().isEnd(), Duration.ofHours(2));
        assertThat(last().status().state()).as("%s", last().status()).isEqualTo(state);
        cluster.untilDone();
        pass();
        assertThat(commands("web")).containsExactly(command, command);
        assertThat(last().status().jobs()).allMatch(job -> job.phase().isEnd());
        assertThat(cluster.master.tasks.violations).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"rolling", "blue-green", "canary"})
    void onlyTheOldVersionRunsUntilTheJobHasSucceeded(String strategy) {
        begin(strategy, WEB, JOB);
        failOver();
        pass();
        String task = cluster.master.tasks.live("web").get(0).info.taskId().value();
        cluster.await(cluster.api().killTasks(Set.of(task), KillMode.RESTART, PLAIN));
        pass();
        cluster.takeSnapshots();
        cluster.time.settle();
        failOver();
        pass();
        assertThat(commands("web")).containsExactly("old", "old");
        runner.end(true);
        assertEnds(State.LIVE, "new");
        assertThat(runner.started).singleElement().satisfies(job -> {
            assertThat(job.id()).hasToString("/web/release");
            assertThat(job.cmd()).isEqualTo("migrate");
            assertThat(job.env()).containsKeys("DB", "MODE");
            assertThat(job.healthChecks()).isEmpty();
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"rolling", "blue-green", "canary"})
    void aFailedJobRollsBackAndARetryRunsItAgain(String strategy) {
        var before = cluster.master.tasks.live("web");
        begin(strategy, WEB, JOB);
        pass();
        runner.end(false);
        assertEnds(State.ROLLED_BACK, "old");
        assertThat(last().status().problem().message()).isEqualTo("job web.release failed: exit 3");
        assertThat(cluster.master.tasks.live("web")).isEqualTo(before);

        cluster.await(cluster.api().retryRelease(last().id(), PLAIN));
        pass();
        assertThat(commands("web")).containsExactly("old", "old");
        runner.end(true);
        assertEnds(State.LIVE, "new");
        assertThat(runner.started).extracting(AppDefinition::cmd).containsExactly("migrate", "migrate");
    }

    @ParameterizedTest
    @ValueSource(strings = {"rolling", "canary"})
    void anAbortStopsTheJobAlsoAcrossAFailover(String strategy) {
        begin(strategy, WEB, JOB);
        pass();
        assertThatThrownBy(() -> cluster.await(cluster.api().abortRelease(last().id(), false, PLAIN)))
                .hasMessageContaining("waits for a job");
        assertThatThrownBy(() -> begin("rolling", WEB, "")).hasMessageContaining("waits for a job");
        cluster.await(cluster.api().abortRelease(last().id(), true, PLAIN));
        failOver();
        assertEnds(State.ROLLED_BACK, "old");
        assertThat(runner.runs).isEmpty();
    }

    @Test
    void aJobThatTakesTooLongIsStopped() {
        begin("rolling", WEB, JOB);
        assertEnds(State.ROLLED_BACK, "old");
        assertThat(last().status().problem().message()).endsWith("had not ended after 300 s");
        assertThat(runner.runs).isEmpty();
    }

    @Test
    void aRemovedRunIsNotStartedAgain() {
        begin("rolling", WEB, JOB);
        pass();
        runner.runs.clear();
        assertEnds(State.ROLLED_BACK, "old");
        assertThat(runner.started).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"rolling", "canary"})
    void jobsRunBetweenTheAppsOfAGroup(String strategy) {
        begin(
                strategy,
                WEB + ",{'id':'/disk','cmd':'disk'," + APP + ",{'id':'/db','cmd':'db','dependencies':['/disk']," + APP
                        + ",{'id':'/front','cmd':'front','dependencies':['/web']," + APP,
                "{'id':'/seed','cmd':'seed','dependencies':['/schema'],'before':['/web']},"
                        + "{'id':'/schema','cmd':'schema','dependencies':['/db'],'before':[]}");
        cluster.until(() -> !runner.started.isEmpty());
        assertThat(commands("db")).hasSize(2);
        pass();
        assertThat(runner.started).extracting(AppDefinition::cmd).containsExactly("schema");
        runner.end(true);
        pass();
        assertThat(commands("front")).isEmpty();
        assertThat(commands("web")).containsOnly("old");
        runner.end(true);
        assertEnds(State.LIVE, "new");
        assertThat(commands("front")).hasSize(2);
    }

    @Test
    void aJobFromAContainerHasTheDependenciesOfItsPod() {
        begin(
                "rolling",
                "{'id':'/db','cmd':'db'," + APP + ",{'id':'/pod','dependencies':['/db'],'containers':[{'name':'api',"
                        + "'resources':{'cpus':0.1,'mem':32},'exec':{'command':{'shell':'api'}}}]}",
                "{'from':'/pod/api','cmd':'migrate'}");
        cluster.until(() -> !runner.started.isEmpty());
        assertThat(commands("db")).hasSize(2);
        assertThat(commands("pod")).isEmpty();
    }

    @Test
    void aJobCanFillInThePortsOfTemplatesAndKeepsTheChoiceOfVariables() {
        begin(
                "rolling",
                "{'id':'/web','cmd':'new','env':{'PORT_DB':'5432'},'labels':{'" + AppDefinition.PORT_VARIABLES_LABEL
                        + "':'false','HAPROXY_GROUP':'external'},"
                        + "'files':[{'path':'a','template':'{{env.HOST}} {{env.PORT0}} {{env.PORT_DB}}'}]," + APP,
                JOB);
        cluster.until(() -> !runner.started.isEmpty());
        AppDefinition job = runner.started.get(0);
        assertThat(job.env())
                .containsEntry("PORT0", new EnvValue.Text("0"))
                .containsEntry("PORT_DB", new EnvValue.Text("5432"))
                .doesNotContainKey("HOST");
        assertThat(job.labels()).containsOnlyKeys(AppDefinition.PORT_VARIABLES_LABEL);
    }

    @Test
    void aJobWhoseDependencyNeverServesIsSkipped() {
        begin("rolling", WEB + ",{'id':'/db','cmd':'db','cpus':99}", "{'from':'/web','dependencies':['/db']}");
        assertEnds(State.ROLLED_BACK, "old");
        assertThat(last().status().problem().message()).endsWith("had not started after 30 s: /db has to serve first");
        assertThat(runner.started).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"rolling", "canary"})
    void neitherARestartNorScalingStartsTheVersionThatWaits(String strategy) {
        begin(strategy, WEB, JOB);
        pass();
        assertThatThrownBy(() -> cluster.await(cluster.api().restartApp(id("/web"), FORCE)))
                .hasMessageContaining("waits for a job");
        cluster.await(cluster.api().updateApps(List.of(update("/web", "{'instances':3}")), AppMode.PATCH, FORCE));
        pass();
        assertThat(commands("web")).containsOnly("old");
    }

    @Test
    void anOvertakenReleaseRestoresTheAppsThatWaited() {
        begin("rolling", WEB + ",{'id':'/other','cmd':'other'," + APP, JOB);
        pass();
        cluster.await(
                cluster.api().updateApps(List.of(update("/other", "{'cmd':'mine'," + APP)), AppMode.PUT_WHOLE, FORCE));
        assertEnds(State.FAILED, "old");
        assertThat(cluster.snapshot().root().app(id("/web")).orElseThrow().cmd())
                .isEqualTo("old");
        assertThat(commands("other")).containsExactly("mine", "mine");
    }

    @ParameterizedTest
    @ValueSource(strings = {"rolling", "canary"})
    void runsAlthoughNoAppChanges(String strategy) {
        begin(strategy, "{'id':'/web','cmd':'old'," + APP, JOB);
        pass();
        assertThat(last().status().awaitsJobs()).isTrue();
        runner.end(true);
        assertEnds(State.LIVE, "old");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "{'from':'/none'} | /none is not an app",
                "{'from':'/'} | / is not an app",
                "{'from':'/web','dependencies':['/none']} | /none does not exist",
                "{'from':'/web','dependencies':['/web'],'before':['/web']} | would wait for each other",
                "{'from':'/web'},{'from':'/web'} | used twice",
                "{'id':'/web','cmd':'true'} | is taken",
                "{'id':'/foreign','cmd':'true'} | not yours"
            })
    void refusesJobsThatCannotRun(String jobs, String message) {
        assertThatThrownBy(() -> begin("rolling", WEB, jobs)).hasMessageContaining(message);
        assertThat(cluster.snapshot().releases()).isEmpty();
    }
}
