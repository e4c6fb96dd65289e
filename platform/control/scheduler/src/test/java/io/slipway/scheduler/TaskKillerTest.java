package io.slipway.scheduler;

import static io.slipway.scheduler.TestCluster.PLAIN;
import static io.slipway.scheduler.TestCluster.id;
import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.endpoints.ProxyKind;
import io.slipway.marathonapi.ApiEvent;
import io.slipway.marathonapi.Task;
import io.slipway.mesosapi.Call;
import io.slipway.scheduler.operations.SchedulerApi.KillMode;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Kills of served tasks are delayed, so that front doors can stop sending requests to them. */
class TaskKillerTest {
    private static final String SLEEP = "'cmd':'sleep 100','cpus':0.1,'mem':32";
    private static final String SERVED = SLEEP + ",'labels':{'DCOS_SERVICE_NAME':'shop'}";

    private static final Duration NOTICE = Duration.ofSeconds(1);

    private final TestCluster cluster = TestCluster.with("cpus:16;mem:16384;disk:10000;ports:[31000-31999]");

    @BeforeEach
    void start() {
        cluster.put("/web", "{" + SERVED + ",'instances':3}");
        cluster.untilDone();
        cluster.events.clear();
    }

    @Test
    void showsAServedTaskAsKillingBeforeTheKillIsSent() {
        cluster.put("/web", "{'instances':2}");
        assertThat(states()).containsExactlyInAnyOrder("TASK_RUNNING", "TASK_RUNNING", "TASK_KILLING");
        assertEndsAfterNotice(1);
        cluster.untilDone();
        assertThat(publishedStates()).containsExactly("TASK_KILLING", "TASK_KILLED");
    }

    @Test
    void delaysKillsOfServedTasksForEveryCause() {
        cluster.await(cluster.api().killTasks(Set.of(tasks().get(0).id()), KillMode.RESTART, PLAIN));
        assertThat(states()).contains("TASK_KILLING");
        assertEndsAfterNotice(1);
        cluster.until(() -> cluster.running("/web") == 3);

        cluster.put(
                "/web", "{'cmd':'sleep 200','upgradeStrategy':{'minimumHealthCapacity':0,'maximumOverCapacity':0}}");
        assertEndsAfterNotice(3);
        cluster.untilDone();

        cluster.await(cluster.api().deleteApp(id("/web"), false, PLAIN));
        assertEndsAfterNotice(3);
        cluster.untilDone();
    }

    @Test
    void killsOtherTasksAtOnce() {
        cluster.put("/job", "{" + SLEEP + "}");
        cluster.untilDone();
        Instant begin = cluster.time.now();
        cluster.put("/job", "{'instances':0}");
        cluster.until(() -> kills() == 1);
        assertThat(cluster.time.now()).isBefore(begin.plusMillis(100));
    }

    @Test
    void resubscribingDoesNotShortenTheDelay() {
        cluster.put("/web", "{'instances':0}");
        cluster.master.disconnect(null);
        assertEndsAfterNotice(3);
        cluster.untilDone();
        assertThat(cluster.master.tasks.live("web")).isEmpty();
    }

    @Test
    void repeatingKillsWhileTheDecisionIsWrittenDoesNotShortenTheDelay() {
        Duration longerThanTheIntervalOfRepetitions = Duration.ofSeconds(11);
        cluster.slowDisk(longerThanTheIntervalOfRepetitions);
        CompletableFuture<?> killed =
                cluster.api().killTasks(Set.of(tasks().get(0).id()), KillMode.RESTART, PLAIN);
        cluster.advance(Duration.ofSeconds(1));
        cluster.slowDisk(Duration.ZERO);
        cluster.until(killed::isDone, longerThanTheIntervalOfRepetitions);
        assertEndsAfterNotice(1);
    }

    @Test
    void theNextLeaderSendsDelayedKills() {
        cluster.put("/web", "{'instances':0}");
        cluster.crashAndRestart();
        cluster.until(() -> cluster.master.tasks.live("web").isEmpty(), Duration.ofSeconds(5));
    }

    @Test
    void sendsDelayedKillsBeforeShutdown() {
        cluster.put("/web", "{'instances':1}");
        assertThat(kills()).isZero();
        CompletableFuture<List<String>> left = cluster.scheduler().finish(Duration.ofSeconds(10));
        cluster.until(left::isDone, NOTICE.dividedBy(2));
        assertThat(left.join()).isEmpty();
        assertThat(cluster.master.tasks.live("web")).hasSize(1);
    }

    @Test
    void reportsTasksThatIgnoreTheirKillAtShutdown() {
        cluster.master.lost = Call.Kill.class::isInstance;
        String task = tasks().get(0).id();
        cluster.await(cluster.api().killTasks(Set.of(task), KillMode.RESTART, PLAIN));
        CompletableFuture<List<String>> left = cluster.scheduler().finish(Duration.ofSeconds(10));
        cluster.advance(Duration.ofSeconds(9));
        assertThat(left).isNotDone();
        cluster.advance(Duration.ofSeconds(2));
        assertThat(left.join()).containsExactly(task);
    }

    private void assertEndsAfterNotice(int number) {
        long before = kills();
        cluster.advance(NOTICE.minusMillis(100));
        assertThat(kills()).as("front doors have time to react").isEqualTo(before);
        cluster.advance(Duration.ofMillis(200));
        assertThat(kills()).isEqualTo(before + number);
    }

    private long kills() {
        return cluster.master.calls.stream().filter(Call.Kill.class::isInstance).count();
    }

    private List<Task> tasks() {
        return cluster.snapshot().tasks(id("/web"));
    }

    private List<String> states() {
        return tasks().stream().map(Task::state).toList();
    }

    private List<String> publishedStates() {
        return cluster.events.stream()
                .filter(ApiEvent.StatusUpdate.class::isInstance)
                .map(event -> ((ApiEvent.StatusUpdate) event).taskStatus())
                .toList();
    }

    @Test
    void waitsUntilProxiesHaveAcknowledgedAndRequestsHaveEnded() {
        FakeProxy proxy = stalledProxy();
        cluster.put("/web", "{'instances':2}");

        cluster.advance(Duration.ofSeconds(8));
        proxy.follows = true;
        cluster.advance(Duration.ofSeconds(25));
        assertThat(kills()).isZero();
        proxy.open.clear();
        cluster.advance(Duration.ofMillis(300));

        assertThat(kills()).isOne();
        assertThat(proxy.lost).isZero();
    }

    @Test
    void bothWaitsHaveALimitAndBeginAgainWithANewLeader() {
        stalledProxy();
        cluster.put("/web", "{'instances':2}");
        cluster.advance(Duration.ofSeconds(30));
        cluster.crashAndRestart();

        cluster.advance(Duration.ofSeconds(39));
        assertThat(kills()).isZero();
        cluster.advance(Duration.ofSeconds(2));
        assertThat(kills()).isOne();
    }

    @Test
    void labelsSetTheTimes() {
        cluster.put(
                "/web",
                "{'labels':{'DCOS_SERVICE_NAME':'shop','SLIPWAY_DRAIN_DELAY':'4','SLIPWAY_DRAIN_TIMEOUT':'2'}}");
        cluster.untilDone();
        FakeProxy proxy = stalledProxy();
        proxy.follows = true;
        long before = kills();
        cluster.put("/web", "{'instances':2}");

        cluster.advance(Duration.ofMillis(5800));
        assertThat(kills()).isEqualTo(before);
        cluster.advance(Duration.ofMillis(400));
        assertThat(kills()).isEqualTo(before + 1);
    }

    private FakeProxy stalledProxy() {
        FakeProxy proxy = new FakeProxy(cluster);
        cluster.advance(Duration.ofSeconds(1));
        proxy.follows = false;
        tasks().forEach(task -> proxy.open.put(task.id(), 1L));
        return proxy;
    }

    @Test
    void warnsOfALabelThatCannotBeRead() {
        assertThat(cluster.put("/web", "{'labels':{'SLIPWAY_DRAIN_TIMEOUT':'2m'}}")
                        .remarks())
                .singleElement()
                .asString()
                .startsWith("the label SLIPWAY_DRAIN_TIMEOUT of /web is '2m', and is ignored");
    }

    @Test
    void doesNotWaitForVirtualIpsThatKeepTheTasksOfARemovedApp() {
        cluster.put("/vip", "{" + SLEEP + ",'portDefinitions':[{'port':0,'labels':{'VIP_0':'/vip:80'}}]}");
        cluster.untilDone();
        cluster.scheduler().proxies().report("node", "node", ProxyKind.VIP, Map.of());

        cluster.await(cluster.api().deleteApp(id("/vip"), false, PLAIN));

        assertEndsAfterNotice(1);
    }
}
