package io.slipway.scheduler.inplace;

import io.slipway.marathonapi.DataUse;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.RunSpec;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.ContainerInfo;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.SchedulerGateway;
import io.slipway.placement.DataAccess;
import io.slipway.scheduler.instance.Claims;
import io.slipway.scheduler.instance.ImageVolumes;
import io.slipway.scheduler.instance.Instance;
import io.slipway.scheduler.instance.InstanceId;
import io.slipway.scheduler.instance.VolumeLocation;
import io.slipway.scheduler.state.SchedulerCore;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Every launch passes here, so that no task starts without the data that it had, while that is copied, or beside
 * another writer. On the owner's loop, unless a method says otherwise.
 */
public final class DataGate {
    private final SchedulerCore core;
    private final SchedulerGateway master;
    private final VolumeUsers users;
    private final VolumeHolds holds = new VolumeHolds();
    private volatile Map<String, String> unplaced = Map.of();

    /** Begins without holds. */
    public DataGate(SchedulerCore core, SchedulerGateway master, VolumeUsers users) {
        this.core = core;
        this.master = master;
        this.users = users;
    }

    /** Any thread. */
    public VolumeHolds holds() {
        return holds;
    }

    /** Who uses which volume. */
    public VolumeUsers users() {
        return users;
    }

    /** Whether an agent that has volumes is connected, as far as the master tells. */
    public boolean isConnected(AgentId agent) {
        return master.headroom().map(room -> room.agents().containsKey(agent)).orElse(true);
    }

    /** Notes why volumes with these names have no node yet. */
    public void explainUnplaced(Map<String, String> reasons) {
        unplaced = Map.copyOf(reasons);
    }

    /** Where the next instances of this version find their data. {@link #obstacle} is about their own volumes. */
    public DataAccess access(RunSpec app) {
        DataUse use = DataUse.of(app);
        if (use.equals(DataUse.NONE)) {
            return DataAccess.FREE;
        }
        Map<String, String> held = holds.reasons();
        DataAccess access = use.named().isEmpty()
                ? seats(new HostSeats(core, app).required())
                : named(use, held, core.volumeTable()::named, core.frameworkId());
        Stream<String> ofEngine = held.keySet().stream()
                .flatMap(id -> core.volumeTable().get(id).stream())
                .filter(volume -> volume.engine() != null && use.engineVolumes().contains(volume.engine()))
                .flatMap(volume -> unusable(volume, held, "it").stream());
        return Stream.concat(ofEngine, users.writtenAlone(use).flatMap(key -> otherWriter(key).stream()))
                .findFirst()
                .map(DataAccess::blocked)
                .orElse(access);
    }

    /** The same for a job, from what is durable. Any thread. */
    public DataAccess accessOfJob(RunSpec job, Supplier<List<VolumeLocation>> published, @Nullable FrameworkId owner) {
        Map<String, String> held = holds.reasons(); // first: a move publishes the new place before it ends its hold
        List<VolumeLocation> all = published.get();
        return named(
                DataUse.of(job),
                held,
                name -> all.stream().filter(one -> one.names().contains(name)).findFirst(),
                owner);
    }

    private static DataAccess seats(List<VolumeLocation> required) {
        List<AgentId> nodes = required.stream()
                .filter(seat -> !seat.lost())
                .map(VolumeLocation::agentId)
                .toList();
        return nodes.isEmpty() && !required.isEmpty()
                ? DataAccess.blocked(required.get(0).loss())
                : new DataAccess("", nodes, Map.of());
    }

    private DataAccess named(
            DataUse use,
            Map<String, String> held,
            Function<String, Optional<VolumeLocation>> find,
            @Nullable FrameworkId owner) {
        Map<String, ContainerInfo.Source.Named> sources = new HashMap<>();
        List<VolumeLocation> volumes = new ArrayList<>();
        for (String name : use.named().keySet()) {
            VolumeLocation volume = find.apply(name).orElse(null);
            if (volume == null || owner == null) {
                return DataAccess.blocked("volume " + name + " " + unplaced.getOrDefault(name, "is being created"));
            }
            volumes.add(volume);
            sources.put(
                    name,
                    new ContainerInfo.Source.Named(
                            name,
                            owner.value(),
                            volume.persistenceId(),
                            Math.max(volume.sizeMb(), use.named().getOrDefault(name, 0L)),
                            volume.disk(),
                            volume.engine(),
                            use.exclusive().contains(name)));
        }
        return volumes.stream()
                .flatMap(volume -> unusable(volume, held, "it").stream())
                .findFirst()
                .or(() -> apart(volumes))
                .map(DataAccess::blocked)
                .orElseGet(() -> new DataAccess("", List.of(volumes.get(0).agentId()), sources));
    }

    /** Why one task cannot have all of these volumes. */
    public static Optional<String> apart(List<VolumeLocation> volumes) {
        return volumes.stream()
                .filter(one -> !one.agentId().equals(volumes.get(0).agentId()))
                .findFirst()
                .map(other -> "volume " + volumes.get(0).title() + " is on "
                        + volumes.get(0).hostname() + ", but " + other.title() + " is on " + other.hostname()
                        + "; bring them together: slipway volume move '" + other.title() + "' --to "
                        + volumes.get(0).agentId());
    }

    private static Optional<String> unusable(VolumeLocation volume, Map<String, String> held, String who) {
        return Optional.ofNullable(held.get(volume.persistenceId()))
                .map(reason -> who + " is stopped while " + reason)
                .or(() -> Optional.of(volume).filter(VolumeLocation::lost).map(VolumeLocation::loss));
    }

    private Optional<String> otherWriter(String key) {
        String volume = core.volumeTable().get(key).map(VolumeLocation::title).orElse(key);
        return core.abandonedWriters().stream()
                .filter(writer -> writer.volumes().contains(key))
                .findFirst()
                .map(writer -> "a task on the unreachable node " + writer.host() + " may still write to " + volume
                        + "; if that machine is off for good, run: slipway node remove " + writer.agent() + " --force")
                .or(() -> users.writer(key)
                        .map(writer -> "a task of " + writer.app() + " on "
                                + writer.placed().hostname() + " still writes to " + volume + ", which is not shared"));
    }

    /** The volumes that bind an instance of this version to their node. */
    public List<VolumeLocation> own(RunSpec app, Instance instance) {
        List<VolumeLocation> all = core.volumeTable().of(app.id(), instance.index());
        return app.isOnEveryNode()
                ? List.of()
                : Stream.concat(
                                app.isResident() ? Claims.claimed(app, all).stream() : Stream.empty(),
                                ImageVolumes.of(app, all).stream())
                        .toList();
    }

    /** Whether a task may still write to this volume, which only one may have. */
    public boolean isWritten(VolumeLocation volume) {
        return otherWriter(volume.persistenceId()).isPresent();
    }

    /** Why a waiting instance must not start on its own volumes. One for every node waits while any is copied. */
    public Optional<String> obstacle(RunSpec app, Instance instance) {
        if (core.volumes(app.id()).isEmpty()) {
            return Optional.empty();
        }
        Map<String, String> held = holds.reasons();
        if (app.isOnEveryNode()) {
            return core.imageVolumes(app).stream()
                    .filter(volume -> !volume.lost())
                    .flatMap(volume -> unusable(volume, held, "it").stream())
                    .findFirst();
        }
        return own(app, instance).stream()
                .flatMap(volume -> unusable(volume, held, "instance " + instance.index())
                        .or(() -> volume.name() == null && !volume.isOfImage()
                                ? Optional.empty()
                                : otherWriter(volume.persistenceId()))
                        .stream())
                .findFirst();
    }

    /** What the next task of an instance would write alone; see {@link VolumeUsers#writtenAlone}. */
    public List<String> wouldWriteAlone(RunSpec app, Instance instance) {
        return Stream.concat(
                        users.writtenAlone(DataUse.of(app)),
                        own(app, instance).stream().map(VolumeLocation::persistenceId))
                .toList();
    }

    /** Why waiting instances do not get to their data. */
    public Map<InstanceId, String> obstacles() {
        Map<InstanceId, String> all = new HashMap<>();
        for (PathId id : core.instances().waitingApps()) {
            core.runSpec(id).ifPresent(app -> {
                DataAccess access = access(app);
                Optional<String> common =
                        access.isOpen() ? closed(app, access.nodes()) : Optional.of(access.obstacle());
                if (common.isPresent() || core.isStationary(app)) {
                    core.instances(id).stream()
                            .filter(Instance::isWaiting)
                            .forEach(one ->
                                    obstacle(app, one).or(() -> common).ifPresent(why -> all.put(one.id(), why)));
                }
            });
        }
        return all;
    }

    private Optional<String> closed(RunSpec app, List<AgentId> nodes) {
        Map<AgentId, String> closed = master.agentsNotOffered().orElse(Map.of());
        if (nodes.isEmpty() || !closed.keySet().containsAll(nodes)) {
            return Optional.empty();
        }
        DataUse use = DataUse.of(app);
        return Optional.of(closed.get(nodes.get(0)) + ", and has its data; "
                + use.named().keySet().stream()
                        .findFirst()
                        .map(name -> "move that: slipway volume move " + name)
                        .orElse("if it can do without " + String.join(", ", use.leftBehind())
                                + " of that node, give it 'movable: true'"));
    }
}
