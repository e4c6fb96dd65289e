package io.slipway.cli.pod;

import io.slipway.cli.app.States;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.cli.terminal.Table;
import io.slipway.client.Overview;
import io.slipway.client.Pod;
import io.slipway.client.QueueEntry;
import io.slipway.client.json.Json;
import io.slipway.runtime.text.Format;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;

/** Lists all pods. */
@Command(
        name = "list",
        aliases = "ls",
        description = {"Lists all pods."},
        footer = {"%nExamples:", "  slipway pod list", "  slipway pod list --json"})
final class PodList extends ApiCommand {

    PodList(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        List<Pod> pods = client().pods().list();
        if (json()) {
            terminal().json(Json.array(pods.stream().map(Pod::json).toList()));
            return;
        }
        if (pods.isEmpty()) {
            terminal().line("There are no pods. Create one with 'slipway deploy -f FILE'.");
            return;
        }
        Map<String, QueueEntry> waiting = client().queue().list().stream()
                .collect(Collectors.toMap(QueueEntry::appId, entry -> entry, (a, b) -> a));
        Map<String, Overview.Service> named = client().overview().services();
        Table table = new Table("POD", "CONTAINERS", "CPUS", "MEM", "RUNNING", "STATE");
        for (Pod pod : pods) {
            table.row(
                    pod.id(),
                    pod.definition().get("containers").items().stream()
                            .map(container -> container.get("name").text(""))
                            .collect(Collectors.joining(", ")),
                    Format.decimal(pod.cpus()),
                    Format.mebibytes(pod.memMib()),
                    pod.running() + "/" + pod.wanted(),
                    States.of(named.get(pod.id()), pod, waiting.get(pod.id())));
        }
        table.print(terminal());
    }
}
