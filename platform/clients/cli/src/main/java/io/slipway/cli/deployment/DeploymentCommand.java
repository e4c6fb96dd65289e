package io.slipway.cli.deployment;

import picocli.CommandLine.Command;

/** The noun. */
@Command(
        name = "deployment",
        description = "Shows and cancels running deployments.",
        mixinStandardHelpOptions = true,
        subcommands = {DeploymentList.class, DeploymentShow.class, DeploymentCancel.class})
public final class DeploymentCommand {}
