package io.slipway.cli.pod;

import picocli.CommandLine.Command;

/** The noun. The command tree adds the commands that it shares with apps. */
@Command(
        name = "pod",
        description = "Deploys, scales and inspects pods: containers that run together on one agent.",
        mixinStandardHelpOptions = true,
        subcommands = PodList.class)
public final class PodCommand {}
