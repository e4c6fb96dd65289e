package io.slipway.cli.node;

import picocli.CommandLine.Command;

/** The noun. */
@Command(
        name = "node",
        description = "Lists, drains and removes nodes, and manages the join tokens for new ones.",
        mixinStandardHelpOptions = true,
        subcommands = {
            NodeList.class,
            NodeShow.class,
            NodeDrain.class,
            NodeActivate.class,
            NodeRemove.class,
            NodeLog.class,
            NodeToken.class
        })
public final class NodeCommand {}
