package io.slipway.agent.lending;

import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.TaskInfo;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A task that has not ended, at one moment.
 *
 * @param age since its container started; zero before that
 * @param ending whether it is being killed
 * @param measure null if it was not measured this time, or has no container of its own
 */
public record Sample(
        FrameworkId framework,
        TaskInfo task,
        Duration age,
        boolean ending,
        @Nullable Measure measure) {
    /**
     * @param cpuSeconds processor time so far
     * @param mem MiB of resident memory
     */
    public record Measure(double cpuSeconds, double mem) {}
}
