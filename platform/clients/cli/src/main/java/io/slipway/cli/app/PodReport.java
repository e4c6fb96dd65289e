package io.slipway.cli.app;

import io.slipway.cli.terminal.State;
import io.slipway.cli.terminal.Table;
import io.slipway.client.Pod;
import io.slipway.client.PodInstance;
import io.slipway.client.SlipwayClient;
import io.slipway.client.json.Json;
import io.slipway.deploy.watch.Obstacles;
import io.slipway.runtime.text.Format;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The state of a pod in words. */
public final class PodReport {
    private PodReport() {}

    /** Its containers, and what keeps it from running. */
    static List<String> lines(SlipwayClient client, Pod pod, Instant now, int width) {
        List<String> lines = new ArrayList<>();
        lines.add(pod.id() + ": " + pod.running() + " of " + Format.count(pod.wanted(), "instance") + " running");
        Table table = new Table("INSTANCE", "HOST", "CONTAINER", "STATE", "FOR", "PORTS");
        for (PodInstance instance : pod.instanceList()) {
            for (Json container : instance.containers()) {
                table.row(
                        instance.id(),
                        instance.host(),
                        container.get("name").text(""),
                        state(container),
                        Format.since(container.get("statusSince").text(""), now),
                        ports(container));
            }
        }
        if (pod.instanceList().stream()
                .anyMatch(instance -> !instance.containers().isEmpty())) {
            lines.addAll(table.lines(width));
        }
        lines.addAll(Obstacles.ofPod(client, pod));
        return lines;
    }

    private static State state(Json container) {
        Optional<Boolean> healthy = container.get("conditions").items().stream()
                .filter(condition -> condition.get("name").text("").equals("healthy"))
                .map(condition -> condition.get("value").text("").equals("true"))
                .findFirst();
        String state = Obstacles.stateOf(container.get("status").text(""), healthy);
        return switch (state) {
            case "running", "healthy", "finished" -> State.of(true, state);
            case "starting", "stopping" -> State.pending(state);
            default -> State.of(false, state);
        };
    }

    private static String ports(Json container) {
        String ports = container.get("endpoints").items().stream()
                .filter(endpoint -> !endpoint.get("allocatedHostPort").isMissing())
                .map(endpoint -> endpoint.get("name").text("") + " "
                        + endpoint.get("allocatedHostPort").number(0))
                .collect(Collectors.joining(", "));
        return ports.isEmpty() ? "-" : ports;
    }
}
