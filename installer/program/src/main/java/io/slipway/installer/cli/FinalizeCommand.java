package io.slipway.installer.cli;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.command.Finalization;
import io.slipway.client.ClientException;
import io.slipway.installer.inventory.NetworkSettings.Teams;
import io.slipway.installer.network.MastersNetwork;
import picocli.CommandLine.Command;

/** Finalizes an upgrade. */
@Command(
        name = "finalize",
        description = {
            "Finalizes an upgrade: raises the format level of the log, which enables the features that need it.",
            "A rollback to a release with a lower level is refused afterwards. All masters and agents must be upgraded,"
                    + " and all masters must respond. Nothing restarts, and the command can be repeated.",
            "It then enforces policies and closes the ports of tasks to machines outside, if nothing would be refused."
        },
        footer = {"%nExamples:", "  slipway install finalize", "  slipway install finalize --json"})
final class FinalizeCommand extends HostsCommand {
    FinalizeCommand(InstallerContext context) {
        super(context);
    }

    @Override
    void run() {
        try (Session session = session()) {
            String release = session.releases().currentName();
            if (session.releases().isUpgrading()) {
                throw new CommandException("cannot finalize: not all hosts run release " + release
                        + " yet. Run 'slipway install upgrade' or 'slipway install rollback' again first.");
            }
            Finalization.run(
                    session.cluster()
                            .waiting(MastersNetwork.ANSWER)
                            .answering(session.inventory().masters()),
                    session.inventory().network().ports().orElse(Teams.CLOSED) == Teams.CLOSED,
                    terminal(),
                    json());
            session.updateBackups();
        } catch (ClientException e) {
            throw new CommandException(String.valueOf(e.getMessage()));
        }
    }
}
