package io.slipway.client;

import io.slipway.client.json.Json;
import java.util.List;
import java.util.Optional;

/**
 * A pod with its instances, as returned by the scheduler.
 *
 * @param json the complete object
 */
public record Pod(Json json) {
    /** The id, such as {@code /shop/cart}. */
    public String id() {
        return json.get("id").text("");
    }

    /** The number of containers of each instance. */
    public int containers() {
        return containerList().size();
    }

    /** The requested number of instances. */
    public int instances() {
        return (int) json.at("spec", "scaling", "instances").number(1);
    }

    /** The number of instances whose containers all run, and are healthy if they have health checks. */
    public int running() {
        return (int) json.get("instances").items().stream()
                .filter(instance -> instance.get("status").text("").equals("STABLE"))
                .count();
    }

    /** The definition. */
    public Json definition() {
        return json.get("spec");
    }

    /** The instances that exist, also those that wait for an agent. */
    public List<PodInstance> instanceList() {
        return json.get("instances").items().stream().map(PodInstance::new).toList();
    }

    /** Why a container has failed last. */
    public Optional<TaskFailure> lastFailure() {
        return json.get("terminationHistory").items().stream().findFirst().map(ended -> {
            Json container =
                    ended.get("containers").items().stream().findFirst().orElse(Json.MISSING);
            return new TaskFailure(Json.object()
                    .with("appId", id())
                    .with("taskId", container.get("containerId").text(""))
                    .with("state", container.get("lastKnownState").text(""))
                    .with("slaveId", ended.get("agentId").text(""))
                    .with("message", ended.get("message").text(""))
                    .with("timestamp", ended.get("terminatedAt").text("")));
        });
    }

    /** How many instances it should have now: {@link #instances}, or its number of nodes if it runs on every node. */
    public int wanted() {
        return (int) json.at("coverage", "nodes").number(instances());
    }

    /** If it runs on every node: why instances keep an earlier version. */
    public List<String> behind() {
        return json.at("coverage", "behind").texts();
    }

    /** The CPUs of one instance. */
    public double cpus() {
        return sum("cpus");
    }

    /** The memory of one instance in MiB. */
    public double memMib() {
        return sum("mem");
    }

    private double sum(String resource) {
        return json.at("spec", "executorResources", resource).decimal(0)
                + containerList().stream()
                        .mapToDouble(
                                container -> container.at("resources", resource).decimal(0))
                        .sum();
    }

    private List<Json> containerList() {
        return json.at("spec", "containers").items();
    }
}
