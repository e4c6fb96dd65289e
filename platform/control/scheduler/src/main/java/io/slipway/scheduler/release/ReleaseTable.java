package io.slipway.scheduler.release;

import io.slipway.marathonapi.PathId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The active releases and the last ended ones: up to {@value #PER_APP_MAX} for each app, and up to {@value #APPS_MAX}
 * apps in total. Owner thread only.
 */
public final class ReleaseTable {
    /** The maximum number of ended releases kept for each app. */
    static final int PER_APP_MAX = 10;

    /** The maximum number of apps in all ended releases. The last one is always kept. */
    static final int APPS_MAX = 1_000;

    /** The most text in the jobs that failed releases keep for a retry. */
    private static final long JOBS_SIZE_MAX = 16 * 1024 * 1024;

    /** By id, oldest first. */
    private final Map<String, Release> releases = new LinkedHashMap<>();

    /** The ids of the active releases of each app. */
    private final Map<PathId, Set<String>> activeByApp = new HashMap<>();

    private @Nullable List<Release> list;

    /** Adds or replaces a release. */
    public void put(Release release) {
        releases.put(release.id(), release);
        list = null;
        boolean ended = release.status().state().isEnd();
        for (PathId app : release.plan().apps().keySet()) {
            if (ended) {
                activeByApp.computeIfPresent(
                        app, (unused, ids) -> ids.remove(release.id()) && ids.isEmpty() ? null : ids);
            } else {
                activeByApp
                        .computeIfAbsent(app, unused -> new LinkedHashSet<>())
                        .add(release.id());
            }
        }
        if (ended) {
            removeOld();
        }
    }

    /** Updates the status of a release. Ignores an unknown id. */
    public void updateStatus(String id, ReleaseStatus status) {
        get(id).ifPresent(release -> put(release.withStatus(status)));
    }

    /** Counts a failed task of {@code app}, which ran {@code version}. */
    public void failed(PathId app, Instant version) {
        for (String id : activeByApp.getOrDefault(app, Set.of())) {
            Release release = releases.get(id);
            if (release != null && release.countsFailure(app, version)) {
                releases.put(id, release.withStatus(release.status().withFailure()));
                list = null;
            }
        }
    }

    private void removeOld() {
        List<Release> newestFirst = new ArrayList<>(releases.values());
        Collections.reverse(newestFirst);
        Map<PathId, Integer> countByApp = new HashMap<>();
        int apps = 0;
        long jobsSize = 0;
        for (Release release : newestFirst) {
            if (!release.status().state().isEnd()) {
                continue;
            }
            Set<PathId> releasedApps = release.plan().apps().keySet();
            boolean wanted = releasedApps.stream().anyMatch(app -> countByApp.getOrDefault(app, 0) < PER_APP_MAX);
            long size = release.plan().jobs().stream()
                    .mapToLong(job -> job.definition().size())
                    .sum();
            boolean fits = apps + releasedApps.size() <= APPS_MAX && (size == 0 || jobsSize + size <= JOBS_SIZE_MAX);
            if (wanted && (apps == 0 || fits)) {
                jobsSize += size;
                apps += releasedApps.size();
                releasedApps.forEach(app -> countByApp.merge(app, 1, Integer::sum));
            } else {
                releases.remove(release.id());
            }
        }
    }

    /** Removes the releases whose apps were all within a removed group, so that none can bring them back. */
    public void forget(PathId group) {
        releases.values()
                .removeIf(release -> release.plan().apps().keySet().stream().allMatch(app -> app.isWithin(group)));
        activeByApp.values().forEach(ids -> ids.retainAll(releases.keySet()));
        activeByApp.values().removeIf(Set::isEmpty);
        list = null;
    }

    /** Removes all releases. */
    public void clear() {
        releases.clear();
        activeByApp.clear();
        list = null;
    }

    /** The release with this id. */
    public Optional<Release> get(String id) {
        return Optional.ofNullable(releases.get(id));
    }

    /** The release that keeps two versions of an app running, and has not begun to roll back. */
    public Optional<Release> dividing(PathId app) {
        return activeByApp.getOrDefault(app, Set.of()).stream()
                .flatMap(id -> get(id).stream())
                .filter(release ->
                        release.status().isStaged() && Split.of(release, app).isPresent())
                .findFirst();
    }

    /** The release of an app that waits for its jobs. */
    public Optional<Release> awaitingJobs(PathId app) {
        Set<String> active = activeByApp.get(app);
        return active == null
                ? Optional.empty()
                : active.stream()
                        .flatMap(id -> get(id).stream())
                        .filter(release -> release.status().awaitsJobs())
                        .findFirst();
    }

    /** How that release divides the app. */
    public Optional<Split> split(PathId app) {
        return activeByApp.isEmpty() ? Optional.empty() : dividing(app).flatMap(release -> Split.of(release, app));
    }

    /** The release that started with this deployment. */
    public Optional<Release> startedBy(String deployment) {
        return releases.values().stream()
                .filter(release -> release.status().deployments().get(0).equals(deployment))
                .findFirst();
    }

    /** A copy of the active releases, oldest first. */
    public List<Release> active() {
        return activeByApp.isEmpty()
                ? List.of()
                : releases.values().stream()
                        .filter(release -> !release.status().state().isEnd())
                        .toList();
    }

    /** All releases, oldest first. Immutable, and the same list until something changes. */
    public List<Release> all() {
        List<Release> present = list;
        if (present == null) {
            present = List.copyOf(releases.values());
            list = present;
        }
        return present;
    }
}
