package io.slipway.scheduler.instance;

import io.slipway.marathonapi.PathId;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** All persistent volumes by id and by app. Owner thread only. */
public final class VolumeTable {
    private final Map<String, VolumeLocation> all = new TreeMap<>();
    private final Map<PathId, Map<String, VolumeLocation>> byApp = new HashMap<>();
    private final Map<String, VolumeLocation> byName = new HashMap<>();
    private @Nullable List<VolumeLocation> kept;

    /** Adds or replaces a volume. */
    public void put(VolumeLocation volume) {
        remove(volume.persistenceId());
        all.put(volume.persistenceId(), volume);
        if (!volume.doomed()) {
            volume.names().forEach(name -> byName.put(name, volume));
        }
        byApp.computeIfAbsent(volume.app(), app -> new TreeMap<>()).put(volume.persistenceId(), volume);
    }

    /** Removes a volume, if present. */
    public void remove(String persistenceId) {
        VolumeLocation gone = all.remove(persistenceId);
        kept = null;
        if (gone != null) {
            gone.names().forEach(name -> byName.remove(name, gone));
            byApp.computeIfPresent(gone.app(), (app, volumes) -> {
                volumes.remove(persistenceId);
                return volumes.isEmpty() ? null : volumes;
            });
        }
    }

    /** Removes all volumes. */
    public void clear() {
        all.clear();
        byApp.clear();
        byName.clear();
        kept = null;
    }

    /** All volumes by id; a live view. */
    public Iterable<VolumeLocation> all() {
        return Collections.unmodifiableCollection(all.values());
    }

    /** All volumes except those to be destroyed; immutable. The methods below leave those out too. */
    public List<VolumeLocation> kept() {
        if (kept == null) {
            kept = all.values().stream().filter(volume -> !volume.doomed()).toList();
        }
        return kept;
    }

    /** Whether a volume with this id is on record, also one to be destroyed. */
    public boolean has(String id) {
        return all.containsKey(id);
    }

    /** The volume with this id. */
    public Optional<VolumeLocation> get(String id) {
        return Optional.ofNullable(all.get(id)).filter(volume -> !volume.doomed());
    }

    /** The volume that has this full name. */
    public Optional<VolumeLocation> named(String name) {
        return Optional.ofNullable(byName.get(name));
    }

    /** The volumes of an app's instances. */
    public List<VolumeLocation> of(PathId app) {
        return some(app, volume -> volume.index() != VolumeLocation.NO_INSTANCE);
    }

    /** The volumes of one instance. */
    public List<VolumeLocation> of(PathId app, int index) {
        return some(app, volume -> volume.index() == index);
    }

    /** One record for each instance of the app that has written to host paths. */
    public List<VolumeLocation> hostPaths(PathId app) {
        return some(app, VolumeLocation::isHostPath);
    }

    private List<VolumeLocation> some(PathId app, Predicate<VolumeLocation> wanted) {
        Map<String, VolumeLocation> own = byApp.get(app);
        return own == null
                ? List.of()
                : own.values().stream()
                        .filter(volume -> !volume.doomed() && wanted.test(volume))
                        .toList();
    }
}
