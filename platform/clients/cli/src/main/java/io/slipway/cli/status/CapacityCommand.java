package io.slipway.cli.status;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.command.DurationConverter;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.client.Capacity;
import io.slipway.definitions.file.Definition;
import io.slipway.definitions.file.SubmissionCheck;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Shows what is booked and used, or whether a definition fits. */
@Command(
        name = "capacity",
        description = {
            "Shows what is booked and really used, and what still fits.",
            "It lists nodes, teams and the apps that book far more than they use, and checks whether everything"
                    + " fits without the largest node. With --file it checks a definition instead, and changes nothing."
        },
        footer = {
            "%nWith --file, the exit code is 1 if it does not fit.",
            "%nExamples:",
            "  slipway capacity",
            "  slipway capacity --without node-7 --observed 24h",
            "  slipway capacity -f shop.json"
        })
public final class CapacityCommand extends ApiCommand {
    private static final int ROWS = 20;

    @Option(
            names = {"-f", "--file"},
            paramLabel = "FILE",
            description = "An app, group, pod or job as JSON or YAML. Use - for standard input.")
    private @Nullable String file;

    @Option(
            names = "--without",
            paramLabel = "NODE",
            description = "Id or host name of the node to do without. Default: the largest.")
    private String without = "";

    @Option(
            names = "--observed",
            paramLabel = "TIME",
            converter = DurationConverter.class,
            description = "Suggest sizes only for apps that have been measured for so long. Default: 10m.")
    private Duration observed = Duration.ofMinutes(10);

    @Option(names = "--all", description = "Show all rows, not only the first " + ROWS + " of each table.")
    private boolean all;

    /** @param context the environment of the command */
    public CapacityCommand(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        if (file != null) {
            fit(file);
            return;
        }
        Capacity.Report report = client().capacity().report(without, observed);
        if (json()) {
            terminal().json(report.json());
        } else {
            new CapacityPage(report, all ? Integer.MAX_VALUE : ROWS, terminal().tableWidth())
                    .lines(observed, without.isEmpty())
                    .forEach(terminal()::line);
        }
    }

    private void fit(String name) {
        if (!without.isEmpty()) {
            throw CommandException.usage("give either --file or --without.");
        }
        Definition written = Definition.read(context(), name);
        Capacity.Forecast forecast = SubmissionCheck.asking(written).sent(client().capacity()::fit);
        if (json()) {
            terminal().json(forecast.json());
        } else {
            forecast.workloads().forEach(fit -> fit.lines().forEach(terminal()::line));
        }
        if (!forecast.fits()) {
            throw new CommandException("it does not fit now; instances would wait.");
        }
    }
}
