package io.slipway.node.master;

import io.slipway.admission.JoinApi;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpTransport;
import io.slipway.http.paths.Component;
import io.slipway.node.frontdoor.AgentRoutes;
import io.slipway.node.output.MasterLog;
import io.slipway.overview.changes.WatchedWrites;
import io.slipway.runtime.health.UnitHealth;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * How a component is connected with the other parts of a master.
 *
 * @param component its name, and what it serves
 * @param fullPath whether its handler gets requests with the whole path; otherwise the component's prefix is removed
 * @param handler creates the handler, when the front door opens
 * @param health reports its health, as a unit of this master
 * @param close stops it; components further down in the list are closed first
 */
record Wiring(
        Component component,
        boolean fullPath,
        Function<Context, HttpHandler> handler,
        Optional<Function<ControlPlane, UnitHealth>> health,
        Consumer<ControlPlane> close) {
    /**
     * What handlers are created from.
     *
     * @param controlPlane the components of this master
     * @param agents forwards requests to agents
     * @param tls whether clients use TLS
     * @param joinApi issues the certificates of agents; only with TLS
     * @param log the log of this process
     * @param door all components of this master, behind the check of permissions
     * @param leader the components of the leader, as a node of the cluster
     * @param writes is in front of all components
     */
    record Context(
            ControlPlane controlPlane,
            AgentRoutes agents,
            boolean tls,
            Optional<JoinApi> joinApi,
            MasterLog log,
            HttpHandler door,
            HttpTransport leader,
            WatchedWrites writes) {}

    /** A component whose handler gets whole paths. */
    static Wiring fullPath(Component component, Function<Context, HttpHandler> handler) {
        return new Wiring(component, true, handler, Optional.empty(), controlPlane -> {});
    }

    /** A component whose handler gets paths without the component's prefix. */
    static Wiring withoutPrefix(Component component, Function<Context, HttpHandler> handler) {
        return new Wiring(component, false, handler, Optional.empty(), controlPlane -> {});
    }

    /** The same for a component that reports its health and has to be closed. */
    Wiring withLifecycle(Function<ControlPlane, UnitHealth> unit, Consumer<ControlPlane> end) {
        return new Wiring(component, fullPath, handler, Optional.of(unit), end);
    }
}
