package io.slipway.scheduler.snapshot;

import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.AppHealthCheck;
import io.slipway.marathonapi.CheckResult;
import io.slipway.marathonapi.Health;
import io.slipway.marathonapi.ReadinessResult;
import io.slipway.marathonapi.Task;
import io.slipway.marathonapi.TaskFailure;
import io.slipway.mesosapi.CheckResults;
import io.slipway.mesosapi.HealthReport;
import io.slipway.mesosapi.TaskState;
import io.slipway.resources.Value;
import io.slipway.scheduler.instance.Condition;
import io.slipway.scheduler.instance.Failure;
import io.slipway.scheduler.instance.Instance;
import io.slipway.scheduler.instance.InstanceId;
import io.slipway.scheduler.instance.Run;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Converts instances and failures to the API's form. */
public final class TaskViews {
    private static final Pattern IPV4 = Pattern.compile("\\d{1,3}(\\.\\d{1,3}){3}");

    private TaskViews() {}

    /** @param instance has a task */
    public static Task task(Instance instance, @Nullable AppDefinition app, List<Failure> failures, Instant now) {
        Run run = instance.placed();
        return new Task(
                instance.taskId().value(),
                instance.app(),
                run.hostname(),
                state(instance).name(),
                run.role(),
                hostPorts(run),
                app == null ? List.of() : app.servicePorts(),
                addresses(run),
                run.agentId().value(),
                run.stagedAt(),
                run.startedAt(),
                instance.version(),
                instance.configVersion(),
                health(instance, run, app, now),
                run.volumes().stream()
                        .map(volume -> new Task.LocalVolume(
                                instance.app(), volume.containerPath(), volume.persistenceId(), volume.persistenceId()))
                        .toList(),
                attribute(run, "region"),
                attribute(run, "zone"),
                instance.index(),
                run.message(),
                failures.stream()
                        .filter(failure -> isOf(instance, failure))
                        .map(TaskViews::failure)
                        .toList(),
                instance.isPaused(),
                instance.condition().isUnreachable() ? instance.since() : null,
                checkResult(run),
                app == null ? "stopping" : InstanceState.of(app, instance).word(app));
    }

    private static @Nullable CheckResult checkResult(Run run) {
        CheckResults.Check check = run.checks().check();
        return check == null ? null : new CheckResult(check.kind().name().toLowerCase(Locale.ROOT), check.code());
    }

    /** The results of the instances that run the present definition. */
    static List<ReadinessResult> readiness(AppDefinition app, List<Instance> instances) {
        List<ReadinessResult> results = new ArrayList<>();
        for (Instance instance : app.readinessChecks().isEmpty() ? List.<Instance>of() : instances) {
            CheckResults.Readiness found = instance.condition() == Condition.RUNNING
                    ? instance.placed().checks().readiness()
                    : null;
            if (found != null
                    && instance.configVersion().equals(app.versionInfo().lastConfigChangeAt())) {
                CheckResults.Response last = found.response();
                results.add(new ReadinessResult(
                        app.readinessChecks().get(0).name(),
                        instance.taskId().value(),
                        found.ready(),
                        last == null
                                ? null
                                : new ReadinessResult.Response(last.status(), last.contentType(), last.body())));
            }
        }
        return results;
    }

    /**
     * An instance is shown as killing before its agent has received the kill, so that clients stop sending it new
     * requests.
     */
    private static TaskState state(Instance instance) {
        return instance.isToBeKilled() && !instance.condition().isUnreachable()
                ? TaskState.TASK_KILLING
                : instance.condition().taskState();
    }

    private static boolean isOf(Instance instance, Failure failure) {
        return InstanceId.ofTask(failure.taskId())
                .filter(ref -> ref.instance().equals(instance.id()))
                .isPresent();
    }

    private static List<Health> health(Instance instance, Run run, @Nullable AppDefinition app, Instant now) {
        HealthReport report = run.health();
        Boolean healthy = run.healthy();
        if (report != null) {
            // A report about another version says nothing about the interval of this health check.
            List<AppHealthCheck> checks = app != null
                            && instance.condition() == Condition.RUNNING
                            && instance.configVersion().equals(app.versionInfo().lastConfigChangeAt())
                    ? app.healthChecks()
                    : List.of();
            return report.each().stream()
                    .map(one -> new Health(
                            one.alive(),
                            one.consecutiveFailures(),
                            one.firstSuccess(),
                            one.check() < checks.size()
                                    ? lastSuccess(one, checks.get(one.check()), now)
                                    : one.lastSuccess(),
                            one.lastFailure(),
                            one.lastFailureCause(),
                            instance.id().value()))
                    .toList();
        }
        return healthy == null
                ? List.of()
                : List.of(new Health(
                        healthy, 0, null, null, null, null, instance.id().value()));
    }

    /**
     * Agents report changes, not every success. Without a reported failure, the check has succeeded in every interval
     * since.
     */
    private static @Nullable Instant lastSuccess(HealthReport report, AppHealthCheck check, Instant now) {
        Instant last = report.lastSuccess();
        if (last == null || !report.alive() || now.isBefore(last)) {
            return last;
        }
        long intervalMs = Math.max(1, check.intervalSeconds()) * 1000L;
        return last.plusMillis(Duration.between(last, now).toMillis() / intervalMs * intervalMs);
    }

    private static @Nullable String attribute(Run run, String name) {
        Value value = run.attributes().values().get(name);
        return value == null ? null : value.toString();
    }

    static TaskFailure failure(Failure failure) {
        return new TaskFailure(
                failure.app(),
                failure.taskId().value(),
                failure.state().name(),
                failure.message(),
                failure.host(),
                failure.version(),
                failure.timestamp(),
                failure.agentId() == null ? null : failure.agentId().value(),
                failure.reason() == null ? null : failure.reason().name(),
                failure.exitCode());
    }

    /** The address of a task's container, or else that of its host, if the host's name is an IP address. */
    public static List<Task.IpAddress> addresses(Run run) {
        String address = run.address().isEmpty() ? run.hostname() : run.address();
        return IPV4.matcher(address).matches() ? List.of(new Task.IpAddress(address, "IPv4")) : List.of();
    }

    /** The task's ports on its host, without ports that exist only in its container. */
    public static List<Integer> hostPorts(Run run) {
        return run.ports().isEmpty()
                ? List.of()
                : run.ports().stream().filter(port -> port > 0).toList();
    }
}
