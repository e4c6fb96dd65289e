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
        description = {"Changes the number of instances of the ${PARENT-COMMAND-NAME}.", "0 stops it."},
        footer = {
            "%nExamples:",
            "  slipway ${PARENT-COMMAND-NAME} scale /shop/cart 3 --wait",
            "  slipway ${PARENT-COMMAND-NAME} scale /shop/cart 0"
        })
public final class AppScale extends ChangeCommand {
    @Parameters(index = "0", paramLabel = "ID", description = "Id of the ${PARENT-COMMAND-NAME}.")
    private String id = "";

    @Parameters(index = "1", paramLabel = "INSTANCES", description = "Number of instances, 0 or more.")
    private int instances;

    @Option(names = "--force", description = "Cancel another deployment that is changing it.")
    private boolean force;

    AppScale(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        if (instances < 0) {
            throw CommandException.usage("INSTANCES " + instances + ": expected 0 or more");
        }
        Deployed found = Deployed.get(client(), noun(), id);
        if (instances > found.instances()) {
            new ScaleForecast(context(), client()).warn(() -> List.of(found.definition()), any -> instances);
        }
        report(
                found.scale(instances, force),
                List.of(found.id()),
                "Scaled " + found.noun() + " " + found.id() + " to " + instances);
    }
}
