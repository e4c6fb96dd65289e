package io.slipway.history.measure;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.slipway.json.JsonCodec;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** One answer of an agent's {@code /monitor/statistics}. Not every agent can measure its machine. */
public record AgentReading(
        Map<String, Statistics> tasks, @Nullable Machine machine) {
    /** @param timestamp in seconds, by the agent's clock */
    public record Statistics(
            double timestamp,
            @JsonProperty("cpus_user_time_secs") double userSeconds,
            @JsonProperty("cpus_system_time_secs") double systemSeconds,
            @JsonProperty("mem_rss_bytes") long residentBytes,
            @JsonProperty("mem_shared_bytes") long sharedBytes,
            @JsonProperty("mem_limit_bytes") long limitBytes,
            int processes) {
        /** An engine that fails gives zeros, which must not count as idle. */
        boolean isReal() {
            return residentBytes > 0 || processes > 0;
        }

        double cpuSeconds() {
            return userSeconds + systemSeconds;
        }
    }

    /** Ticks are of all processors, since the machine started. */
    public record Machine(long busyTicks, long ticks, long memoryUsedBytes, long memoryBytes) {}

    record Entry(
            @Nullable String source,
            @Nullable Statistics statistics,
            @Nullable Machine machine) {}

    /** @throws io.slipway.json.JsonException if it is no such answer */
    public static AgentReading parse(byte[] json) {
        Map<String, Statistics> tasks = new HashMap<>();
        Machine machine = null;
        for (Entry entry : JsonCodec.PLAIN.read(json, Entry[].class)) {
            if (entry.source() != null && entry.statistics() != null) {
                tasks.put(entry.source(), entry.statistics());
            } else if (entry.machine() != null) {
                machine = entry.machine();
            }
        }
        return new AgentReading(tasks, machine);
    }

    /** The CPUs that a task has used since the reading of some seconds before; NaN if that does not tell. */
    double cpus(String task, @Nullable AgentReading before, long seconds) {
        Statistics present = tasks.get(task);
        if (before == null || present == null) {
            return Double.NaN;
        }
        Statistics earlier = before.tasks.get(task);
        if (earlier == null) {
            return present.cpuSeconds() / seconds;
        }
        double elapsed = present.timestamp() - earlier.timestamp();
        return earlier.isReal() && elapsed > 0
                ? Math.max(0, present.cpuSeconds() - earlier.cpuSeconds()) / elapsed
                : Double.NaN;
    }
}
