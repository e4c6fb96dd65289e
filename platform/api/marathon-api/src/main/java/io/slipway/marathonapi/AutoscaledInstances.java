package io.slipway.marathonapi;

import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The autoscaler owns the number of instances: in a definition it is only the start value. A request with no other
 * field still scales the app.
 */
public final class AutoscaledInstances {
    private AutoscaledInstances() {}

    /**
     * Returns a new or restored definition with the number of instances that it should run with.
     *
     * @param current null for a new app
     */
    public static AppDefinition kept(AppDefinition defined, @Nullable AppDefinition current) {
        Autoscale policy = defined.autoscale();
        if (policy == null) {
            return defined;
        }
        if (current != null && !isStopped(current)) {
            // Without this, an app that the autoscaler has brought to 0 would look stopped under a higher minimum.
            return defined.withInstances(current.instances() == 0 ? policy.min() : current.instances());
        }
        int start = defined.instances();
        return start == 0 ? defined : defined.withInstances(Math.max(policy.min(), Math.min(policy.max(), start)));
    }

    private static boolean isStopped(AppDefinition app) {
        Autoscale policy = app.autoscale();
        return policy == null ? app.instances() == 0 : policy.isPausedAt(app.instances());
    }

    /** Returns a group that was restored, with the present numbers of instances of its autoscaled apps. */
    static Group kept(Group restored, Group root) {
        TreeMap<PathId, AppDefinition> apps = new TreeMap<>();
        restored.apps().forEach((id, app) -> apps.put(id, kept(app, root.app(id).orElse(null))));
        TreeMap<PathId, Group> groups = new TreeMap<>();
        restored.groups().forEach((id, child) -> groups.put(id, kept(child, root)));
        return restored.withApps(apps).withGroups(groups);
    }

    /** Whether an update gives nothing but the number of instances, and leaves all else as it is. */
    public static boolean onlyScales(AppUpdate update, boolean partial) {
        return partial && update.fields().size() == 1 && update.gives("instances");
    }

    /**
     * What the sender of an update should know about its {@code instances}.
     *
     * @param root the tree before the change
     * @param partial whether missing fields keep their values
     */
    public static Optional<String> warning(AppUpdate update, Group root, boolean partial) {
        AppDefinition current =
                update.id().isRoot() ? null : root.app(update.id()).orElse(null);
        int given = update.fields().path("instances").asInt(-1);
        if (current == null || given < 0 || given == current.instances()) {
            return Optional.empty();
        }
        Autoscale policy = current.autoscale();
        if (policy != null && onlyScales(update, partial)) {
            return Optional.of(update.id()
                    + (policy.isPausedAt(given)
                            ? " is not autoscaled while it has 0 instances; scale it up to resume"
                            : " is autoscaled between " + policy.min() + " and " + policy.max() + " instances, so "
                                    + given + " may not last; change min or max with 'slipway app autoscale'"));
        }
        boolean autoscaled = update.gives(AutoscaleJson.FIELD)
                ? !update.fields().path(AutoscaleJson.FIELD).isEmpty()
                : partial && policy != null;
        return autoscaled && !isStopped(current)
                ? Optional.of("instances " + given + " of " + update.id()
                        + " is only the start value, because the app is autoscaled; it keeps its "
                        + current.instances())
                : Optional.empty();
    }
}
