package io.slipway.installer.cli;

import io.slipway.installer.release.ReleaseArchive;
import picocli.CommandLine.Command;

/** Returns to the previous release. */
@Command(
        name = "rollback",
        description = {
            "Returns the cluster to the release before the last upgrade while tasks keep running.",
            "It is refused before any restart if that release cannot read the log, as after 'slipway install"
                    + " finalize': see" + " docs/cluster/upgrading.md."
        },
        footer = {"%nExamples:", "  slipway install rollback"})
final class RollbackCommand extends ReleaseCommand {
    RollbackCommand(InstallerContext context) {
        super(context);
    }

    @Override
    void run() {
        try (Session session = session()) {
            String from = session.releases().expected().id().id();
            ReleaseArchive before = session.releases().previous();
            terminal().note("rolling back from " + from + " to " + before.id().id());
            changeRelease(session, before, true, change -> session.releases().rollback());
        }
    }
}
