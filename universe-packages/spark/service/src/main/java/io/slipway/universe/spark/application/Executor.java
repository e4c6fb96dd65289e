package io.slipway.universe.spark.application;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * An executor, from the moment it is launched.
 *
 * @param id unique in the application; never used again
 * @param task the id of its task
 * @param agent the id of its agent
 * @param host the host name of its agent
 * @param released whether its driver no longer wants it
 * @param sinceMs when it got its state
 * @param exitCode of its process; null if unknown
 * @param message why it is in this state; may be empty
 * @param preempted whether it has to make room for other work
 */
public record Executor(
        int id,
        Profile profile,
        String task,
        String agent,
        String host,
        State state,
        boolean released,
        long sinceMs,
        @Nullable Integer exitCode,
        String message,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean preempted) {
    /** The states, in the usual order. An unreachable executor can return. */
    public enum State {
        STARTING,
        RUNNING,
        /** Its agent is being drained, or it is preempted: its data should move to other executors. */
        DRAINING,
        UNREACHABLE,
        ENDED
    }

    /** Whether its application still uses it. */
    boolean isWanted() {
        return state != State.ENDED && state != State.DRAINING && !released;
    }

    Executor in(State next, long nowMs, @Nullable Integer code, String why) {
        return new Executor(id, profile, task, agent, host, next, released, nowMs, code, why, preempted);
    }

    Executor release() {
        return new Executor(id, profile, task, agent, host, state, true, sinceMs, exitCode, message, preempted);
    }

    /**
     * Without an exit code, so that its driver counts no failure. One that has not started has nothing to hand over.
     */
    Executor preempt(boolean ended, long nowMs, String why) {
        return new Executor(
                id,
                profile,
                task,
                agent,
                host,
                ended ? State.ENDED : State.DRAINING,
                released || state == State.STARTING,
                nowMs,
                null,
                why,
                true);
    }
}
