package io.slipway.scheduler.volume;

import static io.slipway.scheduler.volume.MountedVolumes.describe;
import static io.slipway.scheduler.volume.MountedVolumes.isPackage;
import static io.slipway.scheduler.volume.MountedVolumes.isScratch;
import static io.slipway.scheduler.volume.MountedVolumes.keeps;

import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.template.MountTemplate;
import io.slipway.marathonapi.template.TaskTemplate;
import io.slipway.scheduler.inplace.VolumeUsers;
import io.slipway.scheduler.instance.ImageVolumes;
import io.slipway.scheduler.instance.VolumeLocation;
import io.slipway.scheduler.volume.MountedVolumes.Mounted;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** Finds where a definition would go on without a volume that it has written to. Pure. */
record DroppedVolumes(MountedVolumes volumes) {
    /**
     * Returns why the change is refused. An app that was removed earlier still has the volumes of its id.
     *
     * @param scratch how the definition says that a path is scratch space
     */
    Optional<String> check(Optional<RunSpec> before, RunSpec app, UnaryOperator<String> scratch) {
        Map<String, VolumeLocation> had = new TreeMap<>();
        before.ifPresentOrElse(
                old -> volumes.mounts(old)
                        .forEach((path, mount) -> mount.volume()
                                .filter(any -> !onlyReads(old, path))
                                .ifPresent(volume -> had.put(path, volume))),
                () -> volumes.own().apply(app.id()).stream()
                        .filter(one -> one.name() == null && !isPackage(app))
                        .forEach(one -> had.put(MountedVolumes.path(one), one)));
        Map<String, Mounted> now = volumes.mounts(app);
        List<VolumeLocation> kept = volumes.of(app);
        // An earlier volume of its image would come to light there, with older data.
        now.values()
                .removeIf(mount -> mount.volume()
                        .filter(one -> ImageVolumes.isMounted(app, one))
                        .isPresent());
        return had.entrySet().stream()
                .filter(one -> !now.containsKey(one.getKey())
                        && !kept.contains(one.getValue())
                        && !VolumeUsers.uses(app, one.getValue())
                        && !isScratch(app, one.getKey())
                        && !(one.getValue().isOfImage() && !keeps(app, one.getKey())))
                .map(one -> app.id() + " would go on without its data at " + one.getKey() + ", which is in "
                        + describe(one.getValue()) + ". Keep that volume in the definition, or add "
                        + scratch.apply(one.getKey()) + " to do without it; its data then stays until"
                        + " 'slipway volume remove' deletes it")
                .findFirst();
    }

    private static boolean onlyReads(RunSpec app, String path) {
        List<MountTemplate> there = TaskTemplate.of(app).containers().stream()
                .flatMap(one -> one.mounts().stream())
                .filter(mount -> mount.path().equals(path))
                .toList();
        return !there.isEmpty() && there.stream().allMatch(MountTemplate::readOnly);
    }
}
