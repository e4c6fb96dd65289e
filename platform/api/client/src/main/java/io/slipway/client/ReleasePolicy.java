package io.slipway.client;

import io.slipway.client.json.Json;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The settings of a release.
 *
 * @param strategy how new instances replace old ones, such as {@code rolling}
 * @param autoRollback whether to roll back if the release fails or exceeds its time limit; see
 *     {@link #withRollbackOpen}
 * @param timeout the time limit, for the release and again for a rollback
 * @param maxFailures the release fails after this number of failed tasks of the new version; 0 for no limit
 * @param minRunning how long the instances of an app without health checks have to run until it counts as live
 * @param staging for blue-green and canary: an object with {@code steps}, {@code checks} and more, as in the API
 */
public record ReleasePolicy(
        String strategy, boolean autoRollback, Duration timeout, int maxFailures, Duration minRunning, Json staging) {
    /** They are sent in the query. */
    private static final String PARAMETERS = "parameters";

    private static final String OPEN = "rollbackOpen";

    /** With the usual steps and checks of its strategy. */
    public ReleasePolicy(
            String strategy, boolean autoRollback, Duration timeout, int maxFailures, Duration minRunning) {
        this(strategy, autoRollback, timeout, maxFailures, minRunning, Json.object());
    }

    Json json() {
        return staging.with(PARAMETERS, Json.MISSING)
                .with("strategy", strategy)
                .with(OPEN, Json.MISSING)
                .with("autoRollback", isRollbackOpen() ? Json.MISSING : Json.of(autoRollback))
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
        return with("jobs", jobs.isEmpty() ? Json.MISSING : Json.array(jobs));
    }

    /**
     * With true, the cluster decides in place of {@link #autoRollback}: it rolls back if there is a working earlier
     * version, and no changed app writes to a volume.
     */
    public ReleasePolicy withRollbackOpen(boolean open) {
        return with(OPEN, open ? Json.of(true) : Json.MISSING);
    }

    /** As {@link #withRollbackOpen} has set it. */
    public boolean isRollbackOpen() {
        return staging.get(OPEN).flag(false);
    }

    /** With {@code auto}, {@code replace} or {@code keep}: what a new commit alone does to the tasks. */
    public ReleasePolicy onNewCommit(String choice) {
        return with(PARAMETERS, staging.get(PARAMETERS).with("onNewCommit", choice));
    }

    /** With this, a release may ask for hosts that other apps have. They move when those apps give them up. */
    public ReleasePolicy movingHosts() {
        return with(PARAMETERS, staging.get(PARAMETERS).with("moveHosts", "true"));
    }

    /** With the dependencies, secrets and images that need not exist yet, because the caller provides them. */
    public ReleasePolicy expecting(List<String> names) {
        return names.isEmpty() ? this : with("expected", Json.texts(names));
    }

    /**
     * With the apps that have left the files. If the release gives another app an empty volume beside their data, it
     * is refused.
     *
     * @param removed whether they are removed afterwards, so that it can have their hosts and names
     */
    public ReleasePolicy withAbsent(List<String> apps, boolean removed) {
        return apps.isEmpty()
                ? this
                : with(
                        PARAMETERS,
                        staging.get(PARAMETERS)
                                .with("absent", String.join(",", apps))
                                .with("removes", String.valueOf(removed)));
    }

    private ReleasePolicy with(String field, Json value) {
        return new ReleasePolicy(strategy, autoRollback, timeout, maxFailures, minRunning, staging.with(field, value));
    }

    /** Its part of a query; each parameter begins with an ampersand. */
    String parameters() {
        return staging.get(PARAMETERS).fields().entrySet().stream()
                .map(one ->
                        "&" + one.getKey() + "=" + Paths.segment(one.getValue().text("")))
                .collect(Collectors.joining());
    }

    /** Those of {@link #withJobs}. */
    public List<Json> jobs() {
        return staging.get("jobs").items();
    }
}
