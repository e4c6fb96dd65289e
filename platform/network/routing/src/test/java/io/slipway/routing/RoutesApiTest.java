package io.slipway.routing;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.client.EdgeStatus;
import io.slipway.client.json.Json;
import io.slipway.http.paths.Sight;
import io.slipway.testing.Responses;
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
        String page = """
            {"host": "lb", "serves": true, "certificates": [{"names": ["lab.test"]}], "problems": ["of lab"],
             "routes": [{"service": "/shop/web"}, {"service": "/lab/web"}, {"service": "the deployment group a in /shop/"},
                        {"service": "the deployment group /shop/ in /lab/"}],
             "faults": [{"app": "/shop/web", "reason": "own"}, {"app": "/lab/web", "reason": "of lab"}, {"app": "", "reason": "lab.test"}]}""";

        EdgeStatus own = RoutesApi.within(
                shop, Json.parse(Responses.complete(page, EdgeStatus.class)).as(EdgeStatus.class), "edge");

        assertThat(own.toString()).doesNotContain("lab");
        assertThat(own.routes()).hasSize(2);
        assertThat(own.problems()).containsExactly("own");
    }
}
