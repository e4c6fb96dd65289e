package io.slipway.universe.jenkins.pool;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The part of a pool's state that survives restarts. Must be on disk before actions that depend on it are carried out.
 *
 * @param agents all agents
 * @param limits by template: minimum and maximum that users have set
 * @param jobs by job: the usage of its builds
 */
public record SavedState(List<SavedAgent> agents, Map<String, Limits> limits, Map<String, Usage> jobs) {
    /** The state of a new pool. */
    public static final SavedState EMPTY = new SavedState(List.of(), Map.of(), Map.of());

    /** Copies the collections. */
    public SavedState {
        agents = List.copyOf(agents);
        limits = Map.copyOf(limits);
        jobs = Map.copyOf(jobs);
    }

    /**
     * One agent.
     *
     * @param agentId the cluster's agent; null until the task is launched
     * @param host the name of the same machine
     * @param slot the number of its cache volume there
     * @param wasOnline whether it has ever been connected
     * @param removalReason why it is removed; null if it is not
     * @param version of its template at its launch; null if unknown
     * @param pipelines those that run on it or are expected to resume there
     * @param task the id of its task; null if that is its name
     */
    public record SavedAgent(
            String name,
            String controller,
            String template,
            @JsonProperty("made") Instant created,
            @Nullable String agentId,
            @Nullable String host,
            int slot,
            boolean wasOnline,
            @JsonProperty("leaving") @Nullable String removalReason,
            Template.@Nullable Version version,
            List<String> pipelines,
            @Nullable String task) {}

    /** The minimum and maximum number of agents of a template. */
    public record Limits(int minimum, int maximum) {}

    /** @param cpuSeconds CPUs of the agents times duration of the builds */
    public record Usage(long builds, double cpuSeconds) {}
}
