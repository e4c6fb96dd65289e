package io.slipway.cli.clusters;

import picocli.CommandLine.Command;

/** The noun. */
@Command(
        name = "cluster",
        description = "Manages the clusters that are saved on this machine by name.",
        mixinStandardHelpOptions = true,
        subcommands = {ClusterAdd.class, ClusterList.class, ClusterUse.class, ClusterRemove.class})
public final class ClusterCommand {}
