package io.slipway.cli.pod;

import io.slipway.cli.app.LogOptions;
import io.slipway.cli.app.LogTail;
import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.client.Pod;
import io.slipway.client.PodInstance;
import io.slipway.client.json.Json;
import io.slipway.runtime.text.EscapedText;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows the output of a pod's containers. */
@Command(
        name = "log",
        aliases = "logs",
        description = {"Shows the latest output of a pod's containers, or of the last failed one if none is left."},
        footer = {"%nExamples:", "  slipway pod log /shop/cart", "  slipway pod log /shop/cart web -f --stderr"})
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

    @Option(names = "--stderr", description = "Show standard error instead of standard output.")
    private boolean stderr;

    @Mixin
    private LogOptions options = new LogOptions();

    /** By the id of the task. */
    private final Map<String, LogTail> tails = new LinkedHashMap<>();

    PodLog(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        int lines = options.lines();
        Pod pod = PodLookup.get(client(), id);
        List<String> names = pod.definition().get("containers").items().stream()
                .map(one -> one.get("name").text(""))
                .toList();
        if (container != null && !names.contains(container)) {
            throw CommandException.usage(pod.id() + " has no container '" + EscapedText.line(container) + "'; it has "
                    + String.join(", ", names) + ".");
        }
        add(pod);
        if (tails.isEmpty()) {
            pod.lastFailure().ifPresent(failure -> add(failure.agentId(), failure.taskId()));
        }
        if (tails.isEmpty() && !options.follows()) {
            throw new CommandException("there is no container of " + pod.id() + " to show; 'slipway pod show "
                    + pod.id() + "' shows its state.");
        }
        if (json()) {
            terminal()
                    .json(Json.array(tails.values().stream()
                            .map(tail -> Json.object()
                                    .with("taskId", tail.name())
                                    .with("lines", Json.texts(tail.last(lines))))
                            .toList()));
            return;
        }
        tails.values().forEach(tail -> print(tail, tail.last(lines)));
        options.follow(context(), () -> {
            client().pods().find(pod.id()).ifPresent(this::add);
            tails.values().forEach(tail -> print(tail, tail.newLines()));
        });
    }

    /** The id of a task is that of its instance, the name of its container and a number; only agents tell it. */
    private void add(Pod pod) {
        Map<String, List<String>> byAgent = new HashMap<>();
        for (PodInstance one : pod.instanceList()) {
            if (!one.agentId().isEmpty() && one.id().startsWith(instance)) {
                byAgent.computeIfAbsent(one.agentId(), client().nodes()::taskIds).stream()
                        .filter(task -> task.startsWith(one.id() + "."))
                        .forEach(task -> add(one.agentId(), task));
            }
        }
    }

    private void add(String agentId, String task) {
        boolean wanted = container == null || task.replaceFirst("\\.\\d+$", "").endsWith("." + container);
        if (wanted && !agentId.isEmpty() && task.startsWith(instance)) {
            tails.computeIfAbsent(task, key -> new LogTail(client(), agentId, task, stderr ? "stderr" : "stdout"));
        }
    }

    private void print(LogTail tail, List<String> text) {
        text.forEach(line -> terminal().line(tails.size() > 1 ? tail.name() + " | " + line : line));
    }
}
