package io.slipway.scheduler.operations;

import io.slipway.marathonapi.DeploymentInfo.ActionType;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.RunSpec;
import io.slipway.scheduler.deployment.Action;
import io.slipway.scheduler.deployment.Deployment;
import io.slipway.scheduler.deployment.Step;
import io.slipway.scheduler.instance.Instance;
import io.slipway.scheduler.state.SchedulerCore;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Makes deployments end {@linkplain Instance#isOrphan() orphans}, which no difference between two trees shows. */
final class Orphans {
    private Orphans() {}

    static boolean exist(SchedulerCore core, PathId app) {
        return core.instances(app).stream().anyMatch(Instance::isOrphan);
    }

    /** Returns a plan that stops the orphans of {@code removed}, and replaces those of apps that are defined again. */
    static Deployment ending(Deployment plan, Set<PathId> removed, SchedulerCore core) {
        List<Step> steps = new ArrayList<>();
        removed.forEach(app -> steps.add(new Step(List.of(new Action(ActionType.StopApplication, app)))));
        for (Step step : plan.steps()) {
            steps.add(new Step(step.actions().stream()
                    .map(action -> replacing(action, plan, core))
                    .toList()));
        }
        return plan.withSteps(steps);
    }

    private static Action replacing(Action action, Deployment plan, SchedulerCore core) {
        RunSpec app = plan.after().get(action.app());
        return action.type() == ActionType.ScaleApplication
                        && app != null
                        && app.instances() > 0
                        && exist(core, app.id())
                ? new Action(ActionType.RestartApplication, app.id())
                : action;
    }
}
