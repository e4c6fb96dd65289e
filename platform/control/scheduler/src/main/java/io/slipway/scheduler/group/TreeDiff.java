package io.slipway.scheduler.group;

import io.slipway.marathonapi.Group;
import io.slipway.marathonapi.GroupChanges;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.RunSpec;
import io.slipway.scheduler.journal.Entry.GroupFrame;
import io.slipway.scheduler.journal.Entry.TreeChanged;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** The difference between two trees. Its size depends on what has changed, not on the number of apps. */
public final class TreeDiff {
    private TreeDiff() {}

    /** The change from {@code before} to {@code after}. */
    public static TreeChanged between(Group before, Group after, Instant version) {
        return of(GroupChanges.between(before, after), version);
    }

    /** Converts {@code changes} to a record. */
    public static TreeChanged of(GroupChanges changes, Instant version) {
        List<RunSpec> apps = new ArrayList<>();
        List<PathId> removedApps = new ArrayList<>();
        for (GroupChanges.OfApp app : changes.apps()) {
            if (app.after() == null) {
                removedApps.add(app.id());
            } else {
                apps.add(app.after());
            }
        }
        List<GroupFrame> groups = new ArrayList<>();
        List<PathId> removedGroups = new ArrayList<>();
        for (GroupChanges.OfGroup group : changes.groups()) {
            if (group.after() == null) {
                removedGroups.add(group.id());
            } else {
                groups.add(frame(group.after()));
            }
        }
        return new TreeChanged(version, apps, removedApps, groups, removedGroups);
    }

    private static GroupFrame frame(Group group) {
        return new GroupFrame(group.id(), group.dependencies(), group.version(), group.enforceRole());
    }

    /** Applies {@code change} to {@code root}. */
    public static Group apply(Group root, TreeChanged change) {
        Group changed = root;
        for (PathId group : change.removedGroups()) {
            changed = changed.withoutGroup(group, change.version());
        }
        for (PathId app : change.removedApps()) { // apps of removed groups are removed already
            changed = changed.withoutRunSpec(app, change.version());
        }
        for (RunSpec app : change.apps()) {
            changed = changed.withRunSpec(app, change.version());
        }
        // Inner groups first: a change updates the version of every group above it, and outer groups have their own
        // time.
        List<GroupFrame> frames = new ArrayList<>(change.groups());
        frames.sort(Comparator.comparingInt(
                (GroupFrame frame) -> -frame.id().segments().size()));
        for (GroupFrame frame : frames) {
            changed = changed.update(
                    frame.id(),
                    change.version(),
                    group -> group.withDependencies(frame.dependencies())
                            .withVersion(frame.version())
                            .withEnforceRole(frame.enforceRole()));
        }
        return changed;
    }
}
