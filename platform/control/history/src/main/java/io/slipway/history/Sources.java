package io.slipway.history;

import io.slipway.endpoints.TrafficLedger;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpTransport;
import io.slipway.master.view.MasterView;
import io.slipway.mesosapi.agent.AgentInfo;
import io.slipway.scheduler.snapshot.SchedulerSnapshot;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * What the history is made from.
 *
 * @param leads whether this master leads, and its scheduler has taken over
 * @param master takes a snapshot; fails unless this master leads
 * @param routes to an agent's API
 * @param traffic the requests since its last call
 * @param leader the components of the leader, as a node of the cluster
 */
public record Sources(
        BooleanSupplier leads,
        Supplier<SchedulerSnapshot> scheduler,
        Supplier<CompletableFuture<MasterView>> master,
        Function<AgentInfo, CompletionStage<Optional<HttpHandler>>> routes,
        Supplier<TrafficLedger.Period> traffic,
        HttpTransport leader) {}
