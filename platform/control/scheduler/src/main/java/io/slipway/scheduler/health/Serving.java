package io.slipway.scheduler.health;

import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.template.TaskTemplate;
import io.slipway.mesosapi.HealthReport;
import io.slipway.scheduler.instance.Condition;
import io.slipway.scheduler.instance.Instance;
import io.slipway.scheduler.instance.Run;
import java.util.IntSummaryStatistics;

/** Whether instances serve, that is, can do their work. */
public final class Serving {
    private static final int TOLERATED_MAX = 100;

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

    /**
     * Whether an instance that fails a health check still gets requests, because it has passed that check before and
     * has not failed it as often as the check allows. A check that never gives up only reports, so each result counts.
     */
    public static boolean isTolerated(RunSpec app, Run run) {
        HealthReport report = run.health();
        IntSummaryStatistics limits = TaskTemplate.of(app).containers().stream()
                .flatMap(task -> task.checks().health().stream())
                .mapToInt(HealthChecks::maxFailures)
                .summaryStatistics();
        return Boolean.FALSE.equals(run.healthy())
                && report != null
                && limits.getMin() > 0
                && limits.getMax() <= TOLERATED_MAX
                && report.each().stream()
                        .allMatch(one -> one.firstSuccess() != null && one.consecutiveFailures() < limits.getMax());
    }

    /** Whether the instance fails its health check. */
    public static boolean isUnhealthy(Instance instance) {
        Run run = instance.run();
        return run != null && Boolean.FALSE.equals(run.healthy());
    }
}
