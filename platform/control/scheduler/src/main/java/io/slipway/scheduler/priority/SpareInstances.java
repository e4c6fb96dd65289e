package io.slipway.scheduler.priority;

import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.RunSpec;
import io.slipway.mesosapi.TaskId;
import io.slipway.scheduler.deployment.DisruptionBudget;
import io.slipway.scheduler.deployment.ScaleRules;
import io.slipway.scheduler.health.Serving;
import io.slipway.scheduler.instance.Instance;
import io.slipway.scheduler.release.Split;
import io.slipway.scheduler.state.SchedulerCore;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What an app can lose to preemption and keep its {@link DisruptionBudget}. Instances on drained agents do not
 * count as serving, because they may be killed at any time. In a blue-green or canary release it holds for each
 * version.
 *
 * @param serving how many instances that serve may go
 * @param idle the tasks that may go besides: they are being stopped, or do not serve and are not needed for the minimum
 */
record SpareInstances(int serving, Set<TaskId> idle) {
    private static final SpareInstances ALL = new SpareInstances(Integer.MAX_VALUE, Set.of());

    static SpareInstances of(SchedulerCore core, PathId id, DisruptionBudget budget) {
        RunSpec app = core.runSpec(id).orElse(null);
        if (app == null) {
            return ALL;
        }
        Split split = core.split(id).orElse(null);
        if (split == null
                && budget.minServing(app) == 0
                && !app.hasHealthChecks()
                && core.instances().counts(id).ending() == 0) {
            return ALL; // batch work has many instances, which change all the time
        }
        List<Instance> all = core.instances(id);
        List<RunSpec> history = core.trees().versions(id);
        if (split == null) {
            return of(app.withInstances(ScaleRules.wanted(app, all)), all, history, budget);
        }
        SpareInstances old = of(
                split.old().withInstances(split.wantedOld()),
                all.stream().filter(one -> !split.isNew(one)).toList(),
                history,
                budget);
        SpareInstances fresh = of(
                app.withInstances(split.wantedNew(app.instances())),
                all.stream().filter(split::isNew).toList(),
                history,
                budget);
        return new SpareInstances(
                Math.min(old.serving, fresh.serving),
                Stream.concat(old.idle.stream(), fresh.idle.stream()).collect(Collectors.toSet()));
    }

    private static SpareInstances of(
            RunSpec app, List<Instance> instances, List<RunSpec> history, DisruptionBudget budget) {
        int minimum = budget.minServing(app);
        int serving = 0;
        List<Instance> others = new ArrayList<>();
        Set<TaskId> idle = new HashSet<>();
        for (Instance instance : instances) {
            boolean stays = instance.isActive()
                    && !instance.isMoving()
                    && !instance.condition().isUnreachable();
            if (instance.isToBeKilled()) {
                idle.addAll(instance.taskIds());
            } else if (stays && Serving.isServing(instance.definitionIn(history).orElse(app), instance)) {
                serving++;
            } else if (stays) {
                others.add(instance);
            }
        }
        others.stream()
                .sorted(Comparator.comparing(Serving::isUnhealthy))
                .skip(Math.max(0, minimum - serving))
                .forEach(instance -> idle.addAll(instance.taskIds()));
        return new SpareInstances(minimum == 0 ? Integer.MAX_VALUE : Math.max(0, serving - minimum), idle);
    }
}
