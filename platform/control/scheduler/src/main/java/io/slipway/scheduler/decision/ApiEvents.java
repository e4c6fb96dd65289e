package io.slipway.scheduler.decision;

import io.slipway.marathonapi.ApiEvent;
import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.AppHealthCheck;
import io.slipway.marathonapi.DeploymentInfo;
import io.slipway.marathonapi.DeploymentInfo.ActionType;
import io.slipway.marathonapi.RunSpec;
import io.slipway.mesosapi.HealthReport;
import io.slipway.mesosapi.TaskStatus;
import io.slipway.scheduler.deployment.Action;
import io.slipway.scheduler.deployment.Deployment;
import io.slipway.scheduler.instance.Condition;
import io.slipway.scheduler.instance.Instance;
import io.slipway.scheduler.instance.Run;
import io.slipway.scheduler.snapshot.TaskViews;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Builds the events of {@code /v2/events}. */
public final class ApiEvents {
    private ApiEvents() {}

    /** The condition of an instance changed to {@code condition}. */
    public static ApiEvent instanceChanged(Instance instance, Condition condition, Instant now) {
        Run run = instance.run();
        return new ApiEvent.InstanceChanged(
                instance.id().value(),
                condition.text(),
                instance.app(),
                run == null ? null : run.agentId().value(),
                run == null ? null : run.hostname(),
                instance.version(),
                now);
    }

    /** @param instance the instance before the update */
    public static ApiEvent statusUpdate(Instance instance, Run run, TaskStatus status, Instant now) {
        return new ApiEvent.StatusUpdate(
                run.agentId().value(),
                status.taskId().value(),
                status.state().name(),
                status.message(),
                instance.app(),
                run.hostname(),
                TaskViews.addresses(run),
                TaskViews.hostPorts(run),
                instance.version(),
                status.reason() == null ? null : status.reason().name(),
                status.exitCode(),
                now);
    }

    /** The health of an instance changed from {@code before} to {@code after}. */
    public static void healthChanged(DecisionBuilder builder, @Nullable RunSpec spec, Run before, Instance after) {
        AppDefinition app = app(spec);
        Run run = after.placed();
        Boolean healthy = run.healthy();
        if (!Objects.equals(before.healthy(), healthy)) {
            builder.publish(new ApiEvent.InstanceHealthChanged(
                    after.id().value(), after.app(), healthy, after.version(), builder.now()));
            if (healthy != null) {
                builder.publish(new ApiEvent.HealthStatusChanged(
                        after.app(), after.id().value(), after.version(), healthy, builder.now()));
            }
        }
        for (HealthReport report : each(app == null ? null : run.health())) {
            int failuresBefore = each(before.health()).stream()
                    .filter(one -> one.check() == report.check())
                    .mapToInt(HealthReport::consecutiveFailures)
                    .findFirst()
                    .orElse(0);
            if (app != null
                    && report.consecutiveFailures() > failuresBefore
                    && report.check() < app.healthChecks().size()) {
                builder.publish(new ApiEvent.FailedHealthCheck(
                        after.app(), after.id().value(), app.healthChecks().get(report.check()), builder.now()));
            }
        }
    }

    private static @Nullable AppDefinition app(@Nullable RunSpec spec) {
        return spec instanceof AppDefinition app ? app : null;
    }

    private static List<HealthReport> each(@Nullable HealthReport report) {
        return report == null ? List.of() : report.each();
    }

    /** An action finished: publishes that the health checks of one version were removed and those of another added. */
    public static void checksChanged(DecisionBuilder builder, Deployment deployment, Action action) {
        AppDefinition before = app(deployment.before().get(action.app()));
        AppDefinition after = app(deployment.after().get(action.app()));
        List<AppHealthCheck> old = before == null ? List.of() : before.healthChecks();
        List<AppHealthCheck> fresh = after == null ? List.of() : after.healthChecks();
        // A new app is started before it is scaled. An app that is only scaled keeps its health checks.
        if (action.type() == ActionType.ScaleApplication && (before == null || old.equals(fresh))) {
            return;
        }
        old.forEach(check -> builder.publish(new ApiEvent.RemoveHealthCheck(action.app(), builder.now())));
        if (after != null) {
            fresh.forEach(check ->
                    builder.publish(new ApiEvent.AddHealthCheck(action.app(), check, after.version(), builder.now())));
        }
    }

    static ApiEvent.Plan plan(Deployment deployment) {
        return new ApiEvent.Plan(deployment.id(), deployment.describe(), deployment.version());
    }

    static DeploymentInfo.Step currentStep(Deployment deployment) {
        return new DeploymentInfo.Step(deployment.describeCurrent());
    }
}
