package io.slipway.cli.app;

import io.slipway.cli.command.CommandException;
import io.slipway.client.App;
import io.slipway.client.Change;
import io.slipway.client.Pod;
import io.slipway.client.PodInstance;
import io.slipway.client.SlipwayClient;
import io.slipway.client.Task;
import io.slipway.client.TaskFailure;
import io.slipway.client.json.Json;
import io.slipway.runtime.text.EscapedText;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** A pod. */
record PodWorkload(SlipwayClient client, Pod pod) implements Deployed {
    @Override
    public String id() {
        return pod.id();
    }

    @Override
    public String noun() {
        return "pod";
    }

    /** The id of a task is that of its instance, the name of its container and a number; only agents tell it. */
    @Override
    public List<Task> tasks() {
        List<Task> ofInstances = asApp().map(App::tasks).orElse(List.of());
        Map<String, List<String>> byAgent = new HashMap<>();
        List<Task> tasks = new ArrayList<>();
        for (PodInstance instance : pod.instanceList()) {
            if (instance.agentId().isEmpty()) {
                continue;
            }
            Json shared = ofInstances.stream()
                    .filter(task -> task.id().startsWith(instance.id()))
                    .findFirst()
                    .map(Task::json)
                    .orElse(Json.object());
            for (Json container : instance.containers()) {
                String start = instance.id() + "." + container.get("name").text("") + ".";
                byAgent.computeIfAbsent(instance.agentId(), client.nodes()::taskIds).stream()
                        .filter(task -> task.startsWith(start))
                        .max(Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder()))
                        .ifPresent(task -> tasks.add(task(shared.with("id", task), instance, container)));
            }
        }
        tasks.sort(Comparator.comparingInt(Task::instanceIndex));
        return tasks;
    }

    private static Task task(Json shared, PodInstance instance, Json container) {
        List<Json> health = container.get("conditions").items().stream()
                .filter(condition -> condition.get("name").text("").equals("healthy"))
                .map(condition -> Json.object()
                        .with("alive", condition.get("value").text("").equals("true")))
                .toList();
        List<Json> ports = container.get("endpoints").items().stream()
                .map(endpoint -> endpoint.get("allocatedHostPort"))
                .filter(port -> !port.isMissing())
                .toList();
        return new Task(shared.with("container", container.get("name"))
                .with("slaveId", instance.agentId())
                .with("host", instance.host())
                .with("state", container.get("status"))
                .with("healthCheckResults", Json.array(health))
                .with("ports", Json.array(ports)));
    }

    /** @throws CommandException if the pod has no container of this name */
    void requireContainer(String name) {
        List<String> names = pod.definition().get("containers").items().stream()
                .map(one -> one.get("name").text(""))
                .toList();
        if (!names.contains(name)) {
            throw CommandException.usage(id() + " has no container '" + EscapedText.line(name) + "'; it has "
                    + String.join(", ", names) + ".");
        }
    }

    @Override
    public Json json() {
        return pod.json();
    }

    @Override
    public Json definition() {
        return pod.definition();
    }

    @Override
    public Optional<App> asApp() {
        return client.pods().findAsApp(id());
    }

    @Override
    public int instances() {
        return pod.instances();
    }

    @Override
    public Stream<Integer> earlierInstances() {
        return client.pods().versions(id()).stream().map(version -> (int)
                client.pods().version(id(), version).at("scaling", "instances").number(1));
    }

    @Override
    public List<TaskFailure> failures() {
        return pod.lastFailure().stream().toList();
    }

    @Override
    public List<String> report(Instant now, int width) {
        return PodReport.lines(client, pod, now, width);
    }

    @Override
    public Change scale(int instances, boolean force) {
        return client.pods().scale(pod, instances, force);
    }

    @Override
    public Change update(Json fields, boolean force) {
        Map<String, Json> all = new LinkedHashMap<>(pod.definition().fields());
        all.putAll(fields.fields());
        return client.pods().replace(id(), Json.object(all), force);
    }

    /** Replaces the whole definition. Without {@code scaling} in it, the number of instances stays. */
    Change replace(Json definition, boolean force) {
        Json scaling = (definition.get("scaling").isObject() ? definition : pod.definition()).get("scaling");
        return client.pods().replace(id(), definition.with("id", id()).with("scaling", scaling), force);
    }

    @Override
    public Change remove(boolean force, boolean wipe) {
        return client.pods().remove(id(), force, wipe);
    }
}
