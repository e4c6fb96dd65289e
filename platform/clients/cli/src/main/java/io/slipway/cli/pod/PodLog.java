package io.slipway.cli.pod;

import io.slipway.cli.app.OutputOptions;
import io.slipway.cli.app.OutputView;
import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.client.Logs;
import io.slipway.client.Pod;
import io.slipway.client.PodInstance;
import io.slipway.runtime.text.EscapedText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows the output of a pod's containers. */
@Command(
        name = "log",
        aliases = "logs",
        description = {
            "Shows the latest output of a pod's containers, or of the last failed one if none is left.",
            "--since, --until and --grep search all its containers, also ended ones, and their rotated files."
        },
        footer = {
            "%nExamples:",
            "  slipway pod log /shop/cart",
            "  slipway pod log /shop/cart web -f --stderr",
            "  slipway pod log /shop/cart --since 2h --grep ERROR"
        })
final class PodLog extends ApiCommand {
    @Parameters(index = "0", paramLabel = "POD", description = "Id of the pod.")
    private String id = "";

    @Parameters(index = "1", arity = "0..1", paramLabel = "CONTAINER", description = "Only show this container.")
    private @Nullable String container;

    @Option(
            names = "--instance",
            paramLabel = "INSTANCE",
            description = "Only show this instance. The beginning of its id is enough.")
    private String instance = "";

    @Mixin
    private OutputOptions options = new OutputOptions();

    PodLog(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        OutputView view = new OutputView(context(), client(), options, 50);
        instance = OutputView.idStart(id, instance);
        if (options.searches()) {
            view.search(
                    Logs.Search.ofApp(id).with("task", instance).with("container", Objects.toString(container, "")),
                    json(),
                    this::pod);
            return;
        }
        Pod pod = pod();
        List<OutputView.Source> sources = sources(pod);
        if (sources.isEmpty()) {
            pod.lastFailure()
                    .filter(failure -> !failure.agentId().isEmpty() && isWanted(failure.taskId()))
                    .ifPresent(failure -> sources.add(
                            new OutputView.Source(failure.agentId(), failure.taskId(), "", !options.follows())));
        }
        if (sources.isEmpty() && !options.follows()) {
            throw new CommandException("there is no container of " + pod.id() + " to show; 'slipway pod show "
                    + pod.id() + "' shows its state.");
        }
        if (json()) {
            terminal().json(view.json(sources));
        } else {
            view.show(
                    sources,
                    () -> client().pods().find(pod.id()).map(this::sources).orElse(List.of()));
        }
    }

    private Pod pod() {
        Pod pod = PodLookup.get(client(), id);
        List<String> names = pod.definition().get("containers").items().stream()
                .map(one -> one.get("name").text(""))
                .toList();
        if (container != null && !names.contains(container)) {
            throw CommandException.usage(pod.id() + " has no container '" + EscapedText.line(container) + "'; it has "
                    + String.join(", ", names) + ".");
        }
        return pod;
    }

    /** The id of a task is that of its instance, the name of its container and a number; only agents tell it. */
    private List<OutputView.Source> sources(Pod pod) {
        List<OutputView.Source> sources = new ArrayList<>();
        Map<String, List<String>> byAgent = new HashMap<>();
        for (PodInstance one : pod.instanceList()) {
            if (!one.agentId().isEmpty() && one.id().startsWith(instance)) {
                byAgent.computeIfAbsent(one.agentId(), client().nodes()::taskIds).stream()
                        .filter(task -> task.startsWith(one.id() + ".") && isWanted(task))
                        .distinct()
                        .forEach(task -> sources.add(new OutputView.Source(one.agentId(), task, "", false)));
            }
        }
        return sources;
    }

    private boolean isWanted(String task) {
        return task.startsWith(instance)
                && (container == null || task.replaceFirst("\\.\\d+$", "").endsWith("." + container));
    }
}
