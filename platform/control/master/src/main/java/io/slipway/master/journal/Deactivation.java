package io.slipway.master.journal;

import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The state of an agent that an operator deactivated or drains, so that it is not offered.
 *
 * @param drain how its tasks are killed; null if they continue
 * @param drained whether all tasks have ended
 */
public record Deactivation(@Nullable Drain drain, boolean drained) {
    /** The agent is deactivated; its tasks continue. */
    public static final Deactivation WITHOUT_DRAIN = new Deactivation(null, false);

    /**
     * An order to drain an agent.
     *
     * @param since when it was given
     * @param maxGrace the maximum grace period for killing a task; null for the task's own
     * @param markGone whether the agent is marked as gone when it is drained
     * @param deadline after this time, all remaining tasks are killed, replaced or not; null for never
     * @param maxParallel how many tasks can be killed and not yet replaced at a time
     * @param spent the time that had passed when a master last recorded it. Masters measure it with
     *     their monotonic clocks, so a wrong system time cannot end a drain too early
     * @param finishLimit how long tasks that end by themselves may take to do that; null if they are not waited for
     */
    public record Drain(
            Instant since,
            @Nullable Duration maxGrace,
            boolean markGone,
            @Nullable Duration deadline,
            int maxParallel,
            Duration spent,

            @Nullable Duration finishLimit) {
        /** The default of {@code maxParallel}. */
        public static final int DEFAULT_MAX_PARALLEL = 4;

        /** @throws IllegalArgumentException if a value is below its minimum */
        public Drain {
            if (maxParallel < 1) {
                throw new IllegalArgumentException("max_parallel: " + maxParallel + "; expected 1 or more");
            }
            if (maxGrace != null && maxGrace.isNegative()) {
                throw new IllegalArgumentException("max_grace_period: " + maxGrace + "; expected 0 or more");
            }
            if (deadline != null && deadline.isNegative()) {
                throw new IllegalArgumentException("deadline: " + deadline + "; expected 0 or more");
            }
            if (finishLimit != null && finishLimit.isNegative()) {
                throw new IllegalArgumentException("finish_limit: " + finishLimit + "; expected 0 or more");
            }
            if (spent.isNegative()) {
                throw new IllegalArgumentException("spent: " + spent + "; expected 0 or more");
            }
        }

        /** Creates an order that starts now. */
        public Drain(
                Instant since,
                @Nullable Duration maxGrace,
                boolean markGone,
                @Nullable Duration deadline,
                int maxParallel) {
            this(since, maxGrace, markGone, deadline, maxParallel, Duration.ZERO, null);
        }

        /** Returns a copy with the time that has passed. */
        public Drain withSpent(Duration passed) {
            return new Drain(since, maxGrace, markGone, deadline, maxParallel, passed, finishLimit);
        }
    }
}
