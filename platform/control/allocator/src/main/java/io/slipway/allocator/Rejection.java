package io.slipway.allocator;

/**
 * Why an agent's free resources are not offered to a framework.
 *
 * @param holder the framework and role
 * @param agent the agent's id
 * @param reason the rule
 * @param words the reason as a message, with amounts
 */
public record Rejection(Holder holder, String agent, Reason reason, String words) {
    /** The rules, in the order of evaluation. */
    public enum Reason {
        /** The agent is disconnected. */
        AGENT_INACTIVE,
        /** The framework is disconnected. */
        FRAMEWORK_INACTIVE,
        /** The framework suppressed offers for this role. */
        SUPPRESSED,
        /** The agent has GPUs, and the framework lacks the capability {@code GPU_RESOURCES}. */
        GPU_ONLY,
        /** The agent is outside the pool of the framework's team, or in one that is kept for other teams. */
        POOL,
        /** Too little is free for the role. */
        TOO_LITTLE,
        /** The role's limit would be exceeded, or the resources are kept for the guarantees of other roles. */
        QUOTA,
        /** The agent is kept for a framework that waits for a larger task. */
        KEPT,
        /** The framework declined these resources a short while ago. */
        FILTERED
    }
}
