package io.slipway.scheduler;

import static io.slipway.scheduler.TestCluster.FORCE;
import static io.slipway.scheduler.TestCluster.PLAIN;
import static io.slipway.scheduler.TestCluster.id;
import static io.slipway.scheduler.TestCluster.update;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.slipway.endpoints.AppEndpoints;
import io.slipway.endpoints.Endpoint;
import io.slipway.endpoints.Prometheus;
import io.slipway.endpoints.Proxies;
import io.slipway.endpoints.ProxyKind;
import io.slipway.endpoints.Refusal;
import io.slipway.json.Json;
import io.slipway.marathonapi.AppUpdate;
import io.slipway.marathonapi.ReleasePolicy;
import io.slipway.marathonapi.ReleaseRequest;
import io.slipway.marathonapi.Timestamps;
import io.slipway.mesosapi.TaskState;
import io.slipway.scheduler.FakeTasks.Behaviour;
import io.slipway.scheduler.FakeTasks.FakeTask;
import io.slipway.scheduler.analysis.Probes;
import io.slipway.scheduler.operations.SchedulerApi;
import io.slipway.scheduler.operations.SchedulerApi.Steering;
import io.slipway.scheduler.release.Release;
import io.slipway.scheduler.release.ReleaseStatus.State;
import io.slipway.scheduler.release.Stage;
import io.slipway.scheduler.release.Stage.Phase;
import io.slipway.testing.SlowTest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Blue-green and canary releases on simulated time, also with a failover at every moment. */
class StagedReleaseTest {
    private static final String BIG = "cpus:16;mem:16384;disk:10000;ports:[31000-31999]";
    private static final String APP =
            "'cpus':0.1,'mem':32,'instances':4,'maxLaunchDelaySeconds':1,'labels':{'DCOS_SERVICE_NAME':'web'},"
                    + "'healthChecks':[{'protocol':'COMMAND','command':{'value':'true'}}]}";
    private static final String CANARY =
            "'strategy':'canary','steps':[{'weight':10,'holdSeconds':5},{'weight':50,'holdSeconds':5}]";
    private static final String BLUE_GREEN = "'strategy':'blue-green'";
    private static final String MANUAL = "'strategy':'canary','steps':[{'weight':25,'approval':true}]";

    private static final String AT_ZERO = BLUE_GREEN + ",'steps':[{'weight':0,'approval':true}]";

    private final TestCluster cluster = TestCluster.with(BIG, BIG);
    private final FakeProxy proxy = new FakeProxy(cluster);

    @BeforeEach
    void theOldVersionRuns() {
        cluster.put("/web", "{'cmd':'old'," + APP);
        cluster.untilDone();
        cluster.advance(Duration.ofSeconds(5));
    }

    private void begin(String policy) {
        begin(policy, APP);
    }

    private void begin(String policy, String app) {
        String json = "{'keepOldSeconds':5,'timeoutSeconds':30,'minRunningSeconds':1," + policy + "}";
        ReleaseRequest request = new ReleaseRequest(
                List.of(update("/web", "{'cmd':'new'," + app)),
                ReleasePolicy.read(Json.parse(json.replace('\'', '"'))));
        cluster.await(cluster.api().release(request, PLAIN));
    }

    private Release last() {
        List<Release> all = cluster.snapshot().releases();
        return all.get(all.size() - 1);
    }

    private Stage reach(Phase phase) {
        cluster.until(() -> last().status().stage().phase() == phase);
        return last().status().stage();
    }

    private List<FakeTask> tasks(String command) {
        return cluster.master.tasks.live("web").stream()
                .filter(task -> command.equals(task.info.command().value()))
                .toList();
    }

    private void steer(Steering how) {
        cluster.await(cluster.api().steerRelease(last().id(), how, OptionalInt.empty(), PLAIN));
    }

    private void assertEnds(State state, String command, int instances) {
        cluster.until(() -> last().status().state().isEnd(), Duration.ofDays(1));
        assertThat(last().status().state()).as("%s", last().status()).isEqualTo(state);
        cluster.untilDone();
        cluster.advance(Duration.ofSeconds(2));
        assertThat(tasks(command)).hasSize(instances).hasSameSizeAs(cluster.master.tasks.live("web"));
        assertThat(proxy.share(command)).isEqualTo(100);
        assertThat(cluster.master.tasks.violations).isEmpty();
    }

    static Stream<Arguments> moments() {
        return IntStream.range(0, 36)
                .boxed()
                .flatMap(moment -> Stream.of(Arguments.of(CANARY, moment), Arguments.of(BLUE_GREEN, moment)));
    }

    private void dieAt(int moment) {
        cluster.advance(Duration.ofMillis(moment * 730L));
        if (moment % 2 == 0) {
            cluster.takeSnapshots();
            cluster.time.settle();
        }
        cluster.crashAndRestart();
        cluster.until(() -> cluster.api().isLeading());
    }

    @ParameterizedTest
    @MethodSource("moments")
    @SlowTest
    void getsLiveWithoutLosingARequest(String policy, int moment) {
        begin(policy);
        dieAt(moment);

        assertEnds(State.LIVE, "new", 4);
        assertThat(proxy.lost).isZero();
    }

    @ParameterizedTest
    @MethodSource("moments")
    @SlowTest
    void errorsRollItBackToTheSameOldTasks(String policy, int moment) {
        List<FakeTask> old = tasks("old");
        proxy.fails = "new"::equals;
        begin(policy);
        dieAt(moment / 2);

        assertEnds(State.ROLLED_BACK, "old", 4);
        assertThat(last().status().problem().message()).contains("error-rate: 100 % of");
        assertThat(tasks("old")).isEqualTo(old);
        assertThat(proxy.lost).isZero();
    }

    @ParameterizedTest
    @MethodSource("moments")
    @SlowTest
    void aVersionThatDoesNotWorkGetsNoRequest(String policy, int moment) {
        Behaviour broken = List.of(Behaviour.FAIL, Behaviour.RUN_UNHEALTHY, Behaviour.SILENT)
                .get(moment % 3);
        cluster.master.tasks.behaviour = task -> task.command().value().equals("new") ? broken : Behaviour.RUN;
        cluster.time
                .newLoop("watch")
                .every(
                        Duration.ofMillis(100),
                        () -> assertThat(proxy.share("old")).isEqualTo(100));
        begin(policy);
        dieAt(moment * 3 / 2);

        assertEnds(State.ROLLED_BACK, "old", 4);
    }

    @Test
    void aStepWaitsForProxiesAndThenForAPerson() {
        proxy.follows = false;
        begin(MANUAL);
        cluster.advance(Duration.ofSeconds(15));
        assertThat(reach(Phase.SHIFTING).note()).isEqualTo("no acknowledgement from API port on fake");
        proxy.follows = true;

        reach(Phase.HOLDING);
        cluster.advance(Duration.ofMinutes(2));
        assertThat(tasks("new")).hasSize(1);
        assertThat(cluster.snapshot().deployments().toString())
                .contains("is holding, the new version has 25 % of the requests: it waits for approval");
        assertThat(proxy.share("new")).isCloseTo(25, within(0.5));
        assertThatThrownBy(() -> cluster.await(
                        cluster.api().steerRelease(last().id(), Steering.PROMOTE, OptionalInt.of(2), PLAIN)))
                .hasMessageContaining("is at step 1, not 2");

        steer(Steering.PROMOTE);
        reach(Phase.SHIFTING);
        assertThat(tasks("new")).as("all start before they get all requests").hasSize(4);
        assertEnds(State.LIVE, "new", 4);
    }

    @Test
    void checksAndTheTimeLimitGoOnDuringAHold() {
        begin(MANUAL + ",'holdTimeoutSeconds':1000");
        reach(Phase.HOLDING);
        assertEnds(State.ROLLED_BACK, "old", 4);
        assertThat(last().status().problem().message())
                .isEqualTo("it was still holding after 1000 s: it waits for approval");

        cluster.await(cluster.api().retryRelease(last().id(), PLAIN));
        reach(Phase.HOLDING);
        proxy.fails = "new"::equals;
        assertEnds(State.ROLLED_BACK, "old", 4);
        assertThat(last().status().problem().message()).startsWith("a check failed at 25 %");
    }

    @Test
    void withoutRequestsItWaitsForDataOrAPerson() {
        proxy.requests = 0;
        begin(CANARY);
        assertThat(reach(Phase.UNDECIDED).note()).isEqualTo("error-rate: the new version has had 0 of 20 requests");

        proxy.requests = 10;
        reach(Phase.STARTING);
        proxy.requests = 0;
        assertThat(reach(Phase.UNDECIDED).weight()).isEqualTo(50);
        steer(Steering.PROMOTE_FULLY);
        assertEnds(State.LIVE, "new", 4);
    }

    @Test
    void aHeldReleaseIsScaledAndGetsItsOldInstancesBack() {
        begin(CANARY);
        reach(Phase.MEASURING);
        steer(Steering.HOLD);
        cluster.put("/web", "{'instances':12}");
        cluster.until(() -> tasks("old").size() == 12 && tasks("new").size() == 2);

        FakeTask victim = tasks("old").get(0);
        cluster.await(
                cluster.api().killTasks(Set.of(victim.info.taskId().value()), SchedulerApi.KillMode.RESTART, PLAIN));
        cluster.advance(Duration.ofSeconds(20));
        assertThat(tasks("old")).hasSize(12).doesNotContain(victim);
        assertThat(proxy.share("new")).isCloseTo(10, within(0.5));

        cluster.await(cluster.api().abortRelease(last().id(), true, PLAIN));
        assertEnds(State.ROLLED_BACK, "old", 12);
        assertThat(proxy.lost).isZero();
    }

    @Test
    void aPromotionThatIsSentTwiceApprovesOneStep() {
        begin("'strategy':'canary','steps':[{'weight':10,'approval':true},{'weight':50,'approval':true}]");
        reach(Phase.HOLDING);
        steer(Steering.PROMOTE);
        reach(Phase.STARTING);
        assertThat(reach(Phase.HOLDING).weight()).isEqualTo(50);

        assertThatThrownBy(() -> steer(Steering.PROMOTE)).hasMessageContaining("Name the step to approve: step=2");
        cluster.await(cluster.api().steerRelease(last().id(), Steering.PROMOTE, OptionalInt.of(2), PLAIN));
        assertEnds(State.LIVE, "new", 4);
    }

    @Test
    void aStopHoldsAStepThatWouldEndByTime() {
        begin(CANARY + ",'checks':[]");
        reach(Phase.MEASURING);
        cluster.put("/web", "{'instances':0}");
        cluster.advance(Duration.ofMinutes(2));
        cluster.put("/web", "{'instances':4}");
        cluster.advance(Duration.ofMinutes(2));

        assertThat(reach(Phase.HOLDING).note()).contains("the app was stopped");
        assertThat(proxy.share("new")).isCloseTo(10, within(0.5));
    }

    @Test
    void aRestartReplacesEachInstanceByItsOwnVersion() {
        begin(MANUAL);
        reach(Phase.HOLDING);
        List<FakeTask> before = cluster.master.tasks.live("web");
        cluster.time
                .newLoop("watch")
                .every(
                        Duration.ofMillis(100),
                        () -> assertThat(proxy.share("new")).isCloseTo(25, within(1.0)));

        cluster.await(cluster.api().restartApp(id("/web"), FORCE));
        cluster.advance(Duration.ofMinutes(1));

        assertThat(cluster.master.tasks.live("web")).hasSize(5).doesNotContainAnyElementsOf(before);
        assertThat(tasks("new")).hasSize(1);
        assertThat(proxy.lost).isZero();
    }

    @Test
    void aForcedChangeOfSomeFieldsDoesNotReleaseTheUnapprovedVersion() {
        begin(MANUAL);
        reach(Phase.HOLDING);
        cluster.await(
                cluster.api().updateApps(List.of(update("/web", "{'mem':64}")), SchedulerApi.AppMode.PATCH, FORCE));
        assertEnds(State.FAILED, "old", 4);
    }

    @Test
    void aScaledReleaseEndsWithTheNewNumber() {
        begin(MANUAL);
        reach(Phase.HOLDING);
        cluster.put("/web", "{'instances':2}");
        steer(Steering.PROMOTE);

        assertEnds(State.LIVE, "new", 2);
    }

    @Test
    void anAbortWaitsForTheProxiesBeforeItStopsTasks() {
        begin(BLUE_GREEN);
        reach(Phase.PROMOTING);
        assertThat(proxy.share("new")).isEqualTo(100);
        proxy.follows = false;
        cluster.await(cluster.api().abortRelease(last().id(), true, PLAIN));

        cluster.advance(Duration.ofSeconds(9));
        assertThat(last().status().state()).isEqualTo(State.DEPLOYING);
        assertThatThrownBy(() -> begin(CANARY)).hasMessageContaining("It is being rolled back");
        proxy.follows = true;
        assertEnds(State.ROLLED_BACK, "old", 4);
    }

    @Test
    void anAbortWhileTheOldInstancesStopIsARollingRollback() {
        begin(BLUE_GREEN);
        reach(Phase.RETIRING);
        cluster.await(cluster.api().abortRelease(last().id(), true, PLAIN));

        assertEnds(State.ROLLED_BACK, "old", 4);
        assertThat(proxy.lost).isZero();
    }

    @Test
    void itIsNotRolledBackOntoABrokenVersion() {
        begin(MANUAL);
        reach(Phase.HOLDING);
        cluster.master.tasks.behaviour =
                task -> task.command().value().equals("old") ? Behaviour.RUN_UNCHECKED : Behaviour.RUN;
        Set<String> old =
                tasks("old").stream().map(task -> task.info.taskId().value()).collect(Collectors.toSet());
        cluster.await(cluster.api().killTasks(old, SchedulerApi.KillMode.RESTART, PLAIN));
        cluster.advance(Duration.ofSeconds(5));
        cluster.await(cluster.api().abortRelease(last().id(), true, PLAIN));

        cluster.until(() -> last().status().state().isEnd());
        assertThat(last().status().problem().message())
                .endsWith("it was not rolled back, because no instance of the previous version of /web serves");
        assertThat(proxy.share("new")).isEqualTo(100);
    }

    @Test
    void onlyAForcedDeploymentOvertakesIt() {
        begin(MANUAL);
        reach(Phase.HOLDING);
        assertThatThrownBy(() -> begin(CANARY)).hasMessageContaining("Promote or abort it first");
        assertThatThrownBy(() -> cluster.await(cluster.api()
                        .cancelDeployment(last().status().deployments().get(0), FORCE)))
                .hasMessageContaining("runs two versions of /web");
        assertThatThrownBy(() -> cluster.await(cluster.api().abortRelease(last().id(), false, PLAIN)))
                .hasMessageContaining("Hold it");

        cluster.await(cluster.api()
                .updateApps(List.of(update("/web", "{'cmd':'third'}")), SchedulerApi.AppMode.PATCH, FORCE));
        assertEnds(State.FAILED, "third", 4);
        assertThat(proxy.lost).isZero();
    }

    @Test
    void queriesAndCommandsCompareTheVersions() {
        List<String> asked = new ArrayList<>();
        cluster.scheduler()
                .checkWith(new Probes(
                        query -> {
                            asked.add(query);
                            return CompletableFuture.completedFuture(OptionalDouble.of(query.contains("|") ? 2 : 5));
                        },
                        (agent, task, command) -> {
                            asked.add(String.join(" ", command));
                            return CompletableFuture.completedFuture(new Probes.Exit(0, ""));
                        }));
        begin(
                CANARY
                        + ",'checks':[{'type':'command','command':'./smoke'},{'type':'prometheus','query':'up{instance=~`$instances`}[$window]','maxRatio':2}]");

        assertEnds(State.ROLLED_BACK, "old", 4);
        assertThat(last().status().problem().message())
                .endsWith("prometheus: 5, 2 with the old version; the limit is 4");
        assertThat(asked.get(0))
                .matches("env SLIPWAY_NEW=\\S+:\\d+ SLIPWAY_OLD=(\\S+:\\d+ ){4}SLIPWAY_WEIGHT=10 .* -c ./smoke");
        assertThat(asked.get(2)).matches("up.instance=~`[^|]+:\\d+`..1s.");
    }

    @Test
    void aCheckThatCannotBeEvaluatedHoldsItWithTheReason() {
        begin(CANARY + ",'checks':[{'type':'prometheus','query':'up','max':1}]");

        assertThat(reach(Phase.UNDECIDED).note()).contains("it cannot be evaluated", "prometheus-url");
        assertThat(proxy.share("new")).isCloseTo(10, within(0.5));
    }

    @Test
    void blueGreenWaitsForASlowCommandBeforeTheSwitch() {
        CompletableFuture<Probes.Exit> exit = new CompletableFuture<>();
        cluster.scheduler().checkWith(new Probes(Prometheus.NONE, (agent, task, command) -> exit));
        begin(BLUE_GREEN + ",'checks':[{'type':'command','command':'./smoke'}]");
        reach(Phase.MEASURING);

        cluster.advance(Duration.ofSeconds(25));
        assertThat(last().status().stage().phase()).isEqualTo(Phase.MEASURING);
        assertThat(proxy.share("old")).isEqualTo(100);
        exit.complete(new Probes.Exit(1, "the cart is empty"));

        assertEnds(State.ROLLED_BACK, "old", 4);
        assertThat(last().status().problem().message())
                .isEqualTo("a check failed at 0 %: command: exit code 1: the cart is empty");
    }

    @Test
    void itReplacesTheDeploymentOfAnAutoscalerOnly() {
        cluster.master.tasks.behaviour =
                task -> task.command().value().equals("old") ? Behaviour.SILENT : Behaviour.RUN;
        cluster.put("/web", "{'instances':5}");
        assertThatThrownBy(() -> begin(CANARY)).hasMessageContaining("there is no version to go back to");

        cluster.await(cluster.api()
                .updateApps(
                        List.of(update("/web", "{'autoscale':{'max':9,'cpu':70}}")),
                        SchedulerApi.AppMode.PATCH,
                        FORCE));
        cluster.await(cluster.api()
                .updateApps(List.of(update("/web", "{'instances':6}")), SchedulerApi.AppMode.PATCH, FORCE));
        assertThat(cluster.snapshot().deployments()).hasSize(1);
        begin(CANARY);

        assertEnds(State.LIVE, "new", 4);
    }

    @Test
    void theFirstVersionHasNoStages() {
        cluster.await(cluster.api().deleteApp(id("/web"), false, PLAIN));
        cluster.untilDone();
        begin(MANUAL);

        assertThat(last().status().stage()).isNull();
        assertEnds(State.LIVE, "new", 4);
    }

    @Test
    void refusesAnAppThatCannotRunTwice() {
        cluster.put(
                "/web",
                "{'instances':1,'labels':{'MARATHON_SINGLE_INSTANCE_APP':'true'},'upgradeStrategy':{'minimumHealthCapacity':0,'maximumOverCapacity':0}}");

        assertThatThrownBy(() -> begin(CANARY)).hasMessageContaining("/web cannot run in two versions");
    }

    @Test
    void warnsOfANewVersionWithoutInstances() {
        ReleasePolicy policy = ReleasePolicy.read(Json.parse(("{" + CANARY + "}").replace('\'', '"')));
        ReleaseRequest request = new ReleaseRequest(List.of(update("/web", "{'cmd':'new','instances':0}")), policy);

        assertThat(cluster.await(cluster.api().release(request, PLAIN))
                        .deployment()
                        .remarks())
                .anyMatch(remark -> remark.contains("/web has 0 instances"));
        cluster.until(() -> last().status().state() == State.LIVE);
        assertThat(tasks("old")).isEmpty();
    }

    @Test
    void refusesToStopAnAppBeforeTheApproval() {
        ReleasePolicy policy = ReleasePolicy.read(Json.parse(("{" + MANUAL + "}").replace('\'', '"')));
        ReleaseRequest request = new ReleaseRequest(List.of(update("/web", "{'cmd':'new','instances':0}")), policy);

        assertThatThrownBy(() -> cluster.await(cluster.api().release(request, PLAIN)))
                .hasMessageContaining("/web has 0 instances");
        assertThat(tasks("old")).hasSize(4);
    }

    private AppEndpoints feed() {
        return cluster.scheduler().endpoints().apps().get(id("/web"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"1", "9", "1,'autoscale':{'min':1,'max':1,'cpu':70}"})
    void theSizeOfTheNewVersionDoesNotApplyToTheOldOne(String instances) {
        List<FakeTask> old = tasks("old");
        begin(AT_ZERO, APP.replace("'instances':4", "'instances':" + instances));
        reach(Phase.HOLDING);
        assertThat(feed().scaled().autoscale()).isNull();
        assertThat(tasks("old")).isEqualTo(old);

        cluster.await(cluster.api().abortRelease(last().id(), true, PLAIN));
        assertEnds(State.ROLLED_BACK, "old", 4);
        assertThat(tasks("old")).isEqualTo(old);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theOldVersionIsStillAutoscaledAndTheNewOneKeepsItsNumber(boolean abort) {
        cluster.put("/web", "{'autoscale':{'max':9,'cpu':70}}");
        cluster.untilDone();
        begin(AT_ZERO, APP.replace("'instances':4", "'instances':2"));
        reach(Phase.HOLDING);
        assertThat(feed().scaled().autoscale().max()).isEqualTo(9);
        for (int instances : List.of(2, 0, 6)) {
            cluster.put("/web", "{'instances':" + instances + "}");
            dieAt(instances);
            cluster.until(() -> tasks("old").size() == instances);
            assertThat(tasks("new")).hasSize(2);
        }
        if (abort) {
            cluster.await(cluster.api().abortRelease(last().id(), true, PLAIN));
            assertEnds(State.ROLLED_BACK, "old", 6);
        } else {
            steer(Steering.PROMOTE);
            assertEnds(State.LIVE, "new", 2);
        }
    }

    @Test
    void aLateAbortUndoesWhatTheNewPolicyHasScaled() {
        begin(BLUE_GREEN, "'autoscale':{'min':1,'max':1,'cpu':70}," + APP);
        reach(Phase.RETIRING);
        assertThat(feed().scaled().autoscale().max()).isEqualTo(1);
        cluster.put("/web", "{'instances':1}");
        cluster.await(cluster.api().abortRelease(last().id(), true, PLAIN));
        assertEnds(State.ROLLED_BACK, "old", 4);
    }

    @Test
    void eachTaskIsPublishedWithTheDefinitionThatItRuns() {
        begin(AT_ZERO, APP.replace("'web'", "'other'"));
        reach(Phase.HOLDING);
        dieAt(0);
        cluster.advance(Duration.ofSeconds(10));
        assertThat(feed().versions())
                .extracting(one -> one.app().labels().get("DCOS_SERVICE_NAME"))
                .containsExactly("web", "other");
        assertThat(feed().versions().get(0).endpoints())
                .extracting(Endpoint::state)
                .hasSize(4)
                .containsOnly(Endpoint.State.READY);
    }

    @Test
    void aNewHealthCheckDoesNotApplyToOldTasks() {
        cluster.put("/web", "{'healthChecks':[]}");
        cluster.untilDone();
        cluster.master.tasks.behaviour = task -> Behaviour.SILENT;
        cluster.put("/web", "{'cmd':'new'," + APP);
        cluster.advance(Duration.ofSeconds(5));
        assertThat(feed().endpoints()).extracting(Endpoint::state).hasSize(4).containsOnly(Endpoint.State.READY);
    }

    @ParameterizedTest
    @ValueSource(strings = {AT_ZERO, CANARY, "'autoRollback':true", "'autoRollback':false"})
    void aLabelThatEdgeRefusesFailsTheRelease(String policy) {
        List<FakeTask> old = tasks("old");
        cluster.master.tasks.behaviour = task -> Behaviour.RUN_UNCHECKED;
        AppUpdate app =
                update("/web", "{'cmd':'new'," + APP.replace("'labels':{", "'labels':{'HAPROXY_GROUP':'external',"));
        cluster.await(cluster.api()
                .release(
                        new ReleaseRequest(
                                List.of(app), ReleasePolicy.read(Json.parse("{" + policy.replace('\'', '"') + "}"))),
                        PLAIN));
        Refusal refusal = new Refusal("/web", Timestamps.format(feed().app().version()), "a wrong label");
        cluster.scheduler()
                .proxies()
                .report("edge", "lb", ProxyKind.EDGE, Map.of(), new Proxies.About("", List.of(refusal)));
        cluster.advance(Duration.ofSeconds(20));

        assertEnds(policy.endsWith("false") ? State.FAILED : State.ROLLED_BACK, "old", 4);
        assertThat(tasks("old")).isEqualTo(old);
        assertThat(last().status().problem().message())
                .isEqualTo("edge on lb refuses the new version of /web: a wrong label");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aSilentEdgeIsWaitedForWhileItsTaskRuns(boolean ends) {
        cluster.put("/edge", "{'cmd':'edge'}");
        begin(BLUE_GREEN, APP.replace("'labels':{", "'labels':{'HAPROXY_GROUP':'external',"));
        reach(Phase.PROMOTING);
        String edge = cluster.snapshot().tasks(id("/edge")).get(0).id();
        cluster.scheduler()
                .proxies()
                .report("edge", "lb", ProxyKind.EDGE, Map.of(), new Proxies.About(edge, List.of()));
        cluster.await(cluster.api().abortRelease(last().id(), true, PLAIN));
        cluster.advance(Duration.ofSeconds(30));
        assertThat(tasks("new")).hasSize(4);

        if (ends) {
            cluster.put("/edge", "{'instances':0}");
        }
        cluster.until(() -> tasks("new").isEmpty(), ends ? Duration.ofSeconds(5) : Proxies.BUSY);
    }

    @Test
    void anUnchangedDatabaseDoesNotBlockTheReleaseOfItsGroup() {
        String db =
                "{'cmd':'db','container':{'type':'MESOS','volumes':[{'containerPath':'d','mode':'RW','persistent':{'size':10}}]}}";
        cluster.put("/db", db);
        cluster.untilDone();
        AppUpdate web = update("/web", "{'cmd':'new'," + APP);
        ReleasePolicy policy = ReleasePolicy.read(Json.parse(("{'maxFailures':1," + MANUAL + "}").replace('\'', '"')));
        assertThatThrownBy(() -> cluster.await(cluster.api()
                        .release(
                                new ReleaseRequest(List.of(update("/db", db.replace("'db'", "'db2'")), web), policy),
                                PLAIN)))
                .hasMessageContaining("/db cannot run in two versions");

        cluster.await(cluster.api().release(new ReleaseRequest(List.of(update("/db", db), web), policy), PLAIN));
        reach(Phase.HOLDING);
        cluster.master.tasks.end(cluster.master.tasks.live("db").get(0), TaskState.TASK_FAILED, "its own fault", 1);
        cluster.advance(Duration.ofSeconds(5));
        cluster.put("/db", "{'cmd':'changed by another'}");
        cluster.advance(Duration.ofSeconds(5));
        steer(Steering.PROMOTE);
        assertEnds(State.LIVE, "new", 4);
    }
}
