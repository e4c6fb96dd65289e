package io.slipway.scheduler.launch;

import io.slipway.marathonapi.DataUse;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.RunSpec;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.ContainerInfo;
import io.slipway.mesosapi.Conversion;
import io.slipway.mesosapi.Offer;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.placement.Allowances;
import io.slipway.placement.DataAccess;
import io.slipway.placement.Plan;
import io.slipway.resources.Resources;
import io.slipway.resources.Traits;
import io.slipway.scheduler.decision.DecisionBuilder;
import io.slipway.scheduler.inplace.DataGate;
import io.slipway.scheduler.inplace.HostSeats;
import io.slipway.scheduler.instance.Claims;
import io.slipway.scheduler.instance.ImageVolumes;
import io.slipway.scheduler.instance.Instance;
import io.slipway.scheduler.instance.VolumeLocation;
import io.slipway.scheduler.state.SchedulerCore;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Asks the {@link DataGate} again when planned launches are decided, because volumes may have changed since the plan.
 * It also remembers the launches of this decision, which the core does not show yet. One object serves one decision.
 */
final class DataLaunches {
    private final DecisionBuilder builder;
    private final SchedulerCore core;
    private final Map<PathId, DataAccess> access = new HashMap<>();
    private final Map<PathId, HostSeats> seats = new HashMap<>();
    private final Set<String> written = new HashSet<>();
    private final Set<String> unbooked = new TreeSet<>();

    DataLaunches(DecisionBuilder builder) {
        this.builder = builder;
        this.core = builder.core();
    }

    /** Counts the launch, or returns empty if it must not happen. */
    Optional<DataAccess> admit(RunSpec app, Instance instance, AgentId agent) {
        if (!core.isStationary(app) && DataUse.of(app).equals(DataUse.NONE)) {
            return Optional.of(DataAccess.FREE);
        }
        DataGate gate = builder.data();
        DataAccess found = access.computeIfAbsent(app.id(), id -> gate.access(app));
        List<String> alone = gate.wouldWriteAlone(app, instance);
        boolean moved =
                gate.own(app, instance).stream().anyMatch(own -> !own.agentId().equals(agent));
        if (moved
                || !found.allows(agent)
                || gate.obstacle(app, instance).isPresent()
                || ofImage(app, instance, agent).anyMatch(gate::isWritten)
                || !Collections.disjoint(written, alone)
                || !seats.computeIfAbsent(app.id(), id -> new HostSeats(core, app))
                        .take(agent)) {
            return Optional.empty();
        }
        written.addAll(alone);
        found.volumes().values().forEach(volume -> unbooked.add(volume.id()));
        return Optional.of(found);
    }

    private Stream<VolumeLocation> ofImage(RunSpec app, Instance instance, AgentId agent) {
        return core.volumes(app.id()).stream()
                .filter(volume -> ImageVolumes.isFor(app, volume, instance.index(), agent)
                        && ImageVolumes.isMounted(app, volume));
    }

    /** Gives the task of the container with this index its named volumes, and those of its image. */
    TaskInfo mount(DataAccess access, TaskInfo task, RunSpec app, Instance instance, int container) {
        TaskInfo named = access.mount(task, app, container);
        if (core.volumes(app.id()).isEmpty()) {
            return named;
        }
        return named.mounting(ofImage(app, instance, task.agentId())
                .filter(volume -> task.group() == null
                        || ImageVolumes.container(app, volume)
                                .filter(own -> own.name().equals(task.name()))
                                .isPresent())
                .map(volume -> new ContainerInfo.Mount(
                        ImageVolumes.path(volume),
                        false,
                        new ContainerInfo.Source.Named(
                                volume.title(),
                                Objects.requireNonNull(core.frameworkId()).value(),
                                volume.persistenceId(),
                                0,
                                volume.disk(),
                                volume.engine(),
                                true)))
                .toList());
    }

    /**
     * Claims disk for the named volumes of the launches on one offer, so that it counts for placement and quotas. A
     * volume for which none is left gets it at a later launch: its users must not stay down for that.
     */
    List<Conversion> bookDisks(Offer offer, List<Plan.Assignment> assigned, Allowances allowances) {
        List<VolumeLocation> volumes = unbooked.stream()
                .flatMap(id -> core.volumeTable().get(id).stream())
                .filter(one -> one.index() == VolumeLocation.NO_INSTANCE
                        && one.sizeMb() > 0
                        && !offer.claimedVolumes().contains(Claims.booking(one)))
                .toList();
        unbooked.clear();
        if (volumes.isEmpty()) {
            return List.of();
        }
        builder.send(Claims.needed(core.volumes(), core::runSpec, core::instances)); // else the master ends new claims
        Resources left =
                assigned.stream().map(one -> one.fit().resources()).reduce(offer.resources(), Resources::without);
        List<Conversion> steps = new ArrayList<>();
        for (VolumeLocation volume : volumes) {
            String id = Claims.booking(volume);
            Resources disk = Resources.scalar(Resources.DISK, (double) volume.sizeMb());
            if (allowances.cut(offer.round(), left).contains(disk)) {
                allowances.charge(offer.round(), disk);
                left = left.minus(disk);
                Traits claimed = Traits.NONE.withClaim(
                        new Traits.Claim(offer.frameworkId().value(), offer.role(), id));
                steps.add(new Conversion(Conversion.Type.RESERVE, disk.map(one -> one.with(claimed))));
                steps.add(new Conversion(
                        Conversion.Type.CREATE,
                        disk.map(one -> one.with(claimed.withVolume(new Traits.Volume(id, "", "named", ""))))));
            }
        }
        return List.copyOf(steps);
    }
}
