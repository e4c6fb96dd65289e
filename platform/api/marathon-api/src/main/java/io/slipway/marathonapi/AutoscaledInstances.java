package io.slipway.marathonapi;

import io.slipway.runtime.collections.PersistentMap;
import java.util.Objects;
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
    @SuppressWarnings("unchecked") // an app stays an app, and a pod a pod
    public static <S extends RunSpec> S kept(S defined, @Nullable RunSpec current) {
        Autoscale policy = defined.autoscale();
        return policy == null ? defined : (S) defined.withInstances(kept(policy, defined.instances(), current));
    }

    private static int kept(Autoscale policy, int start, @Nullable RunSpec current) {
        if (current != null && !isStopped(current)) {
            // Without this, an app that the autoscaler has brought to 0 would look stopped under a higher minimum.
            return current.instances() == 0 ? policy.min() : current.instances();
        }
        return start == 0 ? 0 : Math.max(policy.min(), Math.min(policy.max(), start));
    }

    private static boolean isStopped(RunSpec app) {
        Autoscale policy = app.autoscale();
        return policy == null ? app.instances() == 0 : policy.isPausedAt(app.instances());
    }

    /** Returns a group that was restored, with the present numbers of instances of its autoscaled apps. */
    static Group kept(Group restored, Group root) {
        TreeMap<PathId, AppDefinition> apps = new TreeMap<>();
        restored.apps().forEach((id, app) -> apps.put(id, kept(app, root.app(id).orElse(null))));
        TreeMap<PathId, Group> groups = new TreeMap<>();
        restored.groups().forEach((id, child) -> groups.put(id, kept(child, root)));
        TreeMap<PathId, PodDefinition> pods = new TreeMap<>();
        restored.pods().forEach((id, pod) -> pods.put(id, kept(pod, root.pod(id).orElse(null))));
        return restored.withApps(apps).withPods(PersistentMap.copyOf(pods)).withGroups(groups);
    }

    /** Whether an update gives nothing but the number of instances, and leaves all else as it is. */
    public static boolean onlyScales(AppUpdate update, boolean partial) {
        return partial && update.fields().size() == 1 && update.gives("instances");
    }

    /** Pods have no updates of single fields: clients scale one by sending back the version that they have read. */
    public static boolean onlyScales(PodDefinition sent, @Nullable RunSpec current) {
        return current != null
                && sent.version().equals(current.version())
                && sent.hasSameConfigAs(current)
                && Objects.equals(sent.autoscale(), current.autoscale());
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
        boolean autoscaled = update.gives(AutoscaleJson.FIELD)
                ? !update.fields().path(AutoscaleJson.FIELD).isEmpty()
                : partial && current != null && current.autoscale() != null;
        return warning(current, given, onlyScales(update, partial), autoscaled);
    }

    /** The same for a pod. */
    public static Optional<String> warning(PodDefinition sent, Group root) {
        RunSpec current = root.pod(sent.id()).orElse(null);
        return warning(current, sent.instances(), onlyScales(sent, current), sent.autoscale() != null);
    }

    private static Optional<String> warning(@Nullable RunSpec current, int given, boolean scales, boolean autoscaled) {
        if (current == null || given < 0 || given == current.instances()) {
            return Optional.empty();
        }
        Autoscale policy = current.autoscale();
        if (policy != null && scales) {
            return Optional.of(current.id()
                    + (policy.isPausedAt(given)
                            ? " is not autoscaled while it has 0 instances; scale it up to resume"
                            : " is autoscaled between " + policy.min() + " and " + policy.max() + " instances, so "
                                    + given + " may not last; change min or max with 'slipway " + current.noun()
                                    + " autoscale'"));
        }
        return autoscaled && !isStopped(current)
                ? Optional.of("instances " + given + " of " + current.id()
                        + " is only the start value, because the " + current.noun() + " is autoscaled; it keeps its "
                        + current.instances())
                : Optional.empty();
    }
}
