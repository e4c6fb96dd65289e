package io.slipway.universe.cassandra.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.client.json.Json;
import io.slipway.universe.discovery.operation.NodeOperation;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RepairNeedTest {
    private static final String NONE = "{\"warnings\":[]}";
    private static final NodeOperation.Progress SILENT = (done, total, unit) -> {};

    @TempDir
    Path data;

    private RepairNeed started() {
        return new RepairNeed(RepairMark.in(data), "/shop/db");
    }

    private static Instant minute(int number) {
        return Instant.ofEpochSecond(60L * number);
    }

    @Test
    void threeHoursOfDowntimeAreAWarningUntilAllKeyspacesAreRepaired() throws InterruptedException {
        RepairNeed need = started();
        need.down(List.of("a"), minute(0));
        need.down(List.of("b"), minute(100));
        need.down(List.of("a", "b"), minute(200));
        assertThat(need.warnings()).as("a was back in between").isEqualTo(NONE);
        need.down(List.of("b"), minute(280));
        need.down(List.of(), minute(281));
        assertThat(started().warnings()).contains("slipway service shop/db plan start repair");

        NodeOperation failing = need.endedBy((values, progress) -> {
            throw new IllegalStateException("a node is down");
        });
        assertThatThrownBy(() -> failing.run(Map.of(), SILENT)).hasMessage("a node is down");
        NodeOperation repair = need.endedBy((values, progress) -> "repaired");
        assertThat(repair.run(Map.of("keyspace", "one"), SILENT)).isEqualTo("repaired");
        assertThat(need.warnings()).isNotEqualTo(NONE);
        repair.run(Map.of(), SILENT);
        assertThat(need.warnings()).isEqualTo(NONE);
    }

    @Test
    void anyNodeWarnsOfTheMarkOfAnother() {
        RepairNeed need = started();
        Json marked = new NodeReport("id", "NORMAL", List.of(), Map.of(), 0, 0, false, true).json();
        need.reported(List.of(NodeReport.parse(Json.object().with(NodeReport.FIELD, marked))));
        assertThat(need.warnings()).contains("reads can miss acknowledged rows");
        need.reported(List.of(NodeReport.parse(Json.object())));
        assertThat(need.warnings()).isEqualTo(NONE);
    }
}
