package io.slipway.cli.vip;

import picocli.CommandLine.Command;

/** The noun. */
@Command(
        name = "vip",
        description = "Shows virtual IPs: the addresses at which every node reaches a service.",
        mixinStandardHelpOptions = true,
        subcommands = VipList.class)
public final class VipCommand {}
