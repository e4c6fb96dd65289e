package io.slipway.marathonapi;

import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * An update of a group from a request. Components that the request does not contain are null. Ids are absolute.
 *
 * @param id the group
 * @param apps all apps directly in the group; others are removed
 * @param groups all groups directly in the group; others are removed
 * @param dependencies apps, pods and groups that are deployed before everything in the group
 * @param scaleBy factor for the number of instances of every app and pod below; overrides the fields above
 * @param version the earlier version to restore, unless apps are given; overrides {@code scaleBy}
 * @param enforceRole whether its apps and pods must have the role of the group
 */
public record GroupUpdate(
        PathId id,
        @Nullable List<AppUpdate> apps,
        @Nullable List<GroupUpdate> groups,
        @Nullable SortedSet<PathId> dependencies,
        @Nullable Double scaleBy,
        @Nullable Instant version,
        @Nullable Boolean enforceRole) {
    /** Copies the collections. */
    public GroupUpdate {
        apps = apps == null ? null : List.copyOf(apps);
        groups = groups == null ? null : List.copyOf(groups);
    }

    /** The apps that it defines, in this group and below. */
    public Set<PathId> appIds() {
        Set<PathId> ids = new TreeSet<>();
        if (apps != null) {
            apps.forEach(app -> ids.add(app.id()));
        }
        if (groups != null) {
            groups.forEach(group -> ids.addAll(group.appIds()));
        }
        return ids;
    }
}
