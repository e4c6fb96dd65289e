package io.slipway.cli.app;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.client.App;
import io.slipway.client.TaskFailure;
import io.slipway.client.json.Json;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows the output of an app's tasks. */
@Command(
        name = "log",
        aliases = "logs",
        description = "Shows the latest output of an app's tasks, or of its last failed task if none is left.",
        footer = {
            "%nExamples:",
            "  slipway app log /shop/cart",
            "  slipway app log /shop/cart -f --stderr",
            "  slipway app log /shop/cart --task shop_cart.instance-5e5c... -n 200"
        })
final class AppLog extends ApiCommand {
    @Parameters(paramLabel = "APP", description = "Id of the app.")
    private String id = "";

    @Option(
            names = {"-f", "--follow"},
            description = "Keep showing new output, also of new tasks, until interrupted.")
    private boolean follow;

    @Option(names = "--stderr", description = "Show standard error instead of standard output.")
    private boolean stderr;

    @Option(
            names = "--task",
            paramLabel = "TASK",
            description = "Only show this task. The beginning of its id is enough.")
    private @Nullable String task;

    @Option(
            names = {"-n", "--lines"},
            paramLabel = "N",
            defaultValue = "20",
            description = "Number of lines to start with, for each task. Default: ${DEFAULT-VALUE}.")
    private int lines;

    AppLog(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        LogOptions.check(lines);
        App app = Apps.get(client(), id);
        Map<String, LogTail> tails = new LinkedHashMap<>();
        add(app, tails);
        if (tails.isEmpty() && !follow) {
            String wanted = task == null ? "" : " '" + task + "'";
            throw new CommandException("there is no task" + wanted + " of " + app.id()
                    + " to show; 'slipway app status " + app.id() + "' shows its state.");
        }
        if (json()) {
            terminal().json(json(tails));
            return;
        }
        tails.values().forEach(tail -> print(tail, tail.last(lines), tails.size() > 1));
        if (follow) {
            LogOptions.poll(context(), () -> {
                client().apps().find(app.id()).ifPresent(now -> add(now, tails));
                tails.values().forEach(tail -> print(tail, tail.newLines(), tails.size() > 1));
            });
        }
    }

    private void add(App app, Map<String, LogTail> tails) {
        for (Source source : sources(app)) {
            if (task == null || source.taskId.startsWith(task)) {
                tails.computeIfAbsent(
                        source.taskId,
                        taskId -> new LogTail(client(), source.agentId, taskId, stderr ? "stderr" : "stdout"));
            }
        }
    }

    private record Source(String taskId, String agentId) {}

    /**
     * The current tasks. Also the last failed one if there is none, or all failed ones that are known if one is
     * selected.
     */
    private List<Source> sources(App app) {
        List<Source> sources = new ArrayList<>();
        app.tasks().stream()
                .filter(one -> !one.agentId().isEmpty())
                .forEach(one -> sources.add(new Source(one.id(), one.agentId())));
        if (sources.isEmpty() || task != null) {
            List<TaskFailure> failures = new ArrayList<>();
            app.lastFailure().ifPresent(failures::add);
            app.tasks().forEach(one -> failures.addAll(one.lastFailures()));
            failures.stream()
                    .filter(failure -> !failure.agentId().isEmpty())
                    .limit(task == null ? 1 : Integer.MAX_VALUE)
                    .forEach(failure -> sources.add(new Source(failure.taskId(), failure.agentId())));
        }
        return sources;
    }

    private void print(LogTail tail, List<String> text, boolean named) {
        text.forEach(line -> terminal().line(named ? tail.name() + " | " + line : line));
    }

    private Json json(Map<String, LogTail> tails) {
        List<Json> all = new ArrayList<>();
        tails.values()
                .forEach(tail ->
                        all.add(Json.object().with("taskId", tail.name()).with("lines", Json.texts(tail.last(lines)))));
        return Json.array(all);
    }
}
