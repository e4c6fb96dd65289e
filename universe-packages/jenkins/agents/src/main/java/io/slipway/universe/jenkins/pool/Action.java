package io.slipway.universe.jenkins.pool;

/**
 * An effect of the core. Results of calls to controllers are reported with {@link Pool#called}. All actions are
 * idempotent.
 */
public sealed interface Action {
    /** The name of the agent, which its node and its task have too. */
    String node();

    /** Creates a node at its controller. */
    record CreateNode(String controller, String node, Template template) implements Action {}

    /** Takes a node offline for new builds, and deletes it if it has none. */
    record RetireNode(String controller, String node) implements Action {}

    /** Takes a node offline for new builds. */
    record CloseNode(String controller, String node) implements Action {}

    /** Puts a node that the pool has closed online again, for builds that wait for it by name. */
    record OpenNode(String controller, String node) implements Action {}

    /** Deletes a node even if it has builds. */
    record DeleteNode(String controller, String node) implements Action {}

    /** Kills an agent's task. */
    record KillTask(String node) implements Action {}

    /** The result of a call to a controller. */
    enum Outcome {
        /** The node has the requested state. */
        DONE,
        /** The node is offline for new builds, and stays. */
        BUSY,
        /** The node accepts builds again. */
        OPEN,
        /** The controller refused, or the result is unknown. */
        FAILED
    }
}
