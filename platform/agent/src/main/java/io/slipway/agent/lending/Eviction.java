package io.slipway.agent.lending;

import io.slipway.mesosapi.KillPolicy;
import io.slipway.mesosapi.TaskInfo;
import java.time.Duration;
import java.util.List;
import java.util.Objects;

/**
 * A borrower that has to end.
 *
 * @param tasks one task, or all of a group or an executor
 * @param message for its framework and its owner
 */
public record Eviction(List<Sample> tasks, Cause cause, String message) {
    private static final Duration MEMORY_GRACE = Duration.ofSeconds(3);

    /** The resource that the agent takes back. */
    public enum Cause {
        MEMORY,
        CPUS
    }

    /** How long one of its tasks has to end. Memory cannot wait for a long grace period. */
    public Duration grace(TaskInfo task) {
        Duration own = Objects.requireNonNullElse(task.killPolicy(), KillPolicy.DEFAULT)
                .grace();
        return cause == Cause.MEMORY && own.compareTo(MEMORY_GRACE) > 0 ? MEMORY_GRACE : own;
    }
}
