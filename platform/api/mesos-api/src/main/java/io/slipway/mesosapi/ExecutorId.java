package io.slipway.mesosapi;

import java.util.Optional;

/**
 * Identifies an executor among those of its framework on one agent.
 *
 * <p>Masters and agents run an executor as a task of its own, which frameworks do not see. The id of that task has a
 * slash, which the ids of other tasks must not have.
 */
public record ExecutorId(String value) {
    private static final String PREFIX = "executor/";

    /** @throws IllegalArgumentException if {@code value} is empty */
    public ExecutorId {
        if (value.isEmpty()) {
            throw new IllegalArgumentException("ExecutorId: must not be empty");
        }
    }

    /** The task that runs it on this agent. */
    public TaskId task(AgentId agent) {
        return new TaskId(PREFIX + value + "/" + agent.value());
    }

    /** The executor that a task runs; empty for a task of a framework. */
    public static Optional<ExecutorId> runBy(TaskId task) {
        String id = task.value();
        int end = id.lastIndexOf('/');
        return id.startsWith(PREFIX) && end > PREFIX.length()
                ? Optional.of(new ExecutorId(id.substring(PREFIX.length(), end)))
                : Optional.empty();
    }

    @Override
    public String toString() {
        return value;
    }
}
