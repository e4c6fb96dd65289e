package io.slipway.installer.cli;

import io.slipway.cli.command.CommandException;
import io.slipway.installer.inventory.HostSpec;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Adds agents to the running cluster. */
@Command(
        name = "add-node",
        description = {
            "Adds agents to the running cluster.",
            "Add them to cluster.yaml first. All hosts are checked, the new ones are deployed, and the"
                    + " cluster is checked again."
        },
        footer = {
            "%nExamples:",
            "  slipway install add-node 10.0.0.13",
            "  slipway install add-node 10.0.0.13 10.0.0.14"
        })
final class AddNodeCommand extends HostsCommand {
    @Parameters(arity = "1..*", paramLabel = "HOST", description = "Hosts, named as in cluster.yaml.")
    private List<String> names = List.of();

    AddNodeCommand(InstallerContext context) {
        super(context);
    }

    @Override
    void run() {
        try (Session session = session()) {
            for (HostSpec host : session.named(names)) {
                if (host.isMaster()) {
                    throw CommandException.usage(host.address() + " is a master; 'slipway install' adds masters,"
                            + " and 'slipway install replace-master' replaces one");
                }
            }
            preflight(session);
            deploy(session, session.releases().expected());
            postflight(session);
        }
    }
}
