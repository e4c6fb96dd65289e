package io.slipway.cli.group;

import io.slipway.cli.deploy.GroupHistory;
import io.slipway.cli.deploy.GroupRollback;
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
            GroupLog.class,
            GroupHistory.class,
            GroupRollback.class,
            GroupRemove.class
        })
public final class GroupCommand {}
