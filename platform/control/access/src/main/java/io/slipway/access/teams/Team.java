package io.slipway.access.teams;

import io.slipway.access.permissions.Role;
import io.slipway.marathonapi.NetworkName;
import io.slipway.marathonapi.PathId;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/**
 * What is stored of a team. Its members are the users with a grant for its path, and its quota is that of its role.
 *
 * @param name that of its top-level group and of its role
 * @param groups the groups of the identity provider whose users are members, sorted
 * @param names the names in the network that are reserved for it, sorted
 */
public record Team(String name, String description, List<Member> groups, List<Reserved> names) {
    public Team {
        groups = groups.stream().sorted(Comparator.comparing(Member::name)).toList();
        names = names.stream().sorted(Comparator.comparing(Reserved::name)).toList();
    }

    /** A user or a group of users, with its role for the team's path. */
    public record Member(String name, Role role) {
        public Member {
            if (role.isForWholeCluster()) {
                throw new IllegalArgumentException("role '" + role.word() + "': expected developer or viewer");
            }
        }
    }

    /** @param sharedWith the other teams that may use the name */
    public record Reserved(NetworkName name, List<String> sharedWith) {
        public Reserved {
            sharedWith = sharedWith.stream().distinct().sorted().toList();
        }

        /** The same, no longer shared with these teams. */
        public Reserved without(Collection<String> teams) {
            return new Reserved(
                    name,
                    sharedWith.stream().filter(team -> !teams.contains(team)).toList());
        }
    }

    /** Its top-level group. */
    public PathId path() {
        return PathId.ROOT.child(name);
    }

    /** Whether it has reserved a name, and {@code team} may use it. */
    public boolean lets(String team, NetworkName wanted) {
        return names.stream()
                .anyMatch(one -> one.name().covers(wanted)
                        && (name.equals(team) || one.sharedWith().contains(team)));
    }
}
