package io.slipway.cli.master;

import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;

/** The subcommands for the masters of a running cluster. */
@Command(
        name = "master",
        description = "Lists, adds and removes masters, finalizes upgrades, and encrypts their log.",
        mixinStandardHelpOptions = true,
        subcommands = {MasterList.class, MasterAdd.class, MasterRemove.class, MasterFinalize.class, MasterEncrypt.class
        })
public final class MasterCommands {
    /** Its subcommands by name. */
    public static final Map<String, Class<?>> BY_NAME = Map.of(
            "list",
            MasterList.class,
            "add",
            MasterAdd.class,
            "remove",
            MasterRemove.class,
            "finalize",
            MasterFinalize.class,
            "encrypt",
            MasterEncrypt.class);

    /** In the order of the help. */
    public static final List<String> NAMES = List.of("list", "add", "remove", "finalize", "encrypt");
}
