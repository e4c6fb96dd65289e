package io.slipway.marathonapi;

import io.slipway.runtime.collections.PersistentMap;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A group with everything below it, as an immutable tree. A change creates a new tree that shares all unchanged parts,
 * so its cost does not depend on the size of the tree. {@link GroupChanges} compares two trees.
 *
 * @param id absolute path
 * @param apps apps directly in this group
 * @param pods pods directly in this group
 * @param groups groups directly in this group
 * @param dependencies apps, pods and groups that are deployed before everything in this group
 * @param version time of the last change
 * @param enforceRole whether its apps and pods must have the role of the group; null if never set
 */
public record Group(
        PathId id,
        PersistentMap<PathId, AppDefinition> apps,
        PersistentMap<PathId, PodDefinition> pods,
        PersistentMap<PathId, Group> groups,
        SortedSet<PathId> dependencies,
        Instant version,
        @Nullable Boolean enforceRole) {
    /** Copies the set. */
    public Group {
        dependencies = Collections.unmodifiableSortedSet(new TreeSet<>(dependencies));
    }

    /** An empty group. */
    public static Group empty(PathId id, Instant version) {
        return new Group(
                id, PersistentMap.of(), PersistentMap.of(), PersistentMap.of(), new TreeSet<>(), version, null);
    }

    /** The app with this id, in this group or any below. */
    public Optional<AppDefinition> app(PathId app) {
        return group(app.parent()).map(group -> group.apps.get(app));
    }

    /** The app or pod with this id, in this group or any below. */
    public Optional<RunSpec> runSpec(PathId spec) {
        return spec.isRoot() ? Optional.empty() : group(spec.parent()).map(group -> group.ownRunSpec(spec));
    }

    private @Nullable RunSpec ownRunSpec(PathId spec) {
        AppDefinition app = apps.get(spec);
        return app == null ? pods.get(spec) : app;
    }

    /** The pod with this id, in this group or any below. */
    public Optional<PodDefinition> pod(PathId pod) {
        return pod.isRoot() ? Optional.empty() : group(pod.parent()).map(group -> group.pods.get(pod));
    }

    /** Every pod at or below this group, sorted by id. */
    public SortedMap<PathId, PodDefinition> allPods() {
        TreeMap<PathId, PodDefinition> all = new TreeMap<>();
        allGroups().forEach(group -> all.putAll(group.pods));
        return all;
    }

    /** The group with this id: this one or any below. */
    public Optional<Group> group(PathId group) {
        if (group.equals(id)) {
            return Optional.of(this);
        }
        if (!group.isWithin(id)) {
            return Optional.empty();
        }
        return Optional.ofNullable(groups.get(id.childTowards(group))).flatMap(child -> child.group(group));
    }

    /** Whether there is an app or a pod at or below this group. */
    public boolean hasApps() {
        return !apps.isEmpty() || !pods.isEmpty() || groups.values().stream().anyMatch(Group::hasApps);
    }

    /** Every app at or below this group, sorted by id. */
    public SortedMap<PathId, AppDefinition> allApps() {
        TreeMap<PathId, AppDefinition> all = new TreeMap<>();
        collect(all);
        return all;
    }

    private void collect(Map<PathId, AppDefinition> all) {
        all.putAll(apps);
        groups.values().forEach(group -> group.collect(all));
    }

    /** Every app and pod at or below this group. */
    public Stream<RunSpec> allRunSpecs() {
        return allGroups().stream()
                .flatMap(group -> Stream.<RunSpec>concat(group.apps.values().stream(), group.pods.values().stream()));
    }

    /** This group and every one below, parents first. */
    public List<Group> allGroups() {
        List<Group> all = new ArrayList<>();
        all.add(this);
        groups.values().forEach(group -> all.addAll(group.allGroups()));
        return all;
    }

    /** Adds or replaces an app. Creates missing groups above it, and sets the version of all of them to {@code now}. */
    public Group withApp(AppDefinition app, Instant now) {
        return update(app.id().parent(), now, group -> group.withApps(group.apps.with(app.id(), app)));
    }

    /** Adds or replaces an app or pod, like {@link #withApp}. */
    public Group withRunSpec(RunSpec spec, Instant now) {
        return update(spec.id().parent(), now, group -> {
            if (spec instanceof PodDefinition pod) {
                return group.withPods(group.pods.with(pod.id(), pod));
            }
            return group.withApps(group.apps.with(spec.id(), (AppDefinition) spec));
        });
    }

    /** Removes an app or pod. Returns this tree if there is none. */
    public Group withoutRunSpec(PathId spec, Instant now) {
        return pod(spec).isEmpty()
                ? withoutApp(spec, now)
                : update(spec.parent(), now, group -> group.withPods(group.pods.without(spec)));
    }

    /** Removes an app. Returns this tree if there is none. */
    public Group withoutApp(PathId app, Instant now) {
        if (app(app).isEmpty()) {
            return this;
        }
        return update(app.parent(), now, group -> group.withApps(group.apps.without(app)));
    }

    /** Adds or replaces a group, which may be this group itself. */
    public Group withGroup(Group other, Instant now) {
        if (other.id.equals(id)) {
            return other;
        }
        return update(other.id.parent(), now, group -> group.withGroups(group.groups.with(other.id, other)));
    }

    /** Removes a group and everything below it. Returns this tree if there is none. The root itself is only emptied. */
    public Group withoutGroup(PathId removed, Instant now) {
        if (removed.equals(id)) {
            return empty(id, now);
        }
        if (group(removed).isEmpty()) {
            return this;
        }
        return update(removed.parent(), now, group -> group.withGroups(group.groups.without(removed)));
    }

    /** Changes the group with this id. Creates it and the groups above it if they are missing. */
    public Group update(PathId target, Instant now, UnaryOperator<Group> change) {
        if (target.equals(id)) {
            return change.apply(withVersion(now));
        }
        PathId next = id.childTowards(target);
        Group child = groups.getOrDefault(next, empty(next, now));
        return new Group(
                id, apps, pods, groups.with(next, child.update(target, now, change)), dependencies, now, enforceRole);
    }

    /** Replaces the apps directly in this group. */
    public Group withApps(Map<PathId, AppDefinition> other) {
        return new Group(id, PersistentMap.copyOf(other), pods, groups, dependencies, version, enforceRole);
    }

    /** Replaces the pods directly in this group. */
    public Group withPods(PersistentMap<PathId, PodDefinition> other) {
        return new Group(id, apps, other, groups, dependencies, version, enforceRole);
    }

    /** Replaces the groups directly in this group. */
    public Group withGroups(Map<PathId, Group> other) {
        return new Group(id, apps, pods, PersistentMap.copyOf(other), dependencies, version, enforceRole);
    }

    /** Replaces the dependencies. */
    public Group withDependencies(SortedSet<PathId> other) {
        return new Group(id, apps, pods, groups, other, version, enforceRole);
    }

    /** Replaces the version. */
    public Group withVersion(Instant other) {
        return new Group(id, apps, pods, groups, dependencies, other, enforceRole);
    }

    /** Replaces {@link #enforceRole}. */
    public Group withEnforceRole(@Nullable Boolean other) {
        return new Group(id, apps, pods, groups, dependencies, version, other);
    }
}
