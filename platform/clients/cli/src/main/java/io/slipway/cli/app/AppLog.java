package io.slipway.cli.app;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.client.App;
import io.slipway.client.Logs;
import io.slipway.client.TaskFailure;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows the output of an app's tasks. */
@Command(
        name = "log",
        aliases = "logs",
        description = {
            "Shows the latest output of an app's tasks, or of its last failed task if none is left.",
            "--since, --until and --grep search all its tasks, also ended ones, and their rotated files."
        },
        footer = {
            "%nExamples:",
            "  slipway app log /shop/cart",
            "  slipway app log /shop/cart -f --stderr",
            "  slipway app log /shop/cart --since 2h --grep 'ERROR|timed out'",
            "  slipway app log /shop/cart --task shop_cart.instance-5e5c... -n 200"
        })
final class AppLog extends ApiCommand {
    @Parameters(paramLabel = "APP", description = "Id of the app.")
    private String id = "";

    @Option(
            names = "--task",
            paramLabel = "TASK",
            description =
                    "Only show this task. The beginning of its id is enough, or its instance as the lines name it.")
    private @Nullable String task;

    @Mixin
    private OutputOptions options = new OutputOptions();

    AppLog(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        OutputView view = new OutputView(context(), client(), options, 20);
        if (options.searches()) {
            view.search(Logs.Search.ofApp(id).with("task", idStart()), json(), () -> Apps.get(client(), id));
            return;
        }
        App app = Apps.get(client(), id);
        List<OutputView.Source> sources = sources(app);
        if (sources.isEmpty() && !options.follows()) {
            String wanted = task == null ? "" : " '" + task + "'";
            throw new CommandException(
                    "there is no task" + wanted + " of " + app.id() + " to show; 'slipway app status " + app.id()
                            + "' shows its state, and --since 1d searches ended tasks.");
        }
        if (json()) {
            terminal().json(view.json(sources));
        } else {
            view.show(
                    sources,
                    () -> client().apps().find(app.id()).map(this::sources).orElse(List.of()));
        }
    }

    private String idStart() {
        return task == null ? "" : OutputView.idStart(id, task);
    }

    /**
     * The current tasks. Also the last failed one if there is none, or all failed ones that are known if one is
     * selected.
     */
    private List<OutputView.Source> sources(App app) {
        Map<String, OutputView.Source> sources = new LinkedHashMap<>();
        app.tasks().stream()
                .filter(one -> !one.agentId().isEmpty())
                .forEach(one -> sources.put(one.id(), new OutputView.Source(one.agentId(), one.id(), "", false)));
        if (sources.isEmpty() || task != null) {
            List<TaskFailure> failures = new ArrayList<>();
            app.lastFailure().ifPresent(failures::add);
            app.tasks().forEach(one -> failures.addAll(one.lastFailures()));
            failures.stream()
                    .filter(failure -> !failure.agentId().isEmpty())
                    .limit(task == null ? 1 : Integer.MAX_VALUE)
                    .forEach(failure -> sources.putIfAbsent(
                            failure.taskId(),
                            new OutputView.Source(failure.agentId(), failure.taskId(), "", !options.follows())));
        }
        return sources.values().stream()
                .filter(source -> source.taskId().startsWith(idStart()))
                .toList();
    }
}
