package io.slipway.routing;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.http.paths.Sight;
import io.slipway.json.Json;
import org.junit.jupiter.api.Test;

class RoutesApiTest {
    @Test
    void aTeamGetsOnlyItsOwnRoutesAndFaults() {
        Sight shop = new Sight() {
            @Override
            public boolean sees(String path) {
                return path.startsWith("/shop/");
            }

            @Override
            public boolean seesTask(String id) {
                return false;
            }
        };
        JsonNode page = Json.parse("""
            {"host": "lb", "serves": true, "certificates": [{"names": ["lab.test"]}], "problems": ["of lab"],
             "routes": [{"service": "/shop/web"}, {"service": "/lab/web"}, {"service": "the deployment group a in /shop/"},
                        {"service": "the deployment group /shop/ in /lab/"}],
             "faults": [{"app": "/shop/web", "reason": "own"}, {"app": "/lab/web", "reason": "of lab"}, {"app": "", "reason": "lab.test"}]}""");

        JsonNode own = RoutesApi.within(shop, page, "edge");

        assertThat(own.toString()).doesNotContain("lab");
        assertThat(own.path("routes")).hasSize(2);
        assertThat(own.path("problems").toString()).isEqualTo("[\"own\"]");
    }
}
