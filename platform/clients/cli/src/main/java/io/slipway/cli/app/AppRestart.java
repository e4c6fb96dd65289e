package io.slipway.cli.app;

import io.slipway.cli.connection.Context;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Restarts the tasks of an app. */
@Command(
        name = "restart",
        description = "Restarts an app: replaces all tasks, following its upgrade strategy.",
        footer = {"%nExamples:", "  slipway app restart /shop/cart --wait"})
final class AppRestart extends ChangeCommand {
    @Parameters(paramLabel = "APP", description = "Id of the app.")
    private String id = "";

    @Option(names = "--force", description = "Cancel another deployment that is changing the app.")
    private boolean force;

    AppRestart(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        String app = Apps.get(client(), id).id();
        report(client().apps().restart(app, force), List.of(app), "Restarted app " + app);
    }
}
