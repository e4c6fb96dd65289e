package io.slipway.scheduler.app;

import io.slipway.marathonapi.ReleaseLabels;
import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.ServiceLabels;
import io.slipway.marathonapi.VersionInfo;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Maintains the times at which an app was changed.
 *
 * @see <a href="https://mesosphere.github.io/marathon/api-console/index.html">Marathon v2 field {@code versionInfo}</a>
 */
public final class Versions {
    private Versions() {}

    /** How two definitions of one app differ. */
    public enum Change {
        /** No difference. */
        NONE,
        /** Only the {@link ReleaseLabels} differ. */
        ORIGIN,
        /** Only the number of instances differs, how it is autoscaled, or its disruption budget. */
        SCALING,
        /** What its tasks run differs. */
        CONFIG
    }

    /** Compares two definitions; {@code before} is null for a new app. */
    public static Change between(@Nullable RunSpec before, RunSpec after) {
        if (before == null || !ReleaseLabels.haveSameTasks(before, after)) {
            return Change.CONFIG;
        }
        boolean samePolicy = Objects.equals(before.autoscale(), after.autoscale())
                && before.scheduling().equals(after.scheduling());
        if (!samePolicy || before.instances() != after.instances()) {
            return Change.SCALING;
        }
        return before.labels().equals(after.labels()) ? Change.NONE : Change.ORIGIN;
    }

    /** Returns {@code after} with its change times; unchanged parts keep the times of {@code before}. */
    public static <S extends RunSpec> S stamp(@Nullable S before, S after, Instant now) {
        Instant named = nameSince(before, after, now);
        return switch (between(before, after)) {
            case NONE -> Objects.requireNonNull(before);
            case ORIGIN -> made(after, now, Objects.requireNonNull(before).versionInfo());
            case SCALING ->
                made(
                        after,
                        now,
                        new VersionInfo(
                                now,
                                Objects.requireNonNull(before).versionInfo().lastConfigChangeAt(),
                                named));
            case CONFIG -> made(after, now, VersionInfo.at(now).withServiceNameSince(named));
        };
    }

    /** An app that keeps its service name keeps its claim to it. */
    private static @Nullable Instant nameSince(@Nullable RunSpec before, RunSpec after, Instant now) {
        String name = ServiceLabels.name(after.labels());
        if (before != null && name.equals(ServiceLabels.name(before.labels()))) {
            return before.versionInfo().serviceNameSince();
        }
        return name.isEmpty() ? null : now;
    }

    /** Returns the app with a new configuration time, so that its instances are restarted. */
    public static <S extends RunSpec> S restarted(S app, Instant now) {
        return made(
                app,
                now,
                new VersionInfo(
                        app.versionInfo().lastScalingAt(),
                        now,
                        app.versionInfo().serviceNameSince()));
    }

    /**
     * Returns {@code before} as the new version, for a rollback. Instances that still run it stay up to date, because
     * the time of its configuration is unchanged.
     *
     * @param nameTaken whether another app has taken the service name in the meantime
     */
    public static <S extends RunSpec> S reverted(S before, boolean nameTaken, Instant now) {
        Instant named = nameTaken ? now : before.versionInfo().serviceNameSince();
        return made(before, now, new VersionInfo(now, before.versionInfo().lastConfigChangeAt(), named));
    }

    @SuppressWarnings("unchecked") // an app stays an app, and a pod a pod
    private static <S extends RunSpec> S made(S spec, Instant now, VersionInfo info) {
        return (S) spec.withVersion(now, info);
    }
}
