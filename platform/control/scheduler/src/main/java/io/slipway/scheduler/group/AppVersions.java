package io.slipway.scheduler.group;

import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.RunSpec;
import io.slipway.runtime.collections.PersistentMap;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiPredicate;

/**
 * The current and earlier definitions of each app. At most {@link #MAX} earlier ones are kept per app, and at most
 * {@link #SIZE_MAX} bytes in total; the oldest are deleted first. Owner thread only.
 */
final class AppVersions {
    /** How many versions of each app are kept. */
    static final int MAX = 50;

    /** The maximum total size of all earlier versions, measured by {@link TreeHistory#size}. */
    static final long SIZE_MAX = 64 * 1024 * 1024;

    /** The most characters of config files in all versions of one app, so that it does not push out those of others. */
    private static final long FILES_MAX = 8 * 1024 * 1024;

    private PersistentMap<PathId, List<RunSpec>> lists = PersistentMap.of();
    /** The size of each earlier version. */
    private final TreeMap<Earlier, Long> earlier =
            new TreeMap<>(Comparator.comparing(Earlier::version).thenComparing(Earlier::app));

    private long size;

    private record Earlier(Instant version, PathId app) {
        static Earlier of(RunSpec definition) {
            return new Earlier(definition.version(), definition.id());
        }
    }

    /** The versions of each app, newest first. */
    PersistentMap<PathId, List<RunSpec>> all() {
        return lists;
    }

    void clear() {
        lists = PersistentMap.of();
        earlier.clear();
        size = 0;
    }

    /** Adds the new definition of an app. {@code sizeBefore} is the size of the one that it replaces. */
    void put(RunSpec app, long sizeBefore) {
        List<RunSpec> newer = new ArrayList<>(lists.getOrDefault(app.id(), List.of()));
        if (!newer.isEmpty()) {
            if (newer.get(0).version().equals(app.version())) {
                newer.remove(0);
            } else {
                earlier.put(Earlier.of(newer.get(0)), sizeBefore);
                size += sizeBefore;
            }
        }
        newer.add(0, app);
        if (newer.size() > MAX) {
            forget(newer.remove(leastUseful(newer, (old, next) -> isAutoscaling(old, next) || isIdleBuild(old, next))));
        }
        while (filesSize(newer) > FILES_MAX) {
            forget(newer.remove(
                    leastUseful(newer, (old, next) -> old.hasSameConfigAs(next) || isIdleBuild(old, next))));
        }
        lists = lists.with(app.id(), List.copyOf(newer));
        while (size > SIZE_MAX) {
            dropOldest();
        }
    }

    /**
     * The oldest version that was left by scaling, else the oldest of all. Otherwise scaling would push out the
     * versions that a rollback needs.
     */
    private static int leastUseful(List<RunSpec> newestFirst, BiPredicate<RunSpec, RunSpec> scaled) {
        for (int i = newestFirst.size() - 1; i > 0; i--) {
            if (scaled.test(newestFirst.get(i), newestFirst.get(i - 1))) {
                return i;
            }
        }
        return newestFirst.size() - 1;
    }

    /** Whether neither version has replaced a task, and the next one only names another build. */
    private static boolean isIdleBuild(RunSpec old, RunSpec next) {
        return old.versionInfo().equals(next.versionInfo())
                && !old.version().equals(old.versionInfo().lastConfigChangeAt());
    }

    private static boolean isAutoscaling(RunSpec old, RunSpec next) {
        return old.autoscale() != null && old.autoscale().equals(next.autoscale()) && old.hasSameConfigAs(next);
    }

    private static long filesSize(List<RunSpec> versions) {
        return versions.stream()
                .flatMap(version -> version.files().stream())
                .mapToLong(file -> file.value().length())
                .sum();
    }

    private void forget(RunSpec version) {
        Long known = earlier.remove(Earlier.of(version));
        size -= known == null ? 0 : known;
    }

    private void dropOldest() {
        Map.Entry<Earlier, Long> oldest = earlier.pollFirstEntry();
        size -= oldest.getValue();
        PathId app = oldest.getKey().app();
        List<RunSpec> rest = lists.getOrDefault(app, List.of()).stream()
                .filter(version -> !version.version().equals(oldest.getKey().version()))
                .toList();
        lists = lists.with(app, rest);
    }

    /** Removes an app with all its versions. */
    void remove(PathId app) {
        List<RunSpec> gone = lists.getOrDefault(app, List.of());
        gone.stream().skip(1).forEach(this::forget);
        lists = lists.without(app);
    }
}
