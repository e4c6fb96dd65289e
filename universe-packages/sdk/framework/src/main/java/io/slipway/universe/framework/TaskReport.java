package io.slipway.universe.framework;

import org.jspecify.annotations.Nullable;

/**
 * What the cluster reports about a task.
 *
 * @param draining whether its agent is being drained
 * @param agent the id of its agent, if known
 * @param exitCode of its process, if it has ended by itself
 * @param message an explanation; may be empty
 */
public record TaskReport(
        String task,
        State state,
        boolean draining,
        @Nullable String agent,
        @Nullable Integer exitCode,
        String message) {
    /** The states that matter here. */
    public enum State {
        STARTING,
        RUNNING,
        UNREACHABLE,
        ENDED
    }
}
