package io.slipway.cli.app;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.client.App;
import io.slipway.client.Logs;
import io.slipway.deploy.watch.Apps;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Shows the output of an app's tasks. */
@Command(
        name = "log",
        aliases = "logs",
        description = {
            "Shows the latest output of its tasks, or of the last failed one if none is left.",
            "--since, --until and --grep search all its tasks, also ended ones, and their rotated files."
        },
        footer = {
            "%nExamples:",
            "  slipway ${PARENT-COMMAND-NAME} log /shop/cart",
            "  slipway ${PARENT-COMMAND-NAME} log /shop/cart -f --stderr",
            "  slipway ${PARENT-COMMAND-NAME} log /shop/cart --since 2h --grep 'ERROR|timed out'",
            "  slipway ${PARENT-COMMAND-NAME} log /shop/cart --instance 0 -n 200"
        })
public final class AppLog extends ApiCommand {
    @Parameters(index = "0", paramLabel = "ID", description = "Id of the ${PARENT-COMMAND-NAME}.")
    private String id = "";

    @Parameters(index = "1", arity = "0..1", paramLabel = "CONTAINER", description = "The same as --container.")
    private String container = "";

    @Mixin
    private TaskChoice choice = new TaskChoice();

    @Mixin
    private OutputOptions options = new OutputOptions();

    AppLog(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        if (!container.isEmpty()) {
            choice.chooseContainer(container);
        }
        OutputView view = new OutputView(context(), client(), options, noun().equals("pod") ? 50 : 20);
        Optional<Deployed> present = noun().equals("pod") ? Optional.empty() : Deployed.find(client(), id);
        if (present.isEmpty() && Apps.isGroup(client(), id)) {
            view.search(
                    Logs.Search.ofGroup(Apps.absolute(id))
                            .with("task", choice.task())
                            .with("container", choice.container()),
                    json(),
                    () -> {});
            return;
        }
        if (options.searches()
                || present.filter(one -> one.tasks().isEmpty() && new App(one.json()).ended() > 0)
                        .isPresent()) {
            search(view);
            return;
        }
        Deployed found = present.orElseGet(() -> Deployed.get(client(), noun(), id));
        Predicate<String> chosen = choice.of(found);
        List<OutputView.Source> sources = sources(found, chosen);
        if (sources.isEmpty() && !options.follows()) {
            throw new CommandException(
                    "there is no task" + choice.quoted() + " of " + found.id() + " to show; 'slipway " + found.noun()
                            + " status " + found.id() + "' shows its state, and --since 1d searches ended tasks.");
        }
        if (json()) {
            terminal().json(view.json(sources));
        } else {
            view.show(
                    sources,
                    () -> Deployed.find(client(), found.id())
                            .map(now -> sources(now, chosen))
                            .orElse(List.of()));
        }
    }

    /** It also finds the output of what has been removed. */
    private void search(OutputView view) {
        String start = choice.task().isEmpty()
                ? ""
                : Deployed.find(client(), id)
                        .map(found -> found.taskIdStart(choice.task()))
                        .orElseGet(() -> OutputView.idStart(id, choice.task()));
        view.search(
                Logs.Search.ofApp(id).with("task", start).with("container", choice.container()),
                json(),
                () -> choice.of(Deployed.get(client(), noun(), id)));
    }

    /** The present tasks. Also the last failed one if there is none, or all known failed ones if a task is chosen. */
    private List<OutputView.Source> sources(Deployed found, Predicate<String> chosen) {
        Map<String, OutputView.Source> sources = new LinkedHashMap<>();
        found.tasks().stream()
                .filter(one -> !one.agentId().isEmpty())
                .forEach(one -> sources.put(one.id(), new OutputView.Source(one.agentId(), one.id(), "", false)));
        boolean byId = !choice.task().matches("\\d{0,3}");
        if (sources.isEmpty() || byId) {
            found.failures().stream()
                    .filter(failure -> !failure.agentId().isEmpty())
                    .limit(byId ? Integer.MAX_VALUE : 1)
                    .forEach(failure -> sources.putIfAbsent(
                            failure.taskId(),
                            new OutputView.Source(failure.agentId(), failure.taskId(), "", !options.follows())));
        }
        return sources.values().stream()
                .filter(source -> chosen.test(source.taskId()))
                .toList();
    }
}
