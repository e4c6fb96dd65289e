package io.slipway.access.teams;

import io.slipway.access.permissions.Grant;
import io.slipway.marathonapi.PathId;
import io.slipway.runtime.collections.PersistentMap;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * All teams at one moment. Immutable.
 *
 * @param teams by name
 * @param users by top-level name: those of teams, and of other paths whose tasks are confined
 * @param removals by name, when a team was last removed; what is older does not belong to a later team of that name
 */
public record TeamsView(
        PersistentMap<String, Team> teams,
        PersistentMap<String, UnixUser> users,
        PersistentMap<String, Instant> removals) {
    /** A cluster without teams. */
    public static final TeamsView EMPTY = new TeamsView(PersistentMap.of(), PersistentMap.of());

    /** Of a cluster in which no team was removed. */
    public TeamsView(PersistentMap<String, Team> teams, PersistentMap<String, UnixUser> users) {
        this(teams, users, PersistentMap.of());
    }

    /** Returns the earliest of all times if no team of this name was removed. */
    public Instant lastRemoval(String name) {
        return removals.getOrDefault(name, Instant.MIN);
    }

    /** The first segment of a path; empty for the root. */
    public static String topLevel(PathId path) {
        return path.segments().isEmpty() ? "" : path.segments().get(0);
    }

    /** Sorted by name. */
    public Collection<Team> all() {
        return teams.values();
    }

    /** The team to which an app, pod, job or group belongs. */
    public Optional<Team> of(PathId path) {
        return Optional.ofNullable(teams.get(topLevel(path)));
    }

    /** The user of the tasks at a path. Every team has one; other paths get one by {@link Teams#assignUser}. */
    public Optional<UnixUser> unixUser(PathId path) {
        return Optional.ofNullable(users.get(topLevel(path)));
    }

    /** The roles of a user who is in these groups of the identity provider. */
    public List<Grant> grantsOfGroups(Collection<String> groups) {
        return all().stream()
                .flatMap(team -> team.groups().stream()
                        .filter(group -> groups.contains(group.name()))
                        .map(group -> new Grant(group.role(), team.path())))
                .distinct()
                .toList();
    }
}
