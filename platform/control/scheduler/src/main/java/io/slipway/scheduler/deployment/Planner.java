package io.slipway.scheduler.deployment;

import io.slipway.marathonapi.Dependencies;
import io.slipway.marathonapi.DeploymentInfo.ActionType;
import io.slipway.marathonapi.Group;
import io.slipway.marathonapi.GroupChanges;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.RunSpec;
import io.slipway.scheduler.app.ServiceNameOwners;
import io.slipway.scheduler.app.Versions;
import io.slipway.scheduler.instance.InstanceId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Plans deployments.
 *
 * @see <a href="https://mesosphere.github.io/marathon/docs/deployments.html">Marathon: deployments</a>
 */
public final class Planner {
    private Planner() {}

    /** The parameters of a plan, in addition to the changes. */
    public record Order(String id, Instant now, Set<InstanceId> sentenced, Set<PathId> wipe) {
        /** Copies the sets. */
        public Order {
            sentenced = Set.copyOf(sentenced);
            wipe = Set.copyOf(wipe);
        }

        /** An order without instances to kill first and without volumes to delete. */
        public static Order of(String id, Instant now) {
            return new Order(id, now, Set.of(), Set.of());
        }
    }

    /**
     * Plans the deployment of {@code changes}: one step that stops removed apps, one that starts new apps, then one
     * step for each layer of dependencies, starting with the apps that depend on nothing.
     *
     * @param changes the new definitions already have their versions
     * @param layers the layers of the new dependencies
     */
    public static Deployment plan(GroupChanges changes, Dependencies.Layers layers, Order order) {
        List<Step> steps = new ArrayList<>();
        add(steps, changes.apps().stream().filter(app -> app.after() == null), ActionType.StopApplication);
        add(steps, changes.apps().stream().filter(app -> app.before() == null), ActionType.StartApplication);
        steps.addAll(layered(changes, layers));
        return new Deployment(
                        order.id(),
                        order.now(),
                        new TreeMap<>(),
                        new TreeMap<>(),
                        groupChanges(changes),
                        steps,
                        0,
                        order.sentenced(),
                        order.wipe(),
                        order.now())
                .of(changes);
    }

    /** Returns the tree that undoes {@code deployment}, app by app. Later changes by others are kept. */
    public static Group reverted(Deployment deployment, Group root, Instant now) {
        Group reverted = root;
        TreeSet<PathId> apps = new TreeSet<>(deployment.before().keySet());
        apps.addAll(deployment.after().keySet());
        for (PathId app : apps) {
            Optional<RunSpec> present = root.runSpec(app);
            RunSpec wanted = deployment.after().get(app);
            boolean untouched = wanted == null
                    ? present.isEmpty()
                    : present.filter(one -> isUntouched(wanted, one)).isPresent();
            RunSpec earlier = deployment.before().get(app);
            if (untouched && earlier == null) {
                reverted = reverted.withoutRunSpec(app, now);
            } else if (untouched && earlier != null && hasPlace(app, reverted)) {
                boolean nameTaken = ServiceNameOwners.isTaken(root, earlier, deployment.version());
                reverted = reverted.withoutGroup(app, now).withRunSpec(Versions.reverted(earlier, nameTaken, now), now);
            }
        }
        return withoutGroups(deployment, reverted, now);
    }

    /** A later build that has changed nothing but its labels does not count. */
    private static boolean isUntouched(RunSpec wanted, RunSpec present) {
        return wanted.equals(present)
                || (wanted.versionInfo().equals(present.versionInfo())
                        && Versions.between(wanted, present) == Versions.Change.ORIGIN);
    }

    /** Whether a deployment only scales autoscaled apps. Another change may replace it: it can start at any time. */
    public static boolean onlyAutoscales(Deployment deployment) {
        return deployment.affected().stream().allMatch(id -> {
            RunSpec before = deployment.before().get(id);
            RunSpec after = deployment.after().get(id);
            return before != null
                    && after != null
                    && after.autoscale() != null
                    && after.versionInfo()
                            .lastConfigChangeAt()
                            .equals(before.versionInfo().lastConfigChangeAt());
        });
    }

    /** Whether an app can have this id: by now another app may have an id above or below it. */
    private static boolean hasPlace(PathId app, Group root) {
        return isGroup(app.parent(), root)
                && root.group(app).filter(Group::hasApps).isEmpty();
    }

    /** Whether a group exists or can be created: no app has its id or an id above it. */
    private static boolean isGroup(PathId group, Group root) {
        for (PathId id = group; !id.isRoot(); id = id.parent()) {
            if (root.runSpec(id).isPresent()) {
                return false;
            }
        }
        return true;
    }

    private static void add(List<Step> steps, Stream<GroupChanges.OfApp> apps, ActionType type) {
        List<Action> actions = apps.map(app -> new Action(type, app.id())).toList();
        if (!actions.isEmpty()) {
            steps.add(new Step(actions));
        }
    }

    private static List<Step> layered(GroupChanges changes, Dependencies.Layers layers) {
        SortedMap<Integer, List<Action>> steps = new TreeMap<>();
        for (GroupChanges.OfApp app : changes.apps()) {
            if (app.after() != null) {
                action(app.before(), app.after())
                        .ifPresent(type -> steps.computeIfAbsent(layers.of(app.id()), layer -> new ArrayList<>())
                                .add(new Action(type, app.id())));
            }
        }
        return steps.values().stream().map(Step::new).toList();
    }

    private static Optional<ActionType> action(@Nullable RunSpec before, RunSpec after) {
        if (before == null || (after.instances() == 0 && !isUntouched(before, after))) {
            return Optional.of(ActionType.ScaleApplication);
        }
        boolean restarted = !before.versionInfo()
                .lastConfigChangeAt()
                .equals(after.versionInfo().lastConfigChangeAt());
        if (restarted) {
            return Optional.of(ActionType.RestartApplication);
        }
        return before.instances() == after.instances() ? Optional.empty() : Optional.of(ActionType.ScaleApplication);
    }

    private static List<Deployment.GroupChange> groupChanges(GroupChanges changes) {
        List<Deployment.GroupChange> relevant = new ArrayList<>();
        for (GroupChanges.OfGroup group : changes.groups()) {
            Group was = group.before();
            Group is = group.after();
            SortedSet<PathId> dependencies = was == null ? new TreeSet<>() : was.dependencies();
            if (was == null || is == null || !dependencies.equals(is.dependencies())) {
                relevant.add(new Deployment.GroupChange(group.id(), was != null, is != null, dependencies));
            }
        }
        return relevant;
    }

    private static Group withoutGroups(Deployment deployment, Group root, Instant now) {
        Group reverted = root;
        List<Deployment.GroupChange> changes = new ArrayList<>(deployment.groups());
        java.util.Collections.reverse(changes); // inner groups first
        for (Deployment.GroupChange change : changes) {
            Optional<Group> present = reverted.group(change.id());
            if (change.existedBefore()) {
                reverted = isGroup(change.id(), reverted)
                        ? reverted.update(
                                change.id(), now, group -> group.withDependencies(change.dependenciesBefore()))
                        : reverted;
            } else if (present.isPresent()
                    && present.get().apps().isEmpty()
                    && present.get().pods().isEmpty()
                    && present.get().groups().isEmpty()
                    && !change.id().isRoot()) {
                reverted = reverted.withoutGroup(change.id(), now);
            }
        }
        return reverted;
    }
}
