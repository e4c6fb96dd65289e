package io.slipway.endpoints;

import io.slipway.marathonapi.PathId;
import java.util.Map;

/** The newest measurement of the history, for other components. Empty unless this master leads. Thread-safe. */
public final class UsageFeed {
    private volatile Map<PathId, Usage> services = Map.of();
    private volatile Map<String, Usage> nodes = Map.of();

    /**
     * What the tasks of a service or a node use together. A figure that is not known is NaN.
     *
     * @param memoryRatio the memory of a service's fullest task, divided by its limit
     * @param latencySeconds the mean time until a response began
     */
    public record Usage(
            double cpus,
            double memoryBytes,
            double memoryRatio,
            double requestsPerSecond,
            double errorsPerSecond,
            double latencySeconds) {}

    /** By the id of an app or pod. */
    public Map<PathId, Usage> services() {
        return services;
    }

    /** By the id of an agent. */
    public Map<String, Usage> nodes() {
        return nodes;
    }

    /** Replaces all figures. */
    public void publish(Map<PathId, Usage> ofServices, Map<String, Usage> ofNodes) {
        services = Map.copyOf(ofServices);
        nodes = Map.copyOf(ofNodes);
    }
}
