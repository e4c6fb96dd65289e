package io.slipway.cli.demo;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.client.AgentPool;
import io.slipway.client.json.Json;
import io.slipway.testing.Responses;
import org.junit.jupiter.api.Test;

class BuildWaitTest {
    private static final AgentPool.Status POOL =
            Json.parse(Responses.complete("""
        {"controllers":[{"queue":[
          {"job":"new","why":"slipway-signpost.linux.7c is offline","reason":null},
          {"job":"large","why":"slipway-signpost.linux.7c is offline","code":"no-offers",
           "reason":"the cluster has no free resources for 0.5 CPU, 1 GB"}]}]}""", AgentPool.Status.class)).as(AgentPool.Status.class);

    @Test
    void aFullClusterIsNamedWithTheWayOut() {
        assertThat(BuildWait.reason(POOL, "large"))
                .startsWith("the cluster has no free resources for 0.5 CPU, 1 GB;")
                .contains("slipway app scale");
    }

    @Test
    void theControllersOwnReasonIsLeftOut() {
        assertThat(BuildWait.reason(POOL, "new")).isEmpty();
        assertThat(BuildWait.reason(POOL, "other")).isEmpty();
    }
}
