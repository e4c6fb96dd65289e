package io.slipway.probes;

import io.slipway.frontdoor.AgentRoutes;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.json.JsonCodec;
import io.slipway.mesosapi.AgentId;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;

/** Sends records to one agent. Thread-safe. */
record AgentCalls(AgentRoutes agents, AgentId agent) {
    /** The messages of failures are for users. */
    <T> CompletableFuture<T> post(String path, Record body, Class<T> answer) {
        HttpRequest request =
                HttpRequest.json("POST", path, new String(JsonCodec.PLAIN.bytes(body), StandardCharsets.UTF_8));
        return agents.find(agent.value())
                .thenCompose(found -> found.orElseThrow(
                                () -> new IllegalStateException("the agent " + agent + " cannot be reached"))
                        .handle(request)
                        .thenApply(HttpResponse.Full.class::cast))
                .thenApply(response -> {
                    if (response.status() != 200) {
                        throw new IllegalStateException("the agent has answered " + response.status() + " "
                                + response.text().strip());
                    }
                    return JsonCodec.PLAIN.read(response.body(), answer);
                })
                .toCompletableFuture();
    }
}
