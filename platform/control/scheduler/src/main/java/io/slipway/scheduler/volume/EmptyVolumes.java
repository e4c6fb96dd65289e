package io.slipway.scheduler.volume;

import static io.slipway.scheduler.volume.MountedVolumes.describe;
import static io.slipway.scheduler.volume.MountedVolumes.isPackage;
import static io.slipway.scheduler.volume.MountedVolumes.isScratch;
import static io.slipway.scheduler.volume.MountedVolumes.keeps;

import io.slipway.marathonapi.DataUse;
import io.slipway.marathonapi.NamedVolume;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.PodDefinition;
import io.slipway.marathonapi.RunSpec;
import io.slipway.mesosapi.ImageVolume;
import io.slipway.scheduler.instance.ImageVolumes;
import io.slipway.scheduler.instance.VolumeLocation;
import io.slipway.scheduler.instance.VolumeNames;
import io.slipway.scheduler.volume.MountedVolumes.Mounted;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds where a definition would get an empty volume, while the data that it probably means stays behind. Apps, pods
 * and jobs are treated alike. Pure.
 */
public final class EmptyVolumes {
    private final MountedVolumes volumes;

    EmptyVolumes(MountedVolumes volumes) {
        this.volumes = volumes;
    }

    /** Refuses the change of a job as that of an app. Any thread. */
    public static void checkJob(List<VolumeLocation> all, RunSpec before, RunSpec after, List<RunSpec> others) {
        MountedVolumes volumes = new MountedVolumes(
                name -> all.stream().filter(one -> one.names().contains(name)).findFirst(), id -> List.of(), () -> all);
        Predicate<VolumeLocation> used = volume -> Stream.concat(Stream.of(after), others.stream())
                .anyMatch(user -> volumes.of(user).contains(volume));
        EmptyVolumes empty = new EmptyVolumes(volumes);
        empty.atSamePath(Optional.of(before), after)
                .or(() -> empty.beside(Optional.of(before), after, List.of(before), used))
                .or(() -> empty.hiding(Optional.of(before), after))
                .or(() -> new DroppedVolumes(volumes)
                        .check(Optional.of(before), after, path -> "the label SLIPWAY_SCRATCH=" + path))
                .ifPresent(why -> {
                    throw DataChecks.refusal(why);
                });
    }

    /** Why a path that has had data would get an empty volume. */
    Optional<String> atSamePath(Optional<RunSpec> before, RunSpec app) {
        Map<String, Mounted> now = volumes.mounts(app);
        Map<String, VolumeLocation> had = new TreeMap<>();
        volumes.own().apply(app.id()).stream()
                .filter(one -> !one.isOfImage())
                .forEach(one -> had.put(one.containerPath(), one));
        before.map(volumes::mounts)
                .orElse(Map.of())
                .forEach((path, mount) -> mount.volume().ifPresent(volume -> had.put(path, volume)));
        DataUse.of(app)
                .ownNames()
                .forEach((path, name) -> volumes.named().apply(name).ifPresent(volume -> had.put(path, volume)));
        for (String path : now.keySet()) {
            Mounted mount = Objects.requireNonNull(now.get(path));
            VolumeLocation earlier = had.get(path);
            if (earlier != null && earlier.isOfImage() && isSplit(before, app, mount, earlier)) {
                return Optional.of(app.id() + " has data at " + path + " in each of its instances, which one named"
                        + " volume cannot hold. Declare a persistent volume there, or leave it undeclared: the"
                        + " VOLUME of an image is kept anyway");
            }
            if (earlier != null
                    && mount.volume().isEmpty()
                    && (mount.name() != null || earlier.name() != null)
                    && now.values().stream().noneMatch(other -> other.volume().equals(Optional.of(earlier)))) {
                return Optional.of(app.id() + " would have an empty volume at " + path + ", where its data is "
                        + describe(earlier) + ". "
                        + (mount.name() == null
                                ? "Mount that with 'named: {name: " + earlier.title() + "}'"
                                : (earlier.name() == null ? "Keep" : "Correct the name, or keep") + " the data with '"
                                        + volumes.rename(earlier, mount.name())
                                        + "', or start without it with 'slipway volume create " + mount.name() + "'"));
            }
        }
        return Optional.empty();
    }

    /** Whether a new name would get the data of only one of several instances. */
    private boolean isSplit(Optional<RunSpec> before, RunSpec app, Mounted mount, VolumeLocation earlier) {
        RunSpec last =
                before.filter(one -> one.instances() > 0 || one.isOnEveryNode()).orElse(app);
        return mount.name() != null
                && volumes.named().apply(mount.name()).isEmpty()
                && (last.instances() > 1 || last.isOnEveryNode())
                && volumes.own().apply(app.id()).stream()
                        .anyMatch(other ->
                                !other.equals(earlier) && other.containerPath().equals(earlier.containerPath()));
    }

    /** Why a new, empty volume would hide a folder of one that has data. */
    Optional<String> hiding(Optional<RunSpec> before, RunSpec app) {
        Map<String, Mounted> had = before.map(volumes::mounts).orElse(Map.of());
        return volumes.fresh(before, app).entrySet().stream()
                .flatMap(empty -> had.entrySet().stream()
                        .filter(outer ->
                                empty.getKey().startsWith(outer.getKey() + "/") && !isScratch(app, empty.getKey()))
                        .flatMap(outer -> outer.getValue().volume().stream())
                        .map(outer -> app.id() + " would have an empty volume at " + empty.getKey()
                                + ", which hides what " + describe(outer) + " has there. Create a named volume"
                                + " first, with 'slipway volume create NAME' or with '--from FILE' for that data,"
                                + " and mount that"))
                .findFirst();
    }

    /**
     * Why a new, empty volume would stand beside data that the same change leaves behind, as when an app is renamed.
     *
     * @param earlier the definitions that the change replaces or removes
     * @param used whether a definition has a volume afterwards
     */
    Optional<String> beside(
            Optional<RunSpec> before, RunSpec app, List<RunSpec> earlier, Predicate<VolumeLocation> used) {
        Map<String, Mounted> fresh = volumes.fresh(before, app);
        if (before.isEmpty()) {
            earlier.forEach(old ->
                    inherited(old, app).forEach(path -> fresh.put(path, new Mounted(null, Optional.empty()))));
        }
        for (Map.Entry<String, Mounted> empty : fresh.entrySet()) {
            for (RunSpec old : earlier) {
                for (Map.Entry<String, Mounted> had : volumes.mounts(old).entrySet()) {
                    VolumeLocation left =
                            had.getValue().volume().filter(used.negate()).orElse(null);
                    if (left != null
                            && !isScratch(app, had.getKey())
                            && isNear(old.id(), app.id(), had.getKey().equals(empty.getKey()))) {
                        return Optional.of(app.id() + " would start with an empty volume at " + empty.getKey()
                                + ", while " + describe(left) + " stays behind. " + remedy(old, left, app, empty));
                    }
                }
            }
        }
        return Optional.empty();
    }

    /** The paths at which a new app would get empty volumes for the same image that an old one has data for. */
    private Stream<String> inherited(RunSpec old, RunSpec app) {
        Set<String> images = old.images().stream().map(ImageVolume::shortName).collect(Collectors.toSet());
        if (app.images().stream().map(ImageVolume::shortName).noneMatch(images::contains)) {
            return Stream.empty();
        }
        Set<String> mounted = volumes.mounts(app).keySet();
        return volumes.mounts(old).entrySet().stream()
                .filter(had -> had.getValue()
                        .volume()
                        .filter(VolumeLocation::isOfImage)
                        .isPresent())
                .map(Map.Entry::getKey)
                .filter(path -> !mounted.contains(path) && keeps(app, path));
    }

    /**
     * Why a new, empty volume would have the path of one that an app nearby has left, as when that is renamed in two
     * steps. A person who has given that volume a name knows of it. Packages have equal paths without being related.
     */
    Optional<String> atOrphan(Optional<RunSpec> before, RunSpec app, Predicate<VolumeLocation> used) {
        Set<String> declared = volumes.fresh(before, app).keySet();
        return Stream.concat(declared.stream(), orphanedPaths(before, app))
                .filter(any -> !isPackage(app))
                .flatMap(path -> volumes.all().get().stream()
                        .filter(one -> one.name() == null && wasAt(one, app.id(), path) && !used.test(one))
                        .filter(one -> declared.contains(path) || isOfSameImage(one, app))
                        .map(left -> app.id() + " would start with an empty volume at " + path + ", while "
                                + describe(left) + " still exists. To keep the data, run '"
                                + volumes.rename(left, "NAME")
                                + "' and mount it as 'volumes: [\"NAME:" + path + "\"]'. To start without it,"
                                + " only give it that name, or delete it with 'slipway volume remove'"))
                .findFirst();
    }

    /** The paths at which the image of a new app has had volumes elsewhere, and would now get empty ones. */
    private Stream<String> orphanedPaths(Optional<RunSpec> before, RunSpec app) {
        if (before.isPresent()) {
            return Stream.empty();
        }
        Set<String> mounted = volumes.mounts(app).keySet();
        return volumes.all().get().stream()
                .filter(one -> isOfSameImage(one, app))
                .map(MountedVolumes::path)
                .distinct()
                .filter(path -> !mounted.contains(path) && keeps(app, path));
    }

    private static boolean isOfSameImage(VolumeLocation volume, RunSpec app) {
        return volume.isOfImage()
                && app.images().stream()
                        .map(ImageVolume::shortName)
                        .anyMatch(VolumeNames.image(volume.persistenceId())::equals);
    }

    /** A warning about the other orphans that a new volume may be meant to be. Nothing records where those were. */
    Optional<String> besideOrphan(Optional<RunSpec> before, RunSpec app, Predicate<VolumeLocation> used) {
        return volumes.fresh(before, app).keySet().stream()
                .flatMap(path -> volumes.all().get().stream()
                        .filter(one -> one.index() < 0
                                ? one.name() != null
                                        && one.app().equals(app.id().parent())
                                : wasAt(one, app.id(), path))
                        .filter(used.negate())
                        .map(left -> app.id() + " starts with an empty volume at " + path + ", and "
                                + describe(left)
                                + " still exists; 'slipway volume list --orphans' shows it, and"
                                + " 'slipway volume name' lets an app mount it"))
                .findFirst();
    }

    private static boolean wasAt(VolumeLocation volume, PathId app, String path) {
        return volume.index() >= 0 && MountedVolumes.path(volume).equals(path) && isNear(volume.app(), app, true);
    }

    /** In one group; or moved within a team, with its name and its path. */
    private static boolean isNear(PathId old, PathId now, boolean samePath) {
        List<String> from = old.segments();
        List<String> to = now.segments();
        return old.parent().equals(now.parent())
                || (samePath
                        && from.get(0).equals(to.get(0))
                        && from.get(from.size() - 1).equals(to.get(to.size() - 1)));
    }

    private String remedy(RunSpec old, VolumeLocation left, RunSpec app, Map.Entry<String, Mounted> empty) {
        String wanted = empty.getValue().name();
        String creatable = wanted != null ? wanted : DataUse.of(app).ownNames().get(empty.getKey());
        String name = Objects.requireNonNullElse(
                creatable,
                Objects.requireNonNullElse(
                        left.name(),
                        NamedVolume.fullName(
                                old.id().parent(),
                                old.id().segments().get(old.id().segments().size() - 1) + "-data")));
        String removal =
                "'slipway " + (old instanceof PodDefinition ? "pod" : "app") + " remove " + old.id() + " --wait'";
        List<String> steps = new ArrayList<>();
        if (!old.id().parent().equals(app.id().parent())) { // a volume cannot leave its group
            String own = Objects.requireNonNullElse(
                    creatable, NamedVolume.fullName(app.id().parent(), NamedVolume.shortName(name)));
            steps.add("run 'slipway app stop " + old.id() + " --wait', 'slipway volume export "
                    + Objects.requireNonNullElse(left.name(), old.id().toString())
                    + " data.tar.gz' and 'slipway volume create " + own + " --from data.tar.gz'");
        } else if (!name.equals(left.name())) {
            steps.add("run '" + volumes.rename(left, name) + "'");
        }
        if (!old.id().equals(app.id())) {
            steps.add("run " + removal);
        }
        if (creatable == null) {
            steps.add("mount it as 'volumes: [\"" + NamedVolume.shortName(name) + ":"
                    + (left.isOfImage() ? ImageVolumes.path(left) : empty.getKey())
                    + "\"]' in place of the new volume");
        }
        boolean replicas = volumes.own().apply(old.id()).stream().anyMatch(one -> one.index() > 0);
        return "To keep the data, " + (replicas ? "keep the id " + old.id() : String.join(", then ", steps))
                + ". To start without it, "
                + (creatable != null
                        ? "first run 'slipway volume create " + creatable + "'"
                        : "first run " + removal + " and give the old volume a name, or remove it with --wipe");
    }
}
