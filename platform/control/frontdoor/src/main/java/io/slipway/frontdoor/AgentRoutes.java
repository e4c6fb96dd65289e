package io.slipway.frontdoor;

import io.slipway.http.HttpHandler;
import io.slipway.mesosapi.agent.AgentInfo;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Finds the handler that forwards requests to an agent. Thread-safe. */
@FunctionalInterface
public interface AgentRoutes {
    /** The handler of the agent with this id; empty if there is no such agent. */
    CompletionStage<Optional<HttpHandler>> find(String id);

    /** The handler of a registered agent; empty if it cannot be reached. */
    default CompletionStage<Optional<HttpHandler>> find(AgentInfo agent) {
        return find(String.valueOf(agent.id()));
    }

    /** Routes whose requests wait until the agents can be reached. */
    static AgentRoutes when(CompletionStage<AgentRoutes> known) {
        return new AgentRoutes() {
            @Override
            public CompletionStage<Optional<HttpHandler>> find(String id) {
                return known.thenCompose(routes -> routes.find(id));
            }

            @Override
            public CompletionStage<Optional<HttpHandler>> find(AgentInfo agent) {
                return known.thenCompose(routes -> routes.find(agent));
            }
        };
    }
}
