package io.slipway.client;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.slipway.client.json.Json;
import io.slipway.client.json.JsonRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Agents and their tasks: {@code /mesos/slaves}, {@code /mesos/api/v1} and {@code /agent/<id>/state}. Thread-safe.
 */
public final class Nodes {
    private static final String REVOKED = "/system/v1/revoked-agents";

    private final ApiClient api;

    Nodes(ApiClient api) {
        this.api = api;
    }

    /** All registered agents. */
    public List<Node> list() {
        return api.get("/mesos/slaves").get("slaves").items().stream()
                .map(Node::new)
                .toList();
    }

    /** All agents, including those that have not reconnected to a new master yet, and unreachable ones. */
    public List<Node> all() {
        Json slaves = api.get("/mesos/slaves");
        return Stream.of("slaves", "recovered_slaves", "unreachable")
                .flatMap(list -> slaves.get(list).items().stream()
                        .map(one -> list.equals("slaves") ? one : one.with("absent", absence(list))))
                .map(Node::new)
                .toList();
    }

    /**
     * Why an agent neither has nor can fetch a version of Java, and what to do; empty if it has or can.
     *
     * @param versions as in the label {@code SLIPWAY_JDK}, such as {@code 11-17}
     */
    public Optional<String> javaProblem(String agentId, String versions) {
        String bundled = new Bundles(api)
                .list().stream().flatMap(bundle -> bundle.runtimes().stream()).collect(Collectors.joining(","));
        String query = "?versions=" + Paths.segment(versions) + "&bundled=" + Paths.segment(bundled);
        return api.get("/agent/" + Paths.segment(agentId) + "/java" + query)
                .get("problem")
                .text()
                .filter(text -> !text.isEmpty());
    }

    private static String absence(String list) {
        return list.equals("unreachable") ? "unreachable" : "awaited";
    }

    /**
     * The settings for a drain.
     *
     * @param maxGrace the longest time that a task can take to end; empty for the task's own setting
     * @param deadline after this time all tasks end, even without a replacement; empty for never
     * @param maxParallel how many tasks can move at the same time; empty for the master's default
     * @param markGone whether to mark the agent as gone when all tasks have ended
     */
    public record Drain(
            Optional<Duration> maxGrace, Optional<Duration> deadline, OptionalInt maxParallel, boolean markGone) {}

    /** Starts to move all tasks away from an agent. It gets no new ones. */
    public void drain(String agentId, Drain drain) {
        drain(agentId, drain, Duration.ZERO);
    }

    /**
     * The same, but builds and runs of jobs may finish first.
     *
     * @param finishLimit after this time they are stopped; zero treats them like other tasks
     */
    public void drain(String agentId, Drain drain, Duration finishLimit) {
        Json order = agent(agentId).with("mark_gone", drain.markGone());
        if (!finishLimit.isZero()) {
            order = order.with("finish_limit", nanoseconds(finishLimit));
        }
        if (drain.maxGrace().isPresent()) {
            order = order.with("max_grace_period", nanoseconds(drain.maxGrace().get()));
        }
        if (drain.deadline().isPresent()) {
            order = order.with("deadline", nanoseconds(drain.deadline().get()));
        }
        if (drain.maxParallel().isPresent()) {
            order = order.with("max_parallel", drain.maxParallel().getAsInt());
        }
        operate("DRAIN_AGENT", "drain_agent", order);
    }

    /** The builds and runs of jobs for which a drain would wait, by the hostnames of their agents. */
    public Map<String, List<Node.Finishing>> finishing() {
        return api.get("/mesos/state").get("slaves").items().stream()
                .map(Node::new)
                .collect(Collectors.toMap(Node::hostname, Node::finishing, (one, other) -> other));
    }

    /** Allows new tasks on an agent again. Also cancels a drain. */
    public void activate(String agentId) {
        operate("REACTIVATE_AGENT", "reactivate_agent", agent(agentId));
    }

    /** Announces a restart of an agent's process, so that its tasks are not replaced if that is slow. */
    public void announceRestart(String agentId) {
        operate("AWAIT_AGENT", "await_agent", agent(agentId));
    }

    /** Reports that an announced restart is over, whether it has worked or not. */
    public void endRestart(String agentId) {
        operate("AWAIT_AGENT", "await_agent", agent(agentId).with("cancel", true));
    }

    /** Marks an agent as gone, permanently: its tasks are replaced, and end if it comes back. */
    public void remove(String agentId) {
        operate("MARK_AGENT_GONE", "mark_agent_gone", agent(agentId));
    }

    /**
     * Revokes the certificates of an agent. It can only join again with a new join token for its name. Does nothing in
     * a cluster without certificates.
     *
     * @param hostname the name of the agent
     * @return whether the cluster knew the agent
     */
    public boolean revoke(String hostname) {
        return ApiClient.unlessMissing(
                        () -> api.send("POST", REVOKED, new AgentName(Optional.of(hostname)).json(), Revocation.class)
                                .admitted())
                .orElse(false);
    }

    /** The request to revoke the certificates of an agent. */
    public record AgentName(Optional<String> name) implements JsonRecord {}

    /**
     * The response to it.
     *
     * @param admitted whether the cluster knew the agent
     */
    public record Revocation(String name, boolean admitted) {}

    /**
     * An agent whose certificates are revoked.
     *
     * @param key the fingerprint of its key; may be empty
     */
    public record RevokedAgent(
            String name,
            String key,
            @JsonProperty("revoked_at") Instant revokedAt) {}

    /** All such agents. */
    public record RevokedAgents(List<RevokedAgent> agents) {}

    /** The fingerprints of the keys whose certificates were revoked; empty in a cluster without certificates. */
    public Set<String> revokedKeys() {
        return ApiClient.unlessMissing(
                        () -> api.get(REVOKED, RevokedAgents.class).agents())
                .orElse(List.of())
                .stream()
                .map(RevokedAgent::key)
                .filter(key -> !key.isEmpty())
                .collect(Collectors.toSet());
    }

    private void operate(String type, String member, Json body) {
        Json unused = api.send(
                "POST", "/mesos/api/v1", Json.object().with("type", type).with(member, body));
    }

    private static Json agent(String agentId) {
        return Json.object().with("agent_id", Json.object().with("value", agentId));
    }

    private static Json nanoseconds(Duration duration) {
        return Json.object().with("nanoseconds", duration.toNanos());
    }

    /**
     * The sandbox folder of a running or ended task of the scheduler, for {@link Files}. The sandbox of an ended task
     * may have been deleted: then reading fails with status 404.
     */
    public Optional<String> sandbox(String agentId, String taskId) {
        return executors(agentId)
                .filter(executor -> executor.get("id").text("").equals(taskId))
                .flatMap(executor -> executor.get("directory").text().stream())
                .findFirst()
                .or(() -> ofEnded(taskId));
    }

    /** The ids of the tasks that an agent has, or has had a moment ago. */
    public List<String> taskIds(String agentId) {
        return executors(agentId).map(executor -> executor.get("id").text("")).toList();
    }

    /** Measures the machine of an agent together with its tasks. */
    public NodeUsage measure(String agentId) {
        return new NodeUsage(api.get("/agent/" + Paths.segment(agentId) + "/monitor/statistics?machine=true"));
    }

    /** Measures the running tasks of an agent. */
    public List<TaskUsage> usage(String agentId) {
        return api.get("/agent/" + Paths.segment(agentId) + "/monitor/statistics").items().stream()
                .map(TaskUsage::new)
                .toList();
    }

    private Stream<Json> executors(String agentId) {
        Json state = api.get("/agent/" + Paths.segment(agentId) + "/state");
        return Stream.of("frameworks", "completed_frameworks")
                .flatMap(name -> state.get(name).items().stream())
                .flatMap(framework -> Stream.of("executors", "completed_executors")
                        .flatMap(name -> framework.get(name).items().stream()));
    }

    /** An agent forgets a task when its end is acknowledged, but keeps the sandbox for a while at this path. */
    private Optional<String> ofEnded(String taskId) {
        String framework = new SchedulerInfo(api.get("/v2/info")).frameworkId();
        return framework.isEmpty()
                ? Optional.empty()
                : Optional.of("/framework/" + framework + "/executor/" + taskId + "/latest");
    }
}
