package io.slipway.scheduler;

import static io.slipway.scheduler.TestCluster.id;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The ports of ended tasks are the last that new tasks get. */
class RestingPortsTest {
    private final TestCluster cluster = TestCluster.with("cpus:16;mem:16384;disk:10000;ports:[31000-31039]");

    @Test
    void portsOfEndedTasksAreTakenOnlyIfNoOthersAreFree() {
        List<Integer> released = start("/first", 20);
        start("/first", 0);

        assertThat(start("/second", 20)).doesNotContainAnyElementsOf(released);
        assertThat(start("/third", 20)).containsExactlyInAnyOrderElementsOf(released);
    }

    @Test
    void afterAMinuteTheyAreLikeAllOthers() {
        List<Integer> older = start("/first", 20);
        start("/second", 20);
        start("/first", 0);
        cluster.advance(Duration.ofSeconds(60));
        start("/second", 0);

        assertThat(start("/third", 20)).containsExactlyInAnyOrderElementsOf(older);
    }

    private List<Integer> start(String app, int instances) {
        cluster.put(app, "{'cmd':'sleep 100','cpus':0.1,'mem':32,'instances':" + instances + "}");
        cluster.untilDone();
        List<Integer> ports = cluster.snapshot().tasks(id(app)).stream()
                .flatMap(task -> task.ports().stream())
                .toList();
        assertThat(ports).hasSize(instances);
        return ports;
    }
}
