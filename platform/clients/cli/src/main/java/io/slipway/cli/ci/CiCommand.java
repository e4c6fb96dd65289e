package io.slipway.cli.ci;

import picocli.CommandLine.Command;

/** The noun. */
@Command(
        name = "ci",
        description = "Shows and scales the build agents that Jenkins gets from the cluster.",
        mixinStandardHelpOptions = true,
        subcommands = {CiStatus.class, CiAgents.class, CiScale.class, CiLogs.class, CiJobs.class})
public final class CiCommand {}
