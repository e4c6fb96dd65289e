package io.slipway.volumes;

import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.ChangeReview;
import io.slipway.marathonapi.PathId;
import io.slipway.mesosapi.Fleet;
import io.slipway.mesosapi.agent.BackupCalls;
import io.slipway.mesosapi.agent.VolumeCalls;
import io.slipway.placement.Node;
import io.slipway.runtime.component.ComponentContext;
import io.slipway.runtime.loop.Failures;
import io.slipway.scheduler.inplace.VolumeHolds;
import io.slipway.scheduler.instance.VolumeLocation;
import io.slipway.scheduler.operations.VolumeOperations;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Carries out one {@link Transfer}, on a thread of its own. Data changes in one step at the end: a restore
 * exchanges two
 * folders, and a move writes one decision to the log. So it can end anywhere, and nothing has to be undone.
 */
final class TransferRun {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss.SSS'Z'").withZone(ZoneOffset.UTC);

    private final VolumeCatalog catalog;
    private final VolumeCatalog.Found found;
    private final VolumeCatalog.Item item;
    private final Transfer transfer;
    private final ComponentContext context;
    private final Copying copying;
    private final ChangeReview review;
    private final Predicate<PathId> consent;
    private final String time;
    private VolumeHolds.@Nullable Hold hold;
    private boolean committing;

    /**
     * Prepares it.
     *
     * @param review refuses the data of an app, pod or job to a caller who may not have it
     * @throws ApiError if the app has no such volume
     */
    TransferRun(
            VolumeCatalog catalog,
            VolumeCatalog.Found found,
            Transfer transfer,
            ComponentContext context,
            ChangeReview review,
            Predicate<PathId> consent) {
        this.review = review;
        this.consent = consent;
        this.copying = new Copying(transfer);
        this.catalog = catalog;
        this.found = found;
        this.transfer = transfer;
        this.context = context;
        this.item = found.get(transfer.order().volume(), transfer.order().agentId());
        this.time = TIME.format(context.clock().now());
        permitted(item);
    }

    private VolumeCatalog.Item permitted(VolumeCatalog.Item one) {
        Stream.ofNullable(one.known()).flatMap(known -> known.users().stream()).forEach(review::checkVolumesOf);
        if (one.known() != null && one.known().location().isHostPath()) {
            throw new ApiError(
                    409,
                    "Slipway does not copy " + one.row().path() + " of "
                            + one.row().host()
                            + "; pack it with tar, and make a volume of that with 'slipway volume create --from'");
        }
        return one;
    }

    void run() {
        boolean done = false;
        String message = "it ended unexpectedly; see the leader's log";
        try {
            message = switch (transfer.order().kind()) {
                case "backup" -> backup();
                case "restore" -> restore();
                case "accept" -> accept();
                default -> move();
            };
            done = true;
        } catch (RuntimeException e) {
            message = Failures.cause(e).getMessage()
                    + (committing
                            ? ". No data is lost; 'slipway volume list' shows whether it took effect"
                            : ". The volume is unchanged");
        } finally {
            release();
            String kind = transfer.order().kind();
            String outcome = done ? "done" : "failed";
            context.metrics().count("volumes.transfers", "kind", kind, "outcome", outcome);
            context.events()
                    .log(
                            "volume-" + kind,
                            "app",
                            item.row().app(),
                            "volume",
                            item.row().id(),
                            "outcome",
                            outcome,
                            "message",
                            message);
            transfer.end(done, message);
        }
    }

    private String backup() {
        boolean live = Boolean.TRUE.equals(transfer.order().live());
        requireFolder(item);
        VolumeHolds.Hold held =
                live || item.known() == null ? null : stopSpare(List.of(location()), "its volume is being backed up");
        try (AgentVolumes.Session reading = read(item.row(), live)) {
            transfer.open(reading);
            transfer.await(transfer.clientDone()::isDone);
            boolean changed = transfer.clientDone().join() != 0;
            if (held != null) {
                awaitStop(held); // fails if a task may have run meanwhile
            }
            return changed ? "files changed while they were read, so the archive may be inconsistent" : "";
        }
    }

    /** The instance runs on until the archive has proved to be complete. */
    private String restore() {
        String from = transfer.order().from();
        VolumeLocation volume = location();
        requireNoBlockers(volume);
        VolumeLocation target = restoredAs(volume);
        try (AgentVolumes.Session writing = write(target, item, from != null)) {
            if (transfer.order().backup() != null) {
                transfer.step(
                        "reading and verifying the backup on " + writing.agent().host());
            } else if (from == null) {
                transfer.open(writing);
            } else {
                VolumeCatalog.Item source =
                        permitted(found.only(row -> !row.equals(item.row())).get(from, null));
                requireLoaded(source);
                copy(source.row(), writing);
            }
            copying.awaitUnpacked(writing);
            requireNoBlockers(volume);
            VolumeHolds.Hold held = stop(List.of(volume), "its volume is being restored");
            transfer.await(() -> writing.offer(new byte[0]) && decide(all -> all.isStopped(held))); // keeps the session
            committing = true;
            copying.install(writing);
            if (!target.equals(volume)) {
                var unused = decide(all -> all.exchange(held, List.of(target)));
            }
        }
        return transfer.order().backup() == null ? "" : dumpWarning(target);
    }

    private String dumpWarning(VolumeLocation restored) {
        return catalog.find(restored.app(), false, restored.agentId().value()::equals).join().items().stream()
                .filter(one -> one.row().id().equals(restored.persistenceId()) && one.isStuck())
                .map(one -> Objects.requireNonNullElse(restored.name(), restored.app()) + ": "
                        + one.row().note())
                .findFirst()
                .orElse("");
    }

    private String accept() {
        requireFolder(item);
        if (!item.isUnloaded()) {
            return "it had no restored files that waited to be loaded";
        }
        committing = true;
        var unused = catalog.agent(item.row().agentId(), item.row().host())
                .call(
                        "accept",
                        new VolumeCalls.Delete(found.framework(), item.row().id()),
                        VolumeCalls.Delete.class)
                .join();
        return "";
    }

    /** A copy would pass for a whole volume. */
    private static void requireLoaded(VolumeCatalog.Item one) {
        if (one.isUnloaded()) {
            throw new ApiError(
                    409,
                    one.row().id() + " has a restored dump that is not loaded yet; let backup.restore load it, or"
                            + " run 'slipway volume accept' first");
        }
    }

    private void requireNoBlockers(VolumeLocation volume) {
        String blockers = decide(all -> all.blockersOfRestore(volume)).stream()
                .filter(this::mayStop)
                .filter(consent.negate())
                .map(PathId::toString)
                .collect(Collectors.joining(", "));
        if (!blockers.isEmpty()) {
            throw new ApiError(
                    409,
                    blockers + " would mix the restored data with that of the other instances of " + volume.app()
                            + "; scale these clients to 0, and start them when all volumes are restored");
        }
    }

    /** An app of another team must not keep a team from its backups. */
    private boolean mayStop(PathId app) {
        try {
            review.checkEnding(Set.of(app));
            return true;
        } catch (ApiError refused) {
            return false;
        }
    }

    /** A lost volume gets another node. One in the engine becomes a folder, and the engine's stays as an orphan. */
    private VolumeLocation restoredAs(VolumeLocation volume) {
        String unique = context.ids().hex(4);
        String to = transfer.order().to();
        if (volume.lost()) {
            return relocate(List.of(volume), to, unique).get(0);
        }
        if (to != null
                && !to.equals(volume.hostname())
                && !to.equals(volume.agentId().value())) {
            throw new ApiError(
                    409,
                    "it is on " + volume.hostname()
                            + "; move it with 'slipway volume move', or if that"
                            + " node is gone, first run 'slipway node remove "
                            + volume.agentId() + " --force'");
        }
        return volume.engine() == null
                ? volume
                : decide(all -> all.requireMovable(volume))
                        .copiedTo(volume.nextId(unique), volume.node(), List.of(), null);
    }

    private String move() {
        VolumeLocation volume = location();
        requireFolder(item);
        List<VolumeLocation> volumes = decide(all -> all.together(volume));
        transfer.include(volumes.stream().map(VolumeLocation::app).collect(Collectors.toSet()));
        VolumeCatalog.Found here =
                catalog.find(PathId.ROOT, false, item.row().agentId()::equals).join();
        List<VolumeCatalog.Item> sources = volumes.stream()
                .map(one -> permitted(here.get(one.persistenceId(), null)))
                .toList();
        sources.forEach(TransferRun::requireFolder);
        sources.forEach(TransferRun::requireLoaded);
        String unique = context.ids().hex(4);
        List<VolumeLocation> copies = relocate(volumes, transfer.order().to(), unique);
        VolumeLocation target = copies.get(0);
        write(target, sources.get(0), true).close(); // no instance stops for a node that cannot take its data
        VolumeHolds.Hold held = stopSpare(volumes, "its volumes are being moved to " + target.hostname());
        try {
            for (int i = 0; i < volumes.size(); i++) {
                try (AgentVolumes.Session writing = write(copies.get(i), sources.get(i), true)) {
                    copy(sources.get(i).row(), writing);
                    copying.awaitUnpacked(writing);
                    copying.install(writing);
                }
            }
            List<VolumeLocation> now = relocate(
                    decide(all -> all.together(volume)), target.agentId().value(), unique);
            if (!places(now).equals(places(copies))) {
                throw new ApiError(409, "the disks of " + target.hostname() + " were taken meanwhile; try again");
            }
            awaitStop(held);
            committing = true;
            var unused = decide(all -> all.exchange(held, now));
        } finally {
            release();
            if (!committing) {
                copies.forEach(this::delete);
            }
        }
        transfer.step("deleting the data on " + volume.hostname());
        return volumes.stream().map(this::delete).toList().contains(false)
                ? "the old data may be left on " + volume.hostname() + "; 'slipway volume list --orphans' shows it"
                : "";
    }

    private static List<String> places(List<VolumeLocation> volumes) {
        return volumes.stream()
                .map(one -> one.persistenceId() + " " + one.disk())
                .toList();
    }

    private List<VolumeLocation> relocate(List<VolumeLocation> volumes, @Nullable String to, String unique) {
        Fleet fleet = catalog.master().fleet().join();
        List<Node> named = fleet.agents().stream()
                .filter(one -> to == null || to.equals(one.id().value()) || to.equals(one.hostname()))
                .map(Node::of)
                .toList();
        List<Node> others = named.stream()
                .filter(one -> !one.agentId().equals(volumes.get(0).agentId()))
                .toList();
        if (to != null && named.isEmpty()) {
            throw new ApiError(
                    404, "no connected node has the id or host '" + to + "'; 'slipway node list' lists them");
        }
        if (others.isEmpty()) {
            throw new ApiError(409, to == null ? "no other node is connected" : "it is on " + to + " already");
        }
        return decide(all -> all.relocate(volumes, fleet, others, unique));
    }

    private VolumeLocation location() {
        VolumeOperations.Known known = item.known();
        if (known == null) {
            throw new ApiError(
                    409,
                    item.row().id() + " belongs to no instance; to use its data, name it"
                            + " after 'slipway volume restore VOLUME --from'");
        }
        return known.location();
    }

    private static void requireFolder(VolumeCatalog.Item one) {
        if (one.row().folder() == null) {
            throw new ApiError(
                    409, one.row().id() + " cannot be read: " + one.row().note());
        }
    }

    private <T> T decide(Function<VolumeOperations, T> operation) {
        return catalog.scheduler().volumes(operation).join();
    }

    /** Stops the instance if its service can do without it, and waits for that. */
    private VolumeHolds.Hold stopSpare(List<VolumeLocation> volumes, String reason) {
        if (decide(all -> volumes.stream().anyMatch(all::endangersService))) {
            throw new ApiError(
                    409,
                    "another node of " + item.row().app()
                            + " is down, so this one must not stop; try again when all are healthy");
        }
        VolumeHolds.Hold held = stop(volumes, reason);
        awaitStop(held);
        return held;
    }

    private VolumeHolds.Hold stop(List<VolumeLocation> volumes, String reason) {
        VolumeHolds.Hold held = decide(all -> all.holdFor(volumes, reason));
        hold = held;
        if (decide(all -> all.stop(held))) {
            transfer.step(
                    item.row().instance() == null
                            ? "stopping " + String.join(", ", item.row().users())
                            : "stopping instance " + item.row().instance() + " of "
                                    + item.row().app());
        }
        return held;
    }

    private void awaitStop(VolumeHolds.Hold held) {
        transfer.await(() -> decide(all -> all.isStopped(held)));
    }

    private void release() {
        if (hold != null) {
            catalog.scheduler().release(hold);
            hold = null;
        }
    }

    private AgentVolumes.Session read(VolumeCatalog.Row volume, boolean live) {
        return catalog.agent(volume.agentId(), volume.host())
                .open("read", new VolumeCalls.Read(found.framework(), volume.id(), live));
    }

    private AgentVolumes.Session write(VolumeLocation volume, VolumeCatalog.Item of, boolean setuid) {
        VolumeOperations.Known known = of.known();
        boolean forImage = known != null
                && known.users().stream().anyMatch(user -> !user.images().isEmpty());
        VolumeCalls.Write write =
                new VolumeCalls.Write(found.framework(), volume.persistenceId(), volume.disk(), forImage, setuid, time);
        Transfer.FromBackup backup = transfer.order().backup();
        if (backup == null) {
            return agent(volume).open("write", write);
        }
        decide(VolumeOperations::inventory).volumes().stream()
                .filter(source -> source.location().origin().equals(backup.origin()))
                .forEach(source -> source.users().forEach(review::checkVolumesOf));
        BackupCalls.Repository repository =
                catalog.backups().find(backup.app(), backup.origin()).join().repository();
        return agent(volume).open("restore", new BackupCalls.Restore(write, repository, backup.number()));
    }

    private AgentVolumes agent(VolumeLocation volume) {
        return catalog.agent(volume.agentId().value(), volume.hostname());
    }

    private void copy(VolumeCatalog.Row source, AgentVolumes.Session writing) {
        copying.copy(source.id(), read(source, false), writing);
    }

    /** Returns false if the folder may stay, as an orphan. */
    private boolean delete(VolumeLocation volume) {
        return agent(volume)
                .call(
                        "delete",
                        new VolumeCalls.Delete(found.framework(), volume.persistenceId()),
                        VolumeCalls.Delete.class)
                .handle((done, failure) -> failure == null)
                .join();
    }
}
