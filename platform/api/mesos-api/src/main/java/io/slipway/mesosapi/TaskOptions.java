package io.slipway.mesosapi;

import org.jspecify.annotations.Nullable;

/**
 * The parts of a task that few tasks have.
 *
 * @param check null for none
 * @param readiness null for a task that is ready when it runs
 * @param cpuLimit the most CPUs that it may use, infinity for any number; null for what the agent's settings say
 * @param memLimit the most MiB of memory that it may use, infinity for any amount; null for its resources
 * @param terminal whether it gets a pseudo-terminal
 * @param linux for a container with an image
 */
public record TaskOptions(
        @Nullable CheckInfo check,
        @Nullable ReadinessInfo readiness,
        @Nullable Double cpuLimit,
        @Nullable Double memLimit,
        boolean terminal,
        LinuxInfo linux) {
    /** None of them. */
    public static final TaskOptions NONE = new TaskOptions(null, null, null, null, false, LinuxInfo.NONE);
}
