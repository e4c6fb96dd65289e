package io.slipway.placement;

/** How to choose between several suitable agents for an instance. */
public enum Strategy {
    /**
     * The zone and then the agent with the fewest instances of the app,
     * then the one with the most free CPUs. This limits the effect of a
     * lost agent.
     */
    SPREAD,
    /**
     * The agent with the fewest free CPUs among those in use. This keeps most agents free for large tasks. Instances
     * with persistent data are always spread: they cannot move later, and copies on one agent would be lost together.
     */
    PACK
}
