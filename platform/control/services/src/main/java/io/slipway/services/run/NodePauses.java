package io.slipway.services.run;

import io.slipway.endpoints.SchedulerView;
import io.slipway.http.HttpError;
import io.slipway.marathonapi.PathId;
import io.slipway.runtime.events.EventLog;
import io.slipway.services.plan.PlanMachine;
import io.slipway.services.plan.Reply;
import io.slipway.services.plan.ServiceSpec;
import io.slipway.services.plan.ServiceState;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Pauses nodes so that somebody can look into them. The scheduler keeps the state. Thread-safe. */
public final class NodePauses {
    private final SchedulerView scheduler;
    private final NodeCalls nodes;
    private final EventLog events;

    NodePauses(SchedulerView scheduler, NodeCalls nodes, EventLog events) {
        this.scheduler = scheduler;
        this.nodes = nodes;
        this.events = events;
    }

    /**
     * Pauses a node or resumes it. Fails with the scheduler's 404 if it does not exist.
     *
     * @param asks whether a healthy node is asked first whether it may stop; if not, fails with 409
     * @return whether there was anything to do
     */
    public CompletableFuture<Boolean> pause(ServiceState state, int instance, boolean pause, boolean asks) {
        String name = ServiceSpec.forUpdate(state.app(), state.labels()).nodeName(instance);
        return mayStop(state, instance, asks)
                .thenCompose(obstacle -> {
                    if (!obstacle.isEmpty()) {
                        throw new HttpError(
                                409,
                                name + " must not stop now: " + obstacle
                                        + ". To pause it all the same, use '--force' or force=true");
                    }
                    return scheduler.pause(PathId.absolute(state.app()), instance, pause);
                })
                .thenApply(changed -> {
                    if (changed) {
                        events.log(
                                pause ? "service-node-paused" : "service-node-resumed",
                                "app",
                                state.app(),
                                "node",
                                name);
                    }
                    return changed;
                });
    }

    /** Why a node must not stop now; empty if it may. A node that is not healthy may. */
    private CompletableFuture<String> mayStop(ServiceState state, int instance, boolean asks) {
        Optional<ServiceState.Node> node = state.node(instance)
                .filter(present -> asks && present.healthy() && present.ports().containsKey(PlanMachine.PORT));
        return node.isEmpty()
                ? CompletableFuture.completedFuture("")
                : nodes.ask(state, node.get(), PlanMachine.MAY_STOP, "pending=")
                        .thenApply(reply -> reply instanceof Reply.Answer answer
                                ? answer.yes() ? "" : answer.reason()
                                : "it does not answer, " + ((Reply.Unreachable) reply).reason());
    }
}
