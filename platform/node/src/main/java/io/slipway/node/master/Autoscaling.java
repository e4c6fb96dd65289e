package io.slipway.node.master;

import io.slipway.autoscale.AutoscaleApi;
import io.slipway.autoscale.Autoscaler;
import io.slipway.autoscale.measure.Sources;
import io.slipway.endpoints.Prometheus;
import io.slipway.http.HttpHandler;
import io.slipway.http.LoopbackTransport;
import io.slipway.node.frontdoor.AgentRoutes;
import io.slipway.replication.ReplicatedLog;
import io.slipway.runtime.component.ComponentContext;
import io.slipway.scheduler.Scheduler;
import io.slipway.services.Services;
import java.util.concurrent.CompletableFuture;

/** The autoscaler of a master, connected with the sources of its metrics. Thread-safe. */
public final class Autoscaling {
    private final CompletableFuture<AgentRoutes> agents = new CompletableFuture<>();
    private final AutoscaleApi api;

    /** Joins the log, which must not have been started. */
    Autoscaling(
            ComponentContext context,
            ReplicatedLog log,
            HttpHandler marathon,
            Scheduler scheduler,
            Services services,
            Prometheus prometheus) {
        Sources sources = new Sources(
                id -> agents.thenCompose(routes -> routes.find(id)),
                scheduler.proxies(),
                new LoopbackTransport(services.api()),
                prometheus);
        api = new AutoscaleApi(new Autoscaler(
                context,
                log,
                new LoopbackTransport(marathon),
                scheduler.endpoints(),
                scheduler.api()::isLeading,
                sources));
    }

    /** Agents can only be reached once the front door opens. */
    void measureAt(AgentRoutes routes) {
        agents.complete(routes);
    }

    HttpHandler api() {
        return api;
    }
}
