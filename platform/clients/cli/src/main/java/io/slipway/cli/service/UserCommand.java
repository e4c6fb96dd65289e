package io.slipway.cli.service;

import picocli.CommandLine.Command;

/** The users of Kafka or PostgreSQL. */
@Command(
        name = "user",
        customSynopsis = "slipway service SERVICE user COMMAND",
        description = "Shows, creates and changes the users of Kafka or PostgreSQL. Passwords are secrets of the"
                + " cluster.",
        mixinStandardHelpOptions = true,
        subcommands = {
            UserList.class,
            UserChanges.Create.class,
            UserChanges.Update.class,
            UserChanges.Password.class,
            UserChanges.Delete.class,
            UserConfig.class
        },
        footer = {
            "%nExamples:",
            "  slipway service kafka user list",
            "  slipway service kafka user create alice --read orders --write 'logs-*'"
        })
final class UserCommand extends PartCommand {}
