package io.slipway.cli.node;

import picocli.CommandLine.Command;

/** {@code slipway node token}. */
@Command(
        name = "token",
        description = "Creates, lists and revokes join tokens, with which agents get their certificates.",
        mixinStandardHelpOptions = true,
        subcommands = {TokenCreate.class, TokenList.class, TokenRevoke.class})
final class NodeToken {}
