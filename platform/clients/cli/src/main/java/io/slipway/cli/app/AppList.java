package io.slipway.cli.app;

import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.cli.terminal.Format;
import io.slipway.cli.terminal.State;
import io.slipway.cli.terminal.Table;
import io.slipway.client.App;
import io.slipway.client.Pod;
import io.slipway.client.QueueEntry;
import io.slipway.client.json.Json;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;

/** Lists all apps and pods. */
@Command(
        name = "list",
        aliases = "ls",
        description = "Lists all apps and pods.",
        footer = {"%nExamples:", "  slipway app list", "  slipway app list --json"})
final class AppList extends ApiCommand {
    AppList(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        List<App> apps = client().apps().list();
        List<Pod> pods = client().pods().list();
        if (json()) {
            terminal()
                    .json(Json.array(Stream.concat(
                                    apps.stream().map(App::json), pods.stream().map(Pod::json))
                            .toList()));
            return;
        }
        if (apps.isEmpty() && pods.isEmpty()) {
            terminal().line("There are no apps. Create one with 'slipway app add FILE'.");
            return;
        }
        Map<String, QueueEntry> waiting = client().queue().list().stream()
                .collect(Collectors.toMap(QueueEntry::appId, entry -> entry, (a, b) -> a));
        Table table = new Table("APP", "CPUS", "MEM", "RUNNING", "HEALTH", "STATE");
        for (App app : apps) {
            table.row(
                    app.id(),
                    Format.decimal(app.cpus()),
                    Format.mebibytes(app.memMib()),
                    app.running() + "/" + app.wanted(),
                    app.hasHealthChecks() ? app.healthy() + "/" + app.wanted() : "-",
                    state(app, waiting.get(app.id())));
        }
        for (Pod pod : pods) {
            table.row(
                    pod.id(),
                    Format.decimal(pod.cpus()),
                    Format.mebibytes(pod.memMib()),
                    pod.running() + "/" + pod.wanted(),
                    "-",
                    state(pod, waiting.get(pod.id())));
        }
        table.print(terminal());
    }

    private static State state(Pod pod, @Nullable QueueEntry waiting) {
        String what = "pod of " + Format.count(pod.containers(), "container") + ", ";
        State state = PodReport.state(pod, waiting);
        return new State(what + state.text(), state.level());
    }

    private static State state(App app, @Nullable QueueEntry waiting) {
        if (waiting != null && waiting.count() > 0) {
            return State.pending("waiting: " + WaitReasons.of(waiting).get(0));
        }
        if (!app.deployments().isEmpty()) {
            return State.pending("deploying");
        }
        return app.instances() == 0
                ? State.pending("stopped")
                : app.ready() ? State.of(true, "running") : State.pending("not ready");
    }
}
