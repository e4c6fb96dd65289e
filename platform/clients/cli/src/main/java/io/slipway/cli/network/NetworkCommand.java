package io.slipway.cli.network;

import picocli.CommandLine.Command;

/** The noun. */
@Command(
        name = "network",
        description = "Connects containers across nodes, closes teams, and says who reaches whom.",
        mixinStandardHelpOptions = true,
        subcommands = {
            NetworkStatus.class,
            NetworkCheck.class,
            NetworkShare.class,
            NetworkRefused.class,
            NetworkSwitch.On.class,
            NetworkSwitch.Off.class,
            NetworkSwitch.Watch.class,
            NetworkSwitch.Close.class,
            NetworkSwitch.Open.class
        })
public final class NetworkCommand {}
