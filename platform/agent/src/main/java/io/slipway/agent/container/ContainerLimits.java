package io.slipway.agent.container;

import io.slipway.mesosapi.TaskOptions;
import io.slipway.resources.Resources;
import io.slipway.resources.Revocable;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * The resource limits of a container.
 *
 * @param cpuMilli its share, in thousandths of a processor
 * @param memoryBytes bytes of memory; 0 for no limit
 * @param cpuCapMilli the most that it may use of the processors, 0 for any amount; null for what the agent's settings
 *     say
 * @param borrowed whether it only gets processor time that nobody else wants, and is the first that the kernel kills
 */
public record ContainerLimits(
        long cpuMilli, long memoryBytes, @Nullable Long cpuCapMilli, boolean borrowed) {
    private static final long MIN_MEMORY_MIB = 32;
    private static final long MIB = 1 << 20;
    private static final long MIN_QUOTA_US = 1000;

    /** The period of {@link #cpuQuotaUs}. */
    public static final long CPU_PERIOD_US = 100_000;

    /** Limits that follow from the resources alone. */
    public ContainerLimits(long cpuMilli, long memoryBytes) {
        this(cpuMilli, memoryBytes, null, false);
    }

    /** Those of a task. */
    public static ContainerLimits of(Resources given, TaskOptions options) {
        Resources resources = Revocable.plain(given);
        Double mem = options.memLimit();
        Double cpus = options.cpuLimit();
        long memoryMib = mem == null ? resources.milli(Resources.MEM) / 1000 : finite(mem, 1);
        return new ContainerLimits(
                resources.milli(Resources.CPUS),
                memoryMib == 0 ? 0 : Math.max(MIN_MEMORY_MIB, memoryMib) * MIB,
                cpus == null ? null : finite(cpus, 1000),
                Revocable.isIn(given));
    }

    /** More than any machine has is no limit, and the kernel would refuse it. */
    private static long finite(double limit, int factor) {
        return limit * factor > Integer.MAX_VALUE ? 0 : Math.round(limit * factor);
    }

    /**
     * The processor time that it may use in a period; empty for any.
     *
     * @param capCpu whether the agent limits tasks to their share
     */
    public OptionalLong cpuQuotaUs(boolean capCpu) {
        boolean capped = cpuCapMilli == null ? capCpu : cpuCapMilli > 0;
        long milli = cpuCapMilli == null ? cpuMilli : cpuCapMilli;
        return capped ? OptionalLong.of(Math.max(MIN_QUOTA_US, milli * CPU_PERIOD_US / 1000)) : OptionalLong.empty();
    }
}
