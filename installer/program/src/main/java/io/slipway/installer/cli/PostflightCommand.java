package io.slipway.installer.cli;

import picocli.CommandLine.Command;

/** Checks whether the cluster works. */
@Command(
        name = "postflight",
        description = {
            "Checks that the cluster works: all masters take part, all agents are registered, and a test"
                    + " app runs on every agent and is reachable over HTTP from every host.",
            "The test app is removed afterwards."
        },
        footer = {
            "%nExit codes: 0 the cluster works, 1 at least one check failed.",
            "%nExamples:",
            "  slipway install postflight",
            "  slipway install postflight --json"
        })
final class PostflightCommand extends HostsCommand {
    PostflightCommand(InstallerContext context) {
        super(context);
    }

    @Override
    Access access() {
        return Access.LOOKS;
    }

    @Override
    void run() {
        try (Session session = session()) {
            postflight(session);
        }
    }
}
