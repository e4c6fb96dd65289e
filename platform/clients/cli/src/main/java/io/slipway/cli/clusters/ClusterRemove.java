package io.slipway.cli.clusters;

import io.slipway.cli.connection.Context;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Deletes a saved cluster. */
@Command(
        name = "remove",
        aliases = "rm",
        description = {
            "Deletes a saved cluster, its authority and your token for it.",
            "The cluster itself does not change."
        },
        mixinStandardHelpOptions = true,
        footer = {"%nExamples:", "  slipway cluster remove prod"})
final class ClusterRemove implements Runnable {
    private final Context context;

    @Parameters(paramLabel = "NAME", description = "Name of the cluster.")
    private String name = "";

    ClusterRemove(Context context) {
        this.context = context;
    }

    @Override
    public void run() {
        var unused = ClusterUse.known(context.clusters(), name);
        context.clusters().remove(name);
        context.terminal().line("Cluster " + name + " was deleted.");
    }
}
