package io.slipway.scheduler.operations;

import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.Group;
import io.slipway.marathonapi.GroupChanges;
import io.slipway.marathonapi.GroupSpecs;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.RunSpec;
import io.slipway.scheduler.app.ServicePorts;
import io.slipway.scheduler.app.Versions;
import io.slipway.scheduler.group.TreeDiff;
import io.slipway.scheduler.group.TreeIndex;
import io.slipway.scheduler.journal.Entry.TreeChanged;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The tree that a request would create. Built from the current tree and the differences, it shares unchanged parts.
 *
 * @param change the record that creates the tree
 * @param changes the changed apps and groups
 * @param index the new tree with its index
 */
record Proposal(TreeChanged change, GroupChanges changes, TreeIndex index) {
    /** @param target complete: its apps have their versions and service ports */
    static Proposal of(TreeIndex present, Group target, Instant version) {
        return of(present, GroupChanges.between(present.root(), target), version);
    }

    private static Proposal of(TreeIndex present, GroupChanges requested, Instant version) {
        TreeChanged change = TreeDiff.of(requested, version);
        Group root = TreeDiff.apply(present.root(), change);
        GroupChanges changes = GroupChanges.between(present.root(), root);
        return new Proposal(change, changes, present.to(root, changes));
    }

    /**
     * Assigns service ports and versions to every app that {@code target} changes.
     *
     * @throws ApiError when the tree would be invalid
     */
    static Proposal complete(TreeIndex present, Group target, Instant version) {
        GroupChanges requested = GroupChanges.between(present.root(), target);
        ServicePorts.Assignment ports = present.ports().to(requested).assignment(requested);
        List<GroupChanges.OfApp> apps = new ArrayList<>();
        for (GroupChanges.OfApp app : requested.apps()) {
            RunSpec after = app.after() == null
                    ? null
                    : withVersion(app.before(), withPorts(ports, app.after(), app.before()), version);
            if (!Objects.equals(after, app.before())) {
                apps.add(new GroupChanges.OfApp(app.id(), app.before(), after));
            }
        }
        Proposal proposal = of(present, new GroupChanges(apps, requested.groups()), version);
        GroupSpecs.check(proposal.root(), proposal.changes, proposal.index.dependencies());
        return proposal;
    }

    Group root() {
        return index.root();
    }

    private static RunSpec withPorts(ServicePorts.Assignment ports, RunSpec app, @Nullable RunSpec before) {
        try {
            return app instanceof AppDefinition definition ? ports.complete(definition, before) : app;
        } catch (IllegalArgumentException e) {
            throw ApiError.unprocessable(Objects.requireNonNullElse(e.getMessage(), "no service port is left"));
        }
    }

    private static RunSpec withVersion(@Nullable RunSpec before, RunSpec after, Instant version) {
        boolean restart = before != null
                && !after.versionInfo().equals(before.versionInfo())
                && after.version().equals(version);
        return restart ? after : Versions.stamp(before == null ? null : corrected(before, after), after, version);
    }

    /**
     * Earlier versions resolved relative dependencies against the app instead of its group, and stored the result. If a
     * definition differs from the stored one only by that, its tasks need no restart.
     */
    private static RunSpec corrected(RunSpec stored, RunSpec after) {
        if (!(stored instanceof AppDefinition before)) {
            return stored;
        }
        List<PathId> dependencies = new ArrayList<>();
        for (PathId dependency : before.dependencies()) {
            Optional<PathId> meant = after.dependencies().stream()
                    .filter(other -> isMisread(dependency, other, before.id()))
                    .findFirst();
            dependencies.add(meant.orElse(dependency));
        }
        return dependencies.equals(before.dependencies())
                ? before
                : before.with().dependencies(dependencies).build();
    }

    /** Whether {@code stored} is the wrongly resolved form of a relative dependency of {@code app} on {@code meant}. */
    private static boolean isMisread(PathId stored, PathId meant, PathId app) {
        for (PathId seenFrom = app; !seenFrom.isRoot(); seenFrom = seenFrom.parent()) {
            if (stored.isWithin(seenFrom)) {
                int common = seenFrom.segments().size();
                List<String> rest =
                        stored.segments().subList(common, stored.segments().size());
                PathId relative = new PathId(rest, false);
                if (relative.resolve(seenFrom.parent()).equals(meant)
                        || relative.resolve(PathId.ROOT).equals(meant)) {
                    return true;
                }
            }
        }
        return false;
    }
}
