package io.slipway.client;

import io.slipway.client.json.Json;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * An app, as returned by the scheduler; or a pod, from {@link Pods#findAsApp}.
 *
 * @param json the complete object
 */
public record App(Json json) {
    /** The id, such as {@code /shop/cart}. */
    public String id() {
        return json.get("id").text("");
    }

    /** The version that is deployed, or is being deployed. */
    public String version() {
        return json.get("version").text("");
    }

    /** The requested number of instances. */
    public int instances() {
        return (int) (isPod() ? json.at("scaling", "instances") : json.get("instances")).number(1);
    }

    /** Whether it has the definition of a pod. */
    public boolean isPod() {
        return json.get("containers").isArray();
    }

    /** How many instances it should have now: {@link #instances}, or its number of nodes if it runs on every node. */
    public int wanted() {
        return (int) json.at("coverage", "nodes").number(instances() - ended());
    }

    /** How many instances have ended, as the app allows. They are no part of {@link #wanted}. */
    public int ended() {
        return (int) json.get("instancesEnded").number(0);
    }

    /** If it runs on every node: why instances keep an earlier version. */
    public List<String> behind() {
        return json.at("coverage", "behind").texts();
    }

    /** The CPUs of one instance. */
    public double cpus() {
        return json.get("cpus").decimal(0);
    }

    /** The memory of one instance in MiB. */
    public double memMib() {
        return json.get("mem").decimal(0);
    }

    /** What the app runs, in one line: the command, the arguments, or the image. */
    public String command() {
        return json.get("cmd").text().orElseGet(() -> {
            List<String> args = json.get("args").texts();
            return args.isEmpty() ? json.at("container", "docker", "image").text("") : String.join(" ", args);
        });
    }

    public Map<String, String> labels() {
        Map<String, String> labels = new LinkedHashMap<>();
        json.get("labels").fields().forEach((key, value) -> labels.put(key, value.text("")));
        return labels;
    }

    /** The path of its service at the front door, {@code /service/NAME/}; empty if it has none. */
    public Optional<String> servicePath() {
        Map<String, String> labels = labels();
        boolean service = labels.containsKey("DCOS_SERVICE_SCHEME") && labels.containsKey("DCOS_SERVICE_PORT_INDEX");
        return Optional.ofNullable(labels.get("DCOS_SERVICE_NAME"))
                .filter(name -> service)
                .map(name -> "/service/" + name.replaceAll("^/+|/+$", "") + "/");
    }

    /** The number of tasks that are being sent to an agent or are starting. */
    public int staged() {
        return (int) json.get("tasksStaged").number(0);
    }

    /** The number of running tasks. */
    public int running() {
        return (int) json.get("tasksRunning").number(0);
    }

    /** The number of tasks whose health checks all succeed. */
    public int healthy() {
        return (int) json.get("tasksHealthy").number(0);
    }

    /** The number of tasks with a failing health check. */
    public int unhealthy() {
        return (int) json.get("tasksUnhealthy").number(0);
    }

    public boolean hasHealthChecks() {
        return !json.get("healthChecks").items().isEmpty()
                || json.get("containers").items().stream()
                        .anyMatch(container -> container.get("healthCheck").isObject());
    }

    /** Whether all instances are running, and healthy if there are health checks, and no deployment changes the app. */
    public boolean ready() {
        int enough = hasHealthChecks() ? healthy() : running();
        return enough >= wanted() && deployments().isEmpty();
    }

    /** The ids of the deployments that change the app. */
    public List<String> deployments() {
        return json.get("deployments").items().stream()
                .map(entry -> entry.get("id").text(""))
                .toList();
    }

    /** The tasks. Only available if a single app was requested. */
    public List<Task> tasks() {
        return json.get("tasks").items().stream().map(Task::new).toList();
    }

    /** The last task that failed. */
    public Optional<TaskFailure> lastFailure() {
        Json failure = json.get("lastTaskFailure");
        return failure.isObject() ? Optional.of(new TaskFailure(failure)) : Optional.empty();
    }
}
