package io.slipway.scheduler.release;

import io.slipway.marathonapi.Group;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.ReleaseJob;
import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.ValidationFailure;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the order of the jobs and apps of one new release. Pure. */
public final class JobPlanner {
    private final Group root;
    private final List<PathId> apps;
    private final Set<PathId> jobs;
    /** What each job and app directly waits for. */
    private final Map<PathId, Set<PathId>> needs = new HashMap<>();

    private JobPlanner(Group root, List<PathId> apps, List<ReleaseJob> jobs) {
        this.root = root;
        this.apps = apps;
        this.jobs = jobs.stream().map(ReleaseJob::id).collect(Collectors.toSet());
    }

    /**
     * Plans the jobs.
     *
     * @param root the tree with the new versions
     * @param apps those of the release
     * @param timeout of jobs without their own
     * @throws ValidationFailure if a job is not valid, names something unknown, or would wait for itself
     */
    public static List<PlannedJob> plan(List<ReleaseJob> jobs, Group root, List<PathId> apps, Duration timeout) {
        JobPlanner planner = new JobPlanner(root, apps, jobs);
        planner.needs.putAll(each(jobs, planner::dependencies));
        each(jobs, planner::waiting)
                .forEach((job, waiting) ->
                        waiting.forEach(app -> planner.needs(app).add(job)));
        Map<PathId, Set<PathId>> awaited = apps.stream().collect(Collectors.toMap(app -> app, planner::allNeeds));
        return List.copyOf(
                each(jobs, job -> planner.planned(job, awaited, timeout)).values());
    }

    private static <T> Map<PathId, T> each(List<ReleaseJob> jobs, Function<ReleaseJob, T> function) {
        Map<PathId, T> results = new LinkedHashMap<>();
        try {
            jobs.forEach(job -> results.put(job.id(), function.apply(job)));
        } catch (ValidationFailure e) {
            throw e.below("/jobs(" + results.size() + ")");
        }
        return results;
    }

    private Set<PathId> dependencies(ReleaseJob job) {
        if (job.id().isRoot() || root.runSpec(job.id()).isPresent()) {
            throw ValidationFailure.notValid("/id", job.id() + " is taken; give the job an id that no app or pod has");
        }
        Set<PathId> all = named(job.dependencies(), "/dependencies");
        job.source(root).ifPresent(source -> all.addAll(needs(source)));
        return all;
    }

    private Set<PathId> waiting(ReleaseJob job) {
        if (job.before() != null) {
            return named(job.before(), "/before");
        }
        Set<PathId> others = new TreeSet<>(apps);
        others.removeAll(allNeeds(job.id()));
        return others;
    }

    private PlannedJob planned(ReleaseJob job, Map<PathId, Set<PathId>> awaited, Duration timeout) {
        Set<PathId> after = allNeeds(job.id());
        if (after.contains(job.id())) {
            after.removeIf(other -> !allNeeds(other).contains(job.id()));
            throw ValidationFailure.notValid(
                    "/",
                    after + " would wait for each other; correct 'dependencies', or name the waiting apps in 'before'");
        }
        after.removeIf(id -> !awaited.containsKey(id)
                && !jobs.contains(id)
                && !needs(job.id()).contains(id));
        return new PlannedJob(
                job.definition(root),
                List.copyOf(after),
                apps.stream()
                        .filter(app -> awaited.getOrDefault(app, Set.of()).contains(job.id()))
                        .toList(),
                job.timeoutSeconds() > 0 ? job.timeoutSeconds() : (int) timeout.toSeconds());
    }

    private Set<PathId> named(List<PathId> ids, String field) {
        Set<PathId> all = new TreeSet<>();
        for (PathId id : ids) {
            List<PathId> found = jobs.contains(id) ? List.of(id) : within(id);
            if (found.isEmpty()) {
                throw ValidationFailure.notValid(
                        field, id + " does not exist; expected an app, a pod, a group or a job of this release");
            }
            all.addAll(found);
        }
        return all;
    }

    private Optional<RunSpec> spec(PathId id) {
        return id.isRoot() ? Optional.empty() : root.runSpec(id);
    }

    private List<PathId> within(PathId id) {
        return Stream.concat(spec(id).stream(), root.group(id).stream().flatMap(Group::allRunSpecs))
                .map(RunSpec::id)
                .toList();
    }

    private Set<PathId> needs(PathId id) {
        return needs.computeIfAbsent(id, app -> {
            List<PathId> declared =
                    new ArrayList<>(spec(app).map(RunSpec::dependencies).orElse(List.of()));
            for (PathId above = app; !above.isRoot(); above = above.parent()) {
                root.group(above).ifPresent(group -> declared.addAll(group.dependencies()));
            }
            return declared.stream()
                    .flatMap(one -> within(one).stream())
                    .collect(Collectors.toCollection(TreeSet::new));
        });
    }

    private Set<PathId> allNeeds(PathId id) {
        Set<PathId> all = new TreeSet<>();
        Deque<PathId> open = new ArrayDeque<>(List.of(id));
        while (!open.isEmpty()) {
            needs(open.remove()).stream().filter(all::add).forEach(open::add);
        }
        return all;
    }
}
