package io.slipway.volumes;

import io.slipway.client.Volumes;
import io.slipway.http.HttpHandler;
import io.slipway.marathonapi.PathId;
import io.slipway.master.Master;
import io.slipway.mesosapi.agent.VolumeCalls;
import io.slipway.runtime.loop.Blocking;
import io.slipway.scheduler.Scheduler;
import io.slipway.volumes.backups.VolumeBackups;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** The volumes of a team as the agents have them, whether or not they are on record. Thread-safe. */
public final class TeamVolumes {
    private final VolumeCatalog catalog;

    /**
     * A volume on a node.
     *
     * @param usedBytes empty if its node has not measured it
     * @param deletable whether it is a folder of the agent, unlike a host path or a volume of the engine
     */
    public record Folder(String id, String host, Optional<Long> usedBytes, boolean recorded, boolean deletable) {}

    /** @param agents finds the API of an agent by its id */
    public TeamVolumes(
            Scheduler scheduler,
            Master master,
            Function<String, CompletionStage<Optional<HttpHandler>>> agents,
            VolumeBackups backups) {
        this.catalog = new VolumeCatalog(scheduler, master, agents, backups, Blocking.THREADS);
    }

    /** Asks the connected agents. */
    public CompletableFuture<List<Folder>> list(PathId team, boolean measure) {
        return find(team, measure)
                .thenApply(found -> found.items().stream()
                        .map(VolumeCatalog.Item::row)
                        .map(row ->
                                new Folder(row.id(), row.host(), row.usedBytes(), row.isRecorded(), isDeletable(row)))
                        .toList());
    }

    /** Deletes the folders that are not on record, such as the content before a restore. */
    public CompletableFuture<Void> deleteUnrecorded(PathId team) {
        return find(team, false)
                .thenCompose(found -> CompletableFuture.allOf(found.items().stream()
                        .map(VolumeCatalog.Item::row)
                        .filter(row -> !row.isRecorded() && isDeletable(row))
                        .map(row -> catalog.agent(row.agentId(), row.host())
                                .call(
                                        "delete",
                                        new VolumeCalls.Delete(found.framework(), row.id()),
                                        VolumeCalls.Delete.class))
                        .toArray(CompletableFuture<?>[]::new)));
    }

    private static boolean isDeletable(Volumes.Volume row) {
        return !row.kind().equals("host") && !row.kind().equals("engine");
    }

    private CompletableFuture<VolumeCatalog.Found> find(PathId team, boolean measure) {
        return catalog.find(team, measure, any -> true)
                .thenApply(found -> found.only(row -> PathId.absolute(row.app()).isWithin(team)));
    }
}
