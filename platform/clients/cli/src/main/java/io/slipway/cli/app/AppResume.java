package io.slipway.cli.app;

import io.slipway.cli.connection.Context;
import io.slipway.client.Change;
import io.slipway.runtime.text.Format;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Starts an app or pod that was stopped. */
@Command(
        name = "resume",
        aliases = "start",
        description = "Starts as many instances as the ${PARENT-COMMAND-NAME} had before it was stopped.",
        footer = {"%nExamples:", "  slipway ${PARENT-COMMAND-NAME} resume /shop/cart --wait"})
public final class AppResume extends ChangeCommand {
    @Parameters(paramLabel = "ID", description = "Id of the ${PARENT-COMMAND-NAME}.")
    private String id = "";

    @Option(names = "--force", description = "Cancel another deployment that is changing it.")
    private boolean force;

    AppResume(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        Deployed found = Deployed.get(client(), noun(), id);
        if (found.instances() > 0) {
            report(new Change("", ""), List.of(found.id()), found.id() + " is not stopped");
            return;
        }
        int instances =
                found.earlierInstances().filter(count -> count > 0).findFirst().orElse(1);
        report(
                found.scale(instances, force),
                List.of(found.id()),
                "Resumed " + found.noun() + " " + found.id() + " with " + Format.count(instances, "instance"));
    }
}
