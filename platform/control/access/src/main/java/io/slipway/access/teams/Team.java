package io.slipway.access.teams;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.slipway.access.permissions.Role;
import io.slipway.marathonapi.NetworkName;
import io.slipway.marathonapi.PathId;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * What is stored of a team. Its members are the users with a grant for its path, and its quota is that of its role.
 *
 * @param name that of its top-level group and of its role
 * @param groups the groups of the identity provider whose users are members, sorted
 * @param names the names in the network that are reserved for it, sorted
 * @param receiverHosts where its owners may send alerts, sorted
 * @param countsDisk whether it gets no further volumes while the real use of its disk is above its limit
 */
public record Team(
        String name,
        String description,
        List<Member> groups,
        List<Reserved> names,

        Optional<Pool> pool,

        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> receiverHosts,

        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean countsDisk) {
    public Team {
        receiverHosts = receiverHosts.stream().distinct().sorted().toList();
        groups = groups.stream().sorted(Comparator.comparing(Member::name)).toList();
        names = names.stream().sorted(Comparator.comparing(Reserved::name)).toList();
    }

    /** A team that has only groups and names. */
    public Team(String name, String description, List<Member> groups, List<Reserved> names) {
        this(name, description, groups, names, Optional.empty(), List.of(), false);
    }

    /** Returns a copy with other groups and names. */
    public Team with(List<Member> otherGroups, List<Reserved> otherNames) {
        return new Team(name, description, otherGroups, otherNames, pool, receiverHosts, countsDisk);
    }

    /**
     * The nodes on which the team's work starts.
     *
     * @param exclusive whether the team keeps them for the teams that are bound to them
     */
    public record Pool(String name, boolean exclusive) {}

    /** A user or a group of users, with its role for the team's path. */
    public record Member(String name, Role role) {
        public Member {
            if (role.isForWholeCluster()) {
                throw new IllegalArgumentException("role '" + role.word() + "': expected owner, developer or viewer");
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
