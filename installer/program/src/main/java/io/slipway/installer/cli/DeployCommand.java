package io.slipway.installer.cli;

import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Deploys the cluster. */
@Command(
        name = "deploy",
        description = {
            "Brings all hosts to the state that cluster.yaml describes: masters first, then agents.",
            "Masters that were added to cluster.yaml join the running cluster.",
            "Hosts that are up to date do not change. If it was interrupted, run it again to continue."
        },
        footer = {
            "%nThe command stops if a master fails. If an agent fails, it is reported and the others continue.",
            "Exit codes: 0 done, 1 at least one host is not up to date.",
            "%nExamples:",
            "  slipway install deploy",
            "  slipway install deploy --json"
        })
final class DeployCommand extends HostsCommand {
    @Mixin
    private AdminOptions admin = new AdminOptions();

    DeployCommand(InstallerContext context) {
        super(context);
    }

    @Override
    Optional<String> adminPassword() {
        return admin.password(context().prompts());
    }

    @Override
    void run() {
        try (Session session = session()) {
            deploy(session, session.releases().expected());
        }
    }
}
