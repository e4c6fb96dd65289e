package io.slipway.scheduler.volume;

import static io.slipway.scheduler.volume.MountedVolumes.describe;
import static io.slipway.scheduler.volume.MountedVolumes.isPackage;
import static io.slipway.scheduler.volume.MountedVolumes.isScratch;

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
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds where a definition would go on without a volume that it has written to. Pure. */
record DroppedVolumes(MountedVolumes volumes) {
    /**
     * Returns why the change is refused. An app that was removed earlier still has the volumes of its id.
     *
     * @param scratch how the definition says that a path is scratch space
     */
    Optional<String> check(Optional<RunSpec> before, RunSpec app, UnaryOperator<String> scratch) {
        Map<String, Mounted> now = volumes.mounts(app);
        List<VolumeLocation> kept = volumes.of(app);
        return before.map(this::written)
                .orElseGet(() -> volumes.own().apply(app.id()).stream()
                        .filter(one -> one.name() == null && !isPackage(app))
                        .map(one -> new Had(MountedVolumes.path(one), one, one.isOfImage())))
                .filter(had -> !kept.contains(had.volume)
                        && !VolumeUsers.uses(app, had.volume)
                        && !isScratch(app, had.path)
                        && !isReplaced(had, now.get(had.path), app))
                .map(had -> app.id() + " would go on without its data at " + had.path + ", which is in "
                        + describe(had.volume) + ". "
                        + (had.ofImage
                                ? "Leave that path to its image, or declare a new named volume there, which takes the"
                                        + " data over; or add "
                                : "Keep that volume in the definition, or add ")
                        + scratch.apply(had.path) + " to do without it; its data then stays until"
                        + " 'slipway volume remove' deletes it")
                .findFirst();
    }

    /** @param ofImage whether the definition has not declared it */
    private record Had(String path, VolumeLocation volume, boolean ofImage) {}

    private Stream<Had> written(RunSpec old) {
        List<VolumeLocation> ofImages = ImageVolumes.of(old, volumes.own().apply(old.id()));
        return Stream.concat(
                ofImages.stream().map(one -> new Had(ImageVolumes.path(one), one, true)),
                volumes.mounts(old).entrySet().stream()
                        .filter(mount -> !onlyReads(old, mount.getKey()))
                        .flatMap(mount -> mount.getValue().volume().filter(one -> !ofImages.contains(one)).stream()
                                .map(one -> new Had(mount.getKey(), one, false))));
    }

    /**
     * Whether the definition has chosen another volume for the path. The owner of an image's volume may not know of it,
     * so only a sibling counts for that: the volume of the instance that remains.
     */
    private static boolean isReplaced(Had had, @Nullable Mounted now, RunSpec app) {
        if (now == null
                || now.volume().filter(one -> ImageVolumes.isMounted(app, one)).isPresent()) {
            return false;
        }
        return !had.ofImage
                || now.volume()
                        .filter(one -> one.isOfImage() && one.containerPath().equals(had.volume.containerPath()))
                        .isPresent();
    }

    private static boolean onlyReads(RunSpec app, String path) {
        List<MountTemplate> there = TaskTemplate.of(app).containers().stream()
                .flatMap(one -> one.mounts().stream())
                .filter(mount -> mount.path().equals(path))
                .toList();
        return !there.isEmpty() && there.stream().allMatch(MountTemplate::readOnly);
    }
}
