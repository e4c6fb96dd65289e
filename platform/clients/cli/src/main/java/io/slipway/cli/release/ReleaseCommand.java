package io.slipway.cli.release;

import picocli.CommandLine.Command;

/** The noun. */
@Command(
        name = "release",
        description = "Shows and steers the releases that 'slipway deploy' started.",
        mixinStandardHelpOptions = true,
        subcommands = {
            ReleaseList.class,
            ReleaseShow.class,
            ReleaseWait.class,
            ReleasePromote.class,
            ReleaseHold.class,
            ReleaseAbort.class,
            ReleaseRetry.class
        })
public final class ReleaseCommand {}
