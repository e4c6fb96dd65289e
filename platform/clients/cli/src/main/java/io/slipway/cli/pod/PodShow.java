package io.slipway.cli.pod;

import io.slipway.cli.app.PodReport;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.cli.terminal.Format;
import io.slipway.cli.terminal.State;
import io.slipway.cli.terminal.Table;
import io.slipway.client.Pod;
import io.slipway.client.PodInstance;
import io.slipway.client.json.Json;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows the instances of a pod. */
@Command(
        name = "show",
        description = {"Shows the containers of each instance of a pod, and why instances do not run."},
        footer = {
            "%nExamples:",
            "  slipway pod show /shop/cart",
            "  slipway pod show /shop/cart --definition > cart.json"
        })
final class PodShow extends ApiCommand {
    @Parameters(index = "0", paramLabel = "POD", description = "Id of the pod.")
    private String id = "";

    @Option(names = "--definition", description = "Print only the definition, as JSON.")
    private boolean definition;

    PodShow(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        Pod pod = PodLookup.get(client(), id);
        if (json() || definition) {
            terminal().json(definition ? pod.definition() : pod.json());
            return;
        }
        terminal().line(pod.id() + ": " + pod.running() + " of " + Format.count(pod.wanted(), "instance") + " running");
        Table table = new Table("INSTANCE", "HOST", "CONTAINER", "STATE", "FOR", "PORTS");
        for (PodInstance instance : pod.instanceList()) {
            for (Json container : instance.containers()) {
                table.row(
                        instance.id(),
                        instance.host(),
                        container.get("name").text(""),
                        state(container),
                        Format.since(container.get("statusSince").text(""), now()),
                        ports(container));
            }
        }
        if (pod.instanceList().stream()
                .anyMatch(instance -> !instance.containers().isEmpty())) {
            table.print(terminal());
        }
        PodReport.obstacles(client(), pod).forEach(terminal()::line);
    }

    private static State state(Json container) {
        String state = container.get("status").text("").replace("TASK_", "").toLowerCase(Locale.ROOT);
        Optional<Boolean> healthy = container.get("conditions").items().stream()
                .filter(condition -> condition.get("name").text("").equals("healthy"))
                .map(condition -> condition.get("value").text("").equals("true"))
                .findFirst();
        return switch (state) {
            case "running" ->
                State.of(
                        healthy.orElse(true),
                        healthy.map(is -> is ? "healthy" : "unhealthy").orElse(state));
            case "finished" -> State.of(true, state);
            case "staging", "starting", "killing" -> State.pending(state);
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
