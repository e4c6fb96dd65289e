package io.slipway.access.teamsetup;

import io.slipway.access.policy.Policies;
import io.slipway.access.teams.Team;
import io.slipway.access.teams.TeamsView;
import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.Group;
import io.slipway.replication.NotLeadingException;
import io.slipway.runtime.events.EventLog;
import java.util.ArrayList;
import java.util.List;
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
    private final EventLog events;
    private CompletableFuture<?> last = CompletableFuture.completedFuture(true);

    /** @param warnings about parts of the request that had no effect */
    record Result(boolean created, List<String> warnings) {}

    TeamSetup(TeamParts parts, EventLog events) {
        this.parts = parts;
        this.cluster = parts.cluster();
        this.events = events;
    }

    CompletableFuture<Result> apply(String name, TeamChange change, boolean mayCreate, boolean force) {
        return inTurn(() -> inventory().thenCompose(present -> {
            TeamsView teams = parts.teams().view();
            Team old = mayCreate ? teams.teams().get(name) : parts.existing(name);
            Team team = change.applyTo(name, teams);
            parts.members().check(change.members());
            if (present.root().runSpec(team.path()).isPresent()) {
                throw new ApiError(
                        409,
                        team.path()
                                + " is an app or pod, but a team needs a group"
                                + " there; choose another name, or move it to "
                                + team.path().child("app"));
            }
            List<Members.Membership> members = parts.members().of(team);
            Result result = new Result(
                    old == null,
                    change.absentFrom(old == null ? team : old, parts.members().names(team)));
            TeamCluster.Quota had = present.quotas().apply(name);
            TeamCluster.Quota quota = change.applyTo(had);
            return (old == null && !force ? parts.checkWorkloads().apply(team.path()) : done())
                    .thenCompose(any -> parts.teams().assignUser(team.path())) // fails before an upgrade is finalized
                    .thenCompose(any -> quota.equals(had) ? done() : cluster.setQuota(name, quota, force))
                    .thenCompose(any -> cluster.enforceRole(team.path()))
                    .thenCompose(any -> parts.teams().put(team))
                    .thenCompose(any -> parts.members()
                            .change(team, change.members(), change.removal().members()))
                    .thenApply(any -> {
                        if (!team.equals(old) || !members.equals(parts.members().of(team))) {
                            events.log(old == null ? "team-created" : "team-changed", "team", name);
                        }
                        return result;
                    });
        }));
    }

    CompletableFuture<Void> remove(String name, boolean wipe) {
        return inTurn(() -> inventory().thenCompose(present -> {
            Team team = parts.existing(name);
            checkEmpty(team, present, wipe);
            return parts.members()
                    .change(team, List.of(), parts.members().names(team))
                    .thenCompose(any -> parts.teams().put(new Team(name, team.description(), List.of(), team.names())))
                    .thenCompose(any -> cluster.inventory())
                    .thenAccept(later -> checkEmpty(team, later, wipe)) // a member may have added something meanwhile
                    .thenCompose(any -> cluster.removeGroup(team.path()))
                    .thenCompose(any -> parts.secrets().removeWithin(name))
                    .thenCompose(any -> cluster.setQuota(name, TeamCluster.Quota.NONE, true))
                    .thenCompose(any ->
                            parts.policies().change(state -> new Policies.Changed<>(state.without(team.path()), true)))
                    .thenCompose(any -> parts.teams().remove(name))
                    .thenAccept(any -> events.log("team-removed", "team", name));
        }));
    }

    private void checkEmpty(Team team, TeamCluster.Inventory present, boolean wipe) {
        List<String> active = new ArrayList<>();
        present.specs(team)
                .forEach(spec -> active.add((spec instanceof AppDefinition ? "the app " : "the pod ") + spec.id()));
        present.jobs(team).forEach(job -> active.add("the job " + String.join(".", job.segments())));
        if (active.isEmpty()) {
            active.addAll(present.active().apply(team.name()));
        }
        refuse(team, active, "Remove them first, and wait until their tasks have ended");
        if (!wipe) {
            List<String> data = new ArrayList<>();
            present.volumes().stream()
                    .filter(app -> app.isWithin(team.path()))
                    .forEach(app -> data.add("the volumes of " + app));
            parts.secrets().within(team.name()).forEach(secret -> data.add("the secret " + secret));
            refuse(
                    team,
                    data,
                    "A later team of this name would get them; delete them with: slipway team remove " + team.name()
                            + " --wipe");
        }
    }

    private static void refuse(Team team, List<String> left, String fix) {
        if (!left.isEmpty()) {
            throw new ApiError(409, "the team " + team.name() + " still has " + listed(left) + ". " + fix);
        }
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
                var unused = inTurn(() -> parts.teams()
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
