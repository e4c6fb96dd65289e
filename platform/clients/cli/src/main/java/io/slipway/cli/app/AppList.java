package io.slipway.cli.app;

import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.cli.terminal.State;
import io.slipway.cli.terminal.Table;
import io.slipway.client.App;
import io.slipway.client.Overview;
import io.slipway.client.Pod;
import io.slipway.client.QueueEntry;
import io.slipway.client.json.Json;
import io.slipway.runtime.text.Format;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Lists all apps and pods. */
@Command(
        name = "list",
        aliases = "ls",
        description = "Lists all apps and pods.",
        footer = {"%nExamples:", "  slipway app list", "  slipway app list --json"})
final class AppList extends ApiCommand {
    @Option(
            names = "--label",
            paramLabel = "SELECTOR",
            description = "Only apps with these labels, such as team==shop.")
    private String label = "";

    AppList(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        List<App> apps =
                label.isEmpty() ? client().apps().list() : client().apps().withLabels(label);
        List<Pod> pods = label.isEmpty() ? client().pods().list() : List.of();
        if (json()) {
            terminal()
                    .json(Json.array(Stream.concat(
                                    apps.stream().map(App::json), pods.stream().map(Pod::json))
                            .toList()));
            return;
        }
        if (apps.isEmpty() && pods.isEmpty()) {
            terminal()
                    .line(
                            label.isEmpty()
                                    ? "There are no apps. Create one with 'slipway deploy -f FILE'."
                                    : "No app has the label " + label + ".");
            return;
        }
        Map<String, QueueEntry> waiting = client().queue().list().stream()
                .collect(Collectors.toMap(QueueEntry::appId, entry -> entry, (a, b) -> a));
        Map<String, Overview.Service> named = client().overview().services();
        Map<String, String> outages = States.outages(client());
        Table table = new Table("APP", "CPUS", "MEM", "RUNNING", "HEALTH", "STATE");
        for (App app : apps) {
            table.row(
                    app.id(),
                    Format.decimal(app.cpus()),
                    Format.mebibytes(app.memMib()),
                    app.running() + "/" + app.wanted(),
                    app.hasHealthChecks() ? app.healthy() + "/" + app.wanted() : "-",
                    States.unlessDown(
                            States.of(named.get(app.id()), app, waiting.get(app.id())), outages.get(app.id())));
        }
        for (Pod pod : pods) {
            table.row(
                    pod.id(),
                    Format.decimal(pod.cpus()),
                    Format.mebibytes(pod.memMib()),
                    pod.running() + "/" + pod.wanted(),
                    "-",
                    ofPod(
                            pod,
                            States.unlessDown(
                                    States.of(named.get(pod.id()), pod, waiting.get(pod.id())),
                                    outages.get(pod.id()))));
        }
        table.print(terminal());
    }

    private static State ofPod(Pod pod, State state) {
        return new State("pod of " + Format.count(pod.containers(), "container") + ", " + state.text(), state.level());
    }
}
