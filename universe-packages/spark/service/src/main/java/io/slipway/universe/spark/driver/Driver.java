package io.slipway.universe.spark.driver;

import org.jspecify.annotations.Nullable;

/**
 * A submitted driver.
 *
 * @param id its submission id
 * @param attempt how often it was launched
 * @param task its latest task; empty before the first
 * @param agent the id of the agent of that task; empty before the first
 * @param host the host name of that agent
 * @param killed whether a user has killed it
 * @param sinceMs when it got its state
 * @param notBeforeMs when it may be launched again
 * @param exitCode of its latest task; null if unknown
 * @param message why it is in this state; may be empty
 */
public record Driver(
        String id,
        Submission submission,
        DriverSize size,
        State state,
        int attempt,
        String task,
        String agent,
        String host,
        boolean killed,
        long submittedMs,
        long sinceMs,
        long notBeforeMs,
        @Nullable Integer exitCode,
        String message) {
    /** The states of Spark's submission protocol that are used here. */
    public enum State {
        /** Waits for a place. */
        SUBMITTED,
        /** Its files are fetched, or its process starts. */
        STARTING,
        RUNNING,
        /** Has failed and waits for its next attempt. */
        RELAUNCHING,
        FINISHED,
        FAILED,
        KILLED;

        /** Whether it stays in this state. */
        public boolean terminal() {
            return this == FINISHED || this == FAILED || this == KILLED;
        }

        /** Whether it has a task. */
        public boolean active() {
            return this == STARTING || this == RUNNING;
        }
    }

    Driver in(State next, long nowMs, @Nullable Integer code, String why) {
        return new Driver(
                id,
                submission,
                size,
                next,
                attempt,
                task,
                agent,
                host,
                killed,
                submittedMs,
                nowMs,
                notBeforeMs,
                code,
                why);
    }

    Driver launched(String prefix, String where, String name, long nowMs) {
        int next = attempt + 1;
        return new Driver(
                id,
                submission,
                size,
                State.STARTING,
                next,
                prefix + id + "." + next,
                where,
                name,
                false,
                submittedMs,
                nowMs,
                0,
                null,
                "");
    }

    Driver kill() {
        return new Driver(
                id,
                submission,
                size,
                state,
                attempt,
                task,
                agent,
                host,
                true,
                submittedMs,
                sinceMs,
                notBeforeMs,
                exitCode,
                message);
    }

    Driver retry(long atMs, long nowMs, @Nullable Integer code, String why) {
        return new Driver(
                id,
                submission,
                size,
                State.RELAUNCHING,
                attempt,
                task,
                agent,
                host,
                killed,
                submittedMs,
                nowMs,
                atMs,
                code,
                why);
    }
}
