package io.slipway.scheduler.volume;

import io.slipway.marathonapi.DataUse;
import io.slipway.marathonapi.RunSpec;
import io.slipway.placement.VolumeGuests;
import io.slipway.scheduler.inplace.VolumeUsers;
import io.slipway.scheduler.instance.VolumeLocation;
import io.slipway.scheduler.release.Split;
import io.slipway.scheduler.state.SchedulerCore;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Volumes and users that have to be on one node, because each user mounts all of its volumes.
 *
 * @param volumes those that exist, by their ids
 * @param missing the sizes of those that do not, by their full names
 * @param users the apps, pods and jobs that mount any by name, or own one that has a name
 */
public record Household(Map<String, VolumeLocation> volumes, Map<String, Long> missing, List<RunSpec> users) {
    /** That of a volume. */
    public static Household of(SchedulerCore core, VolumeUsers all, VolumeLocation volume) {
        Search search = new Search(core, all);
        search.add(volume);
        return search.found;
    }

    /** That of an app, pod or job. */
    static Household of(SchedulerCore core, VolumeUsers all, RunSpec user) {
        Search search = new Search(core, all);
        search.add(user);
        return search.found;
    }

    private record Search(SchedulerCore core, List<RunSpec> specs, Household found) {
        Search(SchedulerCore core, VolumeUsers all) {
            this(
                    core,
                    Stream.concat(
                                    all.all().stream()
                                            .flatMap(app -> Stream.concat(
                                                    Stream.of(app), core.split(app.id()).map(Split::old).stream())),
                                    all.jobs().stream().map(VolumeGuests.Guest::spec))
                            .toList(),
                    new Household(new TreeMap<>(), new TreeMap<>(), new ArrayList<>()));
        }

        void add(VolumeLocation volume) {
            if (found.volumes.put(volume.persistenceId(), volume) != null) {
                return;
            }
            volume.names().forEach(this::addUsers);
            if (volume.index() != VolumeLocation.NO_INSTANCE) {
                core.volumeTable().of(volume.app(), volume.index()).forEach(this::add);
                core.runSpec(volume.app())
                        .filter(app -> core.isStationary(app)
                                && (!DataUse.of(app).named().isEmpty()
                                        || (volume.name() != null && app.instances() <= 1)))
                        .ifPresent(this::add);
            }
        }

        void add(RunSpec user) {
            if (found.users.contains(user)) {
                return;
            }
            found.users.add(user);
            DataUse.of(user)
                    .named()
                    .forEach((name, size) -> core.volumeTable().named(name).ifPresentOrElse(this::add, () -> {
                        found.missing.merge(name, size, Math::max);
                        addUsers(name);
                    }));
            OwnVolumes.needed(core, user).forEach(this::add);
        }

        private void addUsers(String name) {
            specs.stream()
                    .filter(spec -> DataUse.of(spec).named().containsKey(name))
                    .forEach(this::add);
        }
    }

    /** A volume that is not lost, whose node the others have to share. */
    public Optional<VolumeLocation> anchor() {
        return volumes.values().stream().filter(one -> !one.lost()).findFirst();
    }
}
