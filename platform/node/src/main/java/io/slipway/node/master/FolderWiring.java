package io.slipway.node.master;

import io.slipway.access.permissions.Requester;
import io.slipway.access.policy.Policies;
import io.slipway.access.secrets.Secrets;
import io.slipway.access.teams.Teams;
import io.slipway.folders.FolderCluster;
import io.slipway.folders.Folders;
import io.slipway.folders.FoldersApi;
import io.slipway.folders.PreviewRemoval;
import io.slipway.folders.ledger.Contents;
import io.slipway.http.HttpHandler;
import io.slipway.jobs.Jobs;
import io.slipway.marathonapi.PathId;
import io.slipway.master.Master;
import io.slipway.scheduler.Scheduler;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Connects folders with the components that have their objects. */
record FolderWiring(Master master, Scheduler scheduler, Jobs jobs, Secrets secrets, Teams teams, Policies policies)
        implements FolderCluster {
    static HttpHandler api(Wiring.Context context) {
        Folders folders = context.shared().folders();
        return new FoldersApi(
                folders,
                request -> request.attached(Requester.class)
                        .map(who -> who.sender().name())
                        .orElse(""));
    }

    @Override
    public CompletableFuture<Contents> contents() {
        return scheduler
                .groupsWithVolumes()
                .thenCompose(stored -> jobs.read()
                        .thenCombineAsync(
                                master.view(), (state, view) -> new FolderContents(this, stored, state, view)));
    }

    @Override
    public CompletableFuture<List<String>> clear(PathId path) {
        return new PreviewRemoval(master, scheduler, jobs, secrets).clear(path);
    }
}
