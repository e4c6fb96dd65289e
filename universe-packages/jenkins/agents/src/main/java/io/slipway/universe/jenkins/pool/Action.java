package io.slipway.universe.jenkins.pool;

/**
 * An effect of the core. Results of calls to controllers are reported with {@link Pool#called}. All actions are
 * idempotent.
 */
public sealed interface Action {
    /** Creates a node at its controller. */
    record CreateNode(String controller, String node, Template template) implements Action {}

    /** Takes a node offline for new builds, and deletes it if it has none. */
    record RetireNode(String controller, String node) implements Action {}

    /** Deletes a node even if it has builds. */
    record DeleteNode(String controller, String node) implements Action {}

    /** Kills an agent's task. */
    record KillTask(String task) implements Action {}

    /** The result of a call to a controller. */
    enum Outcome {
        /** The node has the requested state. */
        DONE,
        /** The node is offline for new builds, and still has one. */
        BUSY,
        /** The controller refused, or the result is unknown. */
        FAILED
    }
}
