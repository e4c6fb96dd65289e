package io.slipway.services;

import io.slipway.endpoints.EndpointFeed;
import io.slipway.endpoints.SchedulerView;
import io.slipway.http.NetworkTransport;
import io.slipway.http.RecentTransports;
import io.slipway.http.paths.Started;
import io.slipway.marathonapi.PathId;
import io.slipway.replication.ReplicatedLog;
import io.slipway.runtime.component.ComponentContext;
import io.slipway.services.http.ServicesApi;
import io.slipway.services.run.NodeCalls;
import io.slipway.services.run.PlanEngine;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Function;

/** The plans of stateful services: recorded in the log, run by the leader. Thread-safe. */
public final class Services {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(3);
    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(30);
    private static final int CONNECTIONS = 64;

    private Services() {}

    /**
     * Joins the log, which must not have been started.
     *
     * @param context can be shared with other components
     * @param scheduler has all permissions: those of the user are checked when a plan is started
     * @param apps tells when a service was changed
     * @param teamRemoved see {@link PlanEngine#hideRunsBefore}
     */
    public static Started start(
            ComponentContext context,
            ReplicatedLog log,
            SchedulerView scheduler,
            EndpointFeed apps,
            Function<PathId, Instant> teamRemoved) {
        RecentTransports nodes = new RecentTransports(
                address -> new NetworkTransport(address, CONNECT_TIMEOUT, ANSWER_TIMEOUT), CONNECTIONS);
        PlanEngine engine = new PlanEngine(context, log, scheduler, new NodeCalls(nodes::to), apps);
        engine.hideRunsBefore(teamRemoved);
        return Started.serving(new ServicesApi(engine, scheduler)).withHealth(engine::health);
    }
}
