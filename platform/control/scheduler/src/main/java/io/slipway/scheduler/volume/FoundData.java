package io.slipway.scheduler.volume;

import io.slipway.marathonapi.DataUse;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.RunSpec;
import io.slipway.mesosapi.AgentFeature;
import io.slipway.resources.Value;
import io.slipway.runtime.id.Ids;
import io.slipway.scheduler.inplace.VolumeUsers;
import io.slipway.scheduler.instance.AppCounts;
import io.slipway.scheduler.instance.Instance;
import io.slipway.scheduler.instance.Run;
import io.slipway.scheduler.instance.VolumeLocation;
import io.slipway.scheduler.instance.VolumeNames;
import io.slipway.scheduler.journal.Entry;
import io.slipway.scheduler.state.SchedulerCore;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Puts on record what running tasks show about data: host paths, local volumes of engines, and the names and sizes that
 * definitions give to volumes. This also adopts the data of earlier releases. Used for one decision.
 */
final class FoundData {
    private final SchedulerCore core;
    private final VolumeUsers users;
    private final Ids ids;
    private final Map<String, VolumeLocation> changed = new LinkedHashMap<>();
    private final List<Entry> removed = new ArrayList<>();
    private final Set<String> ofEngines = new HashSet<>();

    private FoundData(SchedulerCore core, VolumeUsers users, Ids ids) {
        this.core = core;
        this.users = users;
        this.ids = ids;
    }

    /** The records that are missing. */
    static List<Entry> records(SchedulerCore core, VolumeUsers users, Ids ids) {
        FoundData found = new FoundData(core, users, ids);
        core.volumes().forEach(one -> {
            if (one.engine() != null) {
                found.ofEngines.add(one.agentId() + " " + one.engine());
            }
        });
        for (RunSpec app : users.all()) {
            DataUse use = DataUse.of(app);
            found.namesAndSizes(app, use);
            found.engineVolumes(app, use);
            found.hostPaths(app, use);
        }
        return Stream.concat(
                        found.removed.stream(), found.changed.values().stream().map(Entry.VolumePut::new))
                .toList();
    }

    private void put(VolumeLocation volume) {
        changed.put(volume.persistenceId(), volume);
    }

    private void namesAndSizes(RunSpec app, DataUse use) {
        for (VolumeLocation own : core.volumeTable().of(app.id(), 0)) {
            String name = use.ownNames().get(own.containerPath());
            if (name != null
                    && own.name() == null
                    && core.volumeTable().named(name).isEmpty()
                    && changed.values().stream().noneMatch(other -> name.equals(other.name()))) {
                put(own.named(List.of(name)));
            }
        }
        if (!use.named().isEmpty()) {
            new MountedVolumes(core).adopted(app).forEach((name, volume) -> {
                if (changed.values().stream().noneMatch(other -> name.equals(other.name()))) {
                    put(volume.named(List.of(name)));
                }
            });
        }
        use.named()
                .forEach((name, size) -> core.volumeTable()
                        .named(name)
                        .filter(one -> one.index() == VolumeLocation.NO_INSTANCE && one.sizeMb() < size)
                        .ifPresent(one -> put(one.sized(size))));
    }

    private Stream<Instance> running(RunSpec app) {
        return core.instances(app.id()).stream()
                .filter(one -> one.run() != null && one.placed().startedAt() != null);
    }

    private void engineVolumes(RunSpec app, DataUse use) {
        PathId group = app.id().parent();
        for (String name : use.engineVolumes()) {
            running(app)
                    .filter(one -> users.useOf(one).engineVolumes().contains(name)
                            && ofEngines.add(one.placed().agentId() + " " + name))
                    .forEach(one -> put(VolumeLocation.ofGroup(
                            VolumeNames.id(group, name, VolumeLocation.NO_INSTANCE, ids.hex(4)),
                            group,
                            name,
                            one.placed().seat().node(),
                            name)));
        }
    }

    /** Seats that are vacant although all instances run are given up: a person has scaled down or changed the app. */
    private void hostPaths(RunSpec app, DataUse use) {
        List<VolumeLocation> vacant = new ArrayList<>(core.volumeTable().hostPaths(app.id()));
        int seats = vacant.size();
        List<Instance> writers = use.leftBehind().isEmpty()
                ? List.of()
                : running(app)
                        .filter(one -> isLocal(users.useOf(one), one.placed()))
                        .toList();
        for (Instance one : writers) {
            boolean seated = vacant.stream()
                    .filter(seat -> seat.agentId().equals(one.placed().agentId()))
                    .findFirst()
                    .map(vacant::remove)
                    .orElse(false);
            if (!seated && seats++ < app.instances()) {
                put(VolumeLocation.ofHostPaths(
                        app.id().safe() + "#host-" + ids.hex(4),
                        app.id(),
                        String.join(", ", use.leftBehind()),
                        one.placed().seat().node()));
            }
        }
        AppCounts counts = core.instances().counts(app.id());
        if (app.instances() > 0
                && counts.running() == app.instances()
                && counts.all() == app.instances()
                && core.deploymentOf(app.id()).isEmpty()) {
            vacant.forEach(seat -> removed.add(new Entry.VolumeRemoved(seat.persistenceId())));
        }
    }

    /** Whether any of what a task writes is not on a network file system. */
    private static boolean isLocal(DataUse use, Run run) {
        Collection<String> shared =
                run.attributes().values().get(AgentFeature.NETWORK_FOLDERS) instanceof Value.Items items
                        ? items.items()
                        : Set.of();
        return use.leftBehind().stream()
                .anyMatch(path -> shared.stream().noneMatch(folder -> (path + "/").startsWith(folder + "/")));
    }
}
