package io.slipway.scheduler;

import static io.slipway.scheduler.TestCluster.id;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.marathonapi.AppRequests;
import io.slipway.marathonapi.GroupUpdate;
import io.slipway.marathonapi.NodeCoverage;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.PodSpecs;
import io.slipway.marathonapi.Task;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.scheduler.operations.SchedulerApi.KillMode;
import io.slipway.scheduler.release.ReleaseStatus.State;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EveryNodeTest {
    private static final String AGENT = "cpus:2;mem:1024;disk:10000;ports:[31000-31999]";
    private static final String LOGS = "'everyNode':true,'cpus':0.5,'mem':32,'requirePorts':true,"
            + "'portDefinitions':[{'port':31500}],'healthChecks':[{'protocol':'MESOS_TCP'}]";

    private final TestCluster cluster = TestCluster.with(AGENT, AGENT, AGENT);

    @Test
    void followsTheNodesThatMatchWithoutNewVersions() {
        deploy("{'cmd':'v1','constraints':[['kind','UNLIKE','gpu']]," + LOGS + "}");
        assertThat(running()).containsExactly("a1 v1", "a2 v1", "a3 v1");

        cluster.master.agent("a4", AGENT);
        cluster.master.agent("a5", AGENT, "kind:gpu");
        cluster.master.agent("a6", "cpus(slave_public):2;mem(slave_public):1024;ports:[31000-31999]");
        cluster.master.remove("a1");
        cluster.crashAndRestart();
        settle();

        assertThat(running()).containsExactly("a2 v1", "a3 v1", "a4 v1");
        assertThat(cluster.snapshot().queue()).isEmpty();
        assertThat(cluster.snapshot().appVersions(id("/logs"))).hasSize(1);
        assertThat(coverage().nodes()).isEqualTo(3);
    }

    @ParameterizedTest
    @CsvSource({"1,2", "0.3,1"})
    void updatesNodeByNodeAcrossAFailover(double capacity, int leastHealthy) {
        deploy("{'cmd':'v1','upgradeStrategy':{'minimumHealthCapacity':" + capacity + "}," + LOGS + "}");
        cluster.put("/logs", "{'cmd':'v2'}");
        cluster.advance(Duration.ofMillis(500));
        cluster.crashAndRestart();
        cluster.until(cluster.api()::isLeading);
        TreeSet<Long> healthy = new TreeSet<>();
        cluster.until(() -> {
            healthy.add(cluster.snapshot().tasks(id("/logs")).stream()
                    .filter(Task::isHealthy)
                    .count());
            return cluster.snapshot().deployments().isEmpty();
        });

        assertThat(healthy.first()).isEqualTo(leastHealthy);
        assertThat(running()).containsExactly("a1 v2", "a2 v2", "a3 v2");
    }

    @Test
    void aBrokenReleaseCostsOneNodeAndIsRolledBack() {
        deploy("{'cmd':'v1'," + LOGS + "}");
        cluster.master.tasks.behaviour =
                task -> "v2".equals(task.command().value()) ? FakeTasks.Behaviour.FAIL : FakeTasks.Behaviour.RUN;

        assertThat(release("'autoRollback':true", "'cmd':'v2'," + LOGS)).isEqualTo(State.ROLLED_BACK);
        assertThat(running()).containsExactly("a1 v1", "a2 v1", "a3 v1");
        assertThat(cluster.master.tasks.launched("logs"))
                .filteredOn(task -> "v1".equals(task.info.command().value()))
                .hasSize(4);
    }

    @Test
    void aFullNodeWaitsWithAReasonAndBlocksNoRelease() {
        fill("a1", 2);
        deploy("{'cmd':'v1'," + LOGS + "}");

        assertThat(release("'autoRollback':true", "'cmd':'v2'," + LOGS)).isEqualTo(State.LIVE);
        assertThat(cluster.snapshot().queue().get(0).reasonsInWords())
                .containsExactly("agent a1.local has 0 CPUs free, 0.5 less than the 0.5 the app needs");

        cluster.put("/filler", "{'instances':0}");
        settle();
        assertThat(running()).containsExactly("a1 v2", "a2 v2", "a3 v2");
    }

    @Test
    void anInstanceKeepsItsVersionUntilTheLargerOneFits() {
        fill("a1", 1.5);
        deploy("{'cmd':'v1'," + LOGS + "}");

        assertThat(release("'autoRollback':true", "'cmd':'v2'," + LOGS.replace("0.5", "1")))
                .isEqualTo(State.LIVE);
        cluster.crashAndRestart();
        settle();
        assertThat(running()).containsExactly("a1 v1", "a2 v2", "a3 v2");
        assertThat(coverage().behind()).singleElement().asString().contains("a1.local keeps its earlier version");

        cluster.put("/filler", "{'instances':0}");
        settle();
        assertThat(running()).containsExactly("a1 v2", "a2 v2", "a3 v2");
    }

    @Test
    void aVersionThatFitsNowhereStopsNothing() {
        deploy("{'cmd':'v1'," + LOGS + "}");
        cluster.put("/logs", "{'cmd':'v2','cpus':3,'priority':900}");
        settle();

        assertThat(running()).containsExactly("a1 v1", "a2 v1", "a3 v1");
        assertThat(cluster.snapshot().deployments().get(0).reasonsInWords())
                .anyMatch(reason -> reason.contains("1 less than the 3"));
    }

    @Test
    void anUpdateKeepsItsRoomFromAppsThatHaveWaitedLonger() {
        deploy("{'cmd':'v1'," + LOGS + "}");
        cluster.put("/many", "{'cmd':'many','cpus':0.5,'mem':32,'instances':20,'portDefinitions':[]}");
        settle();
        cluster.put("/logs", "{'cmd':'v2'}");
        settle();

        assertThat(running()).containsExactly("a1 v2", "a2 v2", "a3 v2");
    }

    @Test
    void aCancelledUpdateGoesNoFurther() {
        deploy("{'cmd':'v1'," + LOGS + "}");
        String deployment = cluster.put("/logs", "{'cmd':'v2'}").id();
        cluster.await(cluster.api().cancelDeployment(deployment, TestCluster.FORCE));
        settle();

        assertThat(running()).containsExactly("a1 v2", "a2 v1", "a3 v1");
    }

    @Test
    void drainedAndUnreachableNodesGetNoReplacementAndCatchUp() {
        deploy("{'cmd':'v1','unreachableStrategy':'disabled'," + LOGS + "}");
        cluster.master.drain("a1");
        cluster.master.lose("a2");
        settle();
        deploy("{'cmd':'v2'}");
        assertThat(running()).containsExactly("a3 v2");
        assertThat(cluster.snapshot().queue()).isEmpty();

        cluster.master.activate("a1");
        cluster.master.bringBack("a2");
        settle();
        assertThat(running()).containsExactly("a1 v2", "a2 v2", "a3 v2");
    }

    @Test
    void isConvertedNarrowedSuspendedAndConvertedBack() {
        deploy("{'cmd':'v1','cpus':0.1,'instances':4,'constraints':[['hostname','LIKE','a[12].*']]}");
        deploy("{'cmd':'v2','everyNode':true,'constraints':[]}");
        assertThat(running()).containsExactly("a1 v2", "a2 v2", "a3 v2");
        deploy("{'constraints':[['hostname','IS','a3.local']]}");
        assertThat(running()).containsExactly("a3 v2");
        deploy("{'instances':0}");
        assertThat(running()).isEmpty();
        deploy("{'instances':1}");
        assertThat(running()).containsExactly("a3 v2");
        deploy("{'everyNode':false,'instances':2}");
        assertThat(running()).containsExactly("a3 v2", "a3 v2");
    }

    @Test
    void aPodWithoutNodesStartsOnOneThatJoinsAfterAFailover() {
        String pod = "{'id':'/logs','containers':[{'name':'c','resources':{'cpus':0.1,'mem':32},"
                + "'exec':{'command':{'shell':'v1'}}}],'scheduling':{'everyNode':true,"
                + "'placement':{'constraints':[{'fieldName':'kind','operator':'IS','value':'gpu'}]}}}";
        cluster.await(cluster.api()
                .updatePod(
                        PodSpecs.read(TestCluster.update("/logs", pod).fields(), null)
                                .pod(),
                        true,
                        TestCluster.PLAIN));
        cluster.untilDone();
        cluster.crashAndRestart();
        cluster.master.agent("a4", AGENT, "kind:gpu");
        settle();

        assertThat(cluster.master.tasks.liveOn(new AgentId("a4")))
                .singleElement()
                .satisfies(task -> assertThat(task.info.labels()).containsKey(TaskInfo.EVERY_NODE_LABEL));
        assertThat(coverage().nodes()).isEqualTo(1);
    }

    @Test
    void refusesScalingAndTwoVersions() {
        deploy("{'cmd':'v1'," + LOGS + "}");
        String task = cluster.snapshot().tasks(id("/logs")).get(0).id();

        assertThatThrownBy(
                        () -> cluster.await(cluster.api().killTasks(Set.of(task), KillMode.SCALE, TestCluster.PLAIN)))
                .hasMessageContaining("cannot be scaled down");
        assertThatThrownBy(() -> release("'strategy':'blue-green'", "'cmd':'v2'," + LOGS))
                .hasMessageContaining("Use the strategy rolling");
        cluster.await(cluster.api()
                .updateGroup(
                        new GroupUpdate(PathId.ROOT, null, null, null, 3.0, null, null), false, TestCluster.PLAIN));
        assertThat(cluster.snapshot().appVersions(id("/logs"))).hasSize(1);
    }

    private void deploy(String json) {
        cluster.put("/logs", json);
        cluster.untilDone();
    }

    private void fill(String agent, double cpus) {
        cluster.put(
                "/filler",
                "{'cmd':'fill','cpus':" + cpus + ",'portDefinitions':[],'constraints':[['hostname','IS','" + agent
                        + ".local']]}");
        cluster.untilDone();
    }

    private State release(String policy, String fields) {
        String json = "{" + policy + ",'apps':[{'id':'/logs'," + fields + "}]}";
        cluster.await(cluster.api()
                .release(
                        new AppRequests()
                                .release(TestCluster.update("/logs", json).fields()),
                        TestCluster.PLAIN));
        cluster.until(
                () -> cluster.snapshot().releases().get(0).status().state().isEnd());
        return cluster.snapshot().releases().get(0).status().state();
    }

    private void settle() {
        cluster.advance(Duration.ofMinutes(1));
    }

    private NodeCoverage coverage() {
        return cluster.snapshot()
                .coverage(cluster.snapshot().root().runSpec(id("/logs")).orElseThrow())
                .orElseThrow();
    }

    /** The agent and command of each running task. */
    private List<String> running() {
        return cluster.snapshot().tasks(id("/logs")).stream()
                .filter(Task::isRunning)
                .map(task -> task.host().replace(".local", " ")
                        + cluster.snapshot()
                                .appAt(id("/logs"), task.version())
                                .orElseThrow()
                                .cmd())
                .sorted()
                .toList();
    }
}
