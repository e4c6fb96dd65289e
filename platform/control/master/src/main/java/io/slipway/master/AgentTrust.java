package io.slipway.master;

import java.util.function.Predicate;

/**
 * What the master knows about the admission of its agents.
 *
 * @param certified whether each agent has a certificate of its own. Otherwise any agent can pose as another
 * @param isMachine whether the agent with a hostname joined with a reusable token; must not block
 */
public record AgentTrust(boolean certified, Predicate<String> isMachine) {
    /** For agents without certificates. */
    public static final AgentTrust SHARED = new AgentTrust(false, hostname -> false);
}
