package io.slipway.installer.cli;

import io.slipway.installer.release.ReleaseArchive;
import io.slipway.installer.rollout.ReleaseChange;
import io.slipway.installer.rollout.Rollout;
import java.util.function.Consumer;
import picocli.CommandLine.Option;

/** A command that changes the release of a running cluster. */
abstract class ReleaseCommand extends HostsCommand {
    @Option(
            names = "--ignore-missing-programs",
            description = "Continue although installed packages need programs that the release lacks."
                    + " Their tasks keep running, but cannot restart.")
    private boolean ignoreMissingPrograms;

    ReleaseCommand(InstallerContext context) {
        super(context);
    }

    /**
     * Checks the cluster, and then brings all hosts to the target.
     *
     * @param repairs whether to go on if no master responds
     * @param accepted called after all checks, before the first restart
     */
    final void changeRelease(
            Session session, ReleaseArchive target, boolean repairs, Consumer<ReleaseChange> accepted) {
        Rollout rollout = session.rollout(target, true);
        ReleaseChange change = rollout.releaseChange(repairs);
        change.checkLog();
        rollout.checkJava();
        change.checkNodes();
        if (!ignoreMissingPrograms) {
            change.checkPrograms();
        }
        deploy(session, target, rollout, () -> accepted.accept(change));
    }
}
