package io.slipway.scheduler;

import static io.slipway.scheduler.TestCluster.FORCE;
import static io.slipway.scheduler.TestCluster.PLAIN;
import static io.slipway.scheduler.TestCluster.id;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.marathonapi.ApiEvent;
import io.slipway.marathonapi.Task;
import io.slipway.mesosapi.PersistentVolume;
import io.slipway.mesosapi.TaskState;
import io.slipway.scheduler.FakeTasks.Behaviour;
import io.slipway.scheduler.inplace.VolumeHolds;
import io.slipway.scheduler.instance.VolumeLocation;
import io.slipway.scheduler.instance.VolumeNames;
import io.slipway.scheduler.operations.SchedulerApi.KillMode;
import io.slipway.scheduler.operations.VolumeOperations;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Instances with persistent volumes keep their own data through all failures. */
class PersistentDataTest {
    private static final String BIG = "cpus:16;mem:16384;disk:10000;ports:[31000-31999]";
    private static final String SLEEP = "'cmd':'sleep 100','cpus':0.1,'mem':32";
    private static final String VOLUME = ",'container':{'type':'MESOS','volumes':[{'containerPath':'data','mode':'RW',"
            + "'persistent':{'size':100}}]}";

    private final TestCluster cluster = TestCluster.with(BIG, BIG);

    @AfterEach
    void holdsInvariants() {
        assertThat(cluster.master.tasks.violations).isEmpty();
    }

    /** The volumes by the indexes of the instances. */
    private Map<Integer, String> volumes() {
        return volumes(cluster);
    }

    private static Map<Integer, String> volumes(TestCluster of) {
        return of.snapshot().tasks(id("/db")).stream()
                .collect(Collectors.toMap(
                        Task::instanceIndex, task -> task.localVolumes().get(0).persistenceId()));
    }

    @Test
    void waitingInstanceKeepsItsDataWhenItsAppIsUpdated() {
        cluster.put("/db", "{" + SLEEP + VOLUME + "}");
        cluster.untilDone();
        Map<Integer, String> before = volumes();
        cluster.master.tasks.behaviour = task -> Behaviour.FAIL;
        Task task = cluster.snapshot().tasks(id("/db")).get(0);
        cluster.await(cluster.api().killTasks(Set.of(task.id()), KillMode.RESTART, PLAIN));
        cluster.until(
                () -> cluster.running("/db") == 0 && !cluster.snapshot().queue().isEmpty());

        cluster.master.tasks.behaviour = each -> Behaviour.RUN;
        cluster.put("/db", "{'cmd':'sleep 200'}");
        cluster.untilDone();
        assertThat(volumes()).isEqualTo(before);
    }

    @Test
    void aServiceWithPlansIsRestartedByItsPlan() {
        String plans = ",'labels':{'SLIPWAY_SERVICE_PLANS':'{}'}";
        cluster.put("/db", "{" + SLEEP + VOLUME + ",'instances':3" + plans + "}");
        cluster.untilDone();
        Set<String> before = ids();
        cluster.put("/db", "{'cmd':'sleep 200','instances':2}");
        cluster.until(() -> cluster.snapshot().tasks(id("/db")).size() == 2);
        cluster.advance(Duration.ofMinutes(10));
        assertThat(before).as("the deployment only ends the surplus one").containsAll(ids());
        assertThat(cluster.snapshot().deployments().get(0).reasonsInWords().get(0))
                .contains("2 run an older version until the service's plan 'update' restarts them");

        for (String task : ids()) {
            cluster.await(cluster.api().killTasks(Set.of(task), KillMode.RESTART, PLAIN));
            cluster.until(() -> cluster.running("/db") == 2 && !ids().contains(task));
        }
        cluster.untilDone();
        assertThat(ids()).doesNotContainAnyElementsOf(before);
    }

    @Test
    void aServiceWithPlansKeepsItsFirstNodesEvenIfOneIsDown() {
        for (String change : List.of("'instances':2", "'instances':2,'cmd':'sleep 200'")) {
            String plans = ",'labels':{'SLIPWAY_SERVICE_PLANS':'{}'}";
            cluster.put("/db", "{" + SLEEP + VOLUME + ",'instances':3" + plans + "}");
            cluster.until(() -> cluster.running("/db") == 3);
            cluster.master.tasks.behaviour = task -> Behaviour.FAIL;
            Task first = cluster.snapshot().tasks(id("/db")).stream()
                    .filter(task -> task.instanceIndex() == 0)
                    .findFirst()
                    .orElseThrow();
            cluster.await(cluster.api().killTasks(Set.of(first.id()), KillMode.RESTART, PLAIN));
            cluster.until(() ->
                    cluster.running("/db") == 2 && !cluster.snapshot().queue().isEmpty());
            cluster.put("/db", "{" + change + "}");
            cluster.advance(Duration.ofMinutes(1));
            cluster.master.tasks.behaviour = each -> Behaviour.RUN;
            cluster.until(() -> cluster.running("/db") == 2);
            cluster.advance(Duration.ofMinutes(1));
            assertThat(volumes()).as(change).containsOnlyKeys(0, 1);
        }
    }

    private Set<String> ids() {
        return cluster.snapshot().tasks(id("/db")).stream().map(Task::id).collect(Collectors.toSet());
    }

    @Test
    void scalingDownWithAnUpdateRemovesTheWaitingInstance() {
        cluster.put("/db", "{" + SLEEP + VOLUME + ",'instances':2}");
        cluster.untilDone();
        Map<Integer, String> before = volumes();
        cluster.master.tasks.behaviour = task -> Behaviour.FAIL;
        Task last = cluster.snapshot().tasks(id("/db")).stream()
                .filter(task -> task.instanceIndex() == 1)
                .findFirst()
                .orElseThrow();
        cluster.await(cluster.api().killTasks(Set.of(last.id()), KillMode.RESTART, PLAIN));
        cluster.until(
                () -> cluster.running("/db") == 1 && !cluster.snapshot().queue().isEmpty());

        cluster.master.tasks.behaviour = each -> Behaviour.RUN;
        cluster.put("/db", "{'cmd':'sleep 200','instances':1}");
        cluster.untilDone();
        assertThat(volumes()).isEqualTo(Map.of(0, before.get(0)));
    }

    @Test
    void scalingDownWithAnUpdateRemovesTheInstanceBeingKilled() {
        cluster.put("/db", "{" + SLEEP + VOLUME + ",'instances':2}");
        cluster.untilDone();
        Map<Integer, String> before = volumes();
        Task last = cluster.snapshot().tasks(id("/db")).stream()
                .filter(task -> task.instanceIndex() == 1)
                .findFirst()
                .orElseThrow();
        cluster.await(cluster.api().killTasks(Set.of(last.id()), KillMode.RESTART, PLAIN));
        cluster.put("/db", "{'cmd':'sleep 200','instances':1}");
        cluster.untilDone();
        assertThat(volumes()).isEqualTo(Map.of(0, before.get(0)));
    }

    @Test
    void newInstanceDoesNotTakeTheResourcesOfARestartingOne() {
        TestCluster full = TestCluster.with("cpus:0.2;mem:16384;disk:10000;ports:[31000-31999]");
        full.put("/db", "{" + SLEEP + VOLUME + ",'instances':2}");
        full.untilDone();
        Map<Integer, String> before = volumes(full);
        String allAtOnce = "'upgradeStrategy':{'minimumHealthCapacity':0,'maximumOverCapacity':0}";
        full.put("/db", "{'cmd':'sleep 200','instances':3," + allAtOnce + "}");
        full.advance(Duration.ofMinutes(2));
        assertThat(volumes(full)).isEqualTo(before);
        assertThat(full.running("/db")).isEqualTo(2);
    }

    @Test
    void killedInstanceOnAnUnreachableAgentKeepsItsData() {
        TestCluster three = TestCluster.with(BIG, BIG, BIG);
        three.put("/db", "{" + SLEEP + VOLUME + ",'instances':3,'constraints':[['hostname','UNIQUE']]}");
        three.untilDone();
        Map<Integer, String> before = volumes(three);
        Map<Integer, Task> tasks =
                three.snapshot().tasks(id("/db")).stream().collect(Collectors.toMap(Task::instanceIndex, task -> task));
        Task first = tasks.get(0);
        Task away = tasks.get(2);
        three.await(three.api().killTasks(Set.of(first.id()), KillMode.SCALE, PLAIN));
        three.untilDone();
        three.master.lose(away.slaveId());
        three.advance(Duration.ofSeconds(5));

        three.await(three.api().killTasks(Set.of(away.id()), KillMode.RESTART, PLAIN));
        assertThat(three.events)
                .as("an event reports the killed task")
                .anyMatch(event -> event instanceof ApiEvent.InstanceChanged changed
                        && changed.condition().equals("Killed")
                        && away.slaveId().equals(changed.agentId()));
        three.advance(Duration.ofMinutes(1));
        three.master.bringBack(away.slaveId());
        three.until(() -> three.running("/db") == 2);
        assertThat(volumes(three)).isEqualTo(Map.of(1, before.get(1), 2, before.get(2)));
    }

    @Test
    void instancesKeepTheirOwnDataAfterScalingDown() {
        cluster.put("/db", "{" + SLEEP + VOLUME + ",'instances':3}");
        cluster.untilDone();
        Task middle = cluster.snapshot().tasks(id("/db")).stream()
                .filter(task -> task.instanceIndex() == 1)
                .findFirst()
                .orElseThrow();
        cluster.await(cluster.api().killTasks(Set.of(middle.id()), KillMode.SCALE, PLAIN));
        cluster.untilDone();
        Map<Integer, String> before = volumes();
        assertThat(before).containsOnlyKeys(0, 2);

        cluster.await(cluster.api().restartApp(id("/db"), PLAIN));
        cluster.untilDone();
        assertThat(volumes()).isEqualTo(before);
        cluster.put("/db", "{'cmd':'sleep 300','instances':1}");
        cluster.untilDone();
        assertThat(volumes()).isEqualTo(Map.of(0, before.get(0)));
    }

    @Test
    void instanceWithDataReturnsToItsAgentAndPorts() {
        cluster.put("/db", "{" + SLEEP + VOLUME + ",'instances':2}");
        cluster.untilDone();
        List<Task> before = cluster.snapshot().tasks(id("/db"));
        assertThat(before.get(0).localVolumes().get(0).persistenceId()).startsWith("db#data#0-");
        cluster.await(cluster.api().restartApp(id("/db"), PLAIN));
        cluster.untilDone();
        List<Task> after = cluster.snapshot().tasks(id("/db"));
        for (int i = 0; i < 2; i++) {
            assertThat(after.get(i).host()).isEqualTo(before.get(i).host());
            assertThat(after.get(i).ports()).isEqualTo(before.get(i).ports());
            assertThat(after.get(i).id()).isNotEqualTo(before.get(i).id());
        }
        cluster.await(cluster.api().deleteApp(id("/db"), false, PLAIN));
        cluster.untilDone();
        assertThat(cluster.master.destroyed).isEmpty();
        cluster.put("/db", "{" + SLEEP + VOLUME + ",'instances':1}");
        cluster.untilDone();
        assertThat(cluster.snapshot().tasks(id("/db")).get(0).host())
                .isEqualTo(before.get(0).host());
        cluster.await(cluster.api().deleteApp(id("/db"), true, PLAIN));
        cluster.untilDone();
        cluster.advance(Duration.ofSeconds(1));
        assertThat(cluster.master.destroyed())
                .containsExactlyInAnyOrderElementsOf(before.stream()
                        .map(task -> task.localVolumes().get(0).persistenceId())
                        .toList());
    }

    @Test
    void wipedDataIsDestroyedWhenItsAgentReturns() {
        TestCluster one = TestCluster.with(BIG);
        one.put("/db", "{" + SLEEP + VOLUME + "}");
        one.untilDone();
        Task before = one.snapshot().tasks(id("/db")).get(0);
        String volume = before.localVolumes().get(0).persistenceId();
        one.master.lose(before.slaveId());
        one.await(one.api().deleteApp(id("/db"), true, FORCE));
        one.master.disconnect(null);
        one.advance(Duration.ofMinutes(5));
        one.master.destroyed.clear();

        one.master.bringBack(before.slaveId());
        one.advance(Duration.ofMinutes(3));
        assertThat(one.master.destroyed()).contains(volume);

        one.put("/db", "{" + SLEEP + VOLUME + "}");
        one.untilDone();
        Task after = one.snapshot().tasks(id("/db")).get(0);
        assertThat(after.localVolumes().get(0).persistenceId()).isNotEqualTo(volume);
        one.master.destroyed.clear();
        one.advance(Duration.ofMinutes(10));
        assertThat(one.master.destroyed()).as("repeated until it was received").isEmpty();
    }

    @Test
    void instancesOfARemovedAgentRestartWhenTheirDataIsGivenUp() {
        TestCluster three = TestCluster.with(BIG, BIG, BIG);
        three.put("/db", "{" + SLEEP + VOLUME + ",'instances':2,'constraints':[['hostname','UNIQUE']]}");
        three.untilDone();
        List<Task> before = three.snapshot().tasks(id("/db"));

        three.master.remove(before.get(0).slaveId());
        three.giveUpLostVolumes();

        three.until(() -> three.running("/db") == 2
                && !three.snapshot()
                        .tasks(id("/db"))
                        .get(0)
                        .slaveId()
                        .equals(before.get(0).slaveId()));
        List<Task> after = three.snapshot().tasks(id("/db"));
        assertThat(after.get(1)).isEqualTo(before.get(1));
        assertThat(three.master.destroyed).as("it remains on the disk").isEmpty();
    }

    /**
     * The leading master may have been on the same machine. A new master reports tasks as unknown unless it stored
     * their loss.
     */
    @ParameterizedTest
    @CsvSource({
        "true, TASK_GONE_BY_OPERATOR",
        "false, TASK_GONE_BY_OPERATOR",
        "true, TASK_UNKNOWN",
        "false, TASK_UNKNOWN"
    })
    void instancesOfARemovedAgentRestartIfTheMasterNeverKnewThem(boolean subscribed, TaskState reported) {
        TestCluster three = TestCluster.with(BIG, BIG, BIG);
        three.master.tasks.stateOfGone = reported;
        three.put("/db", "{" + SLEEP + VOLUME + ",'instances':2,'constraints':[['hostname','UNIQUE']]}");
        three.put("/web", "{" + SLEEP + ",'instances':3,'unreachableStrategy':'disabled'}");
        three.untilDone();
        String agent = three.snapshot().tasks(id("/db")).get(0).slaveId();

        if (!subscribed) {
            three.master.disconnect(null);
        }
        three.master.removeUnseen(agent);
        three.giveUpLostVolumes();

        three.until(() -> three.running("/db") == 2
                && three.running("/web") == 3
                && three.snapshot().tasks(id("/db")).stream()
                        .noneMatch(task -> task.slaveId().equals(agent)));
    }

    @Test
    void detectsAnAgentRemovedWhileTheSchedulerWasDown() {
        cluster.put("/db", "{" + SLEEP + VOLUME + "}");
        cluster.untilDone();
        String agent = cluster.snapshot().tasks(id("/db")).get(0).slaveId();
        cluster.await(cluster.api().deleteApp(id("/db"), false, PLAIN));
        cluster.untilDone();
        cluster.master.disconnect(null);

        cluster.master.remove(agent);
        cluster.giveUpLostVolumes();

        cluster.put("/db", "{" + SLEEP + VOLUME + "}");
        cluster.untilDone();
        assertThat(cluster.snapshot().tasks(id("/db")).get(0).slaveId()).isNotEqualTo(agent);
    }

    @Test
    void instancesWithDataWaitForTheirUnreachableAgent() {
        cluster.put("/db", "{" + SLEEP + VOLUME + "}");
        cluster.untilDone();
        Task task = cluster.snapshot().tasks(id("/db")).get(0);
        cluster.master.tasks.end(cluster.master.tasks.live("db").get(0), TaskState.TASK_FAILED, "disk trouble", 1);
        cluster.master.lose(task.slaveId());
        cluster.advance(Duration.ofSeconds(30));
        assertThat(cluster.master.tasks.launched("db")).hasSize(1);
        assertThat(cluster.snapshot().queue().get(0).reasonsInWords().toString())
                .contains("which is on agent " + task.slaveId());
        cluster.master.bringBack(task.slaveId());
        cluster.until(() -> cluster.running("/db") == 1);
        assertThat(cluster.snapshot().tasks(id("/db")).get(0).slaveId()).isEqualTo(task.slaveId());
    }

    @Test
    void aHeldInstanceWaitsAndThenStartsWhereItsCopyIs() {
        cluster.put("/db", "{" + SLEEP + VOLUME + "}");
        cluster.untilDone();
        VolumeLocation old =
                decide(VolumeOperations::inventory).volumes().get(0).location();
        VolumeHolds.Hold hold = decide(all -> all.holdFor(old, "it is copied"));
        boolean ran = decide(all -> all.stop(hold));
        assertThat(ran).isTrue();
        cluster.advance(Duration.ofMinutes(5));
        assertThat(cluster.running("/db")).isZero();
        assertThatThrownBy(() -> decide(all -> all.remove(old))).hasMessageContaining("in use");
        List<VolumeLocation> copy = List.of(new VolumeLocation(
                "copy", old.app(), 0, "data", old.agentId(), old.hostname(), List.of(), false, null));
        assertThat(decide(all -> all.exchange(hold, copy).size()).intValue()).isOne();
        cluster.scheduler().release(hold);
        cluster.until(() -> cluster.running("/db") == 1);
        assertThat(volumes()).isEqualTo(Map.of(0, "copy"));
        assertThatThrownBy(() -> decide(all -> all.exchange(hold, List.of(old))))
                .hasMessageContaining("meanwhile");
    }

    private <T> T decide(Function<VolumeOperations, T> operation) {
        return cluster.await(cluster.scheduler().volumes(operation));
    }

    @Test
    void anAbsolutePathIsReadBackFromItsLink() {
        PersistentVolume volume = new PersistentVolume("id", "/a~b/%7E", 1);
        assertThat(VolumeNames.linked(volume).containerPath()).doesNotContain("/");
        assertThat(VolumeNames.defined(VolumeNames.linked(volume))).isEqualTo(volume);
    }

    @Test
    void aProcessWithAnExternalVolumeWaitsForAnAgentThatCanAttachIt() {
        cluster.put(
                "/db",
                "{" + SLEEP + VOLUME.replace("'persistent':{'size':100}", "'external':{'provider':'dvdi','name':'v'}")
                        + "}");
        cluster.advance(Duration.ofSeconds(10));
        assertThat(cluster.running("/db")).isZero();
        assertThat(cluster.snapshot().queue().toString())
                .contains("cannot give an external volume to a task without an image");
    }
}
