package io.slipway.autoscale.rule;

import java.time.Duration;

/**
 * The state of an app, apart from its load.
 *
 * @param instances how many it should have now
 * @param waiting how many of them have no task
 * @param deploying whether a deployment that is not the autoscaler's changes it
 * @param failures how many of its tasks have failed in the last {@link #FAILURE_WINDOW}
 */
public record Situation(int instances, int waiting, boolean deploying, int failures) {
    /** How long a failure counts. */
    public static final Duration FAILURE_WINDOW = Duration.ofMinutes(5);

    private static final int FAILURES_MIN = 3;

    /** A large app can lose a tenth of its tasks without being broken. */
    boolean isCrashing() {
        return failures >= Math.max(FAILURES_MIN, instances / 10);
    }
}
