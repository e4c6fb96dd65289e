package io.slipway.universe.spark.application;

/**
 * An executor that waits to be launched.
 *
 * @param number distinguishes those of an application
 */
public record PendingExecutor(ApplicationSpec application, Profile profile, int number) {
    /** A name that is unique among those that wait. */
    public String key() {
        return application.id() + "-" + profile.id() + "-" + number;
    }

    /** The name under which it preempts and is preempted. */
    public String workload() {
        return application.id() + (profile.id() == 0 ? "" : "-" + profile.id());
    }
}
