package io.slipway.mesosapi;

import java.util.List;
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
 * @param files its config files
 */
public record TaskOptions(
        @Nullable CheckInfo check,
        @Nullable ReadinessInfo readiness,
        @Nullable Double cpuLimit,
        @Nullable Double memLimit,
        boolean terminal,
        LinuxInfo linux,
        List<TaskFile> files) {
    /** None of them. */
    public static final TaskOptions NONE = new TaskOptions(null, null, null, null, false, LinuxInfo.NONE);

    /** Copies the list. */
    public TaskOptions {
        files = List.copyOf(files);
    }

    /** Options without files. */
    public TaskOptions(
            @Nullable CheckInfo check,
            @Nullable ReadinessInfo readiness,
            @Nullable Double cpuLimit,
            @Nullable Double memLimit,
            boolean terminal,
            LinuxInfo linux) {
        this(check, readiness, cpuLimit, memLimit, terminal, linux, List.of());
    }

    /** The same with these files. */
    public TaskOptions withFiles(List<TaskFile> others) {
        return others.equals(files)
                ? this
                : new TaskOptions(check, readiness, cpuLimit, memLimit, terminal, linux, others);
    }
}
