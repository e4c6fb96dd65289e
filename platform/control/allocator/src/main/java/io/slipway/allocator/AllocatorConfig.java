package io.slipway.allocator;

import io.slipway.resources.Resources;
import java.util.Map;

/**
 * The configuration of the allocator.
 *
 * @param weights the weights of roles, above 0; the default is 1. A role of weight 2 gets twice the share
 * @param minCpusMilli an agent is offered if this much CPU or {@code minMemMilli} is free. Default 10
 * @param minMemMilli thousandths of a MiB. Default 32000
 */
public record AllocatorConfig(Map<String, Double> weights, long minCpusMilli, long minMemMilli) {
    /** The defaults of Mesos: equal weights, {@code cpus:0.01|mem:32}. */
    public static final AllocatorConfig DEFAULT = new AllocatorConfig(Map.of(), 10, 32_000);

    /** @throws IllegalArgumentException if a weight is not above 0 */
    public AllocatorConfig {
        weights = Map.copyOf(weights);
        weights.forEach((role, weight) -> {
            if (!(weight > 0)) {
                throw new IllegalArgumentException("weight of role " + role + ": " + weight + "; expected more than 0");
            }
        });
    }

    /** Whether both CPU and memory reach the minimum. */
    boolean isEnough(Resources resources) {
        return resources.milli(Resources.CPUS) >= minCpusMilli && resources.milli(Resources.MEM) >= minMemMilli;
    }

    /** Whether CPU or memory reaches the minimum. */
    boolean isUseful(Resources resources) {
        return resources.milli(Resources.CPUS) >= minCpusMilli || resources.milli(Resources.MEM) >= minMemMilli;
    }
}
