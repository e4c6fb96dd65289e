package io.slipway.cli.node;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Consent;
import io.slipway.cli.connection.Context;
import io.slipway.client.ClientException;
import io.slipway.client.Node;
import io.slipway.client.json.Json;
import io.slipway.runtime.text.Format;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Removes a permanently lost node. */
@Command(
        name = "remove",
        aliases = "rm",
        description = {
            "Removes a permanently lost node.",
            "Its tasks are replaced at once. If the node comes back, it stops its old tasks. Its"
                    + " certificate is revoked: to join again, it needs a new join token for its hostname. In a"
                    + " cluster without TLS it rejoins by itself, as a new node. Persistent data stays on its disk"
                    + " and counts as lost: its users wait until you restore or remove each volume. Only nodes of"
                    + " replicated services start again by themselves, with empty volumes."
        },
        footer = {
            "%nExamples:",
            "  slipway node remove node-3",
            "  slipway node remove node-3 --force        it does not respond or still has tasks"
        })
final class NodeRemove extends ApiCommand {
    @Parameters(
            paramLabel = "NODE",
            description =
                    "Name or id of the node. The beginning of the id is enough, unless the node does not respond.")
    private String name = "";

    @Option(
            names = "--force",
            description = "Remove the node even if it still has tasks or is not in the list of nodes.")
    private boolean force;

    @Mixin
    private Consent consent = new Consent();

    NodeRemove(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        Optional<Node> node = node();
        String id = node.map(Node::id).orElse(name);
        guard().losingNode(id);
        consent.require(context(), () -> "Delete node " + name + " with its volumes?", "nothing was deleted");
        node.filter(this::isAlone).ifPresent(one -> client().nodes().revoke(one.hostname()));
        try {
            client().nodes().remove(id);
        } catch (ClientException e) {
            if (e.status() != 404) {
                throw e;
            }
            // It was removed before. Its certificate may still be in use, so it is revoked.
            if (node.isPresent() || !client().nodes().revoke(name)) {
                throw new CommandException("there is no node with the id '" + id + "'");
            }
        }
        if (json()) {
            terminal().json(Json.object().with("node", id).with("state", "gone"));
        } else {
            terminal().line("Node " + id + " was removed.");
        }
    }

    /** A machine that joined again has the certificate of its previous node. */
    private boolean isAlone(Node node) {
        return client().nodes().list().stream()
                .noneMatch(other -> !other.id().equals(node.id())
                        && other.active()
                        && other.hostname().equals(node.hostname()));
    }

    /** Empty for a node that the master no longer knows: the user then gives its id or host name. */
    private Optional<Node> node() {
        NodeLookup.check(name);
        boolean listed = client().nodes().list().stream()
                .anyMatch(node -> node.id().startsWith(name) || node.hostname().equals(name));
        if (!listed && force) {
            return client().nodes().all().stream()
                    .filter(node -> node.id().equals(name) || node.hostname().equals(name))
                    .findFirst();
        }
        if (!listed
                && client().nodes().all().stream()
                        .anyMatch(one -> one.id().equals(name) || one.hostname().equals(name))) {
            throw new CommandException("node " + name
                    + " does not respond, so its tasks may still run; if it is off for good, add --force");
        }
        Node node = NodeLookup.get(client(), name);
        if (!force && node.isInUse()) {
            throw new CommandException("node " + NodeLookup.name(node) + " still has tasks with "
                    + Format.decimal(node.used("cpus") + node.borrowed("cpus"))
                    + " CPUs; move them with 'slipway node drain " + name
                    + "', or use --force to remove it anyway");
        }
        return Optional.of(node);
    }
}
