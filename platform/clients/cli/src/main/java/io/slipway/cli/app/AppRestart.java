package io.slipway.cli.app;

import io.slipway.cli.connection.Context;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Restarts the tasks of an app. */
@Command(
        name = "restart",
        description = "Restarts the ${PARENT-COMMAND-NAME}: replaces all tasks, following its upgrade strategy.",
        footer = {"%nExamples:", "  slipway ${PARENT-COMMAND-NAME} restart /shop/cart --wait"})
public final class AppRestart extends ChangeCommand {
    @Parameters(paramLabel = "ID", description = "Id of the ${PARENT-COMMAND-NAME}.")
    private String id = "";

    @Option(names = "--force", description = "Cancel another deployment that is changing it.")
    private boolean force;

    AppRestart(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        Deployed found = Deployed.get(client(), noun(), id);
        report(
                client().apps().restart(found.id(), force),
                List.of(found.id()),
                "Restarted " + found.noun() + " " + found.id());
    }
}
