package io.slipway.scheduler.inplace;

import io.slipway.marathonapi.DataUse;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.Volume;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.PersistentVolume;
import io.slipway.placement.VolumeGuests;
import io.slipway.runtime.collections.PersistentMap;
import io.slipway.scheduler.instance.ImageVolumes;
import io.slipway.scheduler.instance.Instance;
import io.slipway.scheduler.instance.VolumeLocation;
import io.slipway.scheduler.state.SchedulerCore;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Finds who uses a volume: by the present definitions, and by those that tasks were started with. On the owner's loop.
 */
public final class VolumeUsers {
    private final SchedulerCore core;
    private final Supplier<Optional<VolumeGuests>> jobs;

    /** The versions of each app of which any uses data. Those of a removed app stay while it has instances. */
    private final Map<PathId, List<RunSpec>> histories = new TreeMap<>();

    /** The apps of which any version mounts a named or external volume, by its name. */
    private final Map<String, Set<PathId>> mounting = new HashMap<>();

    private PersistentMap<PathId, List<RunSpec>> indexed = PersistentMap.of();

    /** @param jobs empty without that component */
    public VolumeUsers(SchedulerCore core, Supplier<Optional<VolumeGuests>> jobs) {
        this.core = core;
        this.jobs = jobs;
        core.deployments().forEach(deployment -> deployment.before().forEach((id, spec) -> index(id, List.of(spec))));
    }

    private void index(PathId id, List<RunSpec> versions) {
        for (RunSpec version : versions) {
            DataUse use = DataUse.of(version);
            if (!use.equals(DataUse.NONE) || histories.containsKey(id)) {
                histories.put(id, versions);
                Stream.of(use.named().keySet(), use.engineVolumes(), use.exclusive())
                        .flatMap(Set::stream)
                        .forEach(name -> mounting.computeIfAbsent(name, any -> new TreeSet<>())
                                .add(id));
            }
        }
    }

    private void refresh() {
        PersistentMap<PathId, List<RunSpec>> now = core.trees().versions();
        indexed.changesTo(now, (id, was, is) -> index(id, is == null ? List.of() : is));
        indexed = now;
    }

    /** The present apps and pods that use data or have used it. */
    public List<RunSpec> all() {
        refresh();
        if (histories
                .keySet()
                .removeIf(id -> core.runSpec(id).isEmpty() && core.instances(id).isEmpty())) {
            mounting.values().forEach(apps -> apps.retainAll(histories.keySet()));
            mounting.values().removeIf(Set::isEmpty);
        }
        return histories.keySet().stream()
                .flatMap(id -> core.runSpec(id).stream())
                .toList();
    }

    /** Whether any version of one of these apps uses data. */
    public boolean includesAny(Set<PathId> apps) {
        refresh();
        return apps.stream()
                .anyMatch(id ->
                        histories.containsKey(id) || core.volumes(id).stream().anyMatch(VolumeLocation::isOfImage));
    }

    private Stream<PathId> candidates(Stream<String> names) {
        refresh();
        return names.flatMap(name -> mounting.getOrDefault(name, Set.of()).stream());
    }

    private Stream<PathId> candidates(VolumeLocation volume) {
        return Stream.concat(
                        Stream.of(volume.app()).filter(id -> !id.isRoot()),
                        candidates(Stream.concat(volume.names().stream(), Stream.ofNullable(volume.engine()))))
                .distinct();
    }

    /** What the task of an instance uses. */
    public DataUse useOf(Instance instance) {
        refresh();
        List<RunSpec> history = histories.getOrDefault(instance.app(), List.of());
        return instance.definitionIn(history)
                .or(() -> history.stream().findFirst())
                .map(DataUse::of)
                .orElse(DataUse.NONE);
    }

    /** The apps and pods whose present definitions mount the volume. */
    public List<RunSpec> definitions(VolumeLocation volume) {
        return candidates(volume)
                .flatMap(id -> core.runSpec(id).stream())
                .filter(spec -> uses(spec, volume))
                .toList();
    }

    /** Whether a definition mounts the volume. */
    public static boolean uses(RunSpec spec, VolumeLocation volume) {
        return owns(spec, volume) || mounts(DataUse.of(spec), volume);
    }

    /** Whether another definition uses a named volume of this one, also one that does not exist yet. Any thread. */
    public static Predicate<RunSpec> sharing(RunSpec spec, Collection<VolumeLocation> all) {
        Set<String> names = DataUse.of(spec).named().keySet();
        List<VolumeLocation> own = all.stream()
                .filter(one -> !Collections.disjoint(one.names(), names))
                .toList();
        return other -> {
            DataUse use = DataUse.of(other);
            return !Collections.disjoint(use.named().keySet(), names)
                    || !Collections.disjoint(use.ownNames().values(), names)
                    || own.stream().anyMatch(one -> owns(other, one) || mounts(use, one));
        };
    }

    private static boolean owns(RunSpec spec, VolumeLocation volume) {
        return spec.id().equals(volume.app())
                && (volume.isHostPath()
                        ? !DataUse.of(spec).leftBehind().isEmpty()
                        : definedSize(spec, volume).isPresent() || ImageVolumes.isMounted(spec, volume));
    }

    /** The size of the persistent volume of this definition that is the given one. */
    public static Optional<Long> definedSize(RunSpec spec, VolumeLocation volume) {
        return spec.persistentVolumes().stream()
                .filter(one -> volume.index() >= 0
                        && spec.id().equals(volume.app())
                        && one.containerPath().equals(volume.containerPath()))
                .map(Volume.Persistent::size)
                .findFirst();
    }

    private static boolean mounts(DataUse use, VolumeLocation volume) {
        return volume.names().stream().anyMatch(use.named()::containsKey)
                || (volume.engine() != null && use.engineVolumes().contains(volume.engine()));
    }

    /** The instances whose tasks have the volume, and may run. */
    public List<Instance> running(VolumeLocation volume) {
        return candidates(volume)
                .flatMap(id -> core.instances(id).stream())
                .filter(one -> one.run() != null && one.placed().agentId().equals(volume.agentId()))
                .filter(one -> volume.isHostPath()
                        || ownIds(one).anyMatch(volume.persistenceId()::equals)
                        || hasForImage(one, volume)
                        || mounts(useOf(one), volume))
                .toList();
    }

    /** Whether the task of an instance has this volume for its image. If its version is forgotten, it may have it. */
    private boolean hasForImage(Instance instance, VolumeLocation volume) {
        if (!volume.isOfImage() || !volume.app().equals(instance.app())) {
            return false;
        }
        AgentId agent = instance.placed().agentId();
        boolean everyNode =
                core.runSpec(instance.app()).filter(RunSpec::isOnEveryNode).isPresent();
        return volume.agentId().equals(agent)
                && (everyNode || volume.index() == instance.index())
                && instance.definitionIn(core.trees().versions(instance.app()))
                        .map(own -> ImageVolumes.isMounted(own, volume))
                        .orElse(true);
    }

    private Stream<String> ofImage(Instance instance) {
        return core.volumes(instance.app()).stream()
                .filter(volume -> hasForImage(instance, volume))
                .map(VolumeLocation::persistenceId);
    }

    private static Stream<String> ownIds(Instance instance) {
        return instance.placed().volumes().stream().map(PersistentVolume::persistenceId);
    }

    /** What the task of an instance writes alone: the ids of named volumes, those of images, and external ones. */
    public List<String> writtenAlone(Instance instance) {
        return Stream.of(
                        ownIds(instance)
                                .filter(id -> core.volumeTable()
                                        .get(id)
                                        .filter(one -> one.name() != null || one.isOfImage())
                                        .isPresent()),
                        ofImage(instance),
                        writtenAlone(useOf(instance)))
                .flatMap(keys -> keys)
                .toList();
    }

    /** What a task that is given up may still write: what it writes alone, and a {@link #mountKey} for each volume. */
    public List<String> keptOpen(Instance instance) {
        Stream<String> named = useOf(instance).named().keySet().stream()
                .flatMap(name -> core.volumeTable().named(name).stream())
                .map(VolumeLocation::persistenceId);
        return Stream.concat(
                        writtenAlone(instance).stream(),
                        Stream.of(ownIds(instance), ofImage(instance), named)
                                .flatMap(ids -> ids)
                                .map(VolumeUsers::mountKey))
                .toList();
    }

    /** Stands for a volume that a task mounts. That keeps no other writer away, but a copy would miss its writes. */
    public static String mountKey(String persistenceId) {
        return "mounts " + persistenceId;
    }

    /** As {@link #writtenAlone(Instance)} for a definition, without the volumes of its instances. */
    public Stream<String> writtenAlone(DataUse use) {
        return use.exclusive().stream()
                .map(name -> core.volumeTable()
                        .named(name)
                        .map(VolumeLocation::persistenceId)
                        .orElse(name));
    }

    /** An instance that may be writing to what {@link #writtenAlone} has named. */
    Optional<Instance> writer(String key) {
        return core.volumeTable()
                .get(key)
                .map(this::candidates)
                .orElseGet(() -> candidates(Stream.of(key)))
                .flatMap(id -> core.instances(id).stream())
                .filter(one -> one.run() != null && writtenAlone(one).contains(key))
                .findFirst();
    }

    /** All jobs that mount named volumes. */
    public List<VolumeGuests.Guest> jobs() {
        return jobs.get().map(VolumeGuests::guests).orElse(List.of());
    }

    /** The jobs that mount this volume. */
    public List<VolumeGuests.Guest> jobs(VolumeLocation volume) {
        return volume.names().isEmpty()
                ? List.of()
                : jobs().stream()
                        .filter(job -> mounts(DataUse.of(job.spec()), volume))
                        .toList();
    }

    /** The apps, pods and jobs that mount this volume. */
    public List<RunSpec> of(VolumeLocation volume) {
        return Stream.concat(definitions(volume).stream(), jobs(volume).stream().map(VolumeGuests.Guest::spec))
                .toList();
    }

    /** See {@link VolumeGuests#settled}. */
    public CompletableFuture<?> jobsSettled() {
        return jobs.get()
                .<CompletableFuture<?>>map(VolumeGuests::settled)
                .orElse(CompletableFuture.completedFuture(true));
    }
}
