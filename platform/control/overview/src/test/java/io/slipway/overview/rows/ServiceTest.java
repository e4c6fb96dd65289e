package io.slipway.overview.rows;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.VersionInfo;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.SchedulerGateway;
import io.slipway.mesosapi.TaskId;
import io.slipway.mesosapi.TaskState;
import io.slipway.mesosapi.TaskStatus;
import io.slipway.resources.Attributes;
import io.slipway.resources.Resources;
import io.slipway.runtime.collections.PersistentMap;
import io.slipway.runtime.testing.SimulatedTime;
import io.slipway.scheduler.instance.Condition;
import io.slipway.scheduler.instance.Failure;
import io.slipway.scheduler.instance.Goal;
import io.slipway.scheduler.instance.Instance;
import io.slipway.scheduler.instance.InstanceId;
import io.slipway.scheduler.instance.Run;
import io.slipway.scheduler.snapshot.SchedulerSnapshot;
import java.lang.reflect.Proxy;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The status of an app with two instances. */
class ServiceTest {
    private static final PathId ID = PathId.absolute("/cart");
    private static final Instant NOW = Instant.parse("2026-01-01T12:00:00Z");
    private static final Instant CONFIGURED = NOW.minusSeconds(3600);
    private static final RunSpec APP = AppDefinition.of(ID)
            .cmd("true")
            .build()
            .withInstances(2)
            .withVersion(CONFIGURED, VersionInfo.at(CONFIGURED));
    private static final Instance STABLE = instance(Condition.RUNNING, 600, null);

    private final List<Failure> failures = new ArrayList<>();

    private static Instance instance(Condition condition, int seconds, @Nullable Boolean healthy) {
        Instant since = NOW.minusSeconds(seconds);
        Run run = condition == Condition.SCHEDULED
                ? null
                : new Run(
                        new AgentId("a"),
                        "host",
                        "*",
                        Resources.EMPTY,
                        List.of(),
                        List.of(),
                        Attributes.NONE,
                        since,
                        since,
                        healthy,
                        null,
                        "",
                        null);
        InstanceId id = InstanceId.ofTask(new TaskId("cart.instance-e1b725f9-0162-11f2-b641-4595892efcd2._app.1"))
                .orElseThrow()
                .instance();
        return new Instance(id, ID, CONFIGURED, CONFIGURED, 0, Goal.RUNNING, condition, since, since, 1, null, run);
    }

    private void ended(TaskState state, int secondsAgo, Instant version) {
        failures.add(new Failure(
                ID,
                new TaskId("t"),
                state,
                TaskStatus.Source.SOURCE_EXECUTOR,
                null,
                "",
                1,
                null,
                "host",
                version,
                NOW.minusSeconds(secondsAgo)));
    }

    private ServiceStatus status(@Nullable ServiceStatus change, Instance... instances) {
        return service(change, instances).status();
    }

    private Service service(@Nullable ServiceStatus change, Instance... instances) {
        SchedulerGateway unused = (SchedulerGateway) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {SchedulerGateway.class}, (self, method, arguments) -> {
                    throw new AssertionError("a status needs no master");
                });
        SchedulerSnapshot snapshot = new SchedulerSnapshot(
                List.of(),
                NOW,
                List.of(),
                PersistentMap.of(),
                PersistentMap.<PathId, List<Instance>>of().with(ID, List.of(instances)),
                Map.of(ID, failures),
                List.of(),
                List.of(),
                Map.of(),
                Map.of(),
                Map.of(),
                Map.of(),
                null,
                unused,
                new SimulatedTime());
        return Service.of(snapshot, APP, change, NOW);
    }

    @Test
    void theWorstThatItsInstancesDoIsItsStatus() {
        Instance unhealthy = instance(Condition.RUNNING, 600, false);

        assertThat(status(null, STABLE, STABLE)).isEqualTo(ServiceStatus.RUNNING);
        assertThat(status(null, STABLE, instance(Condition.STAGING, 1, null))).isEqualTo(ServiceStatus.STARTING);
        assertThat(status(ServiceStatus.DEPLOYING, STABLE, instance(Condition.STAGING, 1, null)))
                .isEqualTo(ServiceStatus.DEPLOYING);
        assertThat(status(ServiceStatus.DEPLOYING, STABLE, unhealthy)).isEqualTo(ServiceStatus.DEGRADED);
        assertThat(status(ServiceStatus.DEPLOYING, STABLE, instance(Condition.SCHEDULED, 1, null)))
                .isEqualTo(ServiceStatus.WAITING);
        assertThat(status(null, unhealthy, instance(Condition.UNREACHABLE, 1, null)))
                .isEqualTo(ServiceStatus.UNAVAILABLE);
    }

    @Test
    void itFailsFromTheFirstCrashUntilItHasRecovered() {
        ended(TaskState.TASK_FAILED, 30, CONFIGURED);

        assertThat(status(null, STABLE, instance(Condition.STAGING, 1, null))).isEqualTo(ServiceStatus.FAILING);
        assertThat(status(null, STABLE, instance(Condition.RUNNING, 5, null))).isEqualTo(ServiceStatus.FAILING);
        assertThat(service(null, STABLE, instance(Condition.RUNNING, 5, null)).ready())
                .isOne();
        assertThat(status(null, STABLE, instance(Condition.RUNNING, 11, null))).isEqualTo(ServiceStatus.RUNNING);
    }

    @Test
    void aNewVersionFailsBesideStableOldInstances() {
        ended(TaskState.TASK_FAILED, 30, CONFIGURED);
        assertThat(status(ServiceStatus.RELEASING, STABLE, STABLE)).isEqualTo(ServiceStatus.RELEASING);

        ended(TaskState.TASK_FAILED, 20, CONFIGURED);
        assertThat(status(ServiceStatus.RELEASING, STABLE, STABLE)).isEqualTo(ServiceStatus.FAILING);
    }

    @Test
    void lostAgentsOldFailuresAndOldVersionsDoNotCount() {
        ended(TaskState.TASK_GONE_BY_OPERATOR, 5, CONFIGURED);
        ended(TaskState.TASK_FAILED, 121, CONFIGURED);
        ended(TaskState.TASK_FAILED, 5, CONFIGURED.minusSeconds(1));

        assertThat(status(null, STABLE, instance(Condition.SCHEDULED, 1, null))).isEqualTo(ServiceStatus.WAITING);
    }
}
