package io.slipway.cli.app;

import io.slipway.cli.connection.Context;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Stops all instances of an app or pod. */
@Command(
        name = "stop",
        description = "Stops all instances of the ${PARENT-COMMAND-NAME}. Its definition and its volumes stay.",
        footer = {"%nExamples:", "  slipway ${PARENT-COMMAND-NAME} stop /shop/cart --wait"})
public final class AppStop extends ChangeCommand {
    @Parameters(paramLabel = "ID", description = "Id of the ${PARENT-COMMAND-NAME}.")
    private String id = "";

    @Option(names = "--force", description = "Cancel another deployment that is changing it.")
    private boolean force;

    AppStop(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        Deployed found = Deployed.get(client(), noun(), id);
        report(found.scale(0, force), List.of(found.id()), "Stopped " + found.noun() + " " + found.id());
    }
}
