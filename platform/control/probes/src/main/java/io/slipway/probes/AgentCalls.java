package io.slipway.probes;

import io.slipway.frontdoor.AgentRoutes;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.json.JsonCodec;
import io.slipway.mesosapi.AgentId;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Sends records to one agent, which may be of an earlier release. Thread-safe. */
record AgentCalls(AgentRoutes agents, AgentId agent) {
    /** Returns empty if the agent does not have the path. The messages of failures are for users. */
    <T> CompletableFuture<Optional<T>> post(String path, Record body, Class<T> answer) {
        HttpRequest request =
                HttpRequest.json("POST", path, new String(JsonCodec.PLAIN.bytes(body), StandardCharsets.UTF_8));
        return agents.find(agent.value())
                .thenCompose(found -> found.orElseThrow(
                                () -> new IllegalStateException("the agent " + agent + " cannot be reached"))
                        .handle(request)
                        .thenApply(HttpResponse.Full.class::cast))
                .thenApply(response -> switch (response.status()) {
                    case 200 -> Optional.of(JsonCodec.PLAIN.read(response.body(), answer));
                    case 404, 405 -> Optional.<T>empty();
                    default ->
                        throw new IllegalStateException("the agent has answered " + response.status() + " "
                                + response.text().strip());
                })
                .toCompletableFuture();
    }
}
