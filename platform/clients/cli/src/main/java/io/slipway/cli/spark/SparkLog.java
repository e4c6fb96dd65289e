package io.slipway.cli.spark;

import io.slipway.cli.app.LogOptions;
import io.slipway.cli.connection.Context;
import io.slipway.client.Spark;
import io.slipway.client.json.Json;
import java.util.List;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows the output of a driver or an executor. */
@Command(
        name = "log",
        aliases = "logs",
        description = {
            "Shows the latest output of a driver, or of one of its executors.",
            "The program writes to standard output, Spark to standard error. After the end, the output is available"
                    + " as long as the node keeps it."
        },
        footer = {
            "%nExamples:",
            "  slipway spark log driver-1a2b3c4d5e6f -f",
            "  slipway spark log driver-1a2b3c4d5e6f --stderr -n 200",
            "  slipway spark log app-1a2b3c4d5e6f --executor 2 --stderr"
        })
final class SparkLog extends ServiceCommand {
    @Parameters(paramLabel = "ID", description = "Driver, or with --executor also an application.")
    private String id = "";

    @Option(names = "--executor", paramLabel = "N", description = "Show the executor with this number.")
    private @Nullable Integer executor;

    @Option(names = "--stderr", description = "Show standard error instead of standard output.")
    private boolean stderr;

    @Mixin
    private LogOptions options = new LogOptions();

    SparkLog(Context context) {
        super(context);
    }

    @Override
    void run(Spark spark) {
        Output output = new Output(
                spark,
                id,
                executor == null ? OptionalInt.empty() : OptionalInt.of(executor),
                stderr ? "stderr" : "stdout");
        List<String> all = output.more().lines().toList();
        List<String> last = all.subList(Math.max(0, all.size() - options.lines()), all.size());
        if (json()) {
            terminal().json(Json.object().with("id", id).with("lines", Json.texts(last)));
            return;
        }
        last.forEach(terminal()::line);
        options.follow(context(), () -> terminal().out().print(output.more()));
    }
}
