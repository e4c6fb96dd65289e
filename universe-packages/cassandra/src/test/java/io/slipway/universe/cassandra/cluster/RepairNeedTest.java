package io.slipway.universe.cassandra.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.client.json.Json;
import io.slipway.universe.discovery.operation.NodeOperation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RepairNeedTest {
    private static final NodeOperation.Progress SILENT = (done, total, unit) -> {};

    @TempDir
    Path data;

    private RepairNeed started() {
        return new RepairNeed(RepairMark.in(data));
    }

    private static Instant minute(int number) {
        return Instant.ofEpochSecond(60L * number);
    }

    @Test
    void aRestoredVolumeNeedsOneRepairUnlessItsNodeIsAlone() throws IOException {
        RepairMark mark = RepairMark.in(data);
        Files.createFile(data.resolve("slipway-restored"));
        mark.noteRestore(true);
        mark.noteRestore(false);
        assertThat(started().isDue()).isFalse();

        Files.createFile(data.resolve("slipway-restored"));
        mark.noteRestore(false);
        assertThat(started().isDue()).isTrue();
    }

    @Test
    void threeHoursOfDowntimeNeedARepairUntilAllKeyspacesAreRepaired() throws InterruptedException {
        RepairNeed need = started();
        need.down(List.of("a"), minute(0));
        need.down(List.of("b"), minute(100));
        need.down(List.of("a", "b"), minute(200));
        assertThat(need.isDue()).as("a was back in between").isFalse();
        need.down(List.of("b"), minute(280));
        need.down(List.of(), minute(281));
        assertThat(started().isDue()).isTrue();

        NodeOperation failing = need.endedBy((values, progress) -> {
            throw new IllegalStateException("a node is down");
        });
        assertThatThrownBy(() -> failing.run(Map.of(), SILENT)).hasMessage("a node is down");
        NodeOperation repair = need.endedBy((values, progress) -> "repaired");
        assertThat(repair.run(Map.of("keyspace", "one"), SILENT)).isEqualTo("repaired");
        assertThat(need.isDue()).isTrue();
        repair.run(Map.of(), SILENT);
        assertThat(need.isDue()).isFalse();
    }

    @Test
    void newReplicasNeedOnlyTheRepairOfTheirKeyspacesAndHideNoOtherNeed() {
        RepairMark mark = RepairMark.in(data);
        mark.add(List.of("a", "b"));
        mark.repaired(List.of("a"));
        assertThat(mark.isDue()).isTrue();
        mark.repaired(List.of("b"));
        assertThat(mark.isDue()).isFalse();

        mark.set(true);
        mark.add(List.of("a"));
        mark.repaired(List.of("a"));
        assertThat(mark.isDue()).isTrue();
    }

    @Test
    void anyNodeKnowsTheMarkOfAnother() {
        RepairNeed need = started();
        Json marked = new NodeReport("id", "NORMAL", List.of(), Map.of(), 0, 0, false, true).json();
        need.reported(List.of(NodeReport.parse(Json.object().with(NodeReport.FIELD, marked))));
        assertThat(need.isDue()).isTrue();
        need.reported(List.of(NodeReport.parse(Json.object())));
        assertThat(need.isDue()).isFalse();
    }
}
