package io.slipway.cli.group;

import picocli.CommandLine.Command;

/** The noun. */
@Command(
        name = "group",
        description = "Deploys, scales and removes groups of apps and pods as a whole.",
        mixinStandardHelpOptions = true,
        subcommands = {
            GroupList.class,
            GroupShow.class,
            GroupAdd.class,
            GroupUpdate.class,
            GroupScale.class,
            GroupRemove.class
        })
public final class GroupCommand {}
