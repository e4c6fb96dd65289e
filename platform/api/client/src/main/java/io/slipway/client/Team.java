package io.slipway.client;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.slipway.client.json.JsonRecord;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A team: a top-level path with its role, quota, members, Unix user, secrets and names in the network.
 *
 * @param people like {@code groups}, {@code receiverHosts} and {@code version}, only shown to members and operators
 * @param ciAccounts only shown to owners and admins
 * @param notes what needs an admin's attention, or has no effect on this cluster
 */
public record Team(
        @JsonUnwrapped Summary summary,
        @JsonProperty("members") Optional<List<Member>> people,
        Optional<List<Group>> groups,
        List<String> secrets,
        boolean enforced,
        List<String> policy,
        List<Name> names,
        List<String> notes,
        @JsonProperty("accounts") Optional<List<CiAccount>> ciAccounts,
        Optional<List<String>> receiverHosts,
        Optional<Pool> pool,
        boolean countsDisk,
        Optional<Disk> disk,
        Optional<String> version)
        implements JsonRecord {
    /**
     * What the list of teams shows of each.
     *
     * @param name also the name of its top-level group and of its role
     * @param unixUser runs its tasks while policies are enforced
     */
    public record Summary(
            String name,
            String description,
            String path,
            String role,
            Optional<UnixUser> unixUser,
            RoleQuota.Amounts quota,
            Workloads workloads)
            implements JsonRecord {}

    /** The user that runs the tasks of a team on all nodes. */
    public record UnixUser(String name, int uid) {}

    /** The numbers of a team's workloads. */
    public record Workloads(long apps, long pods, long jobs) {}

    /** A user with a role at or below the team's path. */
    public record Member(String name, String role, String path) {}

    /** A group of the identity provider whose users have a role in the team. */
    public record Group(String name, String role) {}

    /**
     * A name in the network.
     *
     * @param usedBy the apps and pods of this team that have it
     */
    public record Name(String name, Optional<String> reservedFor, List<String> sharedWith, List<String> usedBy) {}

    /** An account for the team's CI. */
    public record CiAccount(String name, String uid, List<CiToken> tokens) {}

    /** An API token of a {@link CiAccount}. */
    public record CiToken(String id, String name, Instant expires, Optional<Instant> used) {}

    /**
     * The nodes to which the team is bound.
     *
     * @param exclusive whether this team or another one keeps them for its teams
     */
    public record Pool(String name, boolean exclusive, List<String> nodes) {}

    /**
     * The disk of a team that has a limit for it, in MiB.
     *
     * @param used what its volumes hold
     * @param counted what counts against the limit
     */
    public record Disk(long used, long counted) {}

    /** The teams that the caller sees. */
    public record Listing(List<Summary> teams) {}

    /** What stays of a removed team, in sentences. */
    public record Removed(List<String> stays) {}

    /** Returns its name. */
    public String name() {
        return summary.name();
    }

    /** Returns the users with a role at or below its path; empty if the caller may not see them. */
    public List<String> members() {
        return people.orElse(List.of()).stream().map(Member::name).distinct().toList();
    }
}
