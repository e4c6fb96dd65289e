package io.slipway.universe.jenkins.pool;

import io.slipway.runtime.codes.WaitReason;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The state of a pool at one point in time, for the API. */
public record PoolStatus(
        List<ControllerStatus> controllers,
        List<TemplateStatus> templates,
        List<AgentStatus> agents,
        Map<String, Waits> waits,
        Map<String, SavedState.Usage> jobs,
        List<Broken> broken) {

    /**
     * A controller and its queue.
     *
     * @param contacted false until it has responded or failed for the first time
     * @param problem why it is unreachable; null if it is reachable
     */
    public record ControllerStatus(
            String name, boolean contacted, @Nullable String problem, List<Waiting> queue) {}

    /**
     * A build in the queue.
     *
     * @param label its label expression; empty for any node, null if unknown
     * @param servedBy the template that is used for it; null if there is none
     * @param waitsFor why it has no agent yet; null if one is free or starting
     */
    public record Waiting(
            QueueItem item,
            @Nullable String label,
            @Nullable String servedBy,
            @Nullable WaitReason waitsFor) {
        /** The sentence of {@code waitsFor}. */
        public @Nullable String reason() {
            return waitsFor == null ? null : waitsFor.message();
        }
    }

    /** @param problem why its agents fail; null if there is none */
    public record TemplateStatus(
            Template template, int running, @Nullable String problem) {}

    /** One agent. */
    public record AgentStatus(
            String name,
            String controller,
            String template,
            State state,
            Instant since,
            @Nullable String agentId,
            @Nullable String host,
            @Nullable String problem,
            @Nullable String build,
            String task) {}

    /**
     * An agent that ended during a build.
     *
     * @param builds its builds at that time
     * @param agentId the cluster's agent with its log; null if unknown
     * @param why the message of the cluster, for example that it ran out of memory
     */
    public record Broken(
            String agent,
            String template,
            List<String> builds,
            Instant when,
            @Nullable String agentId,
            String why) {}

    /** The state of an agent. */
    public enum State {
        REQUESTED,
        STARTING,
        CONNECTING,
        IDLE,
        BUSY,
        DRAINING,
        LOST
    }

    /** How long the last builds waited for a node, in seconds. */
    public record Waits(int count, double p50, double p95) {}
}
