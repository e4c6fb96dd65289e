package io.slipway.settings;

/** How to choose between several suitable agents for an instance. */
public enum Placement {
    /** The agent with the fewest instances of the app, then the one with the most free CPUs. */
    SPREAD,
    /** The agent with the fewest free CPUs among those in use. */
    PACK
}
