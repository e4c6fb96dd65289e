package io.slipway.scheduler.instance;

import io.slipway.marathonapi.PathId;
import io.slipway.runtime.collections.PersistentMap;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;

/**
 * All instances: by app, sorted by index, and the waiting ones in order of waiting time. The lists of apps are
 * immutable, so that snapshots can hold them. Owner thread only.
 */
public final class InstanceTable {
    private final Map<InstanceId, Instance> all = new HashMap<>();
    private final TreeMap<PathId, AppInstances> byApp = new TreeMap<>();
    /** The same instances by id; these keys are found without comparing texts. */
    private final Map<PathId, AppInstances> ofApp = new HashMap<>();

    private final WaitingInstances waiting = new WaitingInstances();
    /** The last result of {@link #byApp()}, and the apps whose instances have changed since. */
    private PersistentMap<PathId, List<Instance>> shown = PersistentMap.of();

    private final Set<PathId> changed = new HashSet<>();

    /** Adds or replaces an instance. */
    public void put(Instance instance) {
        Instance before = all.put(instance.id(), instance);
        if (before != null) {
            if (before.isWaiting()) {
                waiting.remove(before);
            }
            if (before.index() != instance.index() || !before.app().equals(instance.app())) {
                take(before);
            }
        }
        if (instance.isWaiting()) {
            waiting.add(instance);
        }
        AppInstances app = ofApp.get(instance.app());
        if (app == null) {
            app = new AppInstances();
            ofApp.put(instance.app(), app);
            byApp.put(instance.app(), app);
        }
        app.put(instance);
        changed.add(instance.app());
    }

    /** Removes an instance, if present. */
    public void remove(InstanceId id) {
        Instance removed = all.remove(id);
        if (removed != null) {
            if (removed.isWaiting()) {
                waiting.remove(removed);
            }
            take(removed);
        }
    }

    private void take(Instance removed) {
        AppInstances app = ofApp.get(removed.app());
        if (app != null) {
            app.remove(removed);
            changed.add(removed.app());
            if (app.isEmpty()) {
                byApp.remove(removed.app());
                ofApp.remove(removed.app());
            }
        }
    }

    /** Removes all instances. */
    public void clear() {
        all.clear();
        byApp.clear();
        ofApp.clear();
        waiting.clear();
        shown = PersistentMap.of();
        changed.clear();
    }

    /** The instance of this id. */
    public Optional<Instance> get(InstanceId id) {
        return Optional.ofNullable(all.get(id));
    }

    /** The instances of an app, by index. */
    public List<Instance> of(PathId app) {
        AppInstances instances = ofApp.get(app);
        return instances == null ? List.of() : instances.list();
    }

    /** The counts of an app's instances by state; a live view. */
    public AppCounts counts(PathId app) {
        AppInstances instances = ofApp.get(app);
        return instances == null ? AppCounts.NONE : instances.counts();
    }

    /** The instances of every app that has any, immutable. */
    public PersistentMap<PathId, List<Instance>> byApp() {
        if (changed.size() > shown.size() / 8) { // beyond that, rebuilding is faster
            Map<PathId, List<Instance>> lists = new TreeMap<>();
            byApp.forEach((app, instances) -> lists.put(app, instances.list()));
            shown = PersistentMap.copyOf(lists);
        } else {
            for (PathId app : changed) {
                List<Instance> list = of(app);
                shown = list.isEmpty() ? shown.without(app) : shown.with(app, list);
            }
        }
        changed.clear();
        return shown;
    }

    /** All instances in no particular order; a live view. */
    public Iterable<Instance> all() {
        return all.values();
    }

    /** The instances that wait for an offer, those of apps with a higher rank first. */
    public WaitingQueue waiting(ToIntFunction<PathId> rank) {
        return waiting.queue(rank);
    }

    /** The apps with waiting instances in no particular order; a live view. */
    public Set<PathId> waitingApps() {
        return Collections.unmodifiableSet(waiting.apps());
    }

    /** Instances whose current task is being killed or will be. */
    public List<Instance> ending() {
        return some(AppCounts::ending, Instance::isToBeKilled);
    }

    /** Instances that must be replaced because their agent is drained. */
    public List<Instance> moving() {
        return some(AppCounts::moving, Instance::isMoving);
    }

    private List<Instance> some(ToIntFunction<AppCounts> count, Predicate<Instance> wanted) {
        List<Instance> some = new ArrayList<>();
        for (AppInstances app : byApp.values()) {
            if (count.applyAsInt(app.counts()) > 0) {
                app.list().stream().filter(wanted).forEach(some::add);
            }
        }
        return some;
    }

    /** The number of instances. */
    public int size() {
        return all.size();
    }

    /** The {@code count} lowest indexes that no instance of {@code app} has. */
    public List<Integer> freeIndexes(PathId app, int count) {
        List<Integer> free = new ArrayList<>();
        int next = 0;
        for (Instance instance : count > 0 ? of(app) : List.<Instance>of()) {
            for (; next < instance.index() && free.size() < count; next++) {
                free.add(next);
            }
            next = Math.max(next, instance.index() + 1);
        }
        while (free.size() < count) {
            free.add(next++);
        }
        return free;
    }
}
