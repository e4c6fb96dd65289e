package io.slipway.access.teams;

import io.slipway.access.permissions.Grant;
import io.slipway.marathonapi.PathId;
import io.slipway.runtime.collections.PersistentMap;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * All teams at one moment. Immutable.
 *
 * @param teams by name
 * @param users by top-level name: those of teams, and of other paths whose tasks are confined
 * @param previews the paths of the previews that are kept apart from their teams
 * @param removals by name, when a team was last removed; what is older does not belong to a later team of that name
 */
public record TeamsView(
        PersistentMap<String, Team> teams,
        PersistentMap<String, UnixUser> users,
        PersistentMap<String, Instant> removals,
        Set<PathId> previews) {

    private static final String PREVIEWS = ":previews";
    /** A cluster without teams. */
    public static final TeamsView EMPTY = new TeamsView(PersistentMap.of(), PersistentMap.of());

    /** Without previews. */
    public TeamsView(
            PersistentMap<String, Team> teams,
            PersistentMap<String, UnixUser> users,
            PersistentMap<String, Instant> removals) {
        this(teams, users, removals, Set.of());
    }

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
        return Optional.ofNullable(users.get(party(path)));
    }

    /** The name of that user in {@link #users}, which is also the name of its tasks in the network. */
    public String party(PathId path) {
        return preview(path).isPresent() ? previewsOf(topLevel(path)) : topLevel(path);
    }

    /** The name that all previews and builds of pull requests of a top-level name share. */
    public static String previewsOf(String topLevel) {
        return topLevel + PREVIEWS;
    }

    /** The top-level name that a {@link #party} belongs to. */
    public static String ownerOf(String party) {
        return party.replace(PREVIEWS, "");
    }

    /** The preview at or above a path. */
    public Optional<PathId> preview(PathId path) {
        for (PathId at = path; !previews.isEmpty() && at.segments().size() > 1; at = at.parent()) {
            if (previews.contains(at)) {
                return Optional.of(at);
            }
        }
        return Optional.empty();
    }

    /** A copy with these previews. */
    public TeamsView withPreviews(Set<PathId> paths) {
        return new TeamsView(teams, users, removals, paths);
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
