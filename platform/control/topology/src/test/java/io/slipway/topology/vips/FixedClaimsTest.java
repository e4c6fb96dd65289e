package io.slipway.topology.vips;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.endpoints.AppEndpoints;
import io.slipway.endpoints.Endpoint;
import io.slipway.json.Json;
import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.AppSpecs;
import io.slipway.marathonapi.AppUpdate;
import io.slipway.marathonapi.PathId;
import io.slipway.vips.table.Backend;
import io.slipway.vips.table.Claim;
import io.slipway.vips.table.VipPlanner;
import io.slipway.vips.table.VipTable;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FixedClaimsTest {
    private static AppDefinition app(String id, String names) {
        String json = "{'cmd':'run','instances':2,'portDefinitions':[{},{'labels':{'SLIPWAY_NAMES':'" + names + "'}}]}";
        return AppSpecs.apply(
                new AppUpdate(PathId.absolute(id), (ObjectNode) Json.parse(json.replace('\'', '"'))), null, false);
    }

    /** Only the second instance has a task. */
    private static List<String> vips(AppDefinition app, Endpoint.State state) {
        Endpoint task = new Endpoint("t", "host", List.of(31000, 31001), state, Endpoint.WEIGHT, Map.of(), 1);
        List<Claim> claims = FixedClaims.of(new AppEndpoints(app, () -> List.of(task)), host -> List.of("10.0.0.4"));
        return new VipPlanner(List.of(), name -> name)
                .plan(VipTable.EMPTY, claims, Set.of(), backend -> false).vips().values().stream()
                        .map(vip -> vip.name() + " "
                                + vip.serving().stream().map(Backend::place).toList())
                        .toList();
    }

    @Test
    void onlyTheSharedNameNeedsHealth() {
        AppDefinition app = app("/data/log", "any:9092, n-{index}:9092");

        assertThat(vips(app, Endpoint.State.READY))
                .containsExactly("any.datalog [10.0.0.4:31001]", "n-0.datalog []", "n-1.datalog [10.0.0.4:31001]");
        assertThat(vips(app, Endpoint.State.UNHEALTHY))
                .containsExactly("any.datalog []", "n-0.datalog []", "n-1.datalog [10.0.0.4:31001]");
    }

    @ParameterizedTest
    @CsvSource({"/mara/thon, web:80", "/a, 10.0.0.9:80", "/a, web.other:80", "/a, web", "/a, {index}:80"})
    void namesOutsideTheOwnDomainAreRefused(String id, String name) {
        assertThat(vips(app(id, name), Endpoint.State.READY)).isEmpty();
        assertThat(FixedClaims.problems(app(id, name)))
                .extracting(VipTable.Problem::label)
                .containsExactly(name);
    }
}
