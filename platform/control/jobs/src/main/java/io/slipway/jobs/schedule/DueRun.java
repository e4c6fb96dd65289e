package io.slipway.jobs.schedule;

import java.time.Instant;

/**
 * A nominal time that has come, and what becomes of it.
 *
 * @param nominal the time according to the schedule
 * @param action what to do
 * @param reason why it does not start now; empty if it does
 */
public record DueRun(Instant nominal, Action action, String reason) {
    /** What becomes of a run that is due. */
    public enum Action {
        /** It starts. */
        START,
        /** It starts when no other run of the job is active. */
        WAIT,
        /** The same, and the other runs are stopped. */
        REPLACE,
        /** It never starts, and is only recorded. */
        SKIP
    }
}
