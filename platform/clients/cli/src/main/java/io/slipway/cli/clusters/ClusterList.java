package io.slipway.cli.clusters;

import io.slipway.cli.command.SavedClusters;
import io.slipway.cli.connection.Context;
import io.slipway.cli.terminal.Table;
import io.slipway.client.json.Json;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Lists the saved clusters. */
@Command(
        name = "list",
        aliases = "ls",
        description = {"Lists the saved clusters.", "* marks the one that commands use."},
        mixinStandardHelpOptions = true,
        footer = {"%nExamples:", "  slipway cluster list"})
final class ClusterList implements Runnable {
    private final Context context;

    @Option(names = "--json", description = "Print the result as JSON.")
    private boolean json;

    ClusterList(Context context) {
        this.context = context;
    }

    @Override
    public void run() {
        SavedClusters clusters = context.clusters();
        List<SavedClusters.Cluster> all = clusters.all();
        String current = clusters.current().map(SavedClusters.Cluster::name).orElse("");
        if (json) {
            context.terminal()
                    .json(Json.array(all.stream()
                            .map(known -> Json.object()
                                    .with("name", known.name())
                                    .with("url", known.url())
                                    .with(
                                            "masters",
                                            Json.array(clusters.masters(known).stream()
                                                    .map(Json::of)
                                                    .toList()))
                                    .with("current", known.name().equals(current))
                                    .with("pinned", known.authority().isPresent())
                                    .with("logged_in", known.token().isPresent()))
                            .toList()));
            return;
        }
        if (all.isEmpty()) {
            context.terminal().line("No clusters are saved. Add one with 'slipway cluster add NAME URL'.");
            return;
        }
        Table table = new Table("", "NAME", "URL", "LOGGED IN");
        for (SavedClusters.Cluster known : all) {
            table.row(
                    known.name().equals(current) ? "*" : "",
                    known.name(),
                    String.join(",", clusters.masters(known)),
                    known.token().isPresent() ? "yes" : "no");
        }
        table.print(context.terminal());
    }
}
