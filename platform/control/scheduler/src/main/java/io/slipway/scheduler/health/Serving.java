package io.slipway.scheduler.health;

import io.slipway.marathonapi.RunSpec;
import io.slipway.scheduler.instance.Condition;
import io.slipway.scheduler.instance.Instance;
import io.slipway.scheduler.instance.Run;

/** Whether instances serve, that is, can do their work. */
public final class Serving {
    private Serving() {}

    /** Whether the instance {@link #isHealthy is healthy} and, if it has a readiness check, has passed it. */
    public static boolean isServing(RunSpec app, Instance instance) {
        return isHealthy(app, instance) && instance.placed().checks().isReady();
    }

    /** Whether the instance runs its own task and, if the app has a health check, passes it. */
    public static boolean isHealthy(RunSpec app, Instance instance) {
        Run run = instance.run();
        return instance.condition() == Condition.RUNNING
                && run != null
                && !instance.isToBeKilled()
                && !instance.isPaused()
                && (!app.hasHealthChecks() || Boolean.TRUE.equals(run.healthy()));
    }

    /** Whether the instance fails its health check. */
    public static boolean isUnhealthy(Instance instance) {
        Run run = instance.run();
        return run != null && Boolean.FALSE.equals(run.healthy());
    }
}
