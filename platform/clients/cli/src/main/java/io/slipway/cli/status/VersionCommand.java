package io.slipway.cli.status;

import io.slipway.cli.connection.Context;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code slipway version} with all options. */
@Command(
        name = "version",
        description = {"Shows the version of this program.", "'slipway status' shows the version of the cluster."},
        mixinStandardHelpOptions = true,
        footer = {"%nExamples:", "  slipway version", "  slipway version --json"})
public final class VersionCommand implements Callable<Integer> {
    private final Context context;

    @Option(names = "--json", description = "Print the result as JSON.")
    private boolean json;

    /** @param context the environment of the command */
    public VersionCommand(Context context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        Version.print(context.terminal(), json);
        return 0;
    }
}
