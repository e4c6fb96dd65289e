package io.slipway.access.names;

import io.slipway.access.names.NameConflict.Title;
import io.slipway.access.teams.Team;
import io.slipway.access.teams.TeamsView;
import io.slipway.marathonapi.Group;
import io.slipway.marathonapi.NameUse;
import io.slipway.marathonapi.NetworkName;
import io.slipway.marathonapi.NetworkName.Kind;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.VipLabel;
import io.slipway.runtime.text.DnsLabels;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * The rule for all names in the network. Pure. A name belongs to
 *
 * <ol>
 *   <li>the team with the most specific reservation that covers it, and the teams with which that one shares it;
 *   <li>else the top-level path that it is named after, as the VIP {@code /bank/ledger} is after {@code /bank};
 *   <li>else the top-level path whose apps or pods have it.
 * </ol>
 *
 * <p>Service names also have owners within a team, because a service gets the requests of the cluster's users.
 * A wildcard host needs a reservation, because it takes all free hosts of its domain.
 *
 * @param granted whether somebody is a developer in this top-level name
 * @param reservers the teams that have reserved a name, by its kind
 */
record NameOwners(TeamsView teams, NameIndex index, Predicate<String> granted, Map<Kind, List<Team>> reservers) {
    NameOwners(TeamsView teams, NameIndex index, Predicate<String> granted) {
        this(teams, index, granted, new EnumMap<>(Kind.class));
        for (Team team : teams.all()) {
            team.names().stream()
                    .map(reserved -> reserved.name().kind())
                    .distinct()
                    .forEach(kind -> reservers
                            .computeIfAbsent(kind, _ -> new ArrayList<>())
                            .add(team));
        }
    }

    /** All whose title stands against this use, the strongest first. */
    List<NameConflict> against(PathId workload, NameUse use) {
        String own = TeamsView.topLevel(workload);
        List<NameConflict> conflicts = new ArrayList<>();
        List<Team> reserving = reserving(use.name());
        reserving.stream()
                .filter(team -> !team.name().equals(own) && !team.lets(own, use.name()))
                .forEach(team -> conflicts.add(new NameConflict(workload, use, team.path(), Title.RESERVATION)));
        boolean admitted =
                conflicts.isEmpty() && reserving.stream().anyMatch(team -> specificity(team, use.name()) > 0);
        if (use.name().isWildcard()) {
            teams.all().stream()
                    .filter(team -> losesHostsTo(team, own, use.name()))
                    .forEach(team -> conflicts.add(new NameConflict(workload, use, team.path(), Title.RESERVATION)));
            if (reserving.isEmpty()) {
                conflicts.add(new NameConflict(workload, use, PathId.ROOT, Title.WILDCARD));
            }
        }
        List<String> namesakes = namesakes(use);
        if (!admitted && !namesakes.contains(own) && !namesakes.contains(own.replace('.', '-'))) {
            namesakes.stream()
                    .filter(this::exists)
                    .forEach(name ->
                            conflicts.add(new NameConflict(workload, use, PathId.ROOT.child(name), Title.PATH)));
        }
        for (NameIndex.Holder holder : index.of(use.name())) {
            NameConflict conflict = new NameConflict(workload, use, holder.id(), Title.USE);
            if (conflict.isBetweenTeams() ? !admitted : use.name().kind() == Kind.SERVICE) {
                conflicts.add(conflict);
            }
        }
        return conflicts;
    }

    private static boolean losesHostsTo(Team team, String other, NetworkName wildcard) {
        return team.names().stream()
                .map(Team.Reserved::name)
                .anyMatch(host -> host.wildcard().equals(wildcard) && !team.lets(other, host));
    }

    /** The team whose reservation decides, and those with service names that this one would hide. */
    private List<Team> reserving(NetworkName name) {
        List<Team> candidates = reservers.getOrDefault(name.kind(), List.of());
        Optional<Team> nearest = candidates.stream()
                .filter(team -> specificity(team, name) > 0)
                .max(Comparator.comparingInt(team -> specificity(team, name)));
        return nearest.map(List::of)
                .orElseGet(() -> candidates.stream()
                        .filter(team ->
                                team.names().stream().anyMatch(one -> one.name().collidesWith(name)))
                        .toList());
    }

    /** 0 if none of the team's reservations covers the name. */
    private static int specificity(Team team, NetworkName name) {
        return team.names().stream()
                .map(Team.Reserved::name)
                .filter(reserved -> reserved.covers(name))
                .mapToInt(reserved -> reserved.equals(name)
                        ? Integer.MAX_VALUE
                        : reserved.value().length())
                .max()
                .orElse(0);
    }

    /** The top-level names that a reader would take for the owner. */
    private static List<String> namesakes(NameUse use) {
        String value = use.name().value();
        return switch (use.name().kind()) {
            case HOST, PORT -> List.of();
            case SERVICE -> List.of(value.split("/", 2)[0]);
            case VIP -> {
                VipLabel label = VipLabel.parse(use.text());
                yield label.isAddress()
                        ? List.of()
                        : endings(DnsLabels.dotted(TeamsView.topLevel(PathId.parse(label.target()))), ".");
            }
            case DNS -> endings(value, value.contains(".") ? "." : "-");
        };
    }

    /** The name, and what follows each separator, as far as it can be a part of a path. */
    private static List<String> endings(String name, String separator) {
        return IntStream.range(Math.max(0, name.length() - NetworkName.LENGTH_MAX), name.length())
                .filter(i -> i == 0 || name.startsWith(separator, i - 1))
                .mapToObj(name::substring)
                .toList();
    }

    private boolean exists(String topLevel) {
        return teams.teams().containsKey(topLevel)
                || index.root()
                        .group(PathId.ROOT.child(topLevel))
                        .filter(Group::hasApps)
                        .isPresent()
                || granted.test(topLevel);
    }
}
