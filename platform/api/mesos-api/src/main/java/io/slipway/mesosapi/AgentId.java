package io.slipway.mesosapi;

/**
 * The id of an agent, assigned by the master; it stays the same when the agent restarts.
 *
 * @param value the text, never empty
 */
public record AgentId(String value) implements Comparable<AgentId> {
    /** @throws IllegalArgumentException if empty */
    public AgentId {
        if (value.isEmpty()) {
            throw new IllegalArgumentException("AgentId: must not be empty");
        }
    }

    @Override
    public int compareTo(AgentId other) {
        return value.compareTo(other.value);
    }

    @Override
    public String toString() {
        return value;
    }
}
