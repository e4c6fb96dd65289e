package io.slipway.scheduler.release;

import io.slipway.marathonapi.PathId;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The current status of an app in a release.
 *
 * @param version its current version; null if the app was deleted
 * @param configuredAt when it was last changed, other than by scaling; null if the app was deleted
 * @param deploying whether a deployment changes it
 * @param desired the desired number of instances
 * @param serving the number of instances that run the current version and, with health checks, are healthy
 * @param outdated the number of tasks that run an earlier version
 * @param checked whether it has health checks
 * @param since when its last instance started
 */
public record AppStatus(
        PathId app,
        @Nullable Instant version,
        @Nullable Instant configuredAt,
        boolean deploying,
        int desired,
        int serving,
        int outdated,
        boolean checked,
        Instant since) {

    /** The status of a deleted app. */
    public static AppStatus deleted(PathId app, boolean deploying) {
        return new AppStatus(app, null, null, deploying, 0, 0, 0, true, Instant.EPOCH);
    }

    /** Whether all instances run the current version. */
    boolean isComplete() {
        return !deploying && serving >= desired && outdated == 0;
    }
}
