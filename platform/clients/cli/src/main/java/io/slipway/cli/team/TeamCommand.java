package io.slipway.cli.team;

import picocli.CommandLine.Command;

/** The noun. */
@Command(
        name = "team",
        description = {
            "Sets up teams that share the cluster.",
            "A team is a top-level path such as /shop, with its role, quota,"
                    + " members, Unix user, secrets and names in the network."
        },
        mixinStandardHelpOptions = true,
        subcommands = {
            TeamCreate.class,
            TeamList.class,
            TeamShow.class,
            TeamUpdate.class,
            TeamShare.class,
            TeamRemove.class
        })
public final class TeamCommand {}
