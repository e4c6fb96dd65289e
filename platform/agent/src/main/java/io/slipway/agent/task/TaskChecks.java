package io.slipway.agent.task;

import io.slipway.agent.check.HealthChecker;
import io.slipway.agent.check.Prober;
import io.slipway.agent.check.StatusChecks;
import io.slipway.agent.check.TaskHealth;
import io.slipway.agent.check.TeamReach;
import io.slipway.agent.checkpoint.TaskRecord;
import io.slipway.agent.container.Container;
import io.slipway.mesosapi.CheckResults;
import io.slipway.mesosapi.HealthCheck;
import io.slipway.mesosapi.HealthReport;
import io.slipway.mesosapi.KillPolicy;
import io.slipway.resources.Resources;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The health check, the readiness check and the check of one task, while it runs. Owner: the agent's loop. */
final class TaskChecks {
    private final TaskRecord record;
    private final TaskServices services;
    private final TaskMachine machine;
    private final TaskReports reports;
    private final Consumer<List<TaskAction>> perform;
    private @Nullable TaskHealth health;
    private @Nullable StatusChecks status;

    /** @param perform does what the machine decides after a result */
    TaskChecks(
            TaskRecord record,
            TaskServices services,
            TaskMachine machine,
            TaskReports reports,
            Consumer<List<TaskAction>> perform) {
        this.record = record;
        this.services = services;
        this.machine = machine;
        this.reports = reports;
        this.perform = perform;
    }

    /**
     * @param since when the grace period begins
     * @param recovered whether an earlier agent process has started the container
     * @param policy for the kill of an unhealthy task
     */
    void start(Container running, Instant since, boolean recovered, KillPolicy policy) {
        @Nullable HealthCheck check = record.task().healthCheck();
        if (check != null) {
            health = new TaskHealth(
                    check, since, machine.health(), prober(running), services.loop(), new HealthEvents(policy));
            health.start(recovered);
        }
        if (!reports.results().isEmpty()) {
            status = new StatusChecks(
                    record.task().options(), reports.results(), prober(running), services.loop(), this::checked);
            status.start(recovered);
        }
    }

    void stop() {
        if (health != null) {
            health.stop();
        }
        if (status != null) {
            status.stop();
        }
    }

    private Prober prober(Container running) {
        TeamReach reach = services.reachOf(record)
                .owning(running, services.host(), record.task().resources().ranges(Resources.PORTS)::contains);
        return services.prober().within(reach).of(services.host(), running).pausedBy(running.freezer());
    }

    private void checked(CheckResults results, String words) {
        reports.setResults(results);
        perform.accept(machine.checked(words));
    }

    private final class HealthEvents implements HealthChecker.Listener {
        private final KillPolicy policy;

        HealthEvents(KillPolicy policy) {
            this.policy = policy;
        }

        @Override
        public void changed(HealthReport report) {
            perform.accept(machine.health(report));
        }

        @Override
        public void failsEarly(String cause) {
            perform.accept(machine.checked("the health check does not pass yet: " + cause));
        }

        @Override
        public void gaveUp(HealthReport report) {
            perform.accept(machine.unhealthy(report, policy));
        }
    }
}
