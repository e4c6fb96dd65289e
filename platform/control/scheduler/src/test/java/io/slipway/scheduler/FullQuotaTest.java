package io.slipway.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.mesosapi.SchedulerGateway;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

class FullQuotaTest {
    @Test
    void onlyAnUpdateIsToldToStopAnOldInstanceFirst() {
        TestCluster cluster = TestCluster.with("cpus:1;mem:1024;disk:100;ports:[31000-31999]");
        cluster.put("/web", "{'cmd':'one','cpus':1}");
        cluster.untilDone();
        cluster.master.reasons = Map.of("*", new SchedulerGateway.Withheld("in any words", true));
        cluster.put("/web", "{'cmd':'two'}");
        cluster.put("/new", "{'cmd':'one','cpus':1}");
        cluster.advance(Duration.ofSeconds(10));
        assertThat(cluster.snapshot().queue())
                .hasSize(2)
                .filteredOn(item -> item.reasonsInWords().get(0).endsWith("minimumHealthCapacity 0"))
                .extracting(item -> item.app().id().toString())
                .containsExactly("/web");
    }
}
