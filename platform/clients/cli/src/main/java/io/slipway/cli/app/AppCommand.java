package io.slipway.cli.app;

import picocli.CommandLine.Command;

/** The noun. The command tree adds the commands that it shares with pods and jobs. */
@Command(
        name = "app",
        description = "Deploys, scales, restarts and inspects apps.",
        mixinStandardHelpOptions = true,
        subcommands = AppList.class)
public final class AppCommand {}
