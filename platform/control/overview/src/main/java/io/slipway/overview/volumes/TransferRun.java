package io.slipway.overview.volumes;

import io.slipway.marathonapi.ApiError;
import io.slipway.mesosapi.Fleet;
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
import java.util.function.Function;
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
    private final String time;
    private VolumeHolds.@Nullable Hold hold;
    private boolean committing;

    /** @throws ApiError if the app has no such volume */
    TransferRun(VolumeCatalog catalog, VolumeCatalog.Found found, Transfer transfer, ComponentContext context) {
        this.catalog = catalog;
        this.found = found;
        this.transfer = transfer;
        this.context = context;
        this.item = found.get(transfer.order().volume(), transfer.order().agentId());
        this.time = TIME.format(context.clock().now());
    }

    void run() {
        boolean done = false;
        String message = "it ended unexpectedly; see the leader's log";
        try {
            message = switch (transfer.order().kind()) {
                case "backup" -> backup();
                case "restore" -> restore();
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
        VolumeHolds.Hold held = live || item.known() == null ? null : stopSpare("its volume is being backed up");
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
        try (AgentVolumes.Session writing = write(location(), from != null)) {
            if (from == null) {
                transfer.open(writing);
            } else {
                copy(found.get(from, null).row(), writing);
            }
            awaitUnpacked(writing);
            VolumeHolds.Hold held = stop("its volume is being restored");
            transfer.await(() -> writing.offer(new byte[0]) && decide(all -> all.isStopped(held))); // keeps the session
            committing = true;
            install(writing);
        }
        return "";
    }

    private String move() {
        VolumeLocation volume = location();
        List<VolumeLocation> volumes = decide(all -> all.together(volume));
        volumes.forEach(one -> requireFolder(found.get(one.persistenceId(), null)));
        String unique = context.ids().hex(4);
        List<VolumeLocation> copies = relocate(volumes, transfer.order().to(), unique);
        VolumeLocation target = copies.get(0);
        write(target, true).close(); // the instance does not stop for a node that cannot take its data
        VolumeHolds.Hold held = stopSpare("its volumes are being moved to " + target.hostname());
        try {
            for (int i = 0; i < volumes.size(); i++) {
                try (AgentVolumes.Session writing = write(copies.get(i), true)) {
                    copy(found.get(volumes.get(i).persistenceId(), null).row(), writing);
                    awaitUnpacked(writing);
                    install(writing);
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
    private VolumeHolds.Hold stopSpare(String reason) {
        if (decide(all -> all.endangersService(location()))) {
            throw new ApiError(
                    409,
                    "another node of " + item.row().app()
                            + " is down, so this one must not stop; try again when all are healthy");
        }
        VolumeHolds.Hold held = stop(reason);
        awaitStop(held);
        return held;
    }

    private VolumeHolds.Hold stop(String reason) {
        VolumeHolds.Hold held = decide(all -> all.holdFor(location(), reason));
        hold = held;
        if (decide(all -> all.stop(held))) {
            transfer.step("stopping instance " + held.index() + " of " + held.app());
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

    private AgentVolumes.Session write(VolumeLocation volume, boolean setuid) {
        VolumeOperations.Known known = item.known();
        boolean forImage =
                known != null && known.app() != null && !known.app().images().isEmpty();
        return agent(volume)
                .open(
                        "write",
                        new VolumeCalls.Write(
                                found.framework(), volume.persistenceId(), volume.disk(), forImage, setuid, time));
    }

    private AgentVolumes agent(VolumeLocation volume) {
        return catalog.agent(volume.agentId().value(), volume.hostname());
    }

    private void copy(VolumeCatalog.Row source, AgentVolumes.Session writing) {
        transfer.step("copying " + source.id() + " to " + writing.agent().host());
        try (AgentVolumes.Session reading = read(source, false)) {
            AgentVolumes.Output output = null;
            do {
                output = reading.read(output == null ? 0 : output.next());
                byte[] piece = output.bytes();
                transfer.await(() -> piece.length == 0 || writing.offer(piece));
                transfer.copied(piece.length);
            } while (output.exitCode() == null);
            if (output.exitCode() != 0) {
                throw new ApiError(409, "files of " + source.id() + " changed while they were copied");
            }
            transfer.await(() -> writing.offer(new byte[0]));
        }
    }

    private void awaitUnpacked(AgentVolumes.Session writing) {
        transfer.await(() -> writing.read(0).next() > 0);
    }

    private void install(AgentVolumes.Session writing) {
        transfer.step("writing to the disk of " + writing.agent().host());
        writing.agent()
                .call("install", new VolumeCalls.Session(writing.id()), VolumeCalls.Session.class)
                .join();
        transfer.await(() -> writing.read(1).exitCode() != null);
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
