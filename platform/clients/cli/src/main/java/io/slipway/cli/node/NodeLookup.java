package io.slipway.cli.node;

import io.slipway.cli.command.CommandException;
import io.slipway.client.Node;
import io.slipway.client.SlipwayClient;
import java.util.List;

/** Finds nodes by host name or id. The beginning of the id is enough if it is unique. */
final class NodeLookup {
    private NodeLookup() {}

    static Node get(SlipwayClient client, String typed) {
        check(typed);
        List<Node> all = client.nodes().list();
        List<Node> matches = all.stream()
                .filter(node -> node.id().equals(typed) || node.hostname().equals(typed))
                .toList();
        if (matches.isEmpty()) {
            matches = all.stream().filter(node -> node.id().startsWith(typed)).toList();
        }
        if (matches.size() == 1) {
            return matches.get(0);
        }
        String known = String.join(", ", all.stream().map(NodeLookup::name).toList());
        if (matches.isEmpty()) {
            throw new CommandException("there is no node '" + typed + "'; "
                    + (all.isEmpty() ? "there are no nodes." : "the nodes are " + known));
        }
        throw new CommandException("'" + typed + "' matches several nodes: "
                + String.join(", ", matches.stream().map(NodeLookup::name).toList()) + "; use the id.");
    }

    /** An empty text is the beginning of every id: in a script with an empty variable it would select the only node. */
    static void check(String typed) {
        if (typed.isBlank()) {
            throw CommandException.usage("the node name is empty; give a host or id.");
        }
    }

    /** The only node, if none is specified. */
    static Node only(SlipwayClient client) {
        List<Node> all = client.nodes().list();
        if (all.size() != 1) {
            throw CommandException.usage(
                    all.isEmpty()
                            ? "there are no nodes."
                            : "specify one of the nodes: "
                                    + String.join(
                                            ", ",
                                            all.stream().map(NodeLookup::name).toList()) + ".");
        }
        return all.get(0);
    }

    static String name(Node node) {
        return node.hostname() + " (" + node.id() + ")";
    }
}
