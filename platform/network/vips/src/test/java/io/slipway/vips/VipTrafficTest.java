package io.slipway.vips;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.endpoints.Counts;
import io.slipway.endpoints.TaskTraffic;
import io.slipway.runtime.collections.PersistentMap;
import io.slipway.vips.table.Backend;
import io.slipway.vips.table.Usage;
import io.slipway.vips.table.Vip;
import io.slipway.vips.table.VipTable;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class VipTrafficTest {
    @Test
    void reportsWeightsAndTheConnectionsOfTasksThatStop() {
        Vip vip = new Vip(
                "",
                "10.0.0.1",
                "tcp",
                80,
                "/web",
                List.of(
                        new Backend("ready", "10.1.0.1", 1, Backend.State.READY, 28),
                        new Backend("standby", "10.1.0.1", 2, Backend.State.STANDBY),
                        new Backend("stopping", "10.1.0.1", 3, Backend.State.STOPPING)));
        VipTable table = new VipTable(PersistentMap.copyOf(Map.of(vip.key(), vip)), List.of());

        assertThat(VipTraffic.of(
                        table,
                        Set.of("ready", "standby", "stopping"),
                        () -> List.of(new Usage(vip.key(), "10.1.0.1:3", 2, 9))))
                .containsOnly(
                        Map.entry("ready", new TaskTraffic(28, 0, Counts.NONE)),
                        Map.entry("stopping", new TaskTraffic(0, 2, Counts.NONE)));
    }

    @Test
    void countsTheConnectionsOfATaskWhoseStopItHasNotHeardOfYet() {
        Backend canary = new Backend("canary", "10.0.0.1", 1, Backend.State.STANDBY);
        Vip vip = new Vip("", "203.0.113.7", "tcp", 80, "/web", List.of(canary));
        VipTable table = new VipTable(PersistentMap.copyOf(Map.of(vip.key(), vip)), List.of());

        assertThat(VipTraffic.of(table, Set.of("canary"), () -> List.of(new Usage(vip.key(), canary.place(), 2, 9)))
                        .values())
                .extracting(TaskTraffic::open)
                .containsExactly(2L);
    }
}
