package io.slipway.scheduler.instance;

import io.slipway.marathonapi.PathId;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** All persistent volumes by id and by app. Owner thread only. */
public final class VolumeTable {
    private final Map<String, VolumeLocation> all = new TreeMap<>();
    private final Map<PathId, Map<String, VolumeLocation>> byApp = new HashMap<>();

    /** Adds or replaces a volume. */
    public void put(VolumeLocation volume) {
        remove(volume.persistenceId());
        all.put(volume.persistenceId(), volume);
        byApp.computeIfAbsent(volume.app(), app -> new TreeMap<>()).put(volume.persistenceId(), volume);
    }

    /** Removes a volume, if present. */
    public void remove(String persistenceId) {
        VolumeLocation gone = all.remove(persistenceId);
        if (gone != null) {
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
    }

    /** All volumes by id; a live view. */
    public Iterable<VolumeLocation> all() {
        return Collections.unmodifiableCollection(all.values());
    }

    /** The volumes of an app, except those to be destroyed. */
    public List<VolumeLocation> of(PathId app) {
        return byApp.getOrDefault(app, Map.of()).values().stream()
                .filter(volume -> !volume.doomed())
                .toList();
    }
}
