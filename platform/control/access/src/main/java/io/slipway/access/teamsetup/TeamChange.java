package io.slipway.access.teamsetup;

import io.slipway.access.permissions.Role;
import io.slipway.access.teams.Team;
import io.slipway.access.teams.TeamsView;
import io.slipway.access.users.CiAccounts;
import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.NetworkName;
import io.slipway.runtime.text.DnsLabels;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What a request adds to a team and removes from it; everything else stays. Applying it again changes nothing.
 *
 * @param limits by the name of a resource; mem and disk in MiB
 * @param accounts CI accounts, by their names within the team
 * @param pool empty text for none
 */
record TeamChange(
        Optional<String> description,
        List<Team.Member> members,
        List<Team.Member> groups,
        List<Team.Reserved> names,
        Map<String, Double> limits,
        Map<String, Double> guarantees,
        List<Team.Member> accounts,
        List<String> receiverHosts,
        Optional<String> pool,
        Optional<Boolean> exclusive,
        Optional<Boolean> countsDisk,
        Optional<Removal> remove) {
    private static final Pattern POOL = Pattern.compile("[A-Za-z0-9][\\w.-]{0,62}");
    private static final Pattern HOST =
            Pattern.compile("((\\*\\.)?[a-z0-9][a-z0-9.-]{0,252}|\\[[0-9a-f:]{2,39}])(:[1-9]\\d{0,4})?");
    private static final Pattern NAME = Pattern.compile("[a-z0-9]+([.][a-z0-9]+|-+[a-z0-9]+)*");
    private static final int TEXT_MAX = 500;
    private static final int ENTRIES_MAX = 1000;
    private static final int FIRST_ASSIGNED_PORT = 10_000;
    private static final int LAST_ASSIGNED_PORT = 20_000;

    /** @param shares the names stay reserved, but are no longer shared with these teams */
    record Removal(
            List<String> members,
            List<String> groups,
            List<NetworkName> names,
            List<Team.Reserved> shares,
            List<String> limits,
            List<String> guarantees,
            List<String> accounts,
            List<String> receiverHosts) {}

    Removal removal() {
        return remove.orElseGet(() ->
                new Removal(List.of(), List.of(), List.of(), List.of(), List.of(), List.of(), List.of(), List.of()));
    }

    /** Returns whether it has only the parts that owners may change. */
    boolean isForOwners() {
        Removal gone = removal();
        Removal allowed = new Removal(
                gone.members(), gone.groups(), List.of(), List.of(), List.of(), List.of(), gone.accounts(), List.of());
        return equals(new TeamChange(
                description,
                members,
                groups,
                List.of(),
                Map.of(),
                Map.of(),
                accounts,
                List.of(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                remove.map(any -> allowed)));
    }

    /** @throws ApiError if the result is not valid, or collides with another team */
    Team applyTo(String name, TeamsView teams) {
        require(
                name.length() <= DnsLabels.MAX && NAME.matcher(name).matches(),
                "team '" + name + "': expected the name of a top-level group, such as shop: up to " + DnsLabels.MAX
                        + " lower-case letters and digits, with - or . between them");
        Team old = teams.teams()
                .getOrDefault(name, new Team(name, "", List.of(), List.of(), Optional.empty(), List.of(), true));
        Map<String, Team.Member> byName = new HashMap<>();
        old.groups().forEach(group -> byName.put(group.name(), group));
        removal().groups().forEach(byName::remove);
        groups.forEach(group -> byName.put(group.name(), group));
        checkMembers(members);
        checkMembers(groups);
        checkMembers(accounts);
        accounts.forEach(TeamChange::checkAccount);
        names.forEach(one -> checkName(one, name, teams));
        Team team = new Team(
                name,
                description.orElse(old.description()),
                List.copyOf(byName.values()),
                namesAfter(old),
                poolAfter(old),
                hostsAfter(old),
                countsDisk.orElse(old.countsDisk()));
        require(team.description().length() <= TEXT_MAX, "description: expected at most " + TEXT_MAX + " characters");
        require(
                team.groups().size()
                                + team.names().size()
                                + team.receiverHosts().size()
                        <= ENTRIES_MAX,
                "a team can have " + ENTRIES_MAX + " groups and names; reserve hosts with a wildcard");
        return team;
    }

    private static void checkAccount(Team.Member account) {
        require(
                account.name().length() <= DnsLabels.MAX
                        && NAME.matcher(account.name()).matches(),
                "CI account '" + account.name()
                        + "': expected a name of lower-case letters and digits, such as deploy");
        require(account.role() != Role.OWNER, "a CI account cannot be an owner; expected developer or viewer");
    }

    /** Another pool is only exclusive on request, because other teams may work there. */
    private Optional<Team.Pool> poolAfter(Team old) {
        String name = pool.or(() -> old.pool().map(Team.Pool::name)).orElse("");
        if (name.isEmpty()) {
            require(!exclusive.orElse(false), "only a pool can be exclusive; name one with --pool");
            return Optional.empty();
        }
        require(
                POOL.matcher(name).matches(),
                "pool '" + name + "': expected the value of the agents' attribute pool, such as fast");
        return Optional.of(new Team.Pool(
                name, exclusive.orElse(old.pool().equals(Optional.of(new Team.Pool(name, true))))));
    }

    private List<String> hostsAfter(Team old) {
        receiverHosts.forEach(host -> require(
                HOST.matcher(host).matches(),
                "host for receivers '" + host + "': expected one in lower case without a path,"
                        + " such as hooks.slack.com, *.example.com or 10.0.0.9:9093"));
        return Stream.concat(
                        old.receiverHosts().stream()
                                .filter(host -> !removal().receiverHosts().contains(host)),
                        receiverHosts.stream())
                .toList();
    }

    private List<Team.Reserved> namesAfter(Team old) {
        Map<NetworkName, Team.Reserved> all = new HashMap<>();
        old.names().forEach(one -> all.put(one.name(), one));
        removal().names().forEach(all::remove);
        removal()
                .shares()
                .forEach(share -> all.computeIfPresent(share.name(), (any, one) -> one.without(share.sharedWith())));
        names.forEach(added -> all.merge(
                added.name(),
                added,
                (one, other) -> new Team.Reserved(
                        one.name(),
                        Stream.concat(one.sharedWith().stream(), other.sharedWith().stream())
                                .toList())));
        return List.copyOf(all.values());
    }

    private static void checkMembers(List<Team.Member> members) {
        Map<String, Role> roles = new HashMap<>();
        for (Team.Member member : members) {
            require(
                    !member.name().isBlank() && member.name().length() <= TEXT_MAX,
                    "the name of a member or group: expected 1 to " + TEXT_MAX + " characters");
            require(
                    roles.computeIfAbsent(member.name(), any -> member.role()) == member.role(),
                    "'" + member.name() + "' is given with two roles; choose one");
        }
    }

    private static void checkName(Team.Reserved wanted, String team, TeamsView teams) {
        NetworkName name = wanted.name();
        if (name.kind() == NetworkName.Kind.PORT) {
            int port = Integer.parseInt(name.value());
            require(
                    port < FIRST_ASSIGNED_PORT || port > LAST_ASSIGNED_PORT,
                    name.inWords() + " cannot be reserved: those from " + FIRST_ASSIGNED_PORT + " to "
                            + LAST_ASSIGNED_PORT + " are assigned to any app; choose another");
        }
        wanted.sharedWith()
                .forEach(other -> require(
                        !other.equals(team) && teams.teams().containsKey(other),
                        name.inWords() + " cannot be shared with '" + other
                                + "': expected another team of 'slipway team list'"));
        for (Team other : teams.all()) {
            if (!other.name().equals(team)
                    && other.names().stream().anyMatch(one -> one.name().collidesWith(name))) {
                throw new ApiError(
                        409,
                        name.inWords() + " is reserved for the team " + other.name()
                                + "; share it with 'slipway team share', or release it with 'slipway team update "
                                + other.name() + " --remove'");
            }
        }
    }

    /** What it would remove but the team does not have, which may be a typing error. */
    List<String> absentFrom(Team team, Set<String> users) {
        Removal gone = removal();
        return Stream.of(
                        gone.members().stream()
                                .filter(one -> !users.contains(one))
                                .map(one -> "the member '" + one + "'"),
                        gone.accounts().stream()
                                .filter(one -> !users.contains(CiAccounts.uid(team.name(), one)))
                                .map(one -> "the CI account '" + one + "'"),
                        gone.receiverHosts().stream()
                                .filter(one -> !team.receiverHosts().contains(one))
                                .map(one -> "the host '" + one + "' for receivers"),
                        gone.groups().stream()
                                .filter(one -> team.groups().stream()
                                        .noneMatch(group -> group.name().equals(one)))
                                .map(one -> "the group '" + one + "'"),
                        gone.names().stream()
                                .filter(one -> team.names().stream()
                                        .noneMatch(has -> has.name().equals(one)))
                                .map(NetworkName::inWords),
                        gone.shares().stream()
                                .filter(one -> team.names().stream()
                                        .noneMatch(has -> has.name().equals(one.name())
                                                && has.sharedWith().containsAll(one.sharedWith())))
                                .map(one -> "such a share of " + one.name().inWords()))
                .flatMap(some -> some)
                .map(what -> "the team " + team.name() + " did not have " + what)
                .toList();
    }

    TeamCluster.Quota applyTo(TeamCluster.Quota old) {
        return new TeamCluster.Quota(
                merged(old.limit(), removal().limits(), limits),
                merged(old.guarantee(), removal().guarantees(), guarantees),
                old.consumed());
    }

    private static Map<String, Double> merged(
            Map<String, Double> old, List<String> removed, Map<String, Double> given) {
        given.forEach((resource, amount) -> require(
                TeamCluster.Quota.RESOURCES.contains(resource),
                "quota of '" + resource + "': expected a number for one of " + TeamCluster.Quota.RESOURCES));
        Map<String, Double> amounts = new TreeMap<>(old);
        removed.forEach(amounts::remove);
        amounts.putAll(given);
        return amounts;
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw ApiError.unprocessable(otherwise);
        }
    }
}
