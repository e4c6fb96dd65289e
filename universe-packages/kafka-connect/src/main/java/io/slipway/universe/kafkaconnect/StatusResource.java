package io.slipway.universe.kafkaconnect;

import io.slipway.client.Connector;
import io.slipway.client.json.Json;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import java.io.IOException;

/** Adds the tasks that keep failing or are stalled to Connect's REST API. Thread-safe. */
@Path("slipway")
@Produces("application/json")
public final class StatusResource {
    private final WorkerProbe probe;
    private final RetryLog log;
    private final StallWatch stalls;

    StatusResource(WorkerProbe probe, StallWatch stalls, RetryLog log) {
        this.stalls = stalls;
        this.probe = probe;
        this.log = log;
    }

    /** Those of this worker. */
    @GET
    @Path("retries")
    public String retries() throws IOException {
        return log.read().toString();
    }

    /** The stalled tasks of this worker. */
    @GET
    @Path("stalls")
    public String stalls() {
        return stalls.reasons().toString();
    }

    /** The status of all connectors. */
    @GET
    @Path("connectors")
    public String connectors() {
        return Json.array(probe.connectors().stream().map(Connector::json).toList())
                .toString();
    }
}
