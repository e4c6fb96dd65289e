package io.slipway.client;

import io.slipway.client.json.Json;
import java.util.Optional;

/**
 * One measurement of a node and its tasks.
 *
 * @param json the agent's {@code /monitor/statistics?machine=true}
 */
public record NodeUsage(Json json) {
    /** Empty if the task does not run. */
    public Optional<TaskUsage> task(String id) {
        return json.items().stream()
                .map(TaskUsage::new)
                .filter(one -> one.taskId().equals(id))
                .findFirst();
    }

    /** How busy all processors have been since an earlier measurement, from 0 to 1. */
    public double busySince(NodeUsage earlier) {
        long ticks = machine("ticks") - earlier.machine("ticks");
        return ticks <= 0 ? 0 : (double) (machine("busyTicks") - earlier.machine("busyTicks")) / ticks;
    }

    /** What all processes of the machine use. */
    public long memoryUsedBytes() {
        return machine("memoryUsedBytes");
    }

    /** The memory of the machine; 0 if its agent does not measure the machine. */
    public long memoryBytes() {
        return machine("memoryBytes");
    }

    private long machine(String figure) {
        return json.items().stream()
                .mapToLong(one -> one.at("machine", figure).number(0))
                .sum();
    }
}
