package io.slipway.access.teamsetup;

import io.slipway.access.policy.Policies;
import io.slipway.access.teams.Team;
import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.AppDefinition;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Removes one team. Its record goes last, so the removal can be repeated after a failure at any step. */
record TeamRemoval(TeamParts parts, Team team, boolean wipe) {
    /** Returns what stays, in sentences. */
    CompletableFuture<List<String>> run(TeamCluster.Inventory present) {
        return parts.remains().data(team.path()).thenCompose(data -> {
            checkEmpty(present, data);
            TeamCluster cluster = parts.cluster();
            List<String> stays = stays(data);
            return lockOut()
                    .thenCompose(any -> cluster.inventory())
                    .thenAccept(later -> checkEmpty(later, data)) // a member may have added something meanwhile
                    .thenCompose(
                            any -> wipe ? parts.remains().deleteUnrecorded(team.path()) : CompletableFuture.allOf())
                    .thenCompose(any -> cluster.removeGroup(team.path()))
                    .thenCompose(any -> parts.secrets().removeWithin(team.name()))
                    .thenCompose(any -> parts.remains().forget(team.path()))
                    .thenAccept(more -> stays.addAll(0, more))
                    .thenCompose(any -> cluster.setQuota(team.name(), TeamCluster.Quota.NONE, true))
                    .thenCompose(any ->
                            parts.policies().change(state -> new Policies.Changed<>(state.without(team.path()), true)))
                    .thenCompose(any -> parts.teams().remove(team.name()))
                    .thenApply(any -> stays);
        });
    }

    private CompletableFuture<?> lockOut() {
        TeamAccounts accounts = new TeamAccounts(parts, team);
        return parts.members()
                .change(team, List.of(), parts.members().names(team))
                .thenCompose(any -> accounts.change(List.of(), accounts.names()))
                .thenCompose(any -> parts.users().revokeGroupRoles(team.path()))
                .thenCompose(any -> parts.teams().put(team.with(List.of(), team.names())));
    }

    private List<String> stays(TeamRemains.Data data) {
        List<String> stays = new ArrayList<>();
        if (!data.foreign().isEmpty()) {
            stays.add("Data in host paths and external volumes stays: " + TeamSetup.listed(data.foreign()) + ".");
        }
        if (parts.policies().state().hidesDefinitions()) {
            stays.add("Its events, charts and audit lines stay until they expire. A later team does not see them.");
        } else {
            stays.add("Its events and charts stay until they expire. Everybody sees them,"
                    + " because this cluster does not hide definitions.");
        }
        stays.add("Its definitions and the values of its secrets stay in backups of the cluster, and in the masters'"
                + " files until the log is compacted. Change the passwords that are valid elsewhere.");
        stays.add("Images and downloads in the caches of nodes stay, and so do logs and metrics in other systems.");
        return stays;
    }

    private void checkEmpty(TeamCluster.Inventory present, TeamRemains.Data found) {
        List<String> active = new ArrayList<>();
        present.specs(team)
                .forEach(spec -> active.add((spec instanceof AppDefinition ? "the app " : "the pod ") + spec.id()));
        present.jobs(team).forEach(job -> active.add("the job " + String.join(".", job.segments())));
        if (active.isEmpty()) {
            active.addAll(present.active().apply(team.name()));
        }
        refuse(team, active, "Remove them first, and wait until their tasks have ended");
        if (!wipe) {
            List<String> data = new ArrayList<>(found.unrecorded());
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
            throw new ApiError(409, "the team " + team.name() + " still has " + TeamSetup.listed(left) + ". " + fix);
        }
    }
}
