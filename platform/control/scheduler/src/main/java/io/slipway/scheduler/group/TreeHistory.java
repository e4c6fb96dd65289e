package io.slipway.scheduler.group;

import io.slipway.marathonapi.Group;
import io.slipway.marathonapi.GroupChanges;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.RunSpec;
import io.slipway.runtime.collections.PersistentMap;
import io.slipway.scheduler.journal.Entry.TreeChanged;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The current tree of groups and apps, earlier trees, and the earlier versions of each app. Owner thread only; the
 * trees themselves are immutable.
 */
public final class TreeHistory {
    /** The tree of an empty cluster. */
    public static final Group EMPTY = Group.empty(PathId.ROOT, Instant.EPOCH);

    /** How many trees are kept. */
    public static final int MAX = 50;

    /** The approximate memory of a definition in addition to its text. */
    private static final int DEFINITION_SIZE = 1_024;

    /** The current tree with its index; the others are in {@link #trees}. */
    private TreeIndex index = TreeIndex.of(EMPTY);

    private List<Past> trees = List.of(new Past(index.root(), 0));
    private final AppVersions versions = new AppVersions();

    /**
     * An earlier tree.
     *
     * @param size the total size of the definitions that the next tree does not have
     */
    private record Past(Group root, long size) {}

    /** Applies {@code change} to the current tree. Returns what it has changed. */
    public GroupChanges apply(TreeChanged change) {
        Group root = TreeDiff.apply(index.root(), change);
        GroupChanges changes = GroupChanges.between(index.root(), root);
        index = index.to(root, changes);
        long replaced = 0;
        for (GroupChanges.OfApp app : changes.apps()) {
            long size = app.before() == null ? 0 : size(app.before());
            replaced += size;
            if (app.after() == null) {
                versions.remove(app.id());
            } else {
                versions.put(app.after(), size);
            }
        }
        remember(root, replaced);
        return changes;
    }

    private static long size(RunSpec app) {
        return DEFINITION_SIZE + app.size();
    }

    private void remember(Group root, long replaced) {
        List<Past> newer = new ArrayList<>();
        newer.add(new Past(root, 0));
        newer.add(new Past(trees.get(0).root, replaced));
        long size = replaced;
        for (Past past : trees.subList(1, trees.size())) {
            size += past.size;
            if (newer.size() == MAX || size > AppVersions.SIZE_MAX) {
                break;
            }
            newer.add(past);
        }
        trees = List.copyOf(newer);
    }

    /** Removes a top-level group from all earlier trees. */
    public void forget(PathId group) {
        trees = Stream.concat(
                        trees.stream().limit(1),
                        trees.stream()
                                .skip(1)
                                .map(past -> new Past(
                                        past.root.withGroups(past.root.groups().without(group)), past.size)))
                .toList();
    }

    /** Replaces the whole history. */
    public void restore(Group oldest, List<TreeChanged> since, List<RunSpec> earlier) {
        index = TreeIndex.of(oldest);
        trees = List.of(new Past(oldest, 0));
        versions.clear();
        since.forEach(this::apply);
        versions.clear();
        for (RunSpec version : earlier) {
            List<RunSpec> before = versions.all().getOrDefault(version.id(), List.of());
            // The current definition is in the tree too; a second copy would waste memory.
            RunSpec present =
                    root().runSpec(version.id()).filter(version::equals).orElse(version);
            versions.put(present, before.isEmpty() ? 0 : size(before.get(0)));
        }
    }

    /** The current tree. */
    public Group root() {
        return index.root();
    }

    /** The current tree with its index. */
    public TreeIndex index() {
        return index;
    }

    /** All trees, newest first. */
    public List<Group> trees() {
        return trees.stream().map(Past::root).toList();
    }

    /**
     * The changes between {@code trees}, oldest first.
     *
     * @param trees newest first
     */
    public static List<TreeChanged> changes(List<Group> trees) {
        List<TreeChanged> changes = new ArrayList<>();
        for (int i = trees.size() - 1; i > 0; i--) {
            Group later = trees.get(i - 1);
            changes.add(TreeDiff.between(trees.get(i), later, later.version()));
        }
        return changes;
    }

    /** The versions of each app, newest first. */
    public PersistentMap<PathId, List<RunSpec>> versions() {
        return versions.all();
    }

    /** The versions of {@code app}, newest first; empty if it does not exist. */
    public List<RunSpec> versions(PathId app) {
        return versions().getOrDefault(app, List.of());
    }
}
