package io.slipway.cli.app;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.command.DurationConverter;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.cli.terminal.Table;
import io.slipway.client.Capacity;
import io.slipway.deploy.watch.Poller;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Spreads instances over zones and nodes again. */
@Command(
        name = "rebalance",
        description = {
            "Spreads the instances of apps and pods over zones and nodes again.",
            "A replacement serves before its predecessor stops, unless a full quota or maximumOverCapacity"
                    + " prevents that. Instances with data stay. The exit code is 1 if an app is blocked."
        },
        footer = {
            "%nExamples:",
            "  slipway app rebalance --dry-run",
            "  slipway app rebalance /shop",
            "  slipway app rebalance --automatic"
        })
public final class AppRebalance extends ApiCommand {
    private static final int NODES_SHOWN = 4;

    @Parameters(paramLabel = "PATH", arity = "0..1", description = "An app, pod or group. Default: all.")
    private String path = "/";

    @Option(names = "--dry-run", description = "Only show what is not spread evenly.")
    private boolean dryRun;

    @Option(
            names = "--automatic",
            negatable = true,
            description = "Only set whether the cluster repairs a lost spread by itself, slowly.")
    private @Nullable Boolean automatic;

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            defaultValue = "1h",
            converter = DurationConverter.class,
            description = "Maximum time to wait, such as 90s or 10m. Default: ${DEFAULT-VALUE}.")
    private Duration timeout = Duration.ofHours(1);

    AppRebalance(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        Capacity capacity = client().capacity();
        if (automatic != null) {
            if (dryRun || !path.equals("/")) {
                throw CommandException.usage("--automatic is for the whole cluster; leave out PATH and --dry-run.");
            }
            show(capacity.rebalanceAutomatically(automatic));
        } else if (dryRun) {
            show(capacity.spread(path));
        } else {
            rebalance(capacity);
        }
    }

    private void rebalance(Capacity capacity) {
        if (capacity.rebalance(path).pending().isPresent()) {
            new Poller(context())
                    .until(
                            "the rebalancing of " + path,
                            timeout,
                            () -> capacity.continueRebalancing(path)
                                    .pending()
                                    .map(app -> Poller.Status.pending(app.id() + ": " + app.detail()))
                                    .orElse(Poller.Status.done("no further instance moves")),
                            () -> "It continues; 'slipway app rebalance --dry-run' shows its state.");
        }
        Capacity.Spread left = capacity.spread(path);
        show(left);
        left.blocked().stream().findFirst().ifPresent(app -> {
            throw new CommandException(app.id() + " was not spread: " + app.detail());
        });
    }

    private void show(Capacity.Spread spread) {
        if (json()) {
            terminal().json(spread.json());
            return;
        }
        if (spread.apps().isEmpty()) {
            terminal().line("No move would spread the apps and pods of " + path + " better.");
        } else {
            Table table = new Table("APP", "INSTANCES", "STATE", "DETAIL");
            spread.apps()
                    .forEach(app -> table.row(
                            app.id(), nodes(app.nodes()), app.state().name().toLowerCase(Locale.ROOT), app.detail()));
            table.print(terminal());
        }
        terminal().line("Automatic rebalancing is " + (spread.automatic() ? "on." : "off."));
    }

    private static String nodes(Map<String, Integer> counts) {
        return counts.entrySet().stream()
                .sorted(Map.Entry.<String, Integer>comparingByValue().reversed())
                .limit(NODES_SHOWN)
                .map(one -> one.getKey() + " (" + one.getValue() + ")")
                .collect(Collectors.joining(", ", "", counts.size() > NODES_SHOWN ? ", ..." : ""));
    }
}
