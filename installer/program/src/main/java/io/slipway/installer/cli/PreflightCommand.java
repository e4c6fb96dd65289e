package io.slipway.installer.cli;

import picocli.CommandLine.Command;

/** Checks whether the hosts are ready. */
@Command(
        name = "preflight",
        description = {
            "Checks whether all hosts are ready for the cluster, and lists every problem.",
            "Nothing is changed on the hosts."
        },
        footer = {
            "%nExit codes: 0 ready (possibly with warnings), 1 at least one problem.",
            "%nExamples:",
            "  slipway install preflight",
            "  slipway install preflight --json | jq '.findings[] | select(.severity == \"error\")'"
        })
final class PreflightCommand extends HostsCommand {
    PreflightCommand(InstallerContext context) {
        super(context);
    }

    @Override
    Access access() {
        return Access.LOOKS;
    }

    @Override
    void run() {
        try (Session session = session()) {
            preflight(session);
        }
    }
}
