package io.slipway.cli.pod;

import picocli.CommandLine.Command;

/** The noun. */
@Command(
        name = "pod",
        description = "Deploys, scales and inspects pods: containers that run together on one agent.",
        mixinStandardHelpOptions = true,
        subcommands = {
            PodList.class,
            PodShow.class,
            PodAdd.class,
            PodUpdate.class,
            PodScale.class,
            PodAutoscale.class,
            PodHistory.class,
            PodRollback.class,
            PodRemove.class,
            PodLog.class
        })
public final class PodCommand {}
