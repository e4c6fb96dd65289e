package io.slipway.scheduler.volume;

import io.slipway.marathonapi.DataUse;
import io.slipway.marathonapi.NamedVolume;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.template.MountTemplate;
import io.slipway.marathonapi.template.TaskTemplate;
import io.slipway.mesosapi.ImageVolume;
import io.slipway.scheduler.instance.ImageVolumes;
import io.slipway.scheduler.instance.VolumeLocation;
import io.slipway.scheduler.state.SchedulerCore;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Which volumes on record a definition gets at which paths, and what messages call them. Pure.
 *
 * @param named finds a volume by its full name
 * @param own the volumes of an app's instances
 */
record MountedVolumes(
        Function<String, Optional<VolumeLocation>> named,
        Function<PathId, List<VolumeLocation>> own,
        Supplier<List<VolumeLocation>> all) {
    /** A mount, with the name that it asks for, and the volume on record that it gets. */
    record Mounted(@Nullable String name, Optional<VolumeLocation> volume) {}

    /** On the owner's loop. */
    MountedVolumes(SchedulerCore core) {
        this(core.volumeTable()::named, core::volumes, core.volumeTable()::kept);
    }

    static boolean isScratch(RunSpec app, String path) {
        return ImageVolume.isScratch(path, label -> app.labels().getOrDefault(label, ""));
    }

    static boolean isPackage(RunSpec app) {
        return app.labels().containsKey("DCOS_PACKAGE_NAME");
    }

    /** Whether a {@code VOLUME} of its image at this path would get a volume. */
    static boolean keeps(RunSpec app, String path) {
        return ImageVolume.isKept(path, label -> app.labels().getOrDefault(label, ""));
    }

    /** The path that the volume of an instance had in its definition or its image. */
    static String path(VolumeLocation volume) {
        return volume.isOfImage() ? ImageVolumes.path(volume) : volume.containerPath();
    }

    static String describe(VolumeLocation volume) {
        return volume.name() != null || volume.index() < 0
                ? volume.title()
                : "the volume " + volume.containerPath() + " of " + volume.app();
    }

    String rename(VolumeLocation volume, String name) {
        boolean byApp = volume.name() == null && volume.index() >= 0;
        String which = !byApp
                ? volume.title()
                : volume.app()
                        + (own.apply(volume.app()).size() == 1
                                ? ""
                                : " --instance " + volume.index() + " --path " + volume.containerPath());
        return "slipway volume name " + which + " " + name;
    }

    /** The mounts that get no volume on record, and that the app did not wait for already. */
    Map<String, Mounted> fresh(Optional<RunSpec> before, RunSpec app) {
        Map<String, Mounted> had = before.map(this::mounts).orElse(Map.of());
        Map<String, Mounted> fresh = mounts(app);
        fresh.entrySet()
                .removeIf(mount ->
                        mount.getValue().volume.isPresent() || mount.getValue().equals(had.get(mount.getKey())));
        return fresh;
    }

    /** The volumes on record that a definition gets; of those of its instances, one for each path. */
    List<VolumeLocation> of(RunSpec spec) {
        return mounts(spec).values().stream()
                .flatMap(mount -> mount.volume.stream())
                .toList();
    }

    /** The volumes of images that become the named volumes which a definition declares at their paths, by name. */
    Map<String, VolumeLocation> adopted(RunSpec app) {
        Map<String, VolumeLocation> adopted = new TreeMap<>();
        mounts(app).values().stream()
                .filter(mount -> mount.name != null && named.apply(mount.name).isEmpty())
                .forEach(mount -> mount.volume.ifPresent(volume -> adopted.put(mount.name, volume)));
        return adopted;
    }

    private Optional<VolumeLocation> ofImage(RunSpec app, String path) {
        return own.apply(app.id()).stream()
                .filter(one -> one.isOfImage()
                        && one.name() == null
                        && ImageVolumes.path(one).equals(path.replaceFirst("/+$", "")))
                .min(Comparator.comparingInt(VolumeLocation::index));
    }

    Map<String, Mounted> mounts(RunSpec app) {
        Map<String, Mounted> found = new TreeMap<>();
        ImageVolumes.of(app, own.apply(app.id()))
                .forEach(
                        volume -> found.putIfAbsent(ImageVolumes.path(volume), new Mounted(null, Optional.of(volume))));
        for (MountTemplate mount : TaskTemplate.of(app).containers().stream()
                .flatMap(one -> one.mounts().stream())
                .toList()) {
            if (mount.source() instanceof MountTemplate.Named volume) {
                String name =
                        NamedVolume.fullName(app.id().parent(), volume.volume().name());
                found.put(mount.path(), new Mounted(name, named.apply(name).or(() -> ofImage(app, mount.path()))));
            } else if (mount.source() instanceof MountTemplate.External external
                    && DataUse.of(app).engineVolumes().contains(external.name())) {
                found.put(
                        mount.path(),
                        new Mounted(
                                null,
                                all.get().stream()
                                        .filter(one -> external.name().equals(one.engine()))
                                        .findFirst()));
            } else if (mount.source() instanceof MountTemplate.Persistent) {
                found.put(mount.path(), ofInstance(app, mount.path()));
            } else if (mount.source() instanceof MountTemplate.Shared ofPod && ofPod.persistent()) {
                found.put(mount.path(), ofInstance(app, ofPod.name()));
            }
        }
        return found;
    }

    private Mounted ofInstance(RunSpec app, String path) {
        return new Mounted(
                null,
                own.apply(app.id()).stream()
                        .filter(one -> one.containerPath().equals(path))
                        .findFirst());
    }
}
