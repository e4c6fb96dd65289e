package io.slipway.scheduler.volume;

import io.slipway.marathonapi.DataUse;
import io.slipway.marathonapi.NamedVolume;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.PodDefinition;
import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.template.MountTemplate;
import io.slipway.marathonapi.template.TaskTemplate;
import io.slipway.scheduler.instance.VolumeLocation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds where a definition would get an empty volume, while the data that it probably means stays behind. Apps, pods
 * and jobs are treated alike. Pure.
 *
 * @param named finds a volume by its full name
 * @param own the volumes of an app's instances
 */
public record EmptyVolumes(
        Function<String, Optional<VolumeLocation>> named,
        Function<PathId, List<VolumeLocation>> own,
        Supplier<List<VolumeLocation>> all) {
    /** A mount, with the name that it asks for, and the volume on record that it gets. */
    private record Mounted(@Nullable String name, Optional<VolumeLocation> volume) {}

    /** Refuses the change of a job as that of an app. Any thread. */
    public static void checkJob(List<VolumeLocation> all, RunSpec before, RunSpec after, List<RunSpec> others) {
        EmptyVolumes volumes = new EmptyVolumes(
                name -> all.stream().filter(one -> one.names().contains(name)).findFirst(), id -> List.of(), () -> all);
        Predicate<VolumeLocation> used = volume -> Stream.concat(Stream.of(after), others.stream())
                .anyMatch(user -> volumes.of(user).contains(volume));
        volumes.atSamePath(Optional.of(before), after)
                .or(() -> volumes.beside(Optional.of(before), after, List.of(before), used))
                .ifPresent(why -> {
                    throw DataChecks.refusal(why);
                });
    }

    /** Why a path that has had data would get an empty volume. */
    Optional<String> atSamePath(Optional<RunSpec> before, RunSpec app) {
        Map<String, Mounted> now = mounts(app);
        Map<String, VolumeLocation> had = new TreeMap<>();
        own.apply(app.id()).forEach(one -> had.put(one.containerPath(), one));
        before.map(this::mounts)
                .orElse(Map.of())
                .forEach((path, mount) -> mount.volume.ifPresent(volume -> had.put(path, volume)));
        DataUse.of(app)
                .ownNames()
                .forEach((path, name) -> named.apply(name).ifPresent(volume -> had.put(path, volume)));
        for (String path : now.keySet()) {
            Mounted mount = Objects.requireNonNull(now.get(path));
            VolumeLocation earlier = had.get(path);
            if (earlier != null
                    && mount.volume.isEmpty()
                    && (mount.name != null || earlier.name() != null)
                    && now.values().stream().noneMatch(other -> other.volume.equals(Optional.of(earlier)))) {
                return Optional.of(app.id() + " would have an empty volume at " + path + ", where its data is "
                        + describe(earlier) + ". "
                        + (mount.name == null
                                ? "Mount that with 'named: {name: " + earlier.title() + "}'"
                                : (earlier.name() == null ? "Keep" : "Correct the name, or keep") + " the data with '"
                                        + rename(earlier, mount.name)
                                        + "', or start without it with 'slipway volume create " + mount.name + "'"));
            }
        }
        return Optional.empty();
    }

    /**
     * Why a new, empty volume would stand beside data that the same change leaves behind, as when an app is renamed.
     *
     * @param earlier the definitions that the change replaces or removes
     * @param used whether a definition has a volume afterwards
     */
    Optional<String> beside(
            Optional<RunSpec> before, RunSpec app, List<RunSpec> earlier, Predicate<VolumeLocation> used) {
        for (Map.Entry<String, Mounted> empty : fresh(before, app).entrySet()) {
            for (RunSpec old : earlier) {
                for (Map.Entry<String, Mounted> had : mounts(old).entrySet()) {
                    VolumeLocation left =
                            had.getValue().volume.filter(used.negate()).orElse(null);
                    if (left != null && isNear(old.id(), app.id(), had.getKey().equals(empty.getKey()))) {
                        return Optional.of(app.id() + " would start with an empty volume at " + empty.getKey()
                                + ", while " + describe(left) + " stays behind. " + remedy(old, left, app, empty));
                    }
                }
            }
        }
        return Optional.empty();
    }

    /** The same as a warning about an app that was removed earlier, whose data may really be meant to stay. */
    Optional<String> besideOrphan(Optional<RunSpec> before, RunSpec app, Predicate<VolumeLocation> used) {
        return fresh(before, app).keySet().stream()
                .flatMap(path -> all.get().stream()
                        .filter(one -> mayHaveBeenAt(one, app.id(), path) && !used.test(one))
                        .map(left -> app.id() + " starts with an empty volume at " + path + ", and "
                                + describe(left)
                                + " still exists; 'slipway volume list --orphans' shows it, and"
                                + " 'slipway volume name' lets an app mount it"))
                .findFirst();
    }

    /** Nothing records where a named volume was mounted. */
    private static boolean mayHaveBeenAt(VolumeLocation volume, PathId app, String path) {
        return volume.index() >= 0
                ? volume.containerPath().equals(path) && isNear(volume.app(), app, true)
                : volume.name() != null && volume.app().equals(app.parent());
    }

    /** The warnings for the paths at which an app goes on without the volume that it had. */
    List<String> dropped(RunSpec before, RunSpec app) {
        Map<String, Mounted> had = mounts(before);
        had.keySet().removeAll(mounts(app).keySet());
        List<VolumeLocation> kept = of(app);
        return had.entrySet().stream()
                .flatMap(mount -> mount.getValue().volume.stream()
                        .filter(volume -> !kept.contains(volume))
                        .map(volume -> app.id() + " no longer has a volume at " + mount.getKey()
                                + ", so what it writes there ends with each task; " + describe(volume) + " is kept"))
                .toList();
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
        String wanted = empty.getValue().name;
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
            steps.add("run '" + rename(left, name) + "'");
        }
        if (!old.id().equals(app.id())) {
            steps.add("run " + removal);
        }
        if (creatable == null) {
            steps.add("mount it as 'volumes: [\"" + NamedVolume.shortName(name) + ":" + empty.getKey()
                    + "\"]' in place of the new volume");
        }
        boolean replicas = own.apply(old.id()).stream().anyMatch(one -> one.index() > 0);
        return "To keep the data, " + (replicas ? "keep the id " + old.id() : String.join(", then ", steps))
                + ". To start without it, first run "
                + (creatable != null ? "'slipway volume create " + creatable + "'" : "only " + removal);
    }

    private static String describe(VolumeLocation volume) {
        return volume.name() != null || volume.index() < 0
                ? volume.title()
                : "the volume " + volume.containerPath() + " of " + volume.app();
    }

    private String rename(VolumeLocation volume, String name) {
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
    private Map<String, Mounted> fresh(Optional<RunSpec> before, RunSpec app) {
        Map<String, Mounted> had = before.map(this::mounts).orElse(Map.of());
        Map<String, Mounted> fresh = mounts(app);
        fresh.entrySet()
                .removeIf(mount ->
                        mount.getValue().volume.isPresent() || mount.getValue().equals(had.get(mount.getKey())));
        return fresh;
    }

    private List<VolumeLocation> of(RunSpec spec) {
        return mounts(spec).values().stream()
                .flatMap(mount -> mount.volume.stream())
                .toList();
    }

    private Map<String, Mounted> mounts(RunSpec app) {
        Map<String, Mounted> found = new TreeMap<>();
        for (MountTemplate mount : TaskTemplate.of(app).containers().stream()
                .flatMap(one -> one.mounts().stream())
                .toList()) {
            if (mount.source() instanceof MountTemplate.Named volume) {
                String name =
                        NamedVolume.fullName(app.id().parent(), volume.volume().name());
                found.put(mount.path(), new Mounted(name, named.apply(name)));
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
