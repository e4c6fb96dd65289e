package io.slipway.access.teamsetup;

import io.slipway.access.names.NameConflict;
import io.slipway.access.policy.PolicyState;
import io.slipway.access.teams.Team;
import io.slipway.client.RoleQuota;
import io.slipway.client.Team.Disk;
import io.slipway.client.Team.Group;
import io.slipway.client.Team.Member;
import io.slipway.client.Team.Name;
import io.slipway.client.Team.Summary;
import io.slipway.client.Team.UnixUser;
import io.slipway.client.Team.Workloads;
import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.NameUse;
import io.slipway.marathonapi.NetworkName;
import io.slipway.marathonapi.NetworkName.Kind;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.RunSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Describes teams for the API, from what all components have at one moment. */
record TeamReport(TeamParts parts, TeamCluster.Inventory present) {
    private static final int CONFLICTS_MAX = 20;

    /** Visits all jobs once, not once for each team. */
    List<Summary> summaries(List<Team> teams) {
        Map<String, Long> jobs = present.jobs().stream()
                .collect(Collectors.groupingBy(job -> job.segments().getFirst(), Collectors.counting()));
        return teams.stream()
                .map(team -> summary(team, jobs.getOrDefault(team.name(), 0L)))
                .toList();
    }

    private Summary summary(Team team, long jobs) {
        List<RunSpec> specs = present.specs(team);
        long apps = specs.stream().filter(AppDefinition.class::isInstance).count();
        return new Summary(
                team.name(),
                team.description(),
                team.path().toString(),
                team.name(),
                parts.teams().view().unixUser(team.path()).map(user -> new UnixUser(user.name(), user.uid())),
                quota(team),
                new Workloads(apps, specs.size() - apps, jobs));
    }

    private Optional<Disk> disk(Team team) {
        return parts.cluster().disk(team.name()).map(use -> new Disk(use.used(), use.counted(present.specs(team))));
    }

    private RoleQuota.Amounts quota(Team team) {
        TeamCluster.Quota booked = present.quotas().apply(team.name());
        Map<String, Double> consumed = new TreeMap<>(booked.consumed());
        disk(team)
                .filter(any -> team.countsDisk())
                .ifPresent(disk -> consumed.merge("disk", (double) disk.counted(), Math::max));
        return new RoleQuota.Amounts(booked.limit(), booked.guarantee(), consumed);
    }

    private Optional<String> diskNote(Team team) {
        return parts.cluster()
                .disk(team.name())
                .filter(use -> use.used() > use.limit())
                .map(use -> "The team's volumes hold " + use.used() + " MiB, which is above its quota. "
                        + (team.countsDisk()
                                ? "Developers get no further volumes; see 'slipway volume list " + team.path() + "'."
                                : "That has no effect before 'slipway team update " + team.name() + " --count-disk'."));
    }

    /** @param visible whether the reader may know of another team's app */
    io.slipway.client.Team details(Team team, boolean member, boolean manager, Predicate<PathId> visible) {
        Optional<PoolReport> pool = PoolReport.of(team, present, parts.teams().view());
        PolicyState policies = parts.policies().state();
        List<RunSpec> specs = present.specs(team);
        List<String> policy = new ArrayList<>();
        if (parts.logins()) {
            policy.add("the baseline, " + (policies.enforces() ? "enforced" : "not enforced")
                    + " ('slipway policy show " + team.path() + "')");
            policy.addAll(policies.describe(team.path()));
        }
        List<String> notes = notes(team, specs, visible);
        pool.map(PoolReport::notes).ifPresent(notes::addAll);
        diskNote(team).ifPresent(notes::add);
        Optional<Team> shown = member ? Optional.of(team) : Optional.empty();
        return new io.slipway.client.Team(
                summary(team, present.jobs(team).size()),
                shown.map(own -> parts.members().of(own).stream()
                        .map(one -> new Member(
                                one.name(), one.role().word(), one.path().toString()))
                        .toList()),
                shown.map(own -> own.groups().stream()
                        .map(group -> new Group(group.name(), group.role().word()))
                        .toList()),
                parts.secrets().within(team.name()),
                policies.enforces(),
                policy,
                names(team, specs),
                notes,
                manager ? Optional.of(new TeamAccounts(parts, team).all()) : Optional.empty(),
                shown.map(Team::receiverHosts),
                pool.map(PoolReport::summary),
                team.countsDisk(),
                disk(team),
                shown.map(own -> parts.version(own, present)));
    }

    /** Without the DNS names that every app has. */
    private List<Name> names(Team team, List<RunSpec> specs) {
        Map<NetworkName, Set<PathId>> users = new TreeMap<>();
        specs.forEach(spec -> NameUse.of(spec)
                .forEach(use -> users.computeIfAbsent(use.name(), any -> new TreeSet<>())
                        .add(spec.id())));
        Map<NetworkName, Name> names = new TreeMap<>();
        users.forEach((name, ids) -> {
            if (name.kind() != Kind.DNS) {
                names.put(
                        name,
                        new Name(
                                name.toString(),
                                Optional.empty(),
                                List.of(),
                                ids.stream().map(PathId::toString).toList()));
            }
        });
        for (Team owner : parts.teams().view().all()) {
            owner.names().stream()
                    .filter(one ->
                            owner.name().equals(team.name()) || one.sharedWith().contains(team.name()))
                    .forEach(one -> names.put(
                            one.name(),
                            new Name(
                                    one.name().toString(),
                                    Optional.of(owner.name()),
                                    one.sharedWith(),
                                    users.getOrDefault(one.name(), Set.of()).stream()
                                            .map(PathId::toString)
                                            .toList())));
        }
        return List.copyOf(names.values());
    }

    private List<String> notes(Team team, List<RunSpec> specs, Predicate<PathId> visible) {
        List<String> notes = new ArrayList<>();
        if (!parts.logins()) {
            notes.add("This cluster has no logins, so only the team's role"
                    + (team.pool().isPresent() ? ", pool" : "") + " and quota have an effect. Everybody can change its"
                    + " apps and use its secrets and names, and its tasks do not run as its Unix user.");
        } else if (!parts.policies().state().enforces()) {
            notes.add("Policies are not enforced, so the team's tasks do not run as"
                    + " its Unix user yet, and who takes one of its"
                    + " names only gets a warning. See 'slipway policy report'.");
        }
        List<PathId> outside = specs.stream()
                .filter(spec -> !spec.role().equals(team.name()))
                .map(RunSpec::id)
                .toList();
        if (!outside.isEmpty()) {
            notes.add("Outside the team's quota, with an earlier role: " + TeamSetup.listed(outside)
                    + ". Deploy them again without a role, or run" + " 'slipway app update APP role=" + team.name()
                    + "'; that restarts them, and volumes keep their data.");
        }
        parts.names().conflicts(present.root()).stream()
                .filter(one -> one.workload().isWithin(team.path())
                        || (one.owner().isWithin(team.path()) && one.title() != NameConflict.Title.USE))
                .filter(one -> visible.test(one.workload()))
                .limit(CONFLICTS_MAX)
                .forEach(one ->
                        notes.add("Conflict: " + one.inWords() + ". It keeps the name until its definition drops it."));
        return notes;
    }

    /** What a new team takes over with its path. */
    List<String> takenOver(Team team) {
        List<String> warnings = new ArrayList<>();
        if (parts.policies().state().enforces()
                && !(present.specs(team).isEmpty() && present.jobs(team).isEmpty())) {
            warnings.add(team.path()
                    + " has workloads already. Nothing is restarted; from their next"
                    + " start they have the team's policy and"
                    + " run as its Unix user, who then owns their volumes");
        }
        List<PathId> deleted = present.volumes().stream()
                .filter(app ->
                        app.isWithin(team.path()) && present.root().runSpec(app).isEmpty())
                .toList();
        if (!deleted.isEmpty()) {
            warnings.add("the team gets the volumes that are left of " + TeamSetup.listed(deleted));
        }
        return warnings;
    }
}
