package io.slipway.marathonapi;

import io.slipway.runtime.collections.PersistentMap;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * The dependency graph of a tree. An app depends on its own dependencies and on those of its groups; a dependency on a
 * group means all apps in it. Dependencies that do not exist are ignored. Immutable; updated with {@link #to}.
 *
 * <p>The nodes are only those apps and groups that declare dependencies; a group stands for all its apps. There is an
 * edge from one node to another if the first depends on an app that belongs to the second.
 */
public final class Dependencies {
    private final Group root;
    /** The declared dependencies of apps and groups; entries are never empty. */
    private final PersistentMap<PathId, Collection<PathId>> declared;

    private Dependencies(Group root, PersistentMap<PathId, Collection<PathId>> declared) {
        this.root = root;
        this.declared = declared;
    }

    /** The dependencies in {@code root}. */
    public static Dependencies of(Group root) {
        return new Dependencies(root, PersistentMap.of()).to(root, GroupChanges.all(root));
    }

    /**
     * The dependencies in a later tree.
     *
     * @param changes the changes that resulted in {@code later}
     */
    public Dependencies to(Group later, GroupChanges changes) {
        PersistentMap<PathId, Collection<PathId>> all = declared;
        // Remove first: a new app may have the id of a removed group.
        for (GroupChanges.OfApp app : changes.apps()) {
            all = app.before() == null ? all : all.without(app.id());
        }
        for (GroupChanges.OfGroup group : changes.groups()) {
            all = group.before() == null ? all : all.without(group.id());
        }
        for (GroupChanges.OfApp app : changes.apps()) {
            all = app.after() == null ? all : with(all, app.id(), app.after().dependencies());
        }
        for (GroupChanges.OfGroup group : changes.groups()) {
            all = group.after() == null
                    ? all
                    : with(all, group.id(), group.after().dependencies());
        }
        return new Dependencies(later, all);
    }

    private static PersistentMap<PathId, Collection<PathId>> with(
            PersistentMap<PathId, Collection<PathId>> all, PathId id, Collection<PathId> dependencies) {
        return dependencies.isEmpty() ? all : all.with(id, dependencies);
    }

    /** The dependencies of an app or group that do not exist. */
    public Set<PathId> missing(PathId id) {
        Set<PathId> missing = new TreeSet<>(declaredBy(id));
        missing.removeIf(dependency ->
                root.runSpec(dependency).isPresent() || root.group(dependency).isPresent());
        return missing;
    }

    private Collection<PathId> declaredBy(PathId id) {
        Collection<PathId> own = declared.get(id);
        return own == null ? List.of() : own;
    }

    /**
     * A dependency cycle that the changes create: apps and groups, with the first one again at the end. Empty if there
     * is none.
     */
    public List<PathId> cycle(GroupChanges changes) {
        Set<PathId> begins = new TreeSet<>();
        for (GroupChanges.OfApp app : changes.apps()) {
            if (app.after() != null) {
                around(app.id(), begins);
            }
        }
        for (GroupChanges.OfGroup group : changes.groups()) {
            if (declared.containsKey(group.id())) {
                begins.add(group.id());
            }
        }
        Walk walk = new Walk();
        for (PathId begin : begins) {
            walk.height(begin);
            if (!walk.cycle.isEmpty()) {
                return walk.cycle;
            }
        }
        return List.of();
    }

    /** Computes the order in which apps are deployed. */
    public Layers layers() {
        Walk walk = new Walk();
        return app -> {
            Set<PathId> own = new TreeSet<>();
            around(app, own);
            return own.stream().mapToInt(walk::height).max().orElse(0);
        };
    }

    /** The order in which apps are deployed. */
    @FunctionalInterface
    public interface Layers {
        /** The length of the longest chain of dependencies of {@code app}; 0 if it has none. */
        int of(PathId app);
    }

    /** Adds this app or group and the groups above it, if they declare dependencies. */
    private void around(PathId id, Set<PathId> found) {
        for (PathId next = id; ; next = next.parent()) {
            if (declared.containsKey(next)) {
                found.add(next);
            }
            if (next.isRoot()) {
                return;
            }
        }
    }

    /** Adds the nodes within {@code group}, except groups without apps. */
    private void within(PathId group, Set<PathId> found) {
        for (PathId id : declared.tailMap(group.child("\0")).keySet()) {
            if (!id.isWithin(group)) {
                return;
            }
            if (root.group(id).map(Group::hasApps).orElse(true)) {
                found.add(id);
            }
        }
    }

    /** Depth-first search. Not recursive, because chains may have thousands of apps. */
    private final class Walk {
        private static final int IN_PROGRESS = -1;

        private final Map<PathId, Integer> heights = new HashMap<>();
        private final ArrayDeque<Visit> path = new ArrayDeque<>();
        private List<PathId> cycle = List.of();

        private final class Visit {
            private final PathId id;
            private final Iterator<PathId> next;
            private int height;

            Visit(PathId id) {
                this.id = id;
                Set<PathId> following = new LinkedHashSet<>();
                for (PathId dependency : declaredBy(id)) {
                    boolean app = root.runSpec(dependency).isPresent();
                    if (app || root.group(dependency).filter(Group::hasApps).isPresent()) {
                        height = 1;
                        around(dependency, following);
                    }
                    if (!app) {
                        within(dependency, following);
                    }
                }
                this.next = following.iterator();
            }
        }

        /** The length of the longest chain of dependencies of {@code begin}. */
        int height(PathId begin) {
            Integer known = heights.get(begin);
            if (known != null) {
                return known;
            }
            enter(begin);
            while (true) {
                Visit last = path.element();
                if (last.next.hasNext()) {
                    follow(last, last.next.next());
                    continue;
                }
                path.pop();
                heights.put(last.id, last.height);
                if (path.isEmpty()) {
                    return last.height;
                }
                Visit before = path.element();
                before.height = Math.max(before.height, last.height + 1);
            }
        }

        private void enter(PathId id) {
            heights.put(id, IN_PROGRESS);
            path.push(new Visit(id));
        }

        private void follow(Visit from, PathId next) {
            Integer known = heights.get(next);
            if (known == null) {
                enter(next);
            } else if (known == IN_PROGRESS) {
                cycle = cycle.isEmpty() ? pathFrom(next) : cycle;
            } else {
                from.height = Math.max(from.height, known + 1);
            }
        }

        private List<PathId> pathFrom(PathId begin) {
            List<PathId> found = new ArrayList<>();
            Iterator<Visit> all = path.descendingIterator();
            while (all.hasNext()) {
                PathId id = all.next().id;
                if (!found.isEmpty() || id.equals(begin)) {
                    found.add(id);
                }
            }
            found.add(begin);
            return found;
        }
    }
}
