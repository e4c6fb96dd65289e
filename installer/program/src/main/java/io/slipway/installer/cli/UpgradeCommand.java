package io.slipway.installer.cli;

import io.slipway.installer.release.ReleaseArchive;
import io.slipway.installer.steps.HostSteps;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Upgrades the cluster. */
@Command(
        name = "upgrade",
        description = {
            "Upgrades the cluster to another release while tasks keep running.",
            "It takes a backup. Followers are upgraded first, then the leader, then the agents one by one;"
                    + " it waits for each."
                    + " It stops at the first failure: run it again to continue, or go back with 'slipway install"
                    + " rollback'. Hosts keep the new and the previous release; older ones are removed at the end."
                    + " 'slipway install finalize' completes the upgrade. With a release-key in cluster.yaml, an"
                    + " archive is refused unless the SHA256SUMS beside it has its checksum and is signed by that key."
        },
        footer = {
            "%nExamples:",
            "  slipway install upgrade slipway-0.5.0.tar.gz    an archive built with './slipway dist'",
            "  slipway install upgrade                         the release of this installer"
        })
final class UpgradeCommand extends ReleaseCommand {
    @Parameters(
            arity = "0..1",
            paramLabel = "ARCHIVE",
            description = "Release archive. Default: the one in cluster.yaml, else the release of this installer.")
    private @Nullable Path archive;

    @Option(names = "--no-backup", description = "Take no backup, for example because the masters do not respond.")
    private boolean noBackup;

    UpgradeCommand(InstallerContext context) {
        super(context);
    }

    @Override
    void run() {
        try (Session session = session()) {
            Path given = archive;
            ReleaseArchive fresh = given == null
                    ? session.offered()
                    : session.archive(context().folder().resolve(given));
            String before = session.releases().currentName();
            terminal().note("upgrading from " + before + " to " + fresh.id().id());
            boolean backsUp = !noBackup && !session.releases().isCurrent(fresh);
            changeRelease(session, fresh, !backsUp, change -> {
                if (backsUp) {
                    terminal().note("wrote the backup " + change.backUp());
                }
                session.releases().upgrade(fresh);
            });
            clearOldReleases(session);
            session.provideResticIfUsed(); // a schedule of an earlier release may have gained volumes
            session.noteFormat();
        }
    }

    /** If this fails on a host, the old releases are kept there until the next upgrade. */
    private void clearOldReleases(Session session) {
        Duration timeout = session.inventory().ssh().commandTimeout();
        session.fleet()
                .onAll(session.inventory().hosts(), (spec, host) -> new HostSteps(host, "", timeout).clearReleases())
                .forEach((spec, outcome) -> {
                    outcome.value()
                            .filter(gone -> !gone.isEmpty())
                            .ifPresent(gone -> session.state()
                                    .log(spec.address(), "removed old releases: " + String.join(", ", gone)));
                    outcome.failure()
                            .ifPresent(failure -> terminal()
                                    .note(spec.address() + "  cannot remove old releases: " + failure.found()));
                });
    }
}
