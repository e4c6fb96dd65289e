package io.slipway.cli.app;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.Context;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Changes the number of instances of an app. */
@Command(
        name = "scale",
        description = {"Changes the number of instances of an app.", "0 stops it."},
        footer = {"%nExamples:", "  slipway app scale /shop/cart 3 --wait", "  slipway app scale /shop/cart 0"})
final class AppScale extends ChangeCommand {
    @Parameters(index = "0", paramLabel = "APP", description = "Id of the app.")
    private String id = "";

    @Parameters(index = "1", paramLabel = "INSTANCES", description = "Number of instances, 0 or more.")
    private int instances;

    @Option(names = "--force", description = "Cancel another deployment that is changing the app.")
    private boolean force;

    AppScale(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        if (instances < 0) {
            throw CommandException.usage("INSTANCES " + instances + ": expected 0 or more");
        }
        String app = Apps.get(client(), id).id();
        report(client().apps().scale(app, instances, force), List.of(app), "Scaled app " + app + " to " + instances);
    }
}
