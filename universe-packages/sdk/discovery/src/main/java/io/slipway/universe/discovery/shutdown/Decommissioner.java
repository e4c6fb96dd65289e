package io.slipway.universe.discovery.shutdown;

import java.util.Optional;

/** Removes a node that is no longer needed from its cluster. */
@FunctionalInterface
public interface Decommissioner {
    /**
     * Moves the node's data to the others, which may take hours. Called again while it returns an obstacle.
     *
     * @return why the node cannot leave yet; empty once the cluster no longer needs it
     */
    Optional<String> decommission();
}
