package io.slipway.mesosapi.agent;

import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.TaskId;
import java.time.Duration;

/**
 * What a task really uses. An executor's figures include its tasks, which have none of their own.
 *
 * @param cpus the average of about the last five minutes
 * @param cpusPeak the highest average of about a minute
 * @param mem MiB of resident memory, the average of about the last five minutes
 * @param memPeak the most MiB
 * @param observed the time that the peaks are of: since the start of the task or of the agent's process
 */
public record TaskUsage(
        FrameworkId frameworkId,
        TaskId taskId,
        double cpus,
        double cpusPeak,
        double mem,
        double memPeak,
        Duration observed) {}
