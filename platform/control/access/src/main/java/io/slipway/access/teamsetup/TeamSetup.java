package io.slipway.access.teamsetup;

import io.slipway.access.permissions.Identity;
import io.slipway.access.permissions.Requester;
import io.slipway.access.teams.Team;
import io.slipway.access.teams.TeamsView;
import io.slipway.http.Precondition;
import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.Group;
import io.slipway.replication.NotLeadingException;
import io.slipway.runtime.component.ComponentContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Sets up and removes teams, one at a time. Thread-safe.
 *
 * <p>Each component writes its own part, so a failover can come between two steps. Every step can be repeated, and the
 * order keeps each state in between safe: members get their roles last and lose them first, and a team that is half
 * removed keeps its name, so that no new one inherits the rest.
 */
final class TeamSetup {
    private static final int SHOWN_MAX = 10;

    private final TeamParts parts;
    private final TeamCluster cluster;
    private final ComponentContext context;
    private CompletableFuture<?> last = CompletableFuture.completedFuture(true);

    /** @param warnings about parts of the request that had no effect, and about members who have left */
    record Result(boolean created, List<String> warnings) {}

    TeamSetup(TeamParts parts, ComponentContext context) {
        this.parts = parts;
        this.cluster = parts.cluster();
        this.context = context;
    }

    /** @param requester empty without logins; its roles count as they are when the change has its turn */
    CompletableFuture<Result> apply(
            String name,
            TeamChange change,
            boolean mayCreate,
            boolean force,
            Precondition expected,
            Optional<Requester> requester) {
        return inTurn(() -> inventory().thenCompose(present -> {
            Optional<Identity> owner = requester.map(Requester::identity).filter(who -> !who.mayAdminister());
            owner.ifPresent(who -> authorize(who, name, change));
            parts.check(expected, name, present);
            TeamsView teams = parts.teams().view();
            Team old = mayCreate ? teams.teams().get(name) : parts.existing(name);
            Team team = change.applyTo(name, teams);
            check(team, change, present, owner.isPresent());
            if (!force && change.pool().isPresent()) {
                PoolReport.of(team, present, teams).ifPresent(PoolReport::requireNodes);
            }
            List<Members.Membership> members = parts.members().of(team);
            List<String> warnings = new ArrayList<>(
                    change.absentFrom(old == null ? team : old, parts.members().names(team)));
            TeamCluster.Quota had = present.quotas().apply(name);
            TeamCluster.Quota quota = change.applyTo(had);
            return (old == null && !force ? parts.checkWorkloads().apply(team.path()) : done())
                    .thenCompose(any -> parts.teams().assignUser(team.path()))
                    .thenCompose(any -> quota.equals(had) ? done() : cluster.setQuota(name, quota, force))
                    .thenCompose(any -> cluster.enforceRole(team.path()))
                    .thenCompose(any -> parts.teams().put(team))
                    .thenCompose(any -> parts.members()
                            .change(team, change.members(), change.removal().members()))
                    .thenCompose(any -> new TeamAccounts(parts, team)
                            .change(change.accounts(), change.removal().accounts()))
                    .thenApply(any -> {
                        if (!team.equals(old) || !members.equals(parts.members().of(team))) {
                            context.events().log(old == null ? "team-created" : "team-changed", "team", name);
                        }
                        warnings.addAll(
                                new Departures(parts, team, context.clock().now())
                                        .since(old == null ? team : old, members));
                        return new Result(old == null, warnings);
                    });
        }));
    }

    private static void authorize(Identity who, String name, TeamChange change) {
        if (!who.mayManage(name)) {
            throw new ApiError(
                    403, who.name() + " may not change the team " + name + ": it is for its owners, and admins");
        }
        if (!change.isForOwners()) {
            throw new ApiError(
                    403,
                    who.name() + " may change the description, members, groups and CI accounts of " + name
                            + "; its quota, pool, names and hosts for receivers are for admins");
        }
    }

    private void check(Team team, TeamChange change, TeamCluster.Inventory present, boolean byOwner) {
        parts.members().check(team, change.members(), byOwner);
        new TeamAccounts(parts, team).check(change.accounts());
        if (present.root().runSpec(team.path()).isPresent()) {
            throw new ApiError(
                    409,
                    team.path()
                            + " is an app or pod, but a team needs a group there; choose another name, or move it to "
                            + team.path().child("app"));
        }
    }

    /** Returns what stays, in sentences. */
    CompletableFuture<List<String>> remove(String name, boolean wipe, Precondition expected) {
        return inTurn(() -> inventory()
                .thenCompose(present -> {
                    parts.check(expected, name, present);
                    return new TeamRemoval(parts, parts.existing(name), wipe).run(present);
                })
                .thenApply(stays -> {
                    context.events().log("team-removed", "team", name);
                    return stays;
                }));
    }

    static String listed(List<?> all) {
        return all.stream().limit(SHOWN_MAX).map(Object::toString).collect(Collectors.joining(", "))
                + (all.size() > SHOWN_MAX ? " and " + (all.size() - SHOWN_MAX) + " more" : "");
    }

    /** An operator can delete or replace a team's group; the next apps there would escape its quota. */
    synchronized void restoreGroups() {
        Group root = last.isDone() ? cluster.groups().orElse(null) : null;
        for (Team team : parts.teams().view().all()) {
            if (root != null
                    && root.runSpec(team.path()).isEmpty()
                    && !root.group(team.path()).map(Group::enforceRole).orElse(false)) {
                var _ = inTurn(() -> parts.teams()
                        .current()
                        .thenCompose(
                                teams -> teams.of(team.path()).isEmpty() ? done() : cluster.enforceRole(team.path())));
            }
        }
    }

    /** Components take over one by one, and until then their state may be out of date. */
    CompletableFuture<TeamCluster.Inventory> inventory() {
        return parts.teams()
                .current()
                .thenCompose(any -> parts.users().isLeading()
                        ? cluster.inventory()
                        : CompletableFuture.failedFuture(
                                new NotLeadingException("this master has not read all users yet")));
    }

    private synchronized <T> CompletableFuture<T> inTurn(Supplier<CompletableFuture<T>> work) {
        CompletableFuture<T> result = last.handle((any, failure) -> work).thenCompose(Supplier::get);
        last = result;
        return result;
    }

    private static CompletableFuture<Void> done() {
        return CompletableFuture.allOf();
    }
}
