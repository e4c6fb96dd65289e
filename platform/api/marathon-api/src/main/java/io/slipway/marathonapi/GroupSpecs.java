package io.slipway.marathonapi;

import io.slipway.marathonapi.ValidationFailure.Violation;
import io.slipway.runtime.collections.PersistentMap;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Applies updates of groups, and checks the rules for trees of groups. Has no side effects.
 *
 * @see <a href="https://mesosphere.github.io/marathon/docs/application-groups.html">Marathon groups</a>
 */
public final class GroupSpecs {
    private GroupSpecs() {}

    /**
     * Applies an update to a tree. The caller must set the versions of new and changed apps, and the service ports that
     * are 0.
     *
     * @param history finds earlier versions of the group, for updates that restore one
     * @throws ApiError 404 if the version does not exist, 422 with all violations
     */
    public static Group apply(GroupUpdate update, Group root, Instant now, Function<Instant, Optional<Group>> history) {
        Group result = unchecked(update, root, now, history);
        check(result);
        return result;
    }

    /** The same without {@link #check}, for callers that have the {@link Dependencies} and check themselves. */
    public static Group unchecked(
            GroupUpdate update, Group root, Instant now, Function<Instant, Optional<Group>> history) {
        EnforcedRoles.check(update, root);
        Group current = root.group(update.id()).orElse(Group.empty(update.id(), now));
        Instant version = update.version();
        Double scaleBy = update.scaleBy();
        Group changed;
        // A group that was read, changed and sent back still has its version.
        if (version != null && update.appIds().isEmpty()) {
            changed = history.apply(version)
                    .map(earlier -> AutoscaledInstances.kept(enforcingAs(earlier, root), root))
                    .orElseThrow(() -> ApiError.unknownGroupVersion(update.id(), version))
                    .withVersion(now);
        } else if (scaleBy != null) {
            changed = scaled(current, scaleBy).withVersion(now);
        } else {
            changed = changed(update, current, GroupScope.ofGroup(update.id(), root), now);
        }
        return root.withGroup(changed, now);
    }

    /** {@code enforceRole} is not part of a version: restoring a version does not change it. */
    private static Group enforcingAs(Group earlier, Group root) {
        if (earlier.id().isRoot()) {
            Group same = earlier;
            for (Group child : earlier.groups().values()) {
                same = same.withGroups(same.groups().with(child.id(), enforcingAs(child, root)));
            }
            return same;
        }
        Boolean enforced = root.group(earlier.id()).map(Group::enforceRole).orElse(null);
        return earlier.id().segments().size() != 1 || enforced == null ? earlier : earlier.withEnforceRole(enforced);
    }

    private static Group scaled(Group group, double by) {
        TreeMap<PathId, AppDefinition> apps = new TreeMap<>();
        group.apps().forEach((id, app) -> apps.put(id, app.withInstances(scaled(app, by))));
        PersistentMap<PathId, PodDefinition> pods = group.pods();
        for (PodDefinition pod : group.pods().values()) {
            pods = pods.with(pod.id(), pod.withInstances(scaled(pod, by)));
        }
        TreeMap<PathId, Group> groups = new TreeMap<>();
        group.groups().forEach((id, child) -> groups.put(id, scaled(child, by)));
        return group.withApps(apps).withPods(pods).withGroups(groups);
    }

    /** What runs on every node can only be suspended with its group. */
    private static int scaled(RunSpec spec, double by) {
        int instances = (int) Math.ceil(spec.instances() * by);
        return spec.isOnEveryNode() ? Math.min(1, instances) : instances;
    }

    /** @param around the settings inherited from the groups above */
    private static Group changed(GroupUpdate update, Group current, GroupScope around, Instant now) {
        Group group = current.withVersion(now);
        Boolean enforce = update.enforceRole();
        if (enforce != null) {
            group = group.withEnforceRole(enforce);
        }
        GroupScope scope = current.id().segments().size() == 1
                ? new GroupScope(
                        current.id(),
                        Boolean.TRUE.equals(group.enforceRole()) ? current.id().name() : null)
                : new GroupScope(current.id(), around.role());
        List<AppUpdate> apps = update.apps();
        if (apps != null) {
            SortedMap<PathId, AppDefinition> defined = apps(apps, current, scope);
            group = group.withApps(defined);
            if (update.groups() == null) {
                group = withoutIdle(group, defined.keySet());
            }
        }
        List<GroupUpdate> groups = update.groups();
        if (groups != null) {
            group = group.withGroups(groups(groups, current, scope, now));
        }
        SortedSet<PathId> dependencies = update.dependencies();
        if (dependencies != null) {
            group = group.withDependencies(dependencies);
        }
        return group;
    }

    /** Removes groups without apps if a new app has the same id. */
    private static Group withoutIdle(Group group, Set<PathId> apps) {
        PersistentMap<PathId, Group> groups = group.groups();
        for (PathId app : apps) {
            Group same = groups.get(app);
            groups = same == null || same.hasApps() ? groups : groups.without(app);
        }
        return group.withGroups(groups);
    }

    private static SortedMap<PathId, Group> groups(
            List<GroupUpdate> updates, Group current, GroupScope scope, Instant now) {
        TreeMap<PathId, Group> groups = new TreeMap<>();
        List<Violation> violations = new ArrayList<>();
        for (int i = 0; i < updates.size(); i++) {
            GroupUpdate update = updates.get(i);
            collecting("/groups(" + i + ")", violations, () -> {
                childOf(current.id(), update.id());
                Group before = current.groups().getOrDefault(update.id(), Group.empty(update.id(), now));
                if (groups.put(update.id(), changed(update, before, scope, now)) != null) {
                    throw ValidationFailure.notValid("/", "group " + update.id() + " is listed more than once");
                }
            });
        }
        if (!violations.isEmpty()) {
            throw ValidationFailure.notValid(violations);
        }
        return groups;
    }

    private static SortedMap<PathId, AppDefinition> apps(List<AppUpdate> updates, Group current, GroupScope scope) {
        TreeMap<PathId, AppDefinition> apps = new TreeMap<>();
        List<Violation> violations = new ArrayList<>();
        for (int i = 0; i < updates.size(); i++) {
            AppUpdate update = updates.get(i);
            collecting("/apps(" + i + ")", violations, () -> {
                childOf(current.id(), update.id());
                AppDefinition app = scope.apply(update, current.apps().get(update.id()), false);
                if (apps.put(update.id(), app) != null) {
                    throw ValidationFailure.notValid("/", "app " + update.id() + " is listed more than once");
                }
            });
        }
        if (!violations.isEmpty()) {
            throw ValidationFailure.notValid(violations);
        }
        return apps;
    }

    /** Collects the violations of one part of the request, with their paths, and continues. */
    private static void collecting(String path, List<Violation> violations, Runnable step) {
        try {
            step.run();
        } catch (ValidationFailure e) {
            e.violations()
                    .forEach(violation -> violations.add(new Violation(
                            violation.path().equals("/") ? path : path + violation.path(),
                            violation.message(),
                            violation.hint())));
        }
    }

    /** A definition above the limit can still be changed if it does not grow. */
    private static void checkSize(GroupChanges.OfApp app, List<Violation> violations) {
        RunSpec before = app.before();
        RunSpec after = app.after();
        if (after == null) {
            return;
        }
        AppSize.problem(after.noun() + " " + app.id(), () -> before == null ? 0 : before.size(), after.size())
                .ifPresent(problem -> violations.add(new Violation("/", problem)));
        if (scalesTo(after) > Math.max(ResourceRules.INSTANCES_MAX, scalesTo(before))) {
            violations.add(new Violation(
                    "/autoscale/max",
                    "got " + scalesTo(after) + " for " + app.id() + ", expected at most " + ResourceRules.INSTANCES_MAX
                            + ", the limit of instances"));
        }
    }

    private static void checkSize(GroupChanges.OfGroup group, List<Violation> violations) {
        Group before = group.before();
        Group after = group.after();
        AppSize.problem(
                        "group " + group.id(),
                        () -> before == null ? 0 : AppSize.of(before),
                        after == null ? 0 : AppSize.of(after))
                .ifPresent(problem -> violations.add(new Violation("/dependencies", problem)));
    }

    private static int scalesTo(@Nullable RunSpec spec) {
        Autoscale policy = spec == null ? null : spec.autoscale();
        return policy == null ? 0 : policy.max();
    }

    private static void childOf(PathId group, PathId child) {
        if (child.equals(group) || !child.parent().equals(group)) {
            throw ValidationFailure.notValid(
                    "/id", "Identifier is not child of '" + group + "'. Hint: use relative paths. Got '" + child + "'");
        }
    }

    /** Dependencies that do not exist, by the id of the app or group that has them. */
    public static Map<PathId, Set<PathId>> missingDependencies(Group root) {
        Dependencies dependencies = Dependencies.of(root);
        Set<PathId> ids = new TreeSet<>(root.allApps().keySet());
        root.allGroups().forEach(group -> ids.add(group.id()));
        Map<PathId, Set<PathId>> missing = new TreeMap<>();
        for (PathId id : ids) {
            Set<PathId> of = dependencies.missing(id);
            if (!of.isEmpty()) {
                missing.put(id, of);
            }
        }
        return missing;
    }

    /**
     * Checks the rules for a whole tree: valid and unique ids, and no cyclic dependencies.
     *
     * @throws ValidationFailure with all violations
     */
    public static void check(Group root) {
        check(root, GroupChanges.all(root), Dependencies.of(root));
    }

    /**
     * The same, but checks only the changes.
     *
     * @param changes the changes that resulted in {@code root}
     * @param dependencies those of {@code root}
     */
    public static void check(Group root, GroupChanges changes, Dependencies dependencies) {
        List<Violation> violations = new ArrayList<>();
        Set<PathId> clashes = new TreeSet<>();
        for (GroupChanges.OfGroup group : changes.groups()) {
            checkSize(group, violations);
            if (group.before() == null) {
                PathRules.check("/id", group.id(), violations);
                if (root.runSpec(group.id()).isPresent()) {
                    clashes.add(group.id());
                }
            }
        }
        for (GroupChanges.OfApp app : changes.apps()) {
            if (app.before() == null) {
                PathRules.checkLength(app.id(), violations);
                if (root.group(app.id()).isPresent()) {
                    clashes.add(app.id());
                }
                if (root.app(app.id()).isPresent() && root.pod(app.id()).isPresent()) {
                    violations.add(
                            new Violation("/", "Applications and Pods may not share the same id: [" + app.id() + "]"));
                }
            }
            checkSize(app, violations);
        }
        clashes.forEach(clash -> violations.add(
                new Violation("/", "Groups and Applications may not have the same identifier. (" + clash + ")")));
        List<PathId> cycle = dependencies.cycle(changes);
        if (!cycle.isEmpty()) {
            violations.add(new Violation(
                    "/",
                    "Dependency graph has cyclic dependencies. ("
                            + String.join(
                                    " -> ", cycle.stream().map(PathId::toString).toList())
                            + ")"));
        }
        if (!violations.isEmpty()) {
            throw ValidationFailure.notValid(violations.stream().distinct().toList());
        }
    }
}
