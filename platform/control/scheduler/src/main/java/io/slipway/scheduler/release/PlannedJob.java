package io.slipway.scheduler.release;

import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.AppJson;
import io.slipway.marathonapi.AppUpdate;
import io.slipway.marathonapi.DeploymentInfo.ActionType;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.ReleaseJob;
import io.slipway.marathonapi.RunSpec;
import io.slipway.scheduler.deployment.Action;
import io.slipway.scheduler.deployment.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * A job of a release, with its place among the apps.
 *
 * @param after the apps that have to serve first, and the jobs that have to succeed first
 * @param before the apps of the release that wait for it, directly or through others
 */
public record PlannedJob(RunSpec definition, List<PathId> after, List<PathId> before, int timeoutSeconds) {
    /** Copies the lists. */
    public PlannedJob {
        after = List.copyOf(after);
        before = List.copyOf(before);
    }

    /** Its path. */
    public PathId id() {
        return definition.id();
    }

    /** What it runs. */
    public AppDefinition app() {
        return (AppDefinition) definition;
    }

    /** The request that leads to the same job. */
    public ReleaseJob again() {
        return new ReleaseJob(new AppUpdate(id(), AppJson.write(app())), null, after, before, timeoutSeconds);
    }

    /**
     * Orders the steps of a deployment so that no app that waits for a job comes before one that the job needs.
     *
     * @param staged whether restarts last until the release ends
     */
    public static List<Step> ordered(List<Step> steps, List<PlannedJob> jobs, boolean staged) {
        Map<Long, List<Step>> waves = new TreeMap<>();
        for (Step step : steps) {
            step.actions().stream()
                    .collect(Collectors.groupingBy(action -> wave(action, jobs, staged)))
                    .forEach((wave, actions) -> waves.computeIfAbsent(wave, any -> new ArrayList<>())
                            .add(new Step(actions)));
        }
        return waves.values().stream().flatMap(List::stream).toList();
    }

    private static long wave(Action action, List<PlannedJob> jobs, boolean staged) {
        if (action.type() == ActionType.StartApplication) {
            return 0; // it starts no instances
        }
        long awaited =
                jobs.stream().filter(job -> job.before.contains(action.app())).count();
        boolean needed = jobs.stream().anyMatch(job -> job.after.contains(action.app()));
        return needed && !(staged && action.type() == ActionType.RestartApplication) ? awaited : jobs.size() + awaited;
    }
}
