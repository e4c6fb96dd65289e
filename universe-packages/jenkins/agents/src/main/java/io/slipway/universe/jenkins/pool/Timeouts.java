package io.slipway.universe.jenkins.pool;

import java.time.Duration;

/**
 * The pool's timeouts.
 *
 * @param start from the launch of a task until it runs, including the fetch
 * @param connect from then until the agent is connected to its controller
 * @param reconnect for an agent that lost its connection, for example because the controller restarts
 * @param unreachable for an agent that neither the cluster nor its controller can reach
 * @param fresh the maximum age of a controller's data to act on it
 */
public record Timeouts(Duration start, Duration connect, Duration reconnect, Duration unreachable, Duration fresh) {
    /** The defaults. */
    public static final Timeouts DEFAULTS = new Timeouts(
            Duration.ofMinutes(10),
            Duration.ofMinutes(2),
            Duration.ofMinutes(3),
            Duration.ofSeconds(30),
            Duration.ofSeconds(15));
}
