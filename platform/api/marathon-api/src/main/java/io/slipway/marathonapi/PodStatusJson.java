package io.slipway.marathonapi;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.resources.Resources;
import java.time.Instant;
import java.util.List;

/**
 * Writes the status of pods as JSON.
 *
 * @see <a href="https://mesosphere.github.io/marathon/api-console/index.html">Marathon v2 PodStatus</a>
 */
public final class PodStatusJson {
    private PodStatusJson() {}

    /**
     * The status.
     *
     * @param failures the last failures, newest first
     * @param now the time of the response
     */
    public static ObjectNode write(
            PodDefinition pod, List<PodInstance> instances, List<TaskFailure> failures, Instant now) {
        ObjectNode json = AppJson.object();
        json.put("id", pod.id().toString());
        json.set("spec", PodJson.write(pod));
        json.put("status", isStable(pod, instances) ? "STABLE" : "DEGRADED");
        Instant since = instances.stream()
                .map(PodInstance::statusSince)
                .max(Instant::compareTo)
                .orElse(pod.version());
        json.put("statusSince", Timestamps.format(since));
        ArrayNode list = json.putArray("instances");
        instances.forEach(instance -> list.add(instance(pod, instance, now)));
        ArrayNode history = json.putArray("terminationHistory");
        failures.forEach(failure -> history.add(termination(failure)));
        return updated(json, since, now);
    }

    private static boolean isStable(PodDefinition pod, List<PodInstance> instances) {
        long stable = instances.stream()
                .filter(instance -> instance.status() == PodInstance.Status.STABLE)
                .count();
        return (pod.isOnEveryNode() || stable == pod.instances()) && stable == instances.size();
    }

    private static ObjectNode updated(ObjectNode json, Instant changed, Instant now) {
        return json.put("lastUpdated", Timestamps.format(now)).put("lastChanged", Timestamps.format(changed));
    }

    /** One instance. */
    public static ObjectNode instance(PodDefinition pod, PodInstance instance, Instant now) {
        ObjectNode json = AppJson.object();
        json.put("id", instance.id()).put("status", instance.status().name());
        json.put("statusSince", Timestamps.format(instance.statusSince()));
        AppJson.put(json, "agentHostname", instance.host());
        AppJson.put(json, "agentId", instance.agentId());
        AppJson.put(json, "agentRegion", instance.region());
        AppJson.put(json, "agentZone", instance.zone());
        Resources resources = instance.resources();
        if (resources != null) {
            ObjectNode taken = json.putObject("resources");
            taken.set("cpus", JsonNumbers.node(resources.amount(Resources.CPUS)));
            taken.set("mem", JsonNumbers.node(resources.amount(Resources.MEM)));
            taken.set("disk", JsonNumbers.node(resources.amount(Resources.DISK)));
            taken.set("gpus", JsonNumbers.node(resources.amount(Resources.GPUS)));
        }
        ArrayNode networks = json.putArray("networks");
        if (!instance.address().isEmpty()) {
            networks.addObject().put("name", "dcos").putArray("addresses").add(instance.address());
        }
        ArrayNode containers = json.putArray("containers");
        instance.containers().forEach(container -> containers.add(container(container, now)));
        json.put("specReference", "/v2/pods" + pod.id() + "::versions/" + Timestamps.format(instance.version()));
        json.put("role", instance.role());
        return updated(json, instance.statusSince(), now);
    }

    private static ObjectNode container(PodInstance.Container container, Instant now) {
        ObjectNode json = AppJson.object().put("name", container.name()).put("status", container.state());
        json.put("statusSince", Timestamps.format(container.since()));
        AppJson.put(json, "containerId", container.containerId());
        ArrayNode endpoints = json.putArray("endpoints");
        for (PodInstance.Endpoint endpoint : container.endpoints()) {
            ObjectNode one = endpoints.addObject().put("name", endpoint.name());
            if (endpoint.hostPort() != null) {
                one.put("allocatedHostPort", endpoint.hostPort());
            }
        }
        if (container.healthy() != null) {
            json.putArray("conditions")
                    .addObject()
                    .put("name", "healthy")
                    .put("value", container.healthy().toString())
                    .put("lastChanged", Timestamps.format(container.since()))
                    .put("lastUpdated", Timestamps.format(now));
        }
        if (!container.message().isEmpty()) {
            json.put("message", container.message());
        }
        if (container.exitCode() != null) {
            json.putObject("termination").put("exitCode", container.exitCode()).put("message", container.message());
        }
        return updated(json, container.since(), now);
    }

    private static ObjectNode termination(TaskFailure failure) {
        ObjectNode json = AppJson.object();
        json.put("instanceID", failure.taskId().replaceFirst("\\.[^.]+\\.\\d+$", ""));
        json.put("terminatedAt", Timestamps.format(failure.timestamp()));
        AppJson.put(json, "agentId", failure.slaveId());
        json.putArray("containers")
                .addObject()
                .put("containerId", failure.taskId())
                .put("lastKnownState", failure.state());
        return json.put("message", failure.message());
    }
}
