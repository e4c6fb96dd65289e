package io.slipway.scheduler;

import static io.slipway.scheduler.TestCluster.FORCE;
import static io.slipway.scheduler.TestCluster.PLAIN;
import static io.slipway.scheduler.TestCluster.id;
import static io.slipway.scheduler.TestCluster.update;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.ApiEvent;
import io.slipway.marathonapi.QueueItem;
import io.slipway.marathonapi.QueueItem.RejectReason;
import io.slipway.marathonapi.Task;
import io.slipway.mesosapi.Call;
import io.slipway.scheduler.FakeTasks.Behaviour;
import io.slipway.scheduler.FakeTasks.FakeTask;
import io.slipway.scheduler.operations.SchedulerApi.AppMode;
import io.slipway.scheduler.operations.SchedulerApi.Deployment;
import io.slipway.scheduler.operations.SchedulerApi.KillMode;
import io.slipway.testing.SlowTest;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class SchedulerTest {
    private static final String BIG = "cpus:16;mem:16384;disk:10000;ports:[31000-31999]";
    private static final String SLEEP = "'cmd':'sleep 100','cpus':0.1,'mem':32";
    private static final String CHECKED = SLEEP + ",'healthChecks':[{'protocol':'COMMAND','command':{'value':'true'}}]";

    private final TestCluster cluster = TestCluster.with(BIG, BIG);

    @AfterEach
    void holdsInvariants() {
        assertThat(cluster.master.tasks.violations).isEmpty();
        assertThat(cluster.master.outstandingOffers())
                .as("offers neither used nor declined")
                .isLessThanOrEqualTo(2);
    }

    @Test
    void startsAnAppAndPublishesEvents() {
        Deployment deployment = cluster.put("/web", "{" + SLEEP + ",'instances':3}");
        assertThat(deployment.created()).containsExactly(id("/web"));
        cluster.untilDone();
        assertThat(cluster.running("/web")).isEqualTo(3);
        assertThat(indexes("/web")).containsExactly(0, 1, 2);
        assertThat(cluster.snapshot().tasks(id("/web")).stream().map(Task::host))
                .as("spread over the agents")
                .contains("a1.local", "a2.local");
        assertThat(cluster.eventTypes())
                .contains("deployment_info", "deployment_step_success", "deployment_success", "status_update_event");
        cluster.advance(Duration.ofSeconds(5));
        assertThat(cluster.master.isSuppressed())
                .as("offers are suppressed without waiting instances")
                .isTrue();
    }

    @Test
    @SlowTest
    void startsMoreInstancesThanFitIntoOneLogAppend() {
        cluster.put("/web", "{'cmd':'sleep 100','cpus':100,'instances':60000}");
        cluster.until(() -> waiting("/web") == 60_000);
        cluster.crashAndRestart();
        cluster.until(() -> cluster.api().isLeading() && waiting("/web") == 60_000);
        cluster.await(cluster.api().updateApps(List.of(update("/web", "{'instances':1}")), AppMode.PUT_PARTIAL, FORCE));
        cluster.until(() -> waiting("/web") == 1);
    }

    /** A deletion stores only the ids of the apps, not their definitions. */
    @Test
    void updatesAndDeletesAppsOfAnyAcceptedSize() {
        String million = "x".repeat(1_500_000);
        for (int i = 0; i < 4; i++) {
            cluster.put("/big/a" + i, "{" + SLEEP + ",'instances':0,'labels':{'A':'" + million + "'}}");
            cluster.untilDone();
        }
        cluster.put("/big/a0", "{'mem':64}");
        cluster.untilDone();
        cluster.crashAndRestart();
        cluster.until(() -> cluster.api().isLeading());
        assertThat(cluster.snapshot().root().app(id("/big/a0")).orElseThrow().mem())
                .isEqualTo(64);

        cluster.await(cluster.api().deleteGroup(id("/big"), false, PLAIN));
        cluster.untilDone();
        cluster.crashAndRestart();
        cluster.until(() -> cluster.api().isLeading());
        assertThat(cluster.snapshot().root().hasApps()).isFalse();
    }

    @Test
    void rejectsATooLargeDefinitionAndNamesTheLimit() {
        assertThatThrownBy(() -> cluster.put("/a", "{" + SLEEP + ",'labels':{'A':'" + "x".repeat(3_000_000) + "'}}"))
                .isInstanceOfSatisfying(
                        ApiError.class, error -> assertThat(error.status()).isEqualTo(422))
                .hasMessageContaining("has 300")
                .hasMessageContaining("the limit is 2097152");
    }

    /** Earlier versions stored {@code db} of {@code /shop/web} as {@code /shop/web/db}. */
    @Test
    void correctsAWronglyResolvedDependencyWithoutARestart() {
        cluster.put("/shop/web", "{" + SLEEP + ",'dependencies':['/shop/web/db']}");
        cluster.untilDone();
        String task = cluster.snapshot().tasks(id("/shop/web")).get(0).id();

        cluster.put("/shop/web", "{'dependencies':['/shop/db']}");
        cluster.untilDone();
        cluster.advance(Duration.ofSeconds(30));
        assertThat(cluster.snapshot().root().app(id("/shop/web")).orElseThrow().dependencies())
                .containsExactly(id("/shop/db"));
        assertThat(cluster.snapshot().tasks(id("/shop/web")))
                .extracting(Task::id)
                .containsExactly(task);
    }

    @Test
    void logsTheStartOfADeploymentOnce() {
        cluster.put("/web", "{" + SLEEP + "}");
        cluster.untilDone();
        assertThat(cluster.events.stream()
                        .flatMap(event -> EventLogEntries.of(event).stream())
                        .map(EventLogEntries.LogEntry::kind)
                        .filter(kind -> kind.startsWith("deployment")))
                .containsExactly("deployment-started", "deployment-finished");
    }

    private int waiting(String app) {
        return cluster.snapshot().queue().stream()
                .filter(item -> item.app().id().equals(id(app)))
                .mapToInt(QueueItem::count)
                .sum();
    }

    @Test
    @SlowTest
    void launchesManyInstancesInParts() {
        cluster.put("/web", "{'cmd':'sleep 100','cpus':0.01,'mem':1,'portDefinitions':[],'instances':2500}");
        cluster.put("/other", "{" + SLEEP + ",'instances':2}");
        cluster.untilDone();
        assertThat(cluster.running("/web")).isEqualTo(2500);
        assertThat(cluster.running("/other")).isEqualTo(2);
        assertThat(cluster.master.calls)
                .filteredOn(Call.Accept.class::isInstance)
                .as("an offer is used only once")
                .hasSizeLessThan(10);
    }

    @Test
    void scalesUpAndDownAndKeepsTheOthersRunning() {
        cluster.put("/web", "{" + SLEEP + ",'instances':2}");
        cluster.untilDone();
        List<String> first = ids("/web");
        cluster.put("/web", "{'instances':5}");
        cluster.untilDone();
        assertThat(ids("/web")).hasSize(5).containsAll(first);
        cluster.put("/web", "{'instances':1}");
        cluster.untilDone();
        assertThat(cluster.running("/web")).isEqualTo(1);
        assertThat(first).as("the newest are killed first").contains(ids("/web").get(0));
        assertThat(cluster.snapshot().lastFailure(id("/web"))).isEmpty();
    }

    @Test
    void replacesInstancesWithinTheUpgradeStrategy() {
        cluster.put(
                "/web",
                "{" + CHECKED + ",'instances':4,'upgradeStrategy':{'minimumHealthCapacity':0.5,"
                        + "'maximumOverCapacity':0.25}}");
        cluster.untilDone();
        List<String> old = ids("/web");
        cluster.put("/web", "{'cmd':'sleep 200'}");
        int most = 0;
        int leastServing = 4;
        while (!cluster.snapshot().deployments().isEmpty()) {
            cluster.time.step();
            most = Math.max(most, cluster.master.tasks.live("web").size());
            leastServing = Math.min(leastServing, (int) cluster.master.tasks.live("web").stream()
                    .filter(task -> Boolean.TRUE.equals(task.healthy))
                    .count());
        }
        assertThat(most).isLessThanOrEqualTo(5);
        assertThat(leastServing).isGreaterThanOrEqualTo(2);
        assertThat(ids("/web")).hasSize(4).doesNotContainAnyElementsOf(old);
    }

    @Test
    void stopsOldInstancesOnlyAfterNewOnesAreHealthy() {
        cluster.put("/web", "{" + CHECKED + ",'instances':2}");
        cluster.untilDone();
        List<String> old = ids("/web");
        cluster.master.tasks.behaviour = task -> Behaviour.RUN_UNHEALTHY;
        cluster.put("/web", "{'cmd':'sleep 200'}");
        cluster.advance(Duration.ofMinutes(2));
        assertThat(ids("/web")).hasSize(4).containsAll(old);
        assertThat(cluster.snapshot().deployments().get(0).reasonsInWords())
                .contains("/web: 0 of 2 instances serve, 2 run but do not pass their health check yet,"
                        + " 2 run an older version");
    }

    @Test
    void evaluatesTheHealthOfOldInstancesByTheirOwnVersion() {
        cluster.put("/web", "{" + SLEEP + ",'instances':2}");
        cluster.untilDone();
        List<String> old = ids("/web");
        cluster.master.tasks.behaviour = task -> Behaviour.RUN_UNHEALTHY;
        Deployment bad = cluster.put(
                "/web",
                "{'healthChecks':[{'protocol':'COMMAND','command':{'value':'true'}}],"
                        + "'upgradeStrategy':{'minimumHealthCapacity':1,'maximumOverCapacity':0}}");
        cluster.advance(Duration.ofMinutes(1));
        assertThat(ids("/web")).as("they have no health check, so they serve").containsAll(old);
        cluster.await(cluster.api().cancelDeployment(bad.id(), FORCE));
        cluster.put("/web", "{'instances':1}");
        cluster.untilDone();
        assertThat(old).as("the instance that never served was killed first").containsAll(ids("/web"));
    }

    @Test
    void keepsOldInstancesWhenADeploymentIsRolledBack() {
        cluster.put("/web", "{" + CHECKED + ",'instances':2}");
        cluster.untilDone();
        List<String> old = ids("/web");
        cluster.master.tasks.behaviour = task -> Behaviour.RUN_UNHEALTHY;
        Deployment bad = cluster.put("/web", "{'cmd':'sleep 200'}");
        cluster.advance(Duration.ofSeconds(10));
        assertThat(cluster.await(cluster.api().cancelDeployment(bad.id(), PLAIN)))
                .isNotNull();
        cluster.untilDone();
        assertThat(ids("/web")).as("not restarted").containsExactlyInAnyOrderElementsOf(old);
        assertThat(cluster.snapshot().root().app(id("/web")).orElseThrow().cmd())
                .isEqualTo("sleep 100");
        assertThat(cluster.count("deployment_failed")).isEqualTo(1);
    }

    /** During the grace period of its health check, a task is not unhealthy yet. */
    @Test
    void keepsServingInstancesWhenADeploymentIsCancelled() {
        cluster.put("/web", "{" + CHECKED + ",'instances':4}");
        cluster.untilDone();
        Set<String> old = Set.copyOf(ids("/web"));
        cluster.master.tasks.behaviour = task -> Behaviour.RUN_UNCHECKED;
        Deployment bad = cluster.put("/web", "{'cmd':'sleep 200'}");
        cluster.advance(Duration.ofSeconds(10));
        cluster.await(cluster.api().cancelDeployment(bad.id(), FORCE));
        cluster.advance(Duration.ofMinutes(1));
        assertThat(ids("/web")).containsExactlyInAnyOrderElementsOf(old);

        String drained = cluster.snapshot().tasks(id("/web")).get(0).slaveId();
        Set<String> elsewhere = cluster.snapshot().tasks(id("/web")).stream()
                .filter(task -> !task.slaveId().equals(drained))
                .map(Task::id)
                .collect(Collectors.toSet());
        cluster.master.tasks.behaviour = task -> Behaviour.RUN;
        cluster.master.drain(drained);
        cluster.advance(Duration.ofMinutes(1));
        assertThat(ids("/web"))
                .hasSize(4)
                .as("only instances of drained agents are replaced")
                .containsAll(elsewhere);
        assertThat(Set.copyOf(ids("/web"))).isNotEqualTo(old);
    }

    @Test
    void cancelsWithoutRollback() {
        cluster.master.tasks.behaviour = task -> Behaviour.FETCH;
        Deployment deployment = cluster.put("/web", "{" + SLEEP + "}");
        cluster.advance(Duration.ofSeconds(1));
        assertThat(cluster.await(cluster.api().cancelDeployment(deployment.id(), FORCE)))
                .isNull();
        assertThat(cluster.snapshot().deployments()).isEmpty();
        assertThat(cluster.snapshot().root().app(id("/web"))).isPresent();
        assertThat(cluster.snapshot().tasks(id("/web")).get(0).statusMessage()).isEqualTo("fetching, 12 of 40 MiB");
    }

    @Test
    void locksAppsThatAreDeployedUnlessForced() {
        cluster.master.tasks.behaviour = task -> Behaviour.FETCH;
        Deployment first = cluster.put("/web", "{" + SLEEP + "}");
        assertThatThrownBy(() -> cluster.put("/web", "{'instances':2}"))
                .isInstanceOfSatisfying(ApiError.class, error -> {
                    assertThat(error.status()).isEqualTo(409);
                    assertThat(error.body()
                                    .path("deployments")
                                    .path(0)
                                    .path("id")
                                    .asText())
                            .isEqualTo(first.id());
                });
        cluster.put("/other", "{" + SLEEP + "}");
        Deployment forced = cluster.await(
                cluster.api().updateApps(List.of(update("/web", "{'instances':2}")), AppMode.PUT_PARTIAL, FORCE));
        assertThat(cluster.snapshot().deployments().stream().map(d -> d.id()))
                .contains(forced.id())
                .doesNotContain(first.id());
    }

    @Test
    void startsAppsAfterTheirDependenciesServe() {
        cluster.put("/db", "{" + CHECKED + ",'instances':0}");
        cluster.untilDone();
        cluster.await(cluster.api()
                .updateApps(
                        List.of(
                                update("/db", "{'instances':1}"),
                                update("/web", "{" + SLEEP + ",'dependencies':['/db']}")),
                        AppMode.PUT_PARTIAL,
                        PLAIN));
        cluster.until(() -> !cluster.master.tasks.live("db").isEmpty());
        cluster.advance(Duration.ofMillis(500));
        assertThat(cluster.master.tasks.launched("web"))
                .as("db runs but does not serve yet")
                .isEmpty();
        cluster.untilDone();
        assertThat(cluster.running("/web")).isEqualTo(1);
    }

    @Test
    void restartsACrashingTaskWithGrowingBackoff() {
        cluster.master.tasks.behaviour = task -> Behaviour.FAIL;
        cluster.put("/web", "{" + SLEEP + ",'backoffSeconds':2,'backoffFactor':2,'maxLaunchDelaySeconds':8}");
        cluster.advance(Duration.ofSeconds(60));
        int launches = cluster.master.tasks.launched("web").size();
        // Delays of 2, 4, 8, 8, ... seconds, plus the time of each start.
        assertThat(launches).isBetween(7, 9);
        assertThat(cluster.snapshot().lastFailure(id("/web")).orElseThrow()).satisfies(failure -> {
            assertThat(failure.message()).isEqualTo("boom");
            assertThat(failure.exitCode()).isEqualTo(1);
        });
        cluster.until(() -> !cluster.snapshot().queue().isEmpty()
                && !cluster.snapshot().queue().get(0).overdue());
        assertThat(cluster.snapshot().queue().get(0).reasonsInWords().get(0))
                .contains("because tasks of the app failed; last failure: TASK_FAILED");
        assertThat(new TreeSet<>(cluster.master.tasks.launched("web").stream()
                        .map(FakeTask::index)
                        .toList()))
                .as("the instance keeps its index")
                .containsExactly("0");
    }

    @Test
    void resettingTheBackoffLaunchesAtOnce() {
        cluster.master.tasks.behaviour = task -> Behaviour.FAIL;
        cluster.put("/web", "{" + SLEEP + ",'backoffSeconds':100,'maxLaunchDelaySeconds':100}");
        cluster.until(() -> cluster.snapshot().lastFailure(id("/web")).isPresent());
        cluster.advance(Duration.ofSeconds(10));
        assertThat(cluster.master.tasks.launched("web")).hasSize(1);
        cluster.await(cluster.api().resetDelay(id("/web")));
        cluster.advance(Duration.ofSeconds(2));
        assertThat(cluster.master.tasks.launched("web")).hasSize(2);
        assertThatThrownBy(() -> cluster.await(cluster.api().resetDelay(id("/none"))))
                .hasMessageContaining("/none");
    }

    @Test
    void restartsKilledTasksOrScalesDown() {
        cluster.put("/web", "{" + SLEEP + ",'instances':3}");
        cluster.untilDone();
        List<String> before = ids("/web");
        var killed = cluster.await(cluster.api().killTasks(Set.of(before.get(0), "unknown"), KillMode.RESTART, PLAIN));
        assertThat(killed.tasks()).extracting(Task::id).containsExactly(before.get(0));
        cluster.until(() -> !ids("/web").contains(before.get(0)) && cluster.running("/web") == 3);
        assertThat(indexes("/web")).containsExactly(0, 1, 2);
        assertThat(cluster.snapshot().lastFailure(id("/web")))
                .as("no failure is reported")
                .isEmpty();
        String victim = before.get(1);
        var scaled = cluster.await(cluster.api().killTasks(Set.of(victim), KillMode.SCALE, PLAIN));
        assertThat(scaled.deployment()).isNotNull();
        cluster.untilDone();
        assertThat(cluster.running("/web")).isEqualTo(2);
        assertThat(ids("/web")).doesNotContain(victim);
    }

    @Test
    void removesAnAppWithItsTasks() {
        cluster.put("/web", "{" + SLEEP + ",'instances':2}");
        cluster.untilDone();
        cluster.await(cluster.api().deleteApp(id("/web"), false, PLAIN));
        cluster.untilDone();
        assertThat(cluster.snapshot().root().app(id("/web"))).isEmpty();
        assertThat(cluster.master.tasks.live("web")).isEmpty();
        assertThat(cluster.count("app_terminated_event")).isEqualTo(1);
        assertThatThrownBy(() -> cluster.await(cluster.api().deleteApp(id("/web"), false, PLAIN)))
                .hasMessageContaining("does not exist");
    }

    @Test
    void saysWhyAnAppWaits() {
        cluster.put("/fat", "{'cmd':'sleep 1','cpus':99,'mem':32}");
        cluster.until(() -> !cluster.snapshot().queue().isEmpty()
                && !cluster.snapshot().queue().get(0).lastUnusedOffers().isEmpty());
        QueueItem item = cluster.snapshot().queue().get(0);
        assertThat(item.overdue()).isTrue();
        assertThat(item.reasonsInWords())
                .contains("agent a1.local has 16 CPUs free, 83 less than the 99 the app needs");
        assertThat(item.summary().rejectSummaryLastOffers().stream()
                        .filter(line -> line.reason() == RejectReason.InsufficientCpus)
                        .findFirst()
                        .orElseThrow()
                        .declined())
                .isEqualTo(2);
        assertThat(cluster.snapshot().deployments().get(0).reasonsInWords())
                .anyMatch(sentence -> sentence.startsWith("/fat: agent a1.local has 16 CPUs"));
    }

    @Test
    void launchesAsSoonAsResourcesAreFree() {
        TestCluster small = TestCluster.with("cpus:1;mem:1000");
        small.put("/one", "{'cmd':'sleep 1','cpus':1,'mem':32,'portDefinitions':[]}");
        small.untilDone();
        small.put("/two", "{'cmd':'sleep 1','cpus':1,'mem':32,'portDefinitions':[]}");
        small.advance(Duration.ofSeconds(20));
        assertThat(small.master.tasks.launched("two")).isEmpty();
        small.await(small.api().deleteApp(id("/one"), false, PLAIN));
        small.until(() -> small.running("/two") == 1, Duration.ofSeconds(3));
    }

    @Test
    void replacesInstancesOfALostAgentAndKillsThemWhenItReturns() {
        cluster.put("/web", "{" + SLEEP + ",'instances':2}");
        cluster.untilDone();
        cluster.master.lose("a1");
        cluster.until(() -> cluster.running("/web") == 2
                && cluster.snapshot().tasks(id("/web")).stream()
                        .allMatch(task -> task.host().equals("a2.local")));
        cluster.master.bringBack("a1");
        cluster.advance(Duration.ofSeconds(5));
        assertThat(cluster.master.tasks.live("web")).hasSize(2);
        assertThat(cluster.count("unknown_instance_terminated_event")).isGreaterThanOrEqualTo(1);
    }

    @Test
    void replacesUnreachableInstancesAfterTheConfiguredTime() {
        cluster.put(
                "/web",
                "{" + SLEEP
                        + ",'instances':2,'unreachableStrategy':{'inactiveAfterSeconds':60,"
                        + "'expungeAfterSeconds':120}}");
        cluster.untilDone();
        cluster.master.lose("a1");
        cluster.advance(Duration.ofSeconds(50));
        assertThat(cluster.master.tasks.launched("web")).hasSize(2);
        cluster.advance(Duration.ofSeconds(15));
        assertThat(cluster.running("/web")).isEqualTo(2);
        assertThat(cluster.snapshot().tasks(id("/web"))).hasSize(3);
        cluster.master.bringBack("a1");
        cluster.advance(Duration.ofSeconds(5));
        assertThat(cluster.running("/web")).as("the surplus instance is killed").isEqualTo(2);
        assertThat(cluster.master.tasks.live("web")).hasSize(2);
    }

    @Test
    void deploymentFailsAfterItsTimeout() {
        cluster.master.tasks.behaviour = task -> Behaviour.FETCH;
        cluster.put("/web", "{" + SLEEP + ",'labels':{'SLIPWAY_DEPLOYMENT_TIMEOUT':'30'}}");
        cluster.advance(Duration.ofSeconds(29));
        assertThat(cluster.snapshot().deployments()).hasSize(1);
        cluster.advance(Duration.ofSeconds(2));
        assertThat(cluster.snapshot().deployments()).isEmpty();
        assertThat(cluster.events.stream()
                        .filter(ApiEvent.DeploymentFailed.class::isInstance)
                        .map(event -> ((ApiEvent.DeploymentFailed) event).reason())
                        .toList()
                        .toString())
                .contains("not complete after 30 s");
    }

    @Test
    void waitReasonNamesAFixedPortUsedByTheAppItself() {
        TestCluster one = TestCluster.with(BIG);
        one.put("/web", "{" + SLEEP + ",'requirePorts':true,'portDefinitions':[{'port':31500}]}");
        one.untilDone();
        one.put("/web", "{'cmd':'sleep 200'}");
        one.until(() -> !one.snapshot().queue().isEmpty()
                && one.snapshot().queue().get(0).reasonsInWords().toString().contains("own instance"));
        assertThat(one.snapshot().queue().get(0).reasonsInWords().toString()).contains("minimumHealthCapacity below 1");
    }

    @Test
    void repeatsKillsUntilTheTasksEnd() {
        cluster.put("/web", "{" + SLEEP + "}");
        cluster.untilDone();
        cluster.master.lost = call -> call instanceof Call.Kill;
        cluster.await(cluster.api().deleteApp(id("/web"), false, PLAIN));
        cluster.advance(Duration.ofSeconds(15));
        assertThat(cluster.master.tasks.live("web")).hasSize(1);
        cluster.master.lost = call -> false;
        cluster.advance(Duration.ofSeconds(15));
        assertThat(cluster.master.tasks.live("web")).isEmpty();
        assertThat(cluster.snapshot().deployments()).isEmpty();
    }

    @Test
    void registersAgainAfterItsFrameworkWasTornDown() {
        cluster.put("/web", "{" + SLEEP + ",'instances':2}");
        cluster.untilDone();
        String before = cluster.snapshot().frameworkId().orElseThrow();
        cluster.master.remove();
        cluster.until(() -> cluster.snapshot()
                .frameworkId()
                .filter(now -> !now.equals(before))
                .isPresent());
        cluster.until(() -> cluster.master.tasks.live("web").size() == 2);
        assertThat(cluster.count("scheduler_disconnected_event")).isEqualTo(1);
    }

    @Test
    void dryRunChangesNothing() {
        Deployment plan = cluster.await(cluster.api()
                .updateApps(
                        List.of(update("/web", "{" + SLEEP + "}")),
                        AppMode.CREATE,
                        new io.slipway.scheduler.operations.SchedulerApi.Options(false, true)));
        assertThat(plan.id()).isNull();
        assertThat(plan.steps()).hasSize(2);
        assertThat(cluster.snapshot().root().allApps()).isEmpty();
    }

    @Test
    void rollsBackToAnEarlierVersion() {
        cluster.put("/web", "{" + SLEEP + "}");
        cluster.untilDone();
        var first = cluster.snapshot().appVersions(id("/web")).get(0);
        cluster.put("/web", "{'cmd':'sleep 200'}");
        cluster.untilDone();
        cluster.put("/web", "{'version':'" + first + "'}");
        cluster.untilDone();
        assertThat(cluster.snapshot().root().app(id("/web")).orElseThrow().cmd())
                .isEqualTo("sleep 100");
        assertThat(cluster.snapshot().appVersions(id("/web"))).hasSize(3);
        assertThat(cluster.snapshot().appAt(id("/web"), first)).isPresent();
        assertThatThrownBy(() -> cluster.put("/web", "{'version':'2001-01-01T00:00:00.000Z'}"))
                .hasMessageContaining("does not exist in version");
    }

    @Test
    void servicePortsAreUniqueInTheCluster() {
        cluster.put("/a", "{" + SLEEP + "}");
        cluster.put("/b", "{" + SLEEP + "}");
        int a = cluster.snapshot()
                .root()
                .app(id("/a"))
                .orElseThrow()
                .servicePorts()
                .get(0);
        int b = cluster.snapshot()
                .root()
                .app(id("/b"))
                .orElseThrow()
                .servicePorts()
                .get(0);
        assertThat(a).isBetween(10_000, 20_000).isNotEqualTo(b);
    }

    private List<String> ids(String app) {
        return cluster.snapshot().tasks(id(app)).stream().map(Task::id).toList();
    }

    private List<Integer> indexes(String app) {
        return cluster.snapshot().tasks(id(app)).stream()
                .map(Task::instanceIndex)
                .sorted()
                .toList();
    }
}
