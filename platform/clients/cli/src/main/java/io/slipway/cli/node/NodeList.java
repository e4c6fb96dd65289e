package io.slipway.cli.node;

import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.cli.terminal.State;
import io.slipway.cli.terminal.Table;
import io.slipway.client.Node;
import io.slipway.client.json.Json;
import io.slipway.runtime.text.Format;
import io.slipway.runtime.version.Build;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;

/** Lists the agents with their resources. */
@Command(
        name = "list",
        aliases = "ls",
        description = "Lists the agents with their booked and total resources.",
        footer = {"%nExamples:", "  slipway node list", "  slipway node list --json"})
final class NodeList extends ApiCommand {
    NodeList(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        List<Node> nodes = client().nodes().all();
        if (json()) {
            terminal().json(Json.array(nodes.stream().map(Node::json).toList()));
            return;
        }
        if (nodes.isEmpty()) {
            terminal().line("There are no agents, so no tasks can run.");
            return;
        }
        Map<String, String> states = client().overview().nodeStates();
        // Cells have spaces, so scripts find the id as the last field.
        Table table = new Table("NODE", "STATE", "CPUS", "MEM", "DISK", "ATTRIBUTES", "VERSION", "ID")
                .optional("ATTRIBUTES", "ID");
        for (Node node : nodes) {
            table.row(
                    node.hostname(),
                    state(node, states),
                    Format.decimal(node.used("cpus")) + "/" + Format.decimal(node.total("cpus")),
                    use(node, "mem"),
                    use(node, "disk"),
                    attributes(node),
                    node.version().isEmpty() ? "-" : new Build(node.version(), node.commit()).text(),
                    node.id());
        }
        table.print(terminal());
        for (Node node : nodes) {
            if (node.borrowed("cpus") + node.borrowed("mem") > 0) {
                terminal().line(node.hostname() + " has lent " + lent(node, "cpus") + " CPUs and " + lent(node, "mem"));
            }
            node.drainWaits().forEach(why -> terminal().line(node.hostname() + " is draining: " + why));
            if (node.active() && !node.notOffered().isEmpty()) {
                terminal().line(node.hostname() + " gets no new tasks: " + node.notOffered());
            }
        }
    }

    private static String lent(Node node, String resource) {
        return Format.amount(resource, node.borrowed(resource)) + "/"
                + Format.amount(resource, node.lendable(resource));
    }

    /** @param named the cluster's words, which lack a node that has just joined */
    static State state(Node node, Map<String, String> named) {
        String word = named.getOrDefault(node.id(), node.state());
        State.Level level = switch (word) {
            case "active" -> State.Level.GOOD;
            case "inactive", "disconnected", "unreachable" -> State.Level.BAD;
            default -> State.Level.PENDING;
        };
        return new State(word + (node.isPublic() ? ", public" : ""), level);
    }

    private static String use(Node node, String resource) {
        return Format.mebibytes(node.used(resource)) + "/" + Format.mebibytes(node.total(resource));
    }

    private static String attributes(Node node) {
        return node.attributes().entrySet().stream()
                .map(attribute -> attribute.getKey() + "="
                        + attribute.getValue().text(attribute.getValue().toString()))
                .collect(Collectors.joining(" "));
    }
}
