package io.slipway.scheduler;

import static io.slipway.scheduler.TestCluster.id;
import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.marathonapi.Task;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The label SLIPWAY_HANDS_OVER, for apps on every node and for those with a number of instances. */
class HandoverTest {
    private static final String AGENT = "cpus:2;mem:1024;disk:10000;ports:[31000-31999]";
    private static final String APP = "'cpus':0.5,'mem':32,'healthChecks':[{'protocol':'MESOS_TCP'}],"
            + "'upgradeStrategy':{'minimumHealthCapacity':1,'maximumOverCapacity':0}";
    private static final String LABEL = "'labels':{'SLIPWAY_HANDS_OVER':'true'}";
    private static final String EVERY = "'everyNode':true";
    private static final String ONE = "'instances':1,'constraints':[['hostname','UNIQUE']]";
    private static final String TWO = "'instances':2,'constraints':[['hostname','UNIQUE']]";

    private final TestCluster cluster = TestCluster.with(AGENT, AGENT, AGENT);

    @ParameterizedTest
    @ValueSource(strings = {EVERY, ONE, TWO})
    void everyHostKeepsAHealthyInstanceAcrossAFailover(String placement) {
        deploy("{'cmd':'v1'," + APP + "," + placement + "}");
        List<String> hosts = healthyHosts();

        cluster.put("/edge", "{'cmd':'v2'," + LABEL + "}");
        cluster.advance(Duration.ofMillis(500));
        cluster.crashAndRestart();
        cluster.until(() -> cluster.api().isLeading() && healthyHosts().equals(hosts));
        cluster.until(() -> {
            assertThat(healthyHosts()).isEqualTo(hosts);
            assertThat(running()).hasSizeLessThanOrEqualTo(hosts.size() + 1);
            return cluster.snapshot().deployments().isEmpty();
        });

        assertThat(running()).isEqualTo(hosts.stream().map(host -> host + " v2").toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {EVERY, ONE, TWO})
    void aBrokenVersionStopsNothingAndIsCorrected(String placement) {
        deploy("{'cmd':'v1'," + APP + "," + LABEL + "," + placement + "}");
        List<String> before = running();
        cluster.master.tasks.behaviour =
                task -> "v2".equals(task.command().value()) ? FakeTasks.Behaviour.FAIL : FakeTasks.Behaviour.RUN;

        String deployment = cluster.put("/edge", "{'cmd':'v2'}").id();
        cluster.advance(Duration.ofMinutes(1));
        assertThat(running()).isEqualTo(before);

        cluster.await(cluster.api().cancelDeployment(deployment, TestCluster.FORCE));
        deploy("{'cmd':'v3'}");
        assertThat(running())
                .isEqualTo(before.stream().map(one -> one.replace("v1", "v3")).toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {EVERY, ONE})
    void withoutRoomBesideItTheOldInstanceStays(String placement) {
        deploy("{'cmd':'v1'," + APP.replace("0.5", "1.5") + "," + LABEL + "," + placement + "}");
        List<String> before = running();

        cluster.put("/edge", "{'cmd':'v2'}");
        cluster.advance(Duration.ofMinutes(1));

        assertThat(running()).isEqualTo(before);
        assertThat(cluster.snapshot().deployments().get(0).reasonsInWords())
                .anyMatch(reason -> reason.contains("1 less than the 1.5"));
    }

    private void deploy(String json) {
        cluster.put("/edge", json);
        cluster.untilDone();
    }

    private List<String> healthyHosts() {
        return cluster.snapshot().tasks(id("/edge")).stream()
                .filter(task -> task.isRunning() && task.isHealthy())
                .map(Task::host)
                .distinct()
                .sorted()
                .toList();
    }

    /** The host and command of each running task. */
    private List<String> running() {
        return cluster.snapshot().tasks(id("/edge")).stream()
                .filter(Task::isRunning)
                .map(task -> task.host() + " "
                        + cluster.snapshot()
                                .appAt(id("/edge"), task.version())
                                .orElseThrow()
                                .cmd())
                .sorted()
                .toList();
    }
}
