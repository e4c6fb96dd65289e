package io.slipway.runtime.events;

/**
 * Logs decisions that change the state of the cluster: an agent became unreachable, a deployment started, a task was
 * killed. For people who want to know what happened; nothing depends on it. Implementations are thread-safe and do not
 * block.
 */
@FunctionalInterface
public interface EventLog {
    /** Discards all events. */
    EventLog NONE = (kind, fields) -> {};

    /**
     * Logs a decision, once it is durable.
     *
     * @param kind with hyphens, such as {@code agent-unreachable}
     * @param fields alternating names and values: ids first, the reason last
     */
    void log(String kind, String... fields);
}
