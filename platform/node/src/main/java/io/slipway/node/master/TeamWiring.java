package io.slipway.node.master;

import io.slipway.access.teamsetup.TeamParts;
import io.slipway.access.teamsetup.TeamRemains;
import io.slipway.access.teamsetup.TeamsApi;
import io.slipway.http.paths.Started;
import io.slipway.marathonapi.PathId;
import io.slipway.runtime.component.ComponentContext;
import io.slipway.volumes.TeamVolumes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Connects teams with the components and agents that hold something of theirs. */
record TeamWiring(SharedComponents shared, TeamVolumes volumes, TeamSandboxes sandboxes) implements TeamRemains {
    private static final Duration CATCH_UP = Duration.ofSeconds(10);

    static Started start(Wiring.Context wiring) {
        SharedComponents shared = wiring.shared();
        ComponentContext context = wiring.base().component("teams");
        TeamVolumes volumes =
                new TeamVolumes(shared.scheduler(), shared.master(), wiring.agents()::find, shared.volumeBackups());
        TeamSandboxes sandboxes =
                new TeamSandboxes(shared.master().schedulerGateway()::agentHosts, wiring.agents(), context.clock());
        context.loop().every(Duration.ofSeconds(1), () -> shared.disks().tick(volumes, context.clock()));
        context.loop()
                .every(CATCH_UP, () -> sandboxes.catchUp(shared.teams().view().removals()));
        return TeamsApi.start(
                context,
                new TeamParts(
                        shared.teams(),
                        new MasterTeams(shared.master(), shared.scheduler(), shared.jobs(), shared.disks()),
                        new TeamWiring(shared, volumes, sandboxes),
                        shared.auth().users(),
                        shared.auth().isOn(),
                        shared.secrets(),
                        shared.policies(),
                        shared.enforcement().names(),
                        shared.enforcement()::checkTeam));
    }

    @Override
    public CompletableFuture<Data> data(PathId team) {
        return volumes.list(team, false)
                .thenApply(all -> new Data(
                        all.stream()
                                .filter(one -> one.deletable() && !one.recorded())
                                .map(one -> "the volume " + one.id() + " on " + one.host())
                                .toList(),
                        all.stream()
                                .filter(one -> !one.deletable())
                                .map(one -> one.id() + " on " + one.host())
                                .toList()));
    }

    @Override
    public CompletableFuture<Void> deleteUnrecorded(PathId team) {
        return volumes.deleteUnrecorded(team);
    }

    @Override
    public CompletableFuture<List<String>> forget(PathId team) {
        return CompletableFuture.allOf(
                        shared.scheduler().forgetGroup(team),
                        shared.alerts().forgetTeam(team.name()),
                        shared.folders().forgetWithin(team),
                        shared.master().forgetEndedTasks(team.toString()))
                .thenCompose(done -> shared.volumeBackups().disown(team))
                .thenCombine(sandboxes.purge(team.name()), (backups, hosts) -> {
                    List<String> stays = new ArrayList<>();
                    if (!hosts.isEmpty()) {
                        stays.add("Sandboxes and copies of volumes may be left on " + String.join(", ", hosts) + ". "
                                + "The sandboxes are deleted once these nodes answer."
                                + " 'slipway volume list " + team + "' shows the copies.");
                    }
                    if (!backups.isEmpty()) {
                        stays.add("The backups of these volumes stay, and only operators and admins can restore them: "
                                + String.join(", ", backups) + ".");
                    }
                    for (PathId registry : shared.logins().registries()) {
                        stays.add("Its images stay in " + registry + ". A later team of this name does not get them.");
                    }
                    return stays;
                });
    }
}
