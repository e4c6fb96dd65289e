package io.slipway.scheduler.inplace;

import io.slipway.marathonapi.PathId;
import io.slipway.scheduler.instance.Instance;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The instances that must not start while their volumes are copied or exchanged. Holds are not in the log: a new leader
 * starts these instances on the data that they had, and the work that needed the hold fails. Thread-safe.
 */
public final class VolumeHolds {
    private final Map<PathId, Hold> byApp = new ConcurrentHashMap<>();

    /**
     * @param volumes the ids of all volumes of the instance
     * @param reason such as "its volume is being moved"
     */
    public record Hold(PathId app, int index, Set<String> volumes, String reason) {}

    /** An app has one at most. */
    public void add(Hold hold) {
        byApp.put(hold.app(), hold);
    }

    public boolean has(Hold hold) {
        return hold.equals(byApp.get(hold.app()));
    }

    public void remove(Hold hold) {
        byApp.remove(hold.app(), hold);
    }

    Set<PathId> apps() {
        return byApp.keySet();
    }

    /** Why the instance must not start. */
    public Optional<String> reason(Instance instance) {
        return Optional.ofNullable(byApp.get(instance.app()))
                .filter(hold -> hold.index() == instance.index())
                .map(hold -> "instance " + hold.index() + " is stopped while " + hold.reason());
    }
}
