package io.slipway.access.enforcement;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.json.Json;
import io.slipway.marathonapi.AppSpecs;
import io.slipway.marathonapi.AppUpdate;
import io.slipway.marathonapi.Group;
import io.slipway.marathonapi.PathId;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class InventoryTest {
    @Test
    void examinesOnlyTheAppsInItsScope() {
        Group root = Group.empty(PathId.ROOT, Instant.EPOCH);
        for (String id : List.of("/shop/web", "/shopping/web", "/bank/web")) {
            AppUpdate app = new AppUpdate(PathId.absolute(id), Json.object().put("cmd", "run"));
            root = root.withRunSpec(AppSpecs.apply(app, null, false), Instant.EPOCH);
        }

        assertThat(new Inventory(PathId.absolute("/shop"), root, List.of(), List.of(), Set.of()).workloads())
                .extracting(Workload::path)
                .containsExactly(PathId.absolute("/shop/web"));
    }
}
