package io.slipway.mesosapi;

/**
 * The id of a task's container, which is also the name of its sandbox.
 *
 * @param value the text, never empty
 */
public record ContainerId(String value) implements Comparable<ContainerId> {
    /** @throws IllegalArgumentException if empty */
    public ContainerId {
        if (value.isEmpty()) {
            throw new IllegalArgumentException("ContainerId: must not be empty");
        }
    }

    @Override
    public int compareTo(ContainerId other) {
        return value.compareTo(other.value);
    }

    @Override
    public String toString() {
        return value;
    }
}
