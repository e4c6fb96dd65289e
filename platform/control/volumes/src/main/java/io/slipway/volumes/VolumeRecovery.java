package io.slipway.volumes;

import io.slipway.http.HttpHandler;
import io.slipway.marathonapi.PathId;
import io.slipway.master.Master;
import io.slipway.mesosapi.AgentId;
import io.slipway.placement.Node;
import io.slipway.resources.Attributes;
import io.slipway.runtime.loop.Blocking;
import io.slipway.scheduler.Scheduler;
import io.slipway.scheduler.instance.VolumeLocation;
import io.slipway.volumes.backups.VolumeBackups;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * After a restore of the masters, finds the volumes that were created or moved since the backup and that no running
 * task has. Without their records, their apps would start on new ones.
 */
public record VolumeRecovery(
        Scheduler scheduler,
        Master master,
        Function<String, CompletionStage<Optional<HttpHandler>>> agents,
        VolumeBackups backups) {
    /** Puts them on record, and returns sentences for the operator. */
    public CompletableFuture<List<String>> run() {
        return new VolumeCatalog(scheduler, master, agents, backups, Blocking.THREADS)
                .find(PathId.ROOT, false, any -> true)
                .thenCompose(found -> {
                    Set<String> absent = found.items().stream()
                            .filter(one -> one.isAbsent() || one.row().state().equals("lost"))
                            .map(one -> one.row().id())
                            .collect(Collectors.toSet());
                    List<VolumeLocation> folders = found.items().stream()
                            .filter(one -> one.known() == null
                                    && !absent.contains(one.row().id()))
                            .flatMap(one -> Stream.ofNullable(one.stored())
                                    .flatMap(stored -> VolumeLocation.ofFolder(
                                            stored.id(),
                                            new Node(
                                                    new AgentId(one.row().agentId()),
                                                    one.row().host(),
                                                    Attributes.NONE),
                                            stored.disk(),
                                            stored.engine())
                                            .stream()))
                            .filter(one -> one.engine() == null)
                            .toList();
                    return scheduler.volumes(all -> Stream.concat(
                                    all.naming().recover(folders, absent).stream(),
                                    found.warnings().stream()
                                            .map(why -> "Volumes that the backup lacks may be missed: " + why + "."))
                            .toList());
                });
    }
}
