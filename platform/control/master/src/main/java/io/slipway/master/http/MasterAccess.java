package io.slipway.master.http;

import io.slipway.allocator.Quota;
import io.slipway.allocator.Rejection;
import io.slipway.master.journal.Deactivation;
import io.slipway.master.journal.Maintenance;
import io.slipway.master.view.AgentView;
import io.slipway.master.view.Change;
import io.slipway.master.view.ConversionResult;
import io.slipway.master.view.MasterView;
import io.slipway.master.view.Presence;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.Conversion;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.FrameworkInfo;
import io.slipway.mesosapi.SchedulerGateway;
import io.slipway.mesosapi.agent.AgentInfo;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The operations behind the master's HTTP API. Their futures fail with
 * {@link io.slipway.replication.NotLeadingException} if this process does not lead. Thread-safe.
 */
public interface MasterAccess {
    /** Returns a snapshot of the cluster. */
    CompletableFuture<MasterView> view();

    /**
     * Returns why free resources are not offered. More expensive than {@link #view}, because it checks each agent with
     * each framework.
     */
    CompletableFuture<List<Rejection>> rejections();

    /** Returns a registered agent. */
    default CompletableFuture<Optional<AgentInfo>> agent(AgentId id) {
        return view().thenApply(view -> view.agents().stream()
                .filter(agent -> agent.id().equals(id))
                .map(AgentView::info)
                .findFirst());
    }

    /** Returns the hostname of an agent, also of one that is away; empty if it is unknown or gone. */
    CompletableFuture<Optional<String>> hostname(AgentId id);

    /** Returns whether a framework is known and subscribed. */
    CompletableFuture<Presence> presence(FrameworkId id);

    /** Marks an agent as gone. Returns false if it is unknown. */
    CompletableFuture<Boolean> markGone(AgentId id);

    /**
     * Deactivates or drains an agent. Returns false if it is unknown.
     *
     * @param deactivation creates the order for the current time
     */
    CompletableFuture<Boolean> deactivate(AgentId id, Function<Instant, Deactivation> deactivation);

    /**
     * Keeps the tasks of an agent while its process restarts. Returns false if it is unknown or unreachable.
     *
     * @param awaited false when the restart is over
     */
    CompletableFuture<Boolean> awaitRestart(AgentId id, boolean awaited);

    /** Reactivates an agent. Returns false if it is unknown. */
    CompletableFuture<Boolean> reactivate(AgentId id);

    /** Tears down a framework. Returns false if it is unknown. */
    CompletableFuture<Boolean> teardown(FrameworkId id);

    /** Updates a framework's registration, mainly its roles. Returns the problem; empty on success. */
    CompletableFuture<String> updateFramework(FrameworkId id, FrameworkInfo info, Set<String> suppressedRoles);

    /**
     * Changes the quotas of some roles; {@link Quota#NONE} removes a quota. Returns the problem; empty on success.
     *
     * @param force accept a limit below the current use, and guarantees above the cluster's resources
     */
    default CompletableFuture<String> changeQuotas(Map<String, Quota> quotas, boolean force) {
        return changeQuotas(quotas, force, present -> {});
    }

    /** @param check gets the present quotas, and throws the {@code HttpError} with which the change then fails */
    CompletableFuture<String> changeQuotas(
            Map<String, Quota> quotas, boolean force, Consumer<Map<String, Quota>> check);

    /** Changes the weights of some roles. Returns the problem; empty on success. */
    CompletableFuture<String> changeWeights(Map<String, Double> weights);

    /** Reserves resources of an agent or creates volumes there, or undoes that. */
    CompletableFuture<ConversionResult> convert(AgentId agent, Conversion conversion);

    /** Replaces the maintenance schedule. Returns the problem; empty on success. */
    CompletableFuture<String> scheduleMaintenance(List<Maintenance.Window> windows);

    /** Starts or ends the maintenance of machines. Returns the problem; empty on success. */
    CompletableFuture<String> setMachinesDown(List<Maintenance.Machine> machines, boolean down);

    /** Sends the state of the cluster to {@code listener}, and then its changes, while this master leads. */
    void watch(Change.Listener listener);

    /** The addresses of agents. */
    AgentUrls agentUrls();

    /** The gateway for frameworks. */
    SchedulerGateway schedulerGateway();
}
