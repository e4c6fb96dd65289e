package io.slipway.cli.history;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.command.PastTime;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.cli.release.Releases;
import io.slipway.client.History;
import java.time.ZoneId;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows the history of the cluster, a service, a node or a release. */
@Command(
        name = "history",
        description = {
            "Shows CPU, memory, requests, errors, latency, restarts and instances of the last 24 hours.",
            "Each line goes from 0 to its highest value. A dot is a time without a measurement."
        },
        footer = {
            "%nExamples:",
            "  slipway history",
            "  slipway history /shop/cart --since 24h",
            "  slipway history --node node-7 --since 9h --until 8h --json",
            "  slipway history --release /shop/cart"
        })
public final class HistoryCommand extends ApiCommand {
    @Parameters(arity = "0..1", paramLabel = "SERVICE", description = "Id of an app or pod. Default: the cluster.")
    private String service = "";

    @Option(names = "--node", paramLabel = "NODE", description = "Id or host name of an agent.")
    private String node = "";

    @Option(
            names = "--release",
            paramLabel = "RELEASE",
            description = "Compare old and new instances: the id of a release, or /APP for its newest.")
    private String release = "";

    @Option(
            names = "--since",
            paramLabel = "TIME",
            description = "How long ago, such as 6h, or a time such as 2026-03-01T02:30Z. Default: 1h before the end.")
    private String since = "";

    @Option(names = "--until", paramLabel = "TIME", description = "The end, in the same forms. Default: now.")
    private String until = "";

    @Option(names = "--points", paramLabel = "N", description = "About the most steps. Default: 60; 400 with --json.")
    private @Nullable Integer points;

    /** @param context the environment of the command */
    public HistoryCommand(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        if (!node.isEmpty() && !(service.isEmpty() && release.isEmpty())) {
            throw CommandException.usage("--node shows all tasks of a node; leave out SERVICE and --release");
        }
        History.Chart chart = read(new History.Range(
                time("--since", since), time("--until", until), points != null ? points : json() ? 400 : 60));
        if (json()) {
            terminal().json(chart.json());
        } else {
            new HistoryPage(chart, !release.isEmpty(), ZoneId.systemDefault())
                    .lines(terminal().tableWidth())
                    .forEach(terminal()::line);
        }
    }

    /** A span is left to the master, whose clock the history has. */
    private static String time(String option, String text) {
        return text.matches("|\\d{1,9}[smhd]")
                ? text
                : PastTime.absolute(option, text).toString();
    }

    private History.Chart read(History.Range range) {
        History history = client().history();
        if (!release.isEmpty()) {
            return history.release(
                    Releases.get(client(), release).id(),
                    service.isEmpty() && release.startsWith("/") ? release : service,
                    range);
        } else if (!node.isEmpty()) {
            return history.node(node, range);
        }
        return service.isEmpty() || service.equals("/") ? history.cluster(range) : history.service(service, range);
    }
}
