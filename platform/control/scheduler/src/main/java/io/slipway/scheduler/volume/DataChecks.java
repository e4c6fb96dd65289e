package io.slipway.scheduler.volume;

import io.slipway.marathonapi.ChangeReview;
import io.slipway.marathonapi.DataUse;
import io.slipway.marathonapi.Group;
import io.slipway.marathonapi.GroupChanges;
import io.slipway.marathonapi.NamedVolume;
import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.ValidationFailure;
import io.slipway.marathonapi.template.MountTemplate;
import io.slipway.marathonapi.template.TaskTemplate;
import io.slipway.placement.VolumeGuests;
import io.slipway.scheduler.inplace.DataGate;
import io.slipway.scheduler.inplace.VolumeUsers;
import io.slipway.scheduler.instance.VolumeLocation;
import io.slipway.scheduler.state.SchedulerCore;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Refuses a change of definitions after which an app would have an empty volume in place of its data, or never start.
 */
public record DataChecks(SchedulerCore core, VolumeUsers users, Group after) {
    /** @throws ApiError with the cause and the remedy */
    public void check(GroupChanges changes, ChangeReview review) {
        List<RunSpec> changed = changes.apps().stream()
                .flatMap(change -> Stream.ofNullable(change.after()))
                .filter(app -> app.isResident() || !DataUse.of(app).equals(DataUse.NONE))
                .toList();
        for (RunSpec app : changed) {
            Optional<RunSpec> before = core.runSpec(app.id());
            oneWriter(app, changed);
            if (before.filter(app::hasSameConfigAs).isEmpty()) {
                sameData(before, app);
                List<VolumeLocation> named = DataUse.of(app).named().keySet().stream()
                        .flatMap(name -> core.volumeTable().named(name).stream())
                        .toList();
                oneNode(app, named);
                // What it writes can decide what the other users run.
                neighbours(app, named).forEach(review::checkVolumesOf);
            }
        }
    }

    /** Those that this request changes are reviewed as changes. */
    private Stream<RunSpec> neighbours(RunSpec app, List<VolumeLocation> named) {
        if (DataUse.of(app).named().isEmpty()) {
            return Stream.empty();
        }
        Predicate<RunSpec> shares = VolumeUsers.sharing(app, named);
        return Stream.concat(
                after.allRunSpecs()
                        .filter(shares)
                        .filter(other -> core.runSpec(other.id())
                                .filter(other::hasSameConfigAs)
                                .isPresent()),
                users.jobs().stream().map(VolumeGuests.Guest::spec).filter(shares));
    }

    private void oneNode(RunSpec app, List<VolumeLocation> named) {
        List<VolumeLocation> all = Stream.concat(
                        named.stream(),
                        core.volumes(app.id()).stream()
                                .filter(own -> app.isResident() && own.index() < app.instances()))
                .filter(one -> !one.lost())
                .toList();
        DataGate.apart(all)
                .filter(any -> !DataUse.of(app).named().isEmpty())
                .ifPresent(why -> refuse(app.id() + " could not start: " + why));
    }

    /** A writer that comes in a later request waits for the first, which is how an app gets another name. */
    private void oneWriter(RunSpec app, List<RunSpec> changed) {
        for (String name : DataUse.of(app).exclusive()) {
            changed.stream()
                    .filter(other -> !other.id().equals(app.id())
                            && app.instances() > 0
                            && other.instances() > 0
                            && DataUse.of(other).exclusive().contains(name))
                    .findFirst()
                    .ifPresent(other -> refuse(app.id() + " and " + other.id() + " would both write to " + name
                            + "; set 'shared' of the volume if the programs allow that, or mount it read-only"));
        }
    }

    private void sameData(Optional<RunSpec> before, RunSpec app) {
        Map<String, Mounted> now = mounts(app);
        Map<String, VolumeLocation> had = new TreeMap<>();
        core.volumes(app.id()).forEach(own -> had.put(own.containerPath(), own));
        before.map(this::mounts)
                .orElse(Map.of())
                .forEach((path, mount) -> mount.volume.ifPresent(volume -> had.put(path, volume)));
        DataUse.of(app)
                .ownNames()
                .forEach((path, name) -> core.volumeTable().named(name).ifPresent(volume -> had.put(path, volume)));
        now.forEach((path, mount) -> {
            VolumeLocation earlier = had.get(path);
            if (earlier == null
                    || mount.volume.isPresent()
                    || (mount.name == null && earlier.name() == null)
                    || now.values().stream().anyMatch(other -> other.volume.equals(Optional.of(earlier)))) {
                return;
            }
            refuse(app.id() + " would have an empty volume at " + path + ", where its data is " + earlier.title() + ". "
                    + (mount.name == null
                            ? "Mount that with 'named: {name: " + earlier.title() + "}'"
                            : "Keep the data with \"slipway volume rename '" + earlier.title() + "' " + mount.name
                                    + "\", or start without it with 'slipway volume create " + mount.name + "'"));
        });
    }

    /** A mount, with the name that it asks for, and the volume on record that it gets. */
    private record Mounted(@Nullable String name, Optional<VolumeLocation> volume) {}

    private Map<String, Mounted> mounts(RunSpec app) {
        Map<String, Mounted> all = new TreeMap<>();
        for (MountTemplate mount : TaskTemplate.of(app).containers().stream()
                .flatMap(one -> one.mounts().stream())
                .toList()) {
            if (mount.source() instanceof MountTemplate.Named named) {
                String name =
                        NamedVolume.fullName(app.id().parent(), named.volume().name());
                all.put(mount.path(), new Mounted(name, core.volumeTable().named(name)));
            } else if (mount.source() instanceof MountTemplate.External external
                    && DataUse.of(app).engineVolumes().contains(external.name())) {
                all.put(
                        mount.path(),
                        new Mounted(
                                null,
                                core.volumeTable().kept().stream()
                                        .filter(one -> external.name().equals(one.engine()))
                                        .findFirst()));
            } else if (mount.source() instanceof MountTemplate.Persistent) {
                all.put(mount.path(), own(app, mount.path()));
            } else if (mount.source() instanceof MountTemplate.Shared ofPod && ofPod.persistent()) {
                all.put(mount.path(), own(app, ofPod.name()));
            }
        }
        return all;
    }

    private Mounted own(RunSpec app, String path) {
        return new Mounted(
                null,
                core.volumes(app.id()).stream()
                        .filter(one -> one.containerPath().equals(path))
                        .findFirst());
    }

    private static void refuse(String why) {
        throw ValidationFailure.notValid("/", why + ".");
    }
}
