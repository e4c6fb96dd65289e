package io.slipway.node.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.http.HttpHandler;
import io.slipway.http.HttpResponse;
import io.slipway.mesosapi.AgentId;
import io.slipway.runtime.testing.SimulatedTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class TeamSandboxesTest {
    private final SimulatedTime time = new SimulatedTime();
    private final List<String> orders = new ArrayList<>();
    private int status = 502;

    @Test
    void anAgentThatWasAwayIsAskedUntilItConfirms() {
        HttpHandler agent = request -> {
            orders.add(request.text());
            return CompletableFuture.completedFuture(HttpResponse.json(status, "{\"left\":0}"));
        };
        TeamSandboxes sandboxes = new TeamSandboxes(
                () -> Map.of(new AgentId("a"), "node-1"),
                id -> CompletableFuture.completedFuture(Optional.of(agent)),
                time.newLoop("teams").clock());
        sandboxes.catchUp(Map.of());
        assertThat(sandboxes.purge("shop").join()).containsExactly("node-1");
        Map<String, Instant> removals = Map.of("shop", time.now());
        sandboxes.catchUp(removals);
        time.advance(Duration.ofSeconds(30));
        status = 200;
        sandboxes.catchUp(removals);
        sandboxes.catchUp(removals);
        assertThat(orders).hasSize(3).last().asString().contains("\"shop\":30000");
    }
}
