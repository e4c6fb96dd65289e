package io.slipway.universe.cassandra.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.client.json.Json;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RestartGateTest {
    private static final String SELF = "10.0.0.1:7000";

    private static RestartGate.View view(String mode, List<String> down, List<String> changing, int schemas) {
        return new RestartGate.View(mode, 3, down, changing, schemas);
    }

    @Test
    void nodeMayStopWhileAllOthersServe() {
        assertThat(RestartGate.stopObstacles(view("NORMAL", List.of(), List.of(), 1)))
                .isEmpty();
        assertThat(RestartGate.stopObstacles(view("NORMAL", List.of("10.0.0.2:7000"), List.of(), 1)))
                .containsExactly("1 of 3 nodes do not answer: 10.0.0.2:7000");
        assertThat(RestartGate.stopObstacles(view("JOINING", List.of(), List.of("10.0.0.3:7000"), 2)))
                .containsExactly(
                        "this node is JOINING, not NORMAL",
                        "nodes join, leave or move: 10.0.0.3:7000",
                        "the nodes have 2 versions of the schema, which must spread first");
    }

    private static NodeReport report(String id, String mode, List<String> down, Map<String, Integer> hints) {
        return new NodeReport(id, mode, down, hints, 10, 20, false, false);
    }

    private static List<String> back(boolean serves, NodeReport other, int minutes) {
        return RestartGate.returnObstacles(
                SELF,
                report("id-1", "NORMAL", List.of(), Map.of()),
                serves,
                Map.of(2, other),
                Duration.ofMinutes(minutes));
    }

    @Test
    void nodeIsBackWhenAllSeeItAndItHasTheWritesThatItMissed() {
        assertThat(back(true, report("id-2", "NORMAL", List.of(), Map.of("id-3", 4)), 1))
                .isEmpty();
        assertThat(back(false, report("id-2", "NORMAL", List.of(), Map.of()), 1))
                .containsExactly("this node is NORMAL and does not serve clients yet");
        assertThat(back(true, report("id-2", "NORMAL", List.of(SELF), Map.of("id-1", 4)), 1))
                .containsExactly("node 2 does not see this node as up yet");
        NodeReport sending = report("id-2", "NORMAL", List.of(), Map.of("id-1", 4));
        assertThat(back(true, sending, 1)).containsExactly("node 2 still sends writes that this node missed (4 files)");
        assertThat(back(true, sending, 10)).as("does not wait for ever").isEmpty();
    }

    @Test
    void nodeLeavesOnlyWhenTheOthersHaveRoom() {
        Map<Integer, NodeReport> others = Map.of(
                0, new NodeReport("id-0", "NORMAL", List.of(), Map.of(), 0, 1000, false, false),
                1, new NodeReport("id-1", "NORMAL", List.of(), Map.of(), 0, 999, false, false));
        assertThat(LeaveGate.obstacles(998, others)).isEmpty();
        assertThat(LeaveGate.obstacles(1000, others))
                .singleElement()
                .asString()
                .startsWith("node 1 has 999 bytes of free disk space and needs 1000 bytes for its part of the data");
        assertThat(LeaveGate.obstacles(1000, Map.of())).isEmpty();
    }

    @Test
    void readsReportsOfTheOthers() {
        NodeReport report = report("id-2", "NORMAL", List.of(), Map.of("id-1", 4));
        Json ring = Json.object().with("unreachable", Json.texts(List.of(SELF)));
        assertThat(NodeReport.parse(
                        Json.parse(ring.with(NodeReport.FIELD, report.json()).toString())))
                .isEqualTo(report("id-2", "NORMAL", List.of(SELF), Map.of("id-1", 4)));
    }
}
