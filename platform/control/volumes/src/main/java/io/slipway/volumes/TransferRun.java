package io.slipway.volumes;

import io.slipway.client.Volumes;
import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.ChangeReview;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.catalogue.Label;
import io.slipway.marathonapi.catalogue.Labels;
import io.slipway.mesosapi.Fleet;
import io.slipway.mesosapi.agent.BackupCalls;
import io.slipway.mesosapi.agent.VolumeCalls;
import io.slipway.placement.Node;
import io.slipway.scheduler.inplace.VolumeHolds;
import io.slipway.scheduler.instance.VolumeLocation;
import io.slipway.scheduler.operations.VolumeOperations;
import io.slipway.volumes.Effect.Agent;
import io.slipway.volumes.Effect.Session;
import io.slipway.volumes.VolumeCatalog.Item;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The state machine of a transfer of an existing volume. Data changes in one step at the end: a restore exchanges two
 * folders, and a move writes one decision to the log. So it can end anywhere, and nothing has to be undone.
 *
 * <ul>
 *   <li>A backup stops the users unless it is live, lets the client read, and checks that they have stayed stopped.
 *   <li>A restore has the agent unpack beside the volume, then stops the users and installs. If that is another folder,
 *       as for a lost volume, the scheduler exchanges the two.
 *   <li>A move tries the target, stops the users, copies and installs each volume, has the scheduler exchange all of
 *       them, and then deletes the old folders. After a failure it deletes the copies, unless it has asked for the
 *       exchange: that may take effect without an answer.
 *   <li>An accept tells the agent that a restored dump needs no loading.
 * </ul>
 */
final class TransferRun extends TransferCore {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss.SSS'Z'").withZone(ZoneOffset.UTC);
    private static final Label MARK = Labels.named("SLIPWAY_BACKUP_MARK");

    private final Volumes.Order order;
    private final VolumeCatalog.Found found;
    private final Item item;
    private final ChangeReview review;
    private final String time;
    private final String unique;
    private VolumeHolds.@Nullable Hold hold;

    /** The folders that a move may have written so far. */
    private List<VolumeLocation> written = List.of();

    /** Whether it has asked for the step that changes data. */
    private boolean committing;

    /**
     * Prepares it.
     *
     * @param review refuses the data of an app, pod or job to a caller who may not have it
     * @param unique a random part for the ids of new folders
     * @throws ApiError if the app has no such volume
     */
    TransferRun(Volumes.Order order, VolumeCatalog.Found found, ChangeReview review, Instant now, String unique) {
        this.order = order;
        this.found = found;
        this.review = review;
        this.item = found.get(order.volume(), order.agentId());
        this.time = TIME.format(now);
        this.unique = unique;
        permitted(item);
    }

    private Item permitted(Item one) {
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

    @Override
    void begin() {
        switch (order.kind()) {
            case "backup" -> backup();
            case "restore" -> restore(location());
            case "accept" -> accept();
            default -> move(location());
        }
    }

    @Override
    void abort(String reason) {
        release();
        if (committing) {
            end(false, reason + ". No data is lost; 'slipway volume list' shows whether it took effect");
        } else {
            delete(written, true, all -> end(false, reason + ". The volume is unchanged"));
        }
    }

    private void end(boolean done, String message) {
        release();
        String outcome = done ? "done" : "failed";
        emit(new Effect.Event(
                "volume-" + order.kind(),
                List.of("app", item.row().app(), "volume", item.row().id(), "outcome", outcome, "message", message)));
        emit(new Effect.End(done, message));
    }

    private void backup() {
        boolean live = Boolean.TRUE.equals(order.live());
        requireFolder(item);
        if (live || item.known() == null) {
            download(live);
        } else {
            stopSpare(List.of(location()), "its volume is being backed up", () -> download(false));
        }
    }

    private void download(boolean live) {
        read(item, live, reading -> {
            emit(new Effect.Share(reading));
            repeat((client, again) -> {
                Integer exitCode = client.exitCode();
                if (client.failure() != null) {
                    throw new ApiError(409, client.failure());
                } else if (exitCode == null) {
                    again.run();
                } else if (hold == null) {
                    downloaded(reading, exitCode);
                } else {
                    awaitStop(() -> downloaded(reading, exitCode)); // fails if a task may have run meanwhile
                }
            });
        });
    }

    private void downloaded(Session reading, int exitCode) {
        close(reading);
        end(true, exitCode == 0 ? "" : "files changed while they were read, so the archive may be inconsistent");
    }

    /** The instance runs on until the archive has proved to be complete. */
    private void restore(VolumeLocation volume) {
        Stream.ofNullable(item.known())
                .flatMap(known -> known.users().stream())
                .filter(user -> order.backup() != null && DataVolumes.isSingleOnly(user) && user.instances() > 1)
                .findFirst()
                .ifPresent(user -> {
                    throw new ApiError(
                            409,
                            user.id() + " has " + user.instances() + " nodes, and its backups are from when it had"
                                    + " one, so they would contradict the others. Update its package first");
                });
        requireNoBlockers(volume, () -> chooseFolder(volume, target -> unpack(volume, target)));
    }

    /** A lost volume gets another node. One in the engine becomes a folder, and the engine's stays as an orphan. */
    private void chooseFolder(VolumeLocation volume, Consumer<VolumeLocation> then) {
        String to = order.to();
        if (volume.lost()) {
            relocate(List.of(volume), to, copies -> then.accept(copies.get(0)));
        } else if (to != null
                && !to.equals(volume.hostname())
                && !to.equals(volume.agentId().value())) {
            throw new ApiError(
                    409,
                    "it is on " + volume.hostname()
                            + "; move it with 'slipway volume move', or if that"
                            + " node is gone, first run 'slipway node remove "
                            + volume.agentId() + " --force'");
        } else if (volume.engine() == null) {
            then.accept(volume);
        } else {
            decide(
                    "requireMovable",
                    all -> all.requireMovable(volume),
                    same -> then.accept(same.copiedTo(volume.nextId(unique), volume.node(), List.of(), null)));
        }
    }

    private void unpack(VolumeLocation volume, VolumeLocation target) {
        String from = order.from();
        write(target, item, from != null, writing -> {
            Runnable unpacked = () -> requireNoBlockers(volume, () -> replace(volume, target, writing));
            if (order.backup() != null) {
                emit(new Effect.Progress(
                        "reading and verifying the backup on " + writing.agent().host()));
                awaitUnpacked(writing, unpacked);
            } else if (from == null) {
                emit(new Effect.Share(writing));
                awaitUnpacked(writing, unpacked);
            } else {
                Item source =
                        permitted(found.only(row -> !row.equals(item.row())).get(from, null));
                requireLoaded(source);
                copy(source, writing, () -> awaitUnpacked(writing, unpacked));
            }
        });
    }

    private void replace(VolumeLocation volume, VolumeLocation target, Session writing) {
        Runnable stopped = () -> {
            committing = true;
            install(writing, () -> {
                if (target.equals(volume)) {
                    restored(target, writing);
                } else {
                    exchange(List.of(target), () -> restored(target, writing));
                }
            });
        };
        stop(List.of(volume), "its volume is being restored", () -> awaitStopKeeping(writing, stopped));
    }

    /** The agent would drop a session that gets no requests. */
    private void awaitStopKeeping(Session writing, Runnable then) {
        repeat((client, again) -> ask(new Effect.Offer(writing, new byte[0]), taken -> {
            if (taken) {
                ask(isStopped(), stopped -> (stopped ? then : again).run());
            } else {
                again.run();
            }
        }));
    }

    private void restored(VolumeLocation target, Session writing) {
        close(writing);
        if (order.backup() == null) {
            end(true, "");
        } else if (item.known() != null && FirstVolume.savesAll(item.known())) {
            decide("forgetLost", all -> forgetLost(all, target), forgotten -> end(true, ""));
        } else {
            ask(new Effect.Find(target.app(), target.agentId().value()), now -> end(true, dumpWarning(target, now)));
        }
    }

    /** The other instances start empty, and copy the data of the first. */
    private static List<VolumeLocation> forgetLost(VolumeOperations all, VolumeLocation first) {
        return FirstVolume.others(all.inventory(), first).stream()
                .map(VolumeOperations.Known::location)
                .filter(VolumeLocation::lost)
                .map(all::remove)
                .toList();
    }

    private static String dumpWarning(VolumeLocation restored, VolumeCatalog.Found now) {
        return now.items().stream()
                .filter(one -> one.row().id().equals(restored.persistenceId()) && one.isStuck())
                .map(one -> Objects.requireNonNullElse(restored.name(), restored.app()) + ": "
                        + one.row().note())
                .findFirst()
                .orElse("");
    }

    private void requireNoBlockers(VolumeLocation volume, Runnable then) {
        decide("blockersOfRestore", all -> all.blockersOfRestore(volume), clients -> {
            requireNone(clients.stream().filter(this::mayStop).toList(), volume);
            then.run();
        });
    }

    private static void requireNone(List<PathId> blockers, VolumeLocation volume) {
        if (!blockers.isEmpty()) {
            throw new ApiError(
                    409,
                    blockers.stream().map(PathId::toString).collect(Collectors.joining(", "))
                            + " would mix the restored data with that of the other instances of " + volume.app()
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

    private void accept() {
        requireFolder(item);
        if (item.isUnloaded()) {
            committing = true;
            ask(change(Agent.of(item.row()), "accept", item.row().id()), accepted -> end(true, ""));
        } else {
            end(true, "it had no restored files that waited to be loaded");
        }
    }

    private void move(VolumeLocation volume) {
        requireFolder(item);
        decide("together", all -> all.together(volume), volumes -> {
            emit(new Effect.Include(volumes.stream().map(VolumeLocation::app).collect(Collectors.toSet())));
            ask(new Effect.Find(PathId.ROOT, item.row().agentId()), here -> {
                List<Item> sources = volumes.stream()
                        .map(one -> permitted(here.get(one.persistenceId(), null)))
                        .toList();
                sources.forEach(TransferRun::requireFolder);
                sources.forEach(TransferRun::requireLoaded);
                relocate(volumes, order.to(), copies -> tryTarget(new Move(volumes, sources, copies)));
            });
        });
    }

    /** The volumes that move together, their folders, and their new places; all in one order. */
    private record Move(List<VolumeLocation> volumes, List<Item> sources, List<VolumeLocation> copies) {
        VolumeLocation target() {
            return copies.get(0);
        }
    }

    /** No instance stops for a node that cannot take its data. */
    private void tryTarget(Move move) {
        write(move.target(), move.sources().get(0), true, trial -> {
            close(trial);
            stopSpare(
                    move.volumes(),
                    "its volumes are being moved to " + move.target().hostname(),
                    () -> {
                        written = move.copies();
                        copyVolume(move, 0);
                    });
        });
    }

    private void copyVolume(Move move, int index) {
        if (index == move.sources().size()) {
            VolumeLocation volume = location();
            decide(
                    "together",
                    all -> all.together(volume),
                    volumes -> relocate(volumes, move.target().agentId().value(), now -> commit(move, now)));
            return;
        }
        Item source = move.sources().get(index);
        write(
                move.copies().get(index),
                source,
                true,
                writing -> copy(source, writing, () -> complete(writing, () -> copyVolume(move, index + 1))));
    }

    /** @param now where the scheduler would put the volumes now */
    private void commit(Move move, List<VolumeLocation> now) {
        if (!places(now).equals(places(move.copies()))) {
            throw new ApiError(409, "the disks of " + move.target().hostname() + " were taken meanwhile; try again");
        }
        String host = location().hostname();
        String left = "the old data may be left on " + host + "; 'slipway volume list --orphans' shows it";
        awaitStop(() -> exchange(now, () -> {
            release();
            emit(new Effect.Progress("deleting the data on " + host));
            delete(move.volumes(), true, all -> end(true, all ? "" : left));
        }));
    }

    private static List<String> places(List<VolumeLocation> volumes) {
        return volumes.stream()
                .map(one -> one.persistenceId() + " " + one.disk())
                .toList();
    }

    private void exchange(List<VolumeLocation> copies, Runnable then) {
        VolumeHolds.Hold held = Objects.requireNonNull(hold);
        committing = true;
        decide("exchange", all -> all.exchange(held, copies), exchanged -> then.run());
    }

    private void relocate(List<VolumeLocation> volumes, @Nullable String to, Consumer<List<VolumeLocation>> then) {
        ask(new Effect.ReadFleet(), fleet -> {
            List<Node> others = otherNodes(fleet, volumes.get(0), to);
            decide("relocate", all -> all.relocate(volumes, fleet, others, unique), then);
        });
    }

    private static List<Node> otherNodes(Fleet fleet, VolumeLocation volume, @Nullable String to) {
        List<Node> named = fleet.agents().stream()
                .filter(one -> to == null || to.equals(one.id().value()) || to.equals(one.hostname()))
                .map(Node::of)
                .toList();
        List<Node> others = named.stream()
                .filter(one -> !one.agentId().equals(volume.agentId()))
                .toList();
        if (to != null && named.isEmpty()) {
            throw new ApiError(
                    404, "no connected node has the id or host '" + to + "'; 'slipway node list' lists them");
        }
        if (others.isEmpty()) {
            throw new ApiError(409, to == null ? "no other node is connected" : "it is on " + to + " already");
        }
        return others;
    }

    private VolumeLocation location() {
        VolumeOperations.Known known = item.known();
        if (known == null) {
            throw new ApiError(
                    409,
                    item.row().id() + " belongs to no instance; to use its data, name it"
                            + " after 'slipway volume import VOLUME --from'");
        }
        return known.location();
    }

    private static void requireFolder(Item one) {
        if (one.row().folder().isEmpty()) {
            throw new ApiError(
                    409, one.row().id() + " cannot be read: " + one.row().note());
        }
    }

    /** A copy would pass for a whole volume. */
    private static void requireLoaded(Item one) {
        if (one.isUnloaded()) {
            throw new ApiError(
                    409,
                    one.row().id() + " has a restored dump that is not loaded yet; let backup.restore load it, or"
                            + " run 'slipway volume accept' first");
        }
    }

    /** Stops the instance if its service can do without it, and waits for that. */
    private void stopSpare(List<VolumeLocation> volumes, String reason, Runnable then) {
        decide("endangersService", all -> volumes.stream().anyMatch(all::endangersService), endangers -> {
            if (endangers) {
                throw new ApiError(
                        409,
                        "another node of " + item.row().app()
                                + " is down, so this one must not stop; try again when all are healthy");
            }
            stop(volumes, reason, () -> awaitStop(then));
        });
    }

    private void stop(List<VolumeLocation> volumes, String reason, Runnable then) {
        Volumes.Volume row = item.row();
        decide("holdFor", all -> all.holdFor(volumes, reason), held -> {
            hold = held;
            decide("stop", all -> all.stop(held), wereRunning -> {
                if (wereRunning) {
                    emit(new Effect.Progress(
                            row.instance().isEmpty()
                                    ? "stopping " + String.join(", ", row.users())
                                    : "stopping instance " + row.instance().get() + " of " + row.app()));
                }
                then.run();
            });
        });
    }

    private Effect.Decide<Boolean> isStopped() {
        VolumeHolds.Hold held = Objects.requireNonNull(hold);
        return new Effect.Decide<>("isStopped", all -> all.isStopped(held));
    }

    private void awaitStop(Runnable then) {
        await(isStopped(), stopped -> stopped, then);
    }

    private void release() {
        if (hold != null) {
            emit(new Effect.Release(hold));
            hold = null;
        }
    }

    private void read(Item volume, boolean live, Consumer<Session> then) {
        Volumes.Volume row = volume.row();
        open(Agent.of(row), "read", new VolumeCalls.Read(found.framework(), row.id(), live), then);
    }

    private void write(VolumeLocation volume, Item of, boolean setuid, Consumer<Session> then) {
        VolumeOperations.Known known = of.known();
        boolean forImage = known != null
                && known.users().stream().anyMatch(user -> !user.images().isEmpty());
        VolumeCalls.Write write =
                new VolumeCalls.Write(found.framework(), volume.persistenceId(), volume.disk(), forImage, setuid, time);
        Volumes.FromBackup backup = order.backup();
        if (backup == null) {
            open(Agent.of(volume), "write", write, then);
            return;
        }
        decide("inventory", VolumeOperations::inventory, inventory -> {
            inventory.volumes().stream()
                    .filter(source -> source.location().origin().equals(backup.origin()))
                    .forEach(source -> source.users().forEach(review::checkVolumesOf));
            Stream.ofNullable(known).forEach(one -> FirstVolume.requireRestorable(inventory, one));
            boolean mark = known != null && known.users().stream().anyMatch(user -> MARK.isOn(user.labels()));
            ask(new Effect.FindBackup(backup), repository -> {
                BackupCalls.Restore restore = new BackupCalls.Restore(write, repository, backup.number(), mark);
                open(Agent.of(volume), "restore", restore, then);
            });
        });
    }

    private void copy(Item source, Session writing, Runnable then) {
        read(source, false, reading -> copy(source.row().id(), reading, writing, then));
    }

    /** Tries each folder, and tells whether all are gone. The others stay as orphans. */
    private void delete(List<VolumeLocation> volumes, boolean allSoFar, Consumer<Boolean> then) {
        if (volumes.isEmpty()) {
            then.accept(allSoFar);
            return;
        }
        List<VolumeLocation> rest = volumes.subList(1, volumes.size());
        ask(
                change(Agent.of(volumes.get(0)), "delete", volumes.get(0).persistenceId()),
                deleted -> delete(rest, allSoFar, then),
                reason -> delete(rest, false, then));
    }

    private Effect.Change change(Agent agent, String verb, String id) {
        return new Effect.Change(agent, verb, new VolumeCalls.Delete(found.framework(), id));
    }
}
