package io.slipway.cli.network;

import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.cli.terminal.Table;
import io.slipway.client.Network;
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
        Network.Status status = client().network().status();
        List<Network.Agent> nodes =
                status.agents() > 0 || status.containers() ? client().network().nodes(true) : List.of();
        broken = nodes.stream().anyMatch(node -> !node.problems().isEmpty());
        if (json()) {
            terminal().json(status.json().with("nodes", Json.records(nodes)));
            return;
        }
        NetworkOutput.settings(status, terminal());
        Table table = new Table("NODE", "SUBNET", "CONTAINERS", "STATE");
        for (Network.Agent node : nodes) {
            List<String> problems = node.problems();
            table.row(
                    node.host(),
                    node.subnet(),
                    String.valueOf(node.containers()),
                    !problems.isEmpty() ? "broken" : node.current() ? "works" : "changing");
            problems.forEach(problem -> table.detail("  " + problem));
        }
        if (!nodes.isEmpty()) {
            table.print(terminal());
        }
        NetworkOutput.shares(status.shares(), terminal());
    }

    @Override
    protected int exitCode() {
        return broken ? 1 : 0;
    }
}
