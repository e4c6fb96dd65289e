package io.slipway.topology.vips;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.endpoints.AppEndpoints;
import io.slipway.json.Json;
import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.AppSpecs;
import io.slipway.marathonapi.AppUpdate;
import io.slipway.marathonapi.PathId;
import io.slipway.runtime.collections.PersistentMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ClaimingAppsTest {
    private static final PathId ID = PathId.absolute("/web");

    private final ClaimingApps claiming = new ClaimingApps();

    private static AppDefinition app(String labels) {
        String json = "{'cmd':'run','portDefinitions':[{'labels':{" + labels + "}}]}";
        return AppSpecs.apply(new AppUpdate(ID, (ObjectNode) Json.parse(json.replace('\'', '"'))), null, false);
    }

    private List<AppEndpoints> after(AppEndpoints app) {
        return claiming.among(PersistentMap.copyOf(Map.of(ID, app)));
    }

    @Test
    void followsChangesAndRemovals() {
        AppEndpoints vip = new AppEndpoints(app("'VIP_0':'/web:80'"), List::of);
        AppEndpoints named = new AppEndpoints(app("'SLIPWAY_NAMES':'any:80'"), List::of);
        assertThat(after(vip)).containsExactly(vip);
        assertThat(after(named)).containsExactly(named);
        assertThat(after(named)).containsExactly(named);
        assertThat(after(new AppEndpoints(app(""), List::of))).isEmpty();
        assertThat(after(vip)).containsExactly(vip);
        assertThat(claiming.among(PersistentMap.of())).isEmpty();
    }

    @Test
    void keepsAnAppWhileItsEarlierVersionHasFixedNames() {
        AppDefinition old = app("'SLIPWAY_NAMES':'any:80'");
        AppDefinition next = app("");
        AppEndpoints both = new AppEndpoints(
                next,
                old,
                List.of(),
                () -> List.of(new AppEndpoints.Version(old, List.of()), new AppEndpoints.Version(next, List.of())));
        assertThat(after(both)).containsExactly(both);
    }
}
