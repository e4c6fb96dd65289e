package io.slipway.client;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.slipway.client.json.JsonRecord;
import io.slipway.client.json.OmitEmpty;
import io.slipway.client.json.WriteNulls;
import io.slipway.http.Headers;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The pool that provides build agents for Jenkins: {@code /service/<name>/v1}. Thread-safe. */
public final class AgentPool {
    private final ApiClient api;
    private final String base;

    AgentPool(ApiClient api, String service) {
        this.api = api;
        this.base = Paths.below("/service", service) + "/v1";
    }

    /**
     * The state of a pool.
     *
     * @param waits how long the last builds waited for a node, by label
     */
    public record Status(
            List<Controller> controllers,
            List<TemplateStatus> templates,
            List<Agent> agents,
            Map<String, Waits> waits,
            List<BrokenAgent> broken,
            List<JobUsage> jobs)
            implements JsonRecord {}

    /**
     * A controller and its queue.
     *
     * @param contacted false until it has responded or failed for the first time
     */
    @WriteNulls
    public record Controller(
            String name,
            Optional<String> url,
            boolean reachable,
            Optional<String> problem,
            List<QueuedBuild> queue,
            boolean contacted) {}

    /**
     * A build in the queue.
     *
     * @param why the controller's reason for the wait
     * @param servedBy the template that is used for it
     * @param reason the pool's own reason, which has a {@code code}
     */
    @WriteNulls
    public record QueuedBuild(
            long id,
            String job,
            Optional<String> label,
            Instant since,
            Optional<String> why,
            boolean buildable,
            @JsonProperty("served_by") Optional<String> servedBy,
            Optional<String> reason,
            @OmitEmpty Optional<String> code) {}

    /**
     * A kind of agent.
     *
     * @param mem like the disk, in MiB
     */
    @WriteNulls
    public record Template(
            String name,
            List<String> labels,
            double cpus,
            long mem,
            long disk,
            int minimum,
            int maximum,
            @JsonProperty("idle_minutes") double idleMinutes,
            @JsonProperty("one_shot") boolean oneShot,
            int executors,
            Optional<Integer> priority,
            boolean revocable,
            int weight)
            implements JsonRecord {}

    /** A template with the number of its agents, and why they fail. */
    @WriteNulls
    public record TemplateStatus(@JsonUnwrapped Template template, int running, Optional<String> problem) {}

    /** The request that changes the numbers of a template's agents. */
    public record Limits(Optional<Integer> minimum, Optional<Integer> maximum) implements JsonRecord {}

    /** One agent, with the job that it builds. */
    @WriteNulls
    public record Agent(
            String name,
            String controller,
            String template,
            String state,
            Instant since,
            Optional<String> task,
            Optional<String> node,
            Optional<String> problem,
            Optional<String> job)
            implements JsonRecord {}

    /** The waits of some builds, in seconds. */
    public record Waits(
            int count,
            @JsonProperty("p50_seconds") double p50Seconds,
            @JsonProperty("p95_seconds") double p95Seconds) {}

    /** An agent that ended during these builds. */
    public record BrokenAgent(String agent, String template, Instant when, String why, List<String> builds) {}

    /** What the builds of a job have used. */
    public record JobUsage(
            String job,
            long builds,
            @JsonProperty("cpu_seconds") double cpuSeconds) implements JsonRecord {}

    /** Controllers with their queues, templates, agents, wait reasons and jobs. */
    public Status status() {
        return api.get(base + "/status", Status.class);
    }

    /** Sets the minimum and maximum number of agents of a template. Returns the template. */
    public Template scale(String template, Optional<Integer> minimum, Optional<Integer> maximum) {
        return api.send(
                "PUT",
                base + "/templates/" + Paths.segment(template),
                new Limits(minimum, maximum).json(),
                Template.class);
    }

    /**
     * Reads the output of an agent's task.
     *
     * @param stream {@code stdout} or {@code stderr}
     * @param offset the first byte to read
     * @return the bytes from the offset; empty at the end
     */
    public byte[] log(String agent, String stream, long offset) {
        String path = base + "/agents/" + Paths.segment(agent) + "/log?stream=" + stream + "&offset=" + offset;
        return api.call(ApiClient.request("GET", path, Headers.of("Accept", "text/plain"), new byte[0]))
                .body();
    }
}
