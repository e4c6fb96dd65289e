package io.slipway.simulation.log;

/** Bugs that can be injected into the log, to test the checks. */
public enum Flaw {
    /** No bug. */
    NONE,
    /** Acknowledges entries that are only on the leader's disk. */
    ACKNOWLEDGES_ALONE,
    /** Acknowledges entries before they are flushed. */
    ACKNOWLEDGES_UNFLUSHED,
    /** Votes for several candidates in one term. */
    VOTES_TWICE,
    /** Does not deliver some entries of other members to schedulers. */
    SKIPS_USERS_WRITES,
    /** Does not deliver some entries of other members to masters. */
    SKIPS_AGENTS
}
