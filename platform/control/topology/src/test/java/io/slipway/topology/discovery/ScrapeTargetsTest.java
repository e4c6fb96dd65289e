package io.slipway.topology.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.marathonapi.PathId;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.CommandInfo;
import io.slipway.mesosapi.DiscoveryInfo;
import io.slipway.mesosapi.TaskId;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.resources.Resources;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ScrapeTargetsTest {
    private static List<String> scraped(Map<String, String> labels, DiscoveryInfo.Port... ports) {
        TaskInfo task = new TaskInfo(
                "cart",
                new TaskId("t"),
                new AgentId("S1"),
                Resources.parse("ports:[31000-31003]"),
                CommandInfo.NONE,
                List.of(),
                null,
                null,
                new DiscoveryInfo("FRAMEWORK", "cart", List.of(ports)),
                labels,
                "*");
        return ScrapeTargets.task(task, PathId.absolute("/shop/cart"), "fd00::7").stream()
                .map(group -> group.targets().get(0) + group.labels().get("__metrics_path__"))
                .toList();
    }

    @Test
    void listsOwnPortsByNameOrLabel() {
        assertThat(scraped(
                        Map.of(),
                        new DiscoveryInfo.Port(31_000, "http", "tcp", Map.of()),
                        new DiscoveryInfo.Port(31_001, "metrics", "tcp", Map.of()),
                        new DiscoveryInfo.Port(
                                31_002,
                                "",
                                "tcp",
                                Map.of("DCOS_METRICS_FORMAT", "prometheus", "DCOS_METRICS_ENDPOINT", "/stats")),
                        new DiscoveryInfo.Port(31_003, "metrics", "tcp", Map.of("DCOS_METRICS_FORMAT", "statsd")),
                        new DiscoveryInfo.Port(5_051, "metrics", "tcp", Map.of())))
                .containsExactly("[fd00::7]:31001/metrics", "[fd00::7]:31002/stats");
    }

    @Test
    void portWithTwoProtocolsCountsOnceForTheIndex() {
        assertThat(scraped(
                        Map.of("DCOS_METRICS_FORMAT", "prometheus", "DCOS_METRICS_PORT_INDEX", "1"),
                        new DiscoveryInfo.Port(31_000, "", "udp", Map.of()),
                        new DiscoveryInfo.Port(31_000, "", "tcp", Map.of()),
                        new DiscoveryInfo.Port(31_001, "", "udp", Map.of()),
                        new DiscoveryInfo.Port(31_001, "", "tcp", Map.of())))
                .containsExactly("[fd00::7]:31001/metrics");
    }
}
