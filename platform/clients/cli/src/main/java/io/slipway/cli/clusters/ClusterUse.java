package io.slipway.cli.clusters;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.command.SavedClusters;
import io.slipway.cli.connection.Context;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Selects the cluster that commands use. */
@Command(
        name = "use",
        description = "Selects the cluster that commands use, unless --url or SLIPWAY_URL names another.",
        mixinStandardHelpOptions = true,
        footer = {"%nExamples:", "  slipway cluster use prod"})
final class ClusterUse implements Runnable {
    private final Context context;

    @Parameters(paramLabel = "NAME", description = "Name of the cluster.")
    private String name = "";

    ClusterUse(Context context) {
        this.context = context;
    }

    @Override
    public void run() {
        SavedClusters.Cluster known = known(context.clusters(), name);
        context.clusters().use(name);
        context.terminal().line("Commands now use " + name + " at " + known.url() + ".");
    }

    static SavedClusters.Cluster known(SavedClusters clusters, String name) {
        List<String> names =
                clusters.all().stream().map(SavedClusters.Cluster::name).toList();
        return clusters.find(name)
                .orElseThrow(() -> new CommandException("no cluster '" + name + "' is saved; expected "
                        + (names.isEmpty() ? "one added with 'slipway cluster add'" : "one of " + names)));
    }
}
