package io.slipway.scheduler.instance;

import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.RunSpec;
import io.slipway.mesosapi.Call;
import io.slipway.placement.DataLocation;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The {@linkplain io.slipway.resources.Traits.Claim claims} of instances with persistent volumes: their resources stay
 * reserved between their tasks. Pure.
 */
public final class Claims {
    private Claims() {}

    /**
     * The name of the claim of the instance with these volumes. It changes with the role, which is fixed for a claim,
     * so that the old one ends and a new one is made for the same data.
     */
    public static String name(RunSpec app, Collection<String> volumeIds) {
        return Collections.min(volumeIds) + " " + app.role();
    }

    /**
     * The claims that are needed: all resources of each instance that exists or is about to, and otherwise only the
     * disk of volumes that are kept.
     */
    public static Call.KeepClaims needed(
            Iterable<VolumeLocation> volumes,
            Function<PathId, Optional<RunSpec>> apps,
            Function<PathId, List<Instance>> instances) {
        Map<PathId, Map<Integer, List<String>>> ids = new HashMap<>();
        Set<String> idle = new HashSet<>();
        for (VolumeLocation volume : volumes) {
            if (!volume.doomed() && volume.index() == VolumeLocation.NO_INSTANCE) {
                idle.add(booking(volume));
            } else if (!volume.doomed()
                    && apps.apply(volume.app())
                            .filter(app -> claimed(app, List.of(volume)).isEmpty())
                            .isEmpty()) {
                ids.computeIfAbsent(volume.app(), app -> new HashMap<>())
                        .computeIfAbsent(volume.index(), index -> new ArrayList<>())
                        .add(volume.persistenceId());
            }
        }
        Set<String> names = new HashSet<>();
        ids.forEach((id, byIndex) -> {
            RunSpec app = apps.apply(id).filter(RunSpec::isResident).orElse(null);
            List<Instance> present = instances.apply(id);
            Set<Integer> indexes = present.stream().map(Instance::index).collect(Collectors.toSet());
            boolean moreCome =
                    app != null && present.stream().filter(Instance::counts).count() < app.instances();
            byIndex.forEach((index, own) -> {
                if (app != null && (indexes.contains(index) || (moreCome && index < app.instances()))) {
                    names.add(name(app, own));
                } else {
                    idle.addAll(own);
                }
            });
        });
        return new Call.KeepClaims(names, idle);
    }

    /** Returns the volumes that count for the claim of an instance: not those that it only has for its image. */
    public static List<VolumeLocation> claimed(RunSpec app, List<VolumeLocation> volumes) {
        return volumes.stream()
                .filter(volume -> !volume.isOfImage()
                        || app.persistentVolumes().stream()
                                .anyMatch(one -> one.containerPath().equals(volume.containerPath())))
                .toList();
    }

    /** Where the instance with this index has its data, given all volumes of its app; empty if it may go anywhere. */
    public static Optional<DataLocation> location(RunSpec app, int index, List<VolumeLocation> ofApp) {
        if (ofApp.isEmpty() || app.isOnEveryNode()) {
            return Optional.empty();
        }
        List<VolumeLocation> own =
                ofApp.stream().filter(volume -> volume.index() == index).toList();
        List<VolumeLocation> claimed = app.isResident() ? claimed(app, own) : List.of();
        List<VolumeLocation> volumes = claimed.isEmpty() ? ImageVolumes.of(app, own) : claimed;
        Map<String, DataLocation.Existing> existing = new HashMap<>();
        claimed.forEach(volume ->
                existing.put(volume.containerPath(), new DataLocation.Existing(volume.persistenceId(), volume.disk())));
        List<String> ids = volumes.stream().map(VolumeLocation::persistenceId).toList();
        return volumes.stream()
                .findFirst()
                .map(first ->
                        new DataLocation(first.agentId(), first.hostname(), first.ports(), name(app, ids), existing));
    }

    /**
     * The id under which the disk of a named volume is claimed. With another size, a new claim replaces the old one.
     */
    public static String booking(VolumeLocation volume) {
        return volume.persistenceId() + " " + volume.sizeMb();
    }
}
