package io.slipway.scheduler;

import static io.slipway.scheduler.TestCluster.PLAIN;
import static io.slipway.scheduler.TestCluster.id;
import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.marathonapi.Task;
import io.slipway.scheduler.operations.SchedulerApi.KillMode;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The nodes of a stateful service get hosts of their own. */
class UniqueHostsTest {
    private static final String BIG = "cpus:16;mem:16384;disk:10000;ports:[31000-31999]";

    private final TestCluster cluster = TestCluster.with(BIG, BIG);

    private void put(int instances, boolean unique) {
        cluster.put(
                "/db",
                "{'cmd':'run-db','cpus':0.1,'mem':32,'instances':" + instances + ",'labels':{'SLIPWAY_UNIQUE_HOSTS':'"
                        + unique + "'},'container':{'type':'MESOS','volumes':[{'containerPath':'data','mode':'RW',"
                        + "'persistent':{'size':100}}]}}");
    }

    private List<Task> running() {
        return cluster.snapshot().tasks(id("/db")).stream()
                .filter(Task::isRunning)
                .toList();
    }

    @Test
    void aThirdNodeWaitsForAThirdHostAlsoWhileAnotherOneRestarts() {
        put(3, true);
        cluster.advance(Duration.ofSeconds(30));
        assertThat(running()).extracting(Task::host).containsExactlyInAnyOrder("a1.local", "a2.local");
        assertThat(cluster.snapshot().queue().get(0).reasonsInWords())
                .anyMatch(
                        reason -> reason.contains("already has a node") && reason.contains("node.unique-hosts=false"));

        Task killed = running().get(0);
        cluster.await(cluster.api().killTasks(Set.of(killed.id()), KillMode.RESTART, PLAIN));
        cluster.advance(Duration.ofSeconds(30));
        assertThat(running()).extracting(Task::instanceIndex).containsExactlyInAnyOrder(0, 1);
        assertThat(running()).extracting(Task::id).doesNotContain(killed.id());

        cluster.master.agent("a3", BIG);
        cluster.untilDone();
        assertThat(running()).extracting(Task::host).hasSize(3).doesNotHaveDuplicates();
    }

    @Test
    void aServiceWhoseNodesShareHostsKeepsWorkingAndGrowing() {
        put(3, false);
        cluster.untilDone();
        put(4, true);
        cluster.untilDone();
        assertThat(running()).hasSize(4);
    }
}
