package io.slipway.scheduler.instance;

import io.slipway.marathonapi.PathId;
import io.slipway.mesosapi.CheckResults;
import io.slipway.mesosapi.ContainerId;
import io.slipway.mesosapi.HealthReport;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The changes that status updates made to an instance with a task: all fields that they can change, and no others.
 *
 * @param id the instance
 * @param app its app
 * @param condition the known state
 * @param since when the condition started
 * @param startedAt when its task was first reported as running
 * @param healthy the result of its health check; null when unknown
 * @param health the details of its health check
 * @param message the last reported message
 * @param containerId its container, if known
 * @param checks the results of its other checks
 * @param address its address on the container network; empty without one
 */
public record StatusChange(
        InstanceId id,
        PathId app,
        Condition condition,
        Instant since,
        @Nullable Instant startedAt,
        @Nullable Boolean healthy,
        @Nullable HealthReport health,
        String message,
        @Nullable ContainerId containerId,
        CheckResults checks,
        String address) {

    /** Reads these fields from an instance that has a task. */
    public static StatusChange of(Instance instance) {
        Run run = instance.placed();
        return new StatusChange(
                instance.id(),
                instance.app(),
                instance.condition(),
                instance.since(),
                run.startedAt(),
                run.healthy(),
                run.health(),
                run.message(),
                run.containerId(),
                run.checks(),
                run.address());
    }
}
