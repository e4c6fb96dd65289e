package io.slipway.universe.postgresql;

import io.slipway.client.ClientException;
import io.slipway.client.SlipwayClient;
import io.slipway.runtime.time.Clock;
import io.slipway.runtime.time.Retry;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/** Waits until this node serves a new history. */
record Arrival(NodeSettings node, Role role, Upkeep upkeep, SlipwayClient cluster, Clock clock) {
    static final Duration POLL = Duration.ofMillis(500);

    /** A replica has no time limit, because it copies all data. */
    void await(History next) throws InterruptedException {
        BooleanSupplier ready =
                () -> role.state().filter(state -> state.history().equals(next)).isPresent() && upkeep.isReady();
        while (!Retry.every(POLL).within(clock, Duration.ofMinutes(5)).await(ready::getAsBoolean)) {
            if (role.state()
                    .filter(state -> state.history().equals(next))
                    .flatMap(ClusterState::primary)
                    .filter(primary -> !primary.name().equals(node.name()))
                    .isEmpty()) {
                throw new IllegalStateException("the service has switched to the history " + next.id() + ", but "
                        + node.name() + " does not get ready; its log says why");
            }
        }
        Retry.every(POLL).within(clock, Duration.ofMinutes(1)).await(this::isSeenAsHealthy);
    }

    /** What a plan adds to its result for those who capture changes. */
    String adviceForReaders() {
        return node.capture().isEmpty()
                ? ""
                : ". Readers of changes need a new snapshot: slipway service kafka-connect connector reset NAME";
    }

    /** Commands and virtual IPs only use the node once its next health check has passed. */
    private boolean isSeenAsHealthy() {
        try {
            return cluster.apps().get(node.app()).tasks().stream()
                    .anyMatch(task -> task.instanceIndex() == node.self().index()
                            && task.healthy().orElse(false));
        } catch (ClientException e) {
            return false; // the masters elect a leader
        }
    }
}
