package io.slipway.agent.task;

import io.slipway.agent.container.ContainerExit;
import io.slipway.mesosapi.HealthReport;
import io.slipway.mesosapi.TaskState;
import io.slipway.mesosapi.TaskStatus.Reason;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** An action that a {@link TaskMachine} requests. */
sealed interface TaskAction {
    /** Check that the agent can run the container, choose the JDK, create the sandbox, link the volumes. */
    record Prepare() implements TaskAction {}

    /** Request the task's secrets from the master. */
    record RequestSecrets() implements TaskAction {}

    /** Fetch the task's files and its image. */
    record Fetch() implements TaskAction {}

    /** Stop fetching. */
    record CancelFetch() implements TaskAction {}

    /** Wait until all tasks of the group can be started. */
    record AwaitGroup() implements TaskAction {}

    /** Start the container. */
    record Launch() implements TaskAction {}

    /** Start the container again. */
    record Relaunch() implements TaskAction {}

    /** Report that the task runs again after this end. */
    record ReportRestart(ContainerExit exit, String cause) implements TaskAction {}

    /** Give the task to its executor. */
    record Delegate() implements TaskAction {}

    /** Stop the container, by force after {@code grace}. */
    record Stop(Duration grace) implements TaskAction {}

    /** Start the health check. */
    record StartChecks() implements TaskAction {}

    /** Stop the health check. */
    record StopChecks() implements TaskAction {}

    /**
     * Report to the framework.
     *
     * @param acknowledged whether it is sent again until the framework acknowledges it; otherwise it is sent once
     */
    record Report(
            TaskState state,
            @Nullable Reason reason,
            String message,
            @Nullable Integer exitCode,
            @Nullable HealthReport health,
            boolean acknowledged)
            implements TaskAction {}
}
