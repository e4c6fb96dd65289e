package io.slipway.marathonapi;

import io.slipway.runtime.collections.PersistentMap;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The differences between two trees of groups. Shared parts are skipped, so the cost depends only on what changed.
 *
 * @param apps added, removed and changed apps and pods, sorted by id
 * @param groups added and removed groups, and groups with another version, {@code enforceRole} or dependencies, sorted
 *     by id; changes of their contents are not included
 */
public record GroupChanges(List<OfApp> apps, List<OfGroup> groups) {
    /** Copies the lists. */
    public GroupChanges {
        apps = List.copyOf(apps);
        groups = List.copyOf(groups);
    }

    /**
     * A change of an app or pod.
     *
     * @param id its id
     * @param before null if it is new
     * @param after null if it is removed
     */
    public record OfApp(
            PathId id, @Nullable RunSpec before, @Nullable RunSpec after) {}

    /**
     * A change of a group.
     *
     * @param id the group
     * @param before null if it is new
     * @param after null if it is removed
     */
    public record OfGroup(
            PathId id, @Nullable Group before, @Nullable Group after) {}

    /** Compares two states of one group. */
    public static GroupChanges between(Group before, Group after) {
        Comparison comparison = new Comparison();
        comparison.groups(before.id(), before, after);
        comparison.apps.sort(Comparator.comparing(OfApp::id));
        comparison.groups.sort(Comparator.comparing(OfGroup::id));
        return new GroupChanges(comparison.apps, comparison.groups);
    }

    /** Everything in {@code root} as additions. */
    public static GroupChanges all(Group root) {
        return between(Group.empty(root.id(), root.version()), root);
    }

    private static final class Comparison {
        private static final PersistentMap<PathId, AppDefinition> NO_APPS = PersistentMap.of();
        private static final PersistentMap<PathId, PodDefinition> NO_PODS = PersistentMap.of();
        private static final PersistentMap<PathId, Group> NO_GROUPS = PersistentMap.of();

        private final List<OfApp> apps = new ArrayList<>();
        private final List<OfGroup> groups = new ArrayList<>();

        void groups(PathId id, @Nullable Group before, @Nullable Group after) {
            if (before == null || after == null || !hasSameSettings(before, after)) {
                groups.add(new OfGroup(id, before, after));
            }
            (before == null ? NO_APPS : before.apps()).changesTo(after == null ? NO_APPS : after.apps(), this::apps);
            (before == null ? NO_PODS : before.pods()).changesTo(after == null ? NO_PODS : after.pods(), this::apps);
            (before == null ? NO_GROUPS : before.groups())
                    .changesTo(after == null ? NO_GROUPS : after.groups(), this::groups);
        }

        private void apps(PathId id, @Nullable RunSpec before, @Nullable RunSpec after) {
            if (before == null || !before.equals(after)) {
                apps.add(new OfApp(id, before, after));
            }
        }

        private static boolean hasSameSettings(Group before, Group after) {
            return before.version().equals(after.version())
                    && before.dependencies().equals(after.dependencies())
                    && Objects.equals(before.enforceRole(), after.enforceRole());
        }
    }
}
