package io.slipway.client;

import io.slipway.client.json.Json;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;

/**
 * The settings of a release.
 *
 * @param strategy how new instances replace old ones, such as {@code rolling}
 * @param autoRollback whether to roll back if the release fails or exceeds its time limit
 * @param timeout the time limit, for the release and again for a rollback
 * @param maxFailures the release fails after this number of failed tasks of the new version; 0 for no limit
 * @param minRunning how long the instances of an app without health checks have to run until it counts as live
 * @param staging for blue-green and canary: an object with {@code steps}, {@code checks} and more, as in the API
 */
public record ReleasePolicy(
        String strategy, boolean autoRollback, Duration timeout, int maxFailures, Duration minRunning, Json staging) {
    /** With the usual steps and checks of its strategy. */
    public ReleasePolicy(
            String strategy, boolean autoRollback, Duration timeout, int maxFailures, Duration minRunning) {
        this(strategy, autoRollback, timeout, maxFailures, minRunning, Json.object());
    }

    Json json() {
        return staging.with("strategy", strategy)
                .with("autoRollback", autoRollback)
                .with("timeoutSeconds", seconds(timeout))
                .with("maxFailures", maxFailures)
                .with("minRunningSeconds", seconds(minRunning));
    }

    /** A time as the API has it. */
    public static Json seconds(Duration duration) {
        return Json.of(BigDecimal.valueOf(duration.toMillis(), 3));
    }

    /** With jobs that have to succeed before requests move, as in the field {@code jobs} of the API. */
    public ReleasePolicy withJobs(List<Json> jobs) {
        return new ReleasePolicy(
                strategy,
                autoRollback,
                timeout,
                maxFailures,
                minRunning,
                staging.with("jobs", jobs.isEmpty() ? Json.MISSING : Json.array(jobs)));
    }

    /** Those of {@link #withJobs}. */
    public List<Json> jobs() {
        return staging.get("jobs").items();
    }
}
