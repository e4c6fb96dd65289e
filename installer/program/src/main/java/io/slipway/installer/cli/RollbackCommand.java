package io.slipway.installer.cli;

import io.slipway.installer.release.ReleaseArchive;
import picocli.CommandLine.Command;

/** Returns to the previous release. */
@Command(
        name = "rollback",
        description = {
            "Returns the cluster to the release before the last upgrade while tasks keep running.",
            "A master refuses a log that a newer release has written in a format it does not know: see"
                    + " docs/cluster/upgrading.md."
        },
        footer = {"%nExamples:", "  slipway install rollback"})
final class RollbackCommand extends HostsCommand {
    RollbackCommand(InstallerContext context) {
        super(context);
    }

    @Override
    void run() {
        try (Session session = session()) {
            String from = session.releases().expected().id().id();
            ReleaseArchive before = session.releases().rollback();
            terminal().note("rolling back from " + from + " to " + before.id().id());
            deploy(session, before, true);
        }
    }
}
