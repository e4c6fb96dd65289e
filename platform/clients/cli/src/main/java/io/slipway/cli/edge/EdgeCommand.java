package io.slipway.cli.edge;

import picocli.CommandLine.Command;

/** The noun. */
@Command(
        name = "edge",
        description = "Shows the load balancer through which requests from outside reach apps.",
        mixinStandardHelpOptions = true,
        subcommands = EdgeList.class)
public final class EdgeCommand {}
