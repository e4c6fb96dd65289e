package io.slipway.cli.node;

import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.client.Node;
import io.slipway.client.json.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Allows new tasks on a node again. */
@Command(
        name = "activate",
        description = "Allows new tasks on a node again, after a drain or during one.",
        footer = {"%nExamples:", "  slipway node activate node-3"})
final class NodeActivate extends ApiCommand {
    @Parameters(paramLabel = "NODE", description = "Name or id of the node. The beginning of the id is enough.")
    private String name = "";

    NodeActivate(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        Node node = NodeLookup.get(client(), name);
        client().nodes().activate(node.id());
        if (json()) {
            terminal().json(Json.object().with("node", node.id()).with("state", "active"));
        } else {
            terminal().line("Node " + NodeLookup.name(node) + " gets new tasks again.");
        }
    }
}
