package io.slipway.scheduler.snapshot;

import io.slipway.endpoints.AppEndpoints;
import io.slipway.endpoints.Endpoint;
import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.GroupChanges;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.PersistentMap;
import io.slipway.scheduler.instance.Condition;
import io.slipway.scheduler.instance.Instance;
import io.slipway.scheduler.instance.Run;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** The endpoints of apps, computed from the instances of a snapshot. */
public final class EndpointViews {
    private EndpointViews() {}

    /**
     * Returns the endpoints of all apps in {@code after}. The cost depends only on the changes since {@code before}.
     *
     * @param apps the endpoints in {@code before}
     */
    public static PersistentMap<PathId, AppEndpoints> next(
            PersistentMap<PathId, AppEndpoints> apps, SchedulerSnapshot before, SchedulerSnapshot after) {
        Set<PathId> changed = new TreeSet<>();
        GroupChanges.between(before.root(), after.root()).apps().forEach(app -> changed.add(app.id()));
        before.instances().changesTo(after.instances(), (app, old, now) -> changed.add(app));
        PersistentMap<PathId, AppEndpoints> next = apps;
        for (PathId id : changed) {
            AppDefinition app = after.root().app(id).orElse(null);
            next = app == null
                    ? next.without(id)
                    : next.with(id, of(app, after.instances().getOrDefault(id, List.of())));
        }
        return next;
    }

    private static AppEndpoints of(AppDefinition app, List<Instance> instances) {
        return new AppEndpoints(
                app,
                () -> instances.stream()
                        .filter(EndpointViews::isEndpoint)
                        .map(instance -> endpoint(app, instance))
                        .toList());
    }

    private static boolean isEndpoint(Instance instance) {
        boolean runs = instance.condition() == Condition.RUNNING || instance.condition() == Condition.KILLING;
        return runs && (!instance.isPaused() || instance.isToBeKilled()); // then its own task still ends
    }

    private static Endpoint endpoint(AppDefinition app, Instance instance) {
        Run run = instance.placed();
        return new Endpoint(instance.taskId().value(), run.hostname(), run.ports(), state(app, instance, run));
    }

    private static Endpoint.State state(AppDefinition app, Instance instance, Run run) {
        if (instance.isToBeKilled() || instance.condition() == Condition.KILLING) {
            return Endpoint.State.STOPPING;
        }
        if (app.healthChecks().isEmpty() || Boolean.TRUE.equals(run.healthy())) {
            return run.checks().isReady() ? Endpoint.State.READY : Endpoint.State.UNCHECKED;
        }
        return run.healthy() == null ? Endpoint.State.UNCHECKED : Endpoint.State.UNHEALTHY;
    }
}
