package io.slipway.node.master;

import io.slipway.frontdoor.AgentRoutes;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpTransport;
import io.slipway.http.paths.Component;
import io.slipway.http.paths.Started;
import io.slipway.overview.changes.WatchedWrites;
import io.slipway.runtime.health.UnitHealth;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * How a component is connected with the other parts of a master.
 *
 * @param component its name, and what it serves
 * @param fullPath whether its handler gets requests with the whole path; otherwise the component's prefix is removed
 * @param start called once, before the log starts
 */
record Wiring(Component component, boolean fullPath, Function<Context, Started> start) {
    /**
     * What components are started with. Requests to {@code agents}, {@code door} and {@code leader} wait until the
     * front door is open.
     *
     * @param agents forwards requests to agents
     * @param door all components of this master, behind the check of permissions
     * @param leader the components of the leader, as a node of the cluster
     * @param writes is in front of all components
     * @param units the health of all components
     * @param opened completes when the front door opens
     */
    record Context(
            Foundation base,
            SharedComponents shared,
            AgentRoutes agents,
            HttpHandler door,
            HttpTransport leader,
            WatchedWrites writes,
            Supplier<List<UnitHealth>> units,
            CompletionStage<?> opened) {}

    /** A component with state or work of its own. */
    static Wiring running(Component component, Function<Context, Started> start) {
        return new Wiring(component, true, start);
    }

    /** A component that only answers requests. */
    static Wiring serving(Component component, Function<Context, HttpHandler> handler) {
        return running(component, handler.andThen(Started::serving));
    }

    /** The same for a handler that gets paths without the component's prefix. */
    Wiring withoutPrefix() {
        return new Wiring(component, false, start);
    }
}
