package io.slipway.scheduler.operations;

import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.ServiceLabels;
import io.slipway.marathonapi.Volume;
import io.slipway.mesosapi.Fleet;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.placement.Constraints;
import io.slipway.placement.Node;
import io.slipway.placement.Relocation;
import io.slipway.placement.Requirements;
import io.slipway.placement.Strategy;
import io.slipway.scheduler.decision.DecisionBuilder;
import io.slipway.scheduler.deployment.KillOrder;
import io.slipway.scheduler.health.Serving;
import io.slipway.scheduler.inplace.VolumeHolds;
import io.slipway.scheduler.instance.Instance;
import io.slipway.scheduler.instance.VolumeLocation;
import io.slipway.scheduler.instance.VolumeNames;
import io.slipway.scheduler.journal.Entry;
import io.slipway.scheduler.launch.UniqueHosts;
import io.slipway.scheduler.state.SchedulerCore;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Decides about single persistent volumes. Throws {@link ApiError} if that is impossible; then nothing has changed. */
public final class VolumeOperations {
    private final DecisionBuilder builder;
    private final SchedulerCore core;
    private final Set<String> defaultRoles;
    private final Strategy strategy;

    /** @param defaultRoles the resource roles accepted by apps that list none */
    public VolumeOperations(DecisionBuilder builder, Set<String> defaultRoles, Strategy strategy) {
        this.builder = builder;
        this.core = builder.core();
        this.defaultRoles = defaultRoles;
        this.strategy = strategy;
    }

    /**
     * A volume on record.
     *
     * @param app null if it was removed
     * @param sizeMb null if no definition has the volume
     * @param wanted whether an instance has the volume, or is about to
     * @param task null if none uses it
     */
    public record Known(
            VolumeLocation location,
            @Nullable RunSpec app,
            @Nullable Long sizeMb,
            boolean wanted,
            @Nullable String task) {}

    /** @param framework the scheduler's; empty before it has one */
    public record Inventory(String framework, List<Known> volumes) {}

    /** All volumes, also those that are being destroyed. */
    public Inventory inventory() {
        List<Known> all = new ArrayList<>();
        core.volumes().forEach(volume -> all.add(known(volume)));
        FrameworkId framework = core.frameworkId();
        return new Inventory(framework == null ? "" : framework.value(), all);
    }

    private Known known(VolumeLocation volume) {
        RunSpec app = core.runSpec(volume.app()).orElse(null);
        Long size = Stream.ofNullable(app)
                .flatMap(one -> one.persistentVolumes().stream())
                .filter(one -> one.containerPath().equals(volume.containerPath()))
                .map(Volume.Persistent::size)
                .findFirst()
                .orElse(null);
        List<Instance> instances = instances(volume.app(), volume.index());
        String task = instances.stream()
                .filter(one -> one.run() != null
                        && one.placed().volumes().stream()
                                .anyMatch(own -> own.persistenceId().equals(volume.persistenceId())))
                .map(one -> one.taskId().value())
                .findFirst()
                .orElse(null);
        boolean coming = app != null
                && volume.index() < app.instances()
                && core.instances(app.id()).stream().filter(Instance::counts).count() < app.instances();
        return new Known(volume, app, size, task != null || (size != null && (coming || !instances.isEmpty())), task);
    }

    private List<Instance> instances(PathId app, int index) {
        return core.instances(app).stream().filter(one -> one.index() == index).toList();
    }

    /** All volumes of the instance that has this one. */
    public List<VolumeLocation> together(VolumeLocation volume) {
        List<VolumeLocation> all = volumes(volume.app(), volume.index());
        if (!ids(all).contains(volume.persistenceId())) {
            throw new ApiError(409, "volume " + volume.persistenceId() + " was removed meanwhile");
        }
        return all;
    }

    private List<VolumeLocation> volumes(PathId app, int index) {
        return core.volumes(app).stream().filter(one -> one.index() == index).toList();
    }

    private static Set<String> ids(List<VolumeLocation> volumes) {
        return volumes.stream().map(VolumeLocation::persistenceId).collect(Collectors.toSet());
    }

    /** The hold for the instance of a volume, which {@link #stop} puts in force. */
    public VolumeHolds.Hold holdFor(VolumeLocation volume, String reason) {
        return new VolumeHolds.Hold(volume.app(), volume.index(), ids(together(volume)), reason);
    }

    /** Kills the instance's task, and launches none until the hold is released. Returns whether there was one. */
    public boolean stop(VolumeHolds.Hold hold) {
        List<Instance> running = running(hold);
        builder.inPlace().holds().add(hold);
        running.stream().filter(one -> !one.isToBeKilled()).forEach(one -> builder.restart(one, hold.reason()));
        return !running.isEmpty();
    }

    private List<Instance> running(VolumeHolds.Hold hold) {
        List<Instance> running = instances(hold.app(), hold.index()).stream()
                .filter(one -> one.run() != null)
                .toList();
        if (running.stream().anyMatch(one -> one.condition().isUnreachable())) {
            throw new ApiError(
                    409,
                    "instance " + hold.index() + " of " + hold.app()
                            + " is unreachable; try again when its node is back");
        }
        return running;
    }

    /** Whether the instance has no task. Fails if the hold has not lasted, or the instance has other volumes now. */
    public boolean isStopped(VolumeHolds.Hold hold) {
        if (!builder.inPlace().holds().has(hold)) {
            throw new ApiError(409, "another master has led meanwhile");
        }
        if (!ids(volumes(hold.app(), hold.index())).equals(hold.volumes())) {
            throw new ApiError(409, "the volumes of " + hold.app() + " have changed meanwhile");
        }
        return running(hold).isEmpty();
    }

    /** Whether stopping the instance of a volume would take a second node from a service with plans. */
    public boolean endangersService(VolumeLocation volume) {
        return core.runSpec(volume.app())
                .filter(ServiceLabels::isUpdatedByPlan)
                .filter(app ->
                        instances(app.id(), volume.index()).stream().anyMatch(one -> Serving.isServing(app, one)))
                .filter(app -> core.instances(app.id()).stream()
                        .anyMatch(one -> one.isToBeKilled() || !Serving.isServing(app, one)))
                .isPresent();
    }

    /**
     * Where the volumes of one instance would be on one of these nodes, in their order. They get new ids, so that no
     * call to destroy one copy can hit the other.
     */
    public List<VolumeLocation> relocate(List<VolumeLocation> volumes, Fleet fleet, List<Node> among, String unique) {
        VolumeLocation first = volumes.get(0);
        RunSpec app = core.runSpec(first.app())
                .filter(RunSpec::isResident)
                .orElseThrow(() -> new ApiError(
                        409,
                        first.app()
                                + " has no definition with volumes, which says where they fit; create it again first"));
        List<VolumeLocation> all = core.volumes(app.id());
        Requirements wanted = Requirements.of(app, defaultRoles);
        if (UniqueHosts.applies(app, all, () -> fleet.agents().stream().map(Fleet.Member::hostname))) {
            wanted = wanted.with(Constraints.OWN_HOST);
        }
        List<Node> siblings = UniqueHosts.taken(
                app,
                all.stream().filter(one -> one.index() != first.index()).toList(),
                KillOrder.nodes(core.instances(app.id()).stream()
                        .filter(one -> one.isActive() && one.index() != first.index())
                        .toList()));
        Relocation found = Relocation.find(wanted, fleet, strategy, siblings, among);
        List<Integer> ports = found.hasFree(first.ports()) ? first.ports() : List.of();
        return volumes.stream()
                .map(one -> new VolumeLocation(
                        VolumeNames.id(one.app(), one.containerPath(), one.index(), unique),
                        one.app(),
                        one.index(),
                        one.containerPath(),
                        found.node().agentId(),
                        found.node().hostname(),
                        ports,
                        false,
                        found.disks().get(one.containerPath())))
                .toList();
    }

    /** Gives a stopped instance these copies in place of its volumes, whose folders stay. */
    public List<VolumeLocation> exchange(VolumeHolds.Hold hold, List<VolumeLocation> copies) {
        if (!isStopped(hold)) {
            throw new ApiError(409, "instance " + hold.index() + " of " + hold.app() + " has started meanwhile");
        }
        copies.forEach(copy -> builder.record(new Entry.VolumePut(copy)));
        hold.volumes().forEach(id -> builder.record(new Entry.VolumeRemoved(id)));
        return copies;
    }

    /** Destroys a volume that no instance has. */
    public VolumeLocation remove(VolumeLocation volume) {
        if (known(volume).wanted()) {
            throw new ApiError(
                    409,
                    "volume " + volume.persistenceId() + " is in use by instance " + volume.index() + " of "
                            + volume.app() + "; scale that down or remove it first");
        }
        builder.destroy(List.of(volume));
        return volume;
    }
}
