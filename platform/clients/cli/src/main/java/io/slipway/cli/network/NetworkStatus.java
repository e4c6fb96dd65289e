package io.slipway.cli.network;

import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.cli.terminal.Table;
import io.slipway.client.json.Json;
import java.util.List;
import picocli.CommandLine.Command;

/** Shows the network. */
@Command(
        name = "status",
        description = {
            "Shows the settings and shares, and tries the tunnel between the agents.",
            "The exit code is 1 if an agent has a problem."
        },
        footer = {"%nExamples:", "  slipway network status"})
final class NetworkStatus extends ApiCommand {
    private boolean broken;

    NetworkStatus(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        Json status = client().network().status();
        List<Json> nodes =
                status.get("agents").number(0) > 0 || status.get("containers").flag(false)
                        ? client().network().nodes(true).get("nodes").items()
                        : List.of();
        broken = nodes.stream().anyMatch(node -> !node.get("problems").items().isEmpty());
        if (json()) {
            terminal().json(status.with("nodes", Json.array(nodes)));
            return;
        }
        NetworkOutput.settings(status, terminal());
        Table table = new Table("NODE", "SUBNET", "CONTAINERS", "STATE");
        for (Json node : nodes) {
            List<String> problems = node.get("problems").texts();
            table.row(
                    node.get("host").text(""),
                    node.get("subnet").text(""),
                    String.valueOf(node.get("containers").number(0)),
                    !problems.isEmpty() ? "broken" : node.get("current").flag(false) ? "works" : "changing");
            problems.forEach(problem -> table.detail("  " + problem));
        }
        if (!nodes.isEmpty()) {
            table.print(terminal());
        }
        NetworkOutput.shares(status.get("shares").items(), terminal());
    }

    @Override
    protected int exitCode() {
        return broken ? 1 : 0;
    }
}
