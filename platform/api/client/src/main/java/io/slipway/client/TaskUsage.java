package io.slipway.client;

import io.slipway.client.json.Json;

/**
 * What a running task uses, as its agent has measured it.
 *
 * @param json an element of the agent's {@code /monitor/statistics}
 */
public record TaskUsage(Json json) {
    /** The id of the task. */
    public String taskId() {
        return json.get("source").text("");
    }

    /** The CPUs that it has used on average since an earlier measurement. */
    public double cpusSince(TaskUsage earlier) {
        double seconds = figure("timestamp") - earlier.figure("timestamp");
        return seconds <= 0 ? 0 : Math.max(0, cpuSeconds() - earlier.cpuSeconds()) / seconds;
    }

    private double cpuSeconds() {
        return figure("cpus_user_time_secs") + figure("cpus_system_time_secs");
    }

    /** The CPUs that it has asked for. */
    public double cpusLimit() {
        return figure("cpus_limit");
    }

    /** Its resident memory. */
    public long memoryBytes() {
        return (long) figure("mem_rss_bytes");
    }

    /** Above this it is killed. */
    public long memoryLimitBytes() {
        return (long) figure("mem_limit_bytes");
    }

    /** The number of its processes; in a container with an image also threads. */
    public long processes() {
        return (long) figure("processes");
    }

    private double figure(String name) {
        return json.at("statistics", name).decimal(0);
    }
}
