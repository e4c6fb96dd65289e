package io.slipway.scheduler.release;

import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.ReleasePolicy;
import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.Staging;
import io.slipway.scheduler.instance.Instance;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * An app that runs in two versions, because of a blue-green or canary release.
 *
 * @param old the previous definition, with the number of instances that it has now
 * @param configuredAt when the new version was configured
 * @param weight the percentage of requests for the new version
 * @param size the percentage of the app's instances that the new version has, rounded up to at least one
 * @param keepsOld whether the old version still has all its instances
 */
public record Split(RunSpec old, Instant configuredAt, int weight, int size, boolean keepsOld) {
    /** The size of a new version that waits for a job. */
    private static final int WITHHELD = -1;

    /** Only the old version runs, with any strategy. Empty for a new app. */
    public static Optional<Split> withheld(Release release, PathId app) {
        Instant configuredAt = Objects.requireNonNull(release.configuredAt(app));
        return Optional.ofNullable(release.plan().before().get(app))
                .map(old -> new Split(old, configuredAt, 0, WITHHELD, true));
    }

    /** Whether an instance belongs to the new version. */
    public boolean isNew(Instance instance) {
        return instance.isMoving()
                ? !instance.version().isBefore(configuredAt)
                : instance.configVersion().equals(configuredAt);
    }

    /** How many instances of the new version there should be, if the app has so many. */
    public int wantedNew(int instances) {
        if (size == WITHHELD) {
            return 0;
        }
        return Math.min(instances, Math.max(1, (int) ((instances * (long) size + Staging.ALL - 1) / Staging.ALL)));
    }

    /** How many instances of the old version there should be. */
    public int wantedOld() {
        return keepsOld ? old.instances() : 0;
    }

    /** The percentage of requests for one of the versions. */
    public int share(boolean ofNew) {
        return ofNew ? weight : Staging.ALL - weight;
    }

    /** The apps of a release that it divides. */
    public static Map<PathId, Split> of(Release release) {
        Map<PathId, Split> splits = new TreeMap<>();
        release.plan().before().keySet().forEach(app -> of(release, app).ifPresent(split -> splits.put(app, split)));
        return splits;
    }

    /** Empty unless the release has stages, is active, and gives the instances of this app a new configuration. */
    static Optional<Split> of(Release release, PathId app) {
        Stage stage = release.status().stage();
        Staging staging = release.plan().policy().staging();
        RunSpec old = release.plan().before().get(app);
        Release.AppChange change = release.plan().apps().get(app);
        if (stage == null || staging == null || old == null || change == null || !divides(old, change)) {
            return Optional.empty();
        }
        boolean whole = release.plan().policy().strategy() == ReleasePolicy.Strategy.BLUE_GREEN;
        int size = whole ? Staging.ALL : staging.step(stage.step()).weight();
        return Optional.of(
                new Split(old, change.configuredAt(), stage.weight(), size, stage.phase() != Stage.Phase.RETIRING));
    }

    static boolean divides(RunSpec old, Release.AppChange change) {
        // One that had instances at the start stays divided when it is scaled to 0.
        boolean scaled = old.versionInfo().lastScalingAt().isAfter(change.version());
        return (old.instances() > 0 || scaled)
                && change.instances() > 0
                && !old.versionInfo().lastConfigChangeAt().equals(change.configuredAt());
    }
}
