package io.slipway.access.teamsetup;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.slipway.access.disk.DiskUse;
import io.slipway.access.names.NameConflict;
import io.slipway.access.policy.PolicyState;
import io.slipway.access.teams.Team;
import io.slipway.access.teams.UnixUser;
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
import org.jspecify.annotations.Nullable;

/** Describes teams for the API, from what all components have at one moment. */
record TeamReport(TeamParts parts, TeamCluster.Inventory present) {
    private static final int CONFLICTS_MAX = 20;

    record Workloads(long apps, long pods, long jobs) {}

    record Summary(
            String name,
            String description,
            PathId path,
            String role,
            Optional<UnixUser> unixUser,
            TeamCluster.Quota quota,
            Workloads workloads) {}

    /** @param usedBy the apps and pods of this team that have it */
    record Name(NetworkName name, Optional<String> reservedFor, List<String> sharedWith, List<PathId> usedBy) {}

    /**
     * The disk of a team that has a limit for it, in MiB.
     *
     * @param used what its volumes hold
     * @param counted see {@link DiskUse#counted}
     */
    record MeasuredDisk(long used, long counted) {}

    /**
     * @param members and {@code groups}, {@code receiverHosts} and {@code version} are null outside the team
     * @param accounts null for readers who do not manage it
     */
    record Details(
            @JsonUnwrapped Summary summary,
            @Nullable List<Members.Membership> members,
            @Nullable List<Team.Member> groups,
            List<String> secrets,
            boolean enforced,
            List<String> policy,
            List<Name> names,
            List<String> notes,
            @Nullable List<TeamAccounts.CiAccount> accounts,
            @Nullable List<String> receiverHosts,
            Optional<PoolReport.NodePool> pool,
            boolean countsDisk,
            Optional<MeasuredDisk> disk,
            @Nullable String version) {}

    Summary summary(Team team) {
        List<RunSpec> specs = present.specs(team);
        long apps = specs.stream().filter(AppDefinition.class::isInstance).count();
        return new Summary(
                team.name(),
                team.description(),
                team.path(),
                team.name(),
                parts.teams().view().unixUser(team.path()),
                quota(team),
                new Workloads(apps, specs.size() - apps, present.jobs(team).size()));
    }

    private Optional<MeasuredDisk> disk(Team team) {
        return parts.cluster()
                .disk(team.name())
                .map(use -> new MeasuredDisk(use.used(), use.counted(present.specs(team))));
    }

    private TeamCluster.Quota quota(Team team) {
        TeamCluster.Quota booked = present.quotas().apply(team.name());
        Map<String, Double> consumed = new TreeMap<>(booked.consumed());
        disk(team)
                .filter(any -> team.countsDisk())
                .ifPresent(disk -> consumed.merge("disk", (double) disk.counted(), Math::max));
        return new TeamCluster.Quota(booked.limit(), booked.guarantee(), consumed);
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
    Details details(Team team, boolean member, boolean manager, Predicate<PathId> visible) {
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
        return new Details(
                summary(team),
                member ? parts.members().of(team) : null,
                member ? team.groups() : null,
                parts.secrets().within(team.name()),
                policies.enforces(),
                policy,
                names(team, specs),
                notes,
                manager ? new TeamAccounts(parts, team).all() : null,
                member ? team.receiverHosts() : null,
                pool.map(PoolReport::summary),
                team.countsDisk(),
                disk(team),
                member ? parts.version(team, present) : null);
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
                names.put(name, new Name(name, Optional.empty(), List.of(), List.copyOf(ids)));
            }
        });
        for (Team owner : parts.teams().view().all()) {
            owner.names().stream()
                    .filter(one ->
                            owner.name().equals(team.name()) || one.sharedWith().contains(team.name()))
                    .forEach(one -> names.put(
                            one.name(),
                            new Name(
                                    one.name(),
                                    Optional.of(owner.name()),
                                    one.sharedWith(),
                                    List.copyOf(users.getOrDefault(one.name(), Set.of())))));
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
